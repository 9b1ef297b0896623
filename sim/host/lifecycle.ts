// Starts a node from its disk, keeps it out of service if the disk cannot be trusted, and crashes it.

import {
  AssertionFailure,
  type DiskVerdict,
  type DurableState,
  type LogIndex,
  type Node,
  Output,
  type Snapshot,
} from '../../core/index.ts';
import { HELLO_DEFAULTS } from '../common/declared/contract.ts';
import { type Boot, CORE } from '../common/raft.ts';
import { saltOf } from '../common/determinism/random.ts';
import { noteFailedAssertion } from './guard.ts';
import { kitChoicesOf } from './choices.ts';
import {
  lastAppliedIn,
  hasSeparateMachineStore,
  recordLastApplied,
  storedMachineOf,
  storeMachine,
} from './durable-machine.ts';
import type { StoredMachine } from '../node/disk.ts';
import { errorsAtStart } from './failing-disk.ts';
import {
  crashShippedHost,
  failToOpenStore,
  reportShippedError,
  startShippedHost,
} from './shipped/lifecycle.ts';
import { startsWithoutFiles } from '../node/shipped/node-folder.ts';
import { afterBoot } from '../node/injected-errors.ts';
import { startOptionsOf } from './new-identity.ts';
import { countEvent } from './node-events.ts';
import { failureOfRefusedRestart } from './refused-restart.ts';
import { reportDiscarded } from './send-reports.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { StateMachine } from '../node/state-machine.ts';
import type { HostWorld } from './host-world.ts';

/** Starts a node from its disk, unless the node is fenced, or its disk is wiped or corrupt. */
export function startNode(world: HostWorld, host: SimulatedHost): void {
  host.life.beginStart();
  host.requests.clear();
  world.hash.add(host.id);
  world.hash.add(host.life.incarnation);
  if (host.life.condition === 'fenced') {
    retire(world, host, { condition: 'fenced', during: 'start', reason: host.life.reason });
    return;
  }
  if (host.disk.failsNextRead) return failStart(world, host, 'read');
  if (host.disk.wiped && world.setup.unsafeRejoin !== true) {
    if (world.setup.usesHost === true && startsWithoutFiles(host.id))
      return reportShippedError(world, `${host.name} starts as new`, 'its files are gone');
    const reason = 'its disk was wiped, and it was not added again';
    retire(world, host, { condition: 'wiped', during: 'start', reason });
    return;
  }
  if (host.disk.wiped) {
    host.disk.reuse();
    for (const listener of world.on.rejoinedUnsafely) listener.rejoinedUnsafely(host);
    world.notes.addHostTrait('a node comes back with an empty disk');
  }
  if (world.setup.usesHost === true) return runShippedHost(world, host);
  const { brokenIndex } = host.disk;
  const durable = readDisk(world, host);
  if (durable !== undefined && brokenIndex > 0) world.checks.rules.startsDamaged(host, brokenIndex);
  if (brokenIndex > 0 && world.halted) return;
  if (durable === undefined) return;
  if (host.disk.failsNextLoad && durable.snapshot !== null) failStart(world, host, 'load');
  else run(world, host, durable);
}

/** Fails a start of the built-in Raft with an injected storage error. The host tries again in the next tick. */
function failStart(world: HostWorld, host: SimulatedHost, access: 'read' | 'write' | 'load'): void {
  const what = access === 'load' ? 'load its snapshot' : `${access} its disk`;
  if (access !== 'load') failToOpenStore(world, host);
  host.disk.raise(access);
  host.life.scheduleRestart(world.now + 1);
  host.life.enter('down', `it could not ${what}`);
  world.noteFault(host.id, `${access}-fails`, `cannot ${what}, and tries again in the next tick`);
}

/** Only the host and its store decide whether the node starts. */
function runShippedHost(world: HostWorld, host: SimulatedHost): void {
  const { disk } = host;
  if (disk.failsNextLoad && disk.snapshot !== null) return failStart(world, host, 'load');
  // The store writes when it opens.
  if (disk.failingSince >= 0) return failStart(world, host, 'write');
  const { brokenIndex, syncedIndex } = disk;
  const verdict = disk.inspect();
  const shipped = startShippedHost(world, host);
  if (typeof shipped === 'string') {
    if (world.setup.mistake?.explains(host, shipped) === true)
      return host.life.enter('down', shipped);
    if (verdict.ok) return reportShippedError(world, `${host.name} does not start`, shipped);
    const reason = damageText(verdict);
    return retire(world, host, { condition: 'corrupt', during: 'start', reason });
  }
  const core = shipped.recorded.node;
  const missing = core.log.lastIndex < syncedIndex ? core.log.lastIndex + 1 : brokenIndex;
  if (missing > 0) world.checks.rules.startsDamaged(host, missing);
  if (world.halted) return;
  host.clock.addDownTicks(downTicksOf(world, host));
  host.attach(shipped, core);
  host.started(core, world.now);
  if (hasSeparateMachineStore(world)) world.notes.addHostTrait('state machines are durable');
  for (const listener of world.on.started) listener.started(host, core);
  countEvent(world, host, 'node-started');
}

/** A restart takes at least one tick of the node's clock, so that two incarnations never see the same time. */
function downTicksOf({ now }: HostWorld, { life }: SimulatedHost): number {
  return Math.max(now - life.since, life.incarnation > 1 ? 1 : 0);
}

function run(world: HostWorld, host: SimulatedHost, durable: DurableState): void {
  const applied = world.raft.about.can.has('durable-state-machine')
    ? lastAppliedIn(host, durable)
    : undefined;
  const stored = hasSeparateMachineStore(world) ? storedMachineOf(world, host) : undefined;
  host.clock.addDownTicks(downTicksOf(world, host));
  host.life.setChoices(kitChoicesOf(world, host));
  const failing = errorsAtStart(world, host);
  let core: Node;
  try {
    core = world.raft.restoreNode(
      host.id,
      startOptionsOf(world, host),
      host.identity.initialConfiguration,
      withApplied(durable, applied?.index, stored),
      { ...bootParametersOf(world, host), appliedMembers: applied?.members, failing },
    );
  } catch (error) {
    throw failureOfRefusedRestart(world, host, error) ?? error;
  }
  host.started(core, world.now);
  const { sessionsMax, service } = world.setup;
  if (stored !== undefined) openMachine(world, host, core, stored);
  else if (core.snapshot === null) host.replaceMachine(new StateMachine(sessionsMax, service));
  else restoreMachine(world, host, core.snapshot);
  if (applied !== undefined) resumeMachine(world, host, durable, applied.index);
  host.applier.beginAt(host.machine.lastApplied);
  for (const listener of world.on.started) listener.started(host, core);
  countEvent(world, host, 'node-started');
  host.disk.setErrors(afterBoot(host.disk.errors, failing));
  const { library } = world.raft;
  if (library && !world.halted) world.call(host, core, (out) => library.afterStart(core, out));
  if (host.applier.isSlow && host.core === core && !world.halted) sendApplyLimit(world, host, core);
}

function withApplied(
  durable: DurableState,
  applied: LogIndex | undefined,
  stored: StoredMachine | undefined,
): DurableState {
  if (stored !== undefined)
    return { ...durable, applied: stored.machine.lastApplied, appliedTerm: stored.term };
  if (applied === undefined) return durable;
  const entry = durable.entries.find(({ index }) => index === applied);
  return { ...durable, applied, appliedTerm: entry?.term ?? 0 };
}

/**
 * Loads a durable state machine from its separate store. The snapshot replaces it only if the node asks for
 * that.
 */
function openMachine(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  { machine }: StoredMachine,
): void {
  host.replaceMachine(machine.copy());
  if (machine.lastApplied === 0 && core.snapshot === null) return;
  const what = machine.lastApplied === 0 ? 'nothing' : `entry ${machine.lastApplied}`;
  world.remark('note', `the state machine of ${host.name} is durable, and has applied ${what}`);
  world.notes.addHostTrait('state machines are durable');
  // An empty confirmation, only to collect the node's first output before any client can read.
  const out = new Output();
  world.raft.acknowledgeWrite(core, { term: 0, lastIndex: 0, lastTerm: 0 }, out);
  if (out.install !== null) restoreMachine(world, host, out.install);
}

/** Rebuilds a durable state machine by replaying the log up to `upTo`. */
function resumeMachine(
  world: HostWorld,
  host: SimulatedHost,
  { entries }: DurableState,
  upTo: number,
): void {
  const { machine, name } = host;
  for (const entry of entries) {
    if (entry.index > machine.lastApplied && entry.index <= upTo) machine.apply(entry);
  }
  world.remark('note', `the state machine of ${name} is durable, and has applied entry ${upTo}`);
  world.notes.addHostTrait('state machines are durable');
}

/** Tells a library with the capability `slow-apply` the last index that it may apply. */
export function sendApplyLimit(world: HostWorld, host: SimulatedHost, core: Node): void {
  const { library, about } = world.raft;
  if (library === undefined || !about.can.has('slow-apply')) return;
  const limit = host.applier.isSlow ? host.applier.limit : -1;
  world.call(host, core, (out) => library.order(core, { call: 'apply', limit }, out));
}

/** Replaces the state machine by a snapshot, unless a check has stopped the world. */
export function restoreMachine(world: HostWorld, host: SimulatedHost, snapshot: Snapshot): void {
  for (const listener of world.on.restoring) listener.restoring(host, snapshot);
  if (world.halted) return;
  host.replaceMachine(StateMachine.ofText(snapshot.data, world.setup.service, host.machine));
}

function bootParametersOf(world: HostWorld, host: SimulatedHost): Boot {
  return {
    members: world.initialConfiguration,
    commitIndex: host.disk.commitIndex,
    incarnation: host.life.incarnation,
    state: host.disk.state,
    isWrittenApart: host.disk.isWrittenApart,
    settings: host.life.ownSettings,
    choices: host.life.choices,
    pauses: host.goroutines.wanted,
    clock: host.clock.ownTicks + host.clock.downTicks,
    isVerbose: world.on.said.length > 0,
    // The built-in Raft makes no random choices of its own, so skip the cost of deriving a seed.
    seed:
      world.raft === CORE
        ? 0
        : saltOf(world.seed, `raft/${host.id}/${host.life.incarnation}`) & 0x7fffffff,
  };
}

/**
 * Reads and verifies the disk, and cuts off a torn tail. If it is corrupt, retires the node and returns
 * undefined.
 */
function readDisk(world: HostWorld, host: SimulatedHost): DurableState | undefined {
  const { disk } = host;
  const verdict = disk.inspect();
  if (verdict.ok) {
    if (verdict.tornEntries > 0) {
      disk.format(verdict.state);
      const { tornEntries: count } = verdict;
      const what = count === 1 ? 'one entry' : `${count} entries`;
      world.noteFault(host.id, 'torn', `cuts off a torn tail of ${what} that no node counted on`);
    }
    return verdict.state;
  }
  if (isCorruptWithoutFault(world, host, verdict)) return disk.damage.applyTo(disk.read());
  retire(world, host, { condition: 'corrupt', during: 'start', reason: damageText(verdict) });
  return undefined;
}

function damageText(verdict: Extract<DiskVerdict, { ok: false }>): string {
  switch (verdict.reason) {
    case 'snapshot-corrupt':
      return 'the snapshot on its disk does not fit its checksum';
    case 'term-or-vote-corrupt':
      return 'the term and vote on its disk do not fit their checksum';
    case 'entry-corrupt':
      return `entry ${verdict.index} on its disk does not fit its checksum`;
    case 'entries-missing':
      return `entry ${verdict.index}, which it had made durable, is missing on its disk`;
  }
}

/**
 * Whether a disk fails verification although no fault has damaged it, which means that a bug wrote it so.
 * Errors: throws `AssertionFailure` in that case, unless the world is lenient.
 */
function isCorruptWithoutFault(
  world: HostWorld,
  host: SimulatedHost,
  verdict: Extract<DiskVerdict, { ok: false }>,
): boolean {
  if (host.disk.isSpoilt) return false;
  const sentence = 'what was written is what is read';
  const observed = damageText(verdict);
  if (world.setup.lenient !== true) throw new AssertionFailure(sentence, observed);
  noteFailedAssertion(world, sentence, observed);
  return true;
}

/** Stops a node that a recovery leaves out, and keeps it from starting with its old data. */
export function fence(world: HostWorld, host: SimulatedHost): void {
  if (['absent', 'wiped', 'fenced'].includes(host.life.condition)) return;
  const reason = 'the cluster was recovered without it';
  if (host.core !== null) crashNode(world, host, reason);
  world.noteFault(host.id, 'fence', 'is fenced');
  host.life.enter('fenced', reason, world.now);
  retire(world, host, { condition: 'fenced', during: 'recovery', reason });
}

/** Why a node is out of service, and during which activity that was decided. */
interface OutOfServiceReason {
  readonly condition: 'wiped' | 'corrupt' | 'fenced';
  readonly during: 'start' | 'apply' | 'recovery';
  readonly reason: string;
}

/** Marks a node as wiped, corrupt or fenced, which keeps it out of service until an operator steps in. */
export function retire(
  world: HostWorld,
  host: SimulatedHost,
  { condition, during, reason }: OutOfServiceReason,
): void {
  host.life.enter(condition, reason);
  for (const listener of world.on.retired) listener.retired(host, during);
}

/** The `ProcessLife.reason` of a node that the scenario has crashed. */
export const CRASHED_BY_SCENARIO = 'crashed by the scenario';

/** The `ProcessLife.reason` of a node whose library stopped when it was removed. Adding the node again restarts it. */
export const STOPPED_AT_REMOVAL = 'it stops, because it was removed';

/** The `ProcessLife.reason` of a node after a clean shutdown. */
export const SHUT_DOWN = 'it was shut down';

/**
 * Stores the oldest write although it fails. The node gets no confirmation, and its waiting messages are not
 * sent.
 */
export function storeUnconfirmedWrite(world: HostWorld, host: SimulatedHost, core: Node): void {
  const write = host.disk.completeWrite();
  if (write === undefined) return;
  for (const listener of world.on.written) listener.written(host, core, write);
}

/** Crashes a node, which loses its memory and its pending writes. `isTorn` leaves a part of the oldest write. */
export function crashNode(
  world: HostWorld,
  host: SimulatedHost,
  reason: string,
  isTorn = false,
): void {
  const { shipped } = host;
  if (shipped !== null && crashShippedHost(shipped, isTorn))
    storeUnconfirmedWrite(world, host, shipped.recorded.node);
  const text = reason === CRASHED_BY_SCENARIO ? 'crashes' : `crashes: ${reason}`;
  world.noteFault(host.id, 'crash', reason === SHUT_DOWN ? 'has shut down' : text);
  for (const listener of world.on.crashing) listener.crashing(host);
  countEvent(world, host, 'node-crashed');
  if (shipped !== null) host.machine.moveTo(shipped.position.index);
  if (host.core !== null && hasSeparateMachineStore(world)) storeMachine(host, host.core);
  else if (host.core !== null && world.setup.hasDurableMachines === true)
    recordLastApplied(host, host.core);
  if (host.core !== null) world.raft.stopNode(host.core);
  host.crashed(world.now, reason, new StateMachine(world.setup.sessionsMax, world.setup.service));
  host.observed.forgetHoldUps();
  for (const { packet } of host.transport.takeBacklog()) reportDiscarded(world, packet);
  if (host.disk.pending.at(0)?.partialState !== undefined)
    world.remark('note', `the disk of ${host.name} keeps some of what was not synced`);
  const { writeOrder = HELLO_DEFAULTS.writeOrder } = world.raft.about;
  const isAtomic = writeOrder === 'atomic';
  // For a whole server or a `Host`, only its files tear, because it recovers its log from them.
  const hasFiles = world.raft.about.server !== undefined || shipped !== null;
  host.disk.losePending(isTorn && !hasFiles, isAtomic);
}
