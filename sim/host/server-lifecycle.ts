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
import { crashHost, failToOpenStore, reportHostError, startHost } from './shipped/lifecycle.ts';
import { startsWithoutFiles } from '../node/shipped/node-folder.ts';
import { afterBoot } from '../node/injected-errors.ts';
import { startOptionsOf } from './new-identity.ts';
import { countEvent } from './node-events.ts';
import { failureOfRefusedRestart } from './refused-restart.ts';
import { reportDiscarded } from './send-reports.ts';
import type { Server } from '../node/server.ts';
import { StateMachine } from '../node/state-machine.ts';
import type { HostWorld } from './host-world.ts';

/** Starts a node from its disk, unless the node is fenced, or its disk is wiped or corrupt. */
export function startNode(world: HostWorld, server: Server): void {
  server.life.beginStart();
  server.requests.clear();
  world.hash.add(server.id);
  world.hash.add(server.life.incarnation);
  if (server.life.condition === 'fenced') {
    retire(world, server, { condition: 'fenced', during: 'start', reason: server.life.reason });
    return;
  }
  if (server.disk.failsNextRead) return failStart(world, server, 'read');
  if (server.disk.wiped && world.setup.unsafeRejoin !== true) {
    if (world.setup.usesHost === true && startsWithoutFiles(server.id))
      return reportHostError(world, `${server.name} starts as new`, 'its files are gone');
    const reason = 'its disk was wiped, and it was not added again';
    retire(world, server, { condition: 'wiped', during: 'start', reason });
    return;
  }
  if (server.disk.wiped) {
    server.disk.reuse();
    for (const listener of world.on.rejoinedUnsafely) listener.rejoinedUnsafely(server);
    world.notes.addHostTrait('a node comes back with an empty disk');
  }
  if (world.setup.usesHost === true) return runHost(world, server);
  const { brokenIndex } = server.disk;
  const durable = readDisk(world, server);
  if (durable !== undefined && brokenIndex > 0)
    world.checks.rules.startsDamaged(server, brokenIndex);
  if (brokenIndex > 0 && world.halted) return;
  if (durable === undefined) return;
  if (server.disk.failsNextLoad && durable.snapshot !== null) failStart(world, server, 'load');
  else run(world, server, durable);
}

/** Fails a start of the built-in Raft with an injected storage error. The host tries again in the next tick. */
function failStart(world: HostWorld, server: Server, access: 'read' | 'write' | 'load'): void {
  const what = access === 'load' ? 'load its snapshot' : `${access} its disk`;
  if (access !== 'load') failToOpenStore(world, server);
  server.disk.raise(access);
  server.life.scheduleRestart(world.now + 1);
  server.life.enter('down', `it could not ${what}`);
  world.noteFault(server.id, `${access}-fails`, `cannot ${what}, and tries again in the next tick`);
}

/** Only the host and its store decide whether the node starts. */
function runHost(world: HostWorld, server: Server): void {
  const { disk } = server;
  if (disk.failsNextLoad && disk.snapshot !== null) return failStart(world, server, 'load');
  // The store writes when it opens.
  if (disk.failingSince >= 0) return failStart(world, server, 'write');
  const { brokenIndex, syncedIndex } = disk;
  const verdict = disk.inspect();
  const host = startHost(world, server);
  if (typeof host === 'string') {
    if (verdict.ok) return reportHostError(world, `${server.name} does not start`, host);
    const reason = damageText(verdict);
    return retire(world, server, { condition: 'corrupt', during: 'start', reason });
  }
  const core = host.host.node;
  const missing = core.log.lastIndex < syncedIndex ? core.log.lastIndex + 1 : brokenIndex;
  if (missing > 0) world.checks.rules.startsDamaged(server, missing);
  if (world.halted) return;
  server.clock.addDownTicks(downTicksOf(world, server));
  server.attach(host, core);
  server.started(core, world.now);
  if (hasSeparateMachineStore(world)) world.notes.addHostTrait('state machines are durable');
  for (const listener of world.on.started) listener.started(server, core);
  countEvent(world, server, 'node-started');
}

/** A restart takes at least one tick of the node's clock, so that two incarnations never see the same time. */
function downTicksOf({ now }: HostWorld, { life }: Server): number {
  return Math.max(now - life.since, life.incarnation > 1 ? 1 : 0);
}

function run(world: HostWorld, server: Server, durable: DurableState): void {
  const applied = world.raft.about.can.has('durable-state-machine')
    ? lastAppliedIn(server, durable)
    : undefined;
  const stored = hasSeparateMachineStore(world) ? storedMachineOf(world, server) : undefined;
  server.clock.addDownTicks(downTicksOf(world, server));
  server.life.setChoices(kitChoicesOf(world, server));
  const failing = errorsAtStart(world, server);
  let core: Node;
  try {
    core = world.raft.restoreNode(
      server.id,
      startOptionsOf(world, server),
      server.identity.initialConfiguration,
      withApplied(durable, applied?.index, stored),
      { ...bootParametersOf(world, server), appliedMembers: applied?.members, failing },
    );
  } catch (error) {
    throw failureOfRefusedRestart(world, server, error) ?? error;
  }
  server.started(core, world.now);
  const { sessionsMax, service } = world.setup;
  if (stored !== undefined) openMachine(world, server, core, stored);
  else if (core.snapshot === null) server.replaceMachine(new StateMachine(sessionsMax, service));
  else restoreMachine(world, server, core.snapshot);
  if (applied !== undefined) resumeMachine(world, server, durable, applied.index);
  server.applier.beginAt(server.machine.lastApplied);
  for (const listener of world.on.started) listener.started(server, core);
  countEvent(world, server, 'node-started');
  server.disk.setErrors(afterBoot(server.disk.errors, failing));
  const { library } = world.raft;
  if (library && !world.halted) world.call(server, core, (out) => library.afterStart(core, out));
  if (server.applier.isSlow && server.core === core && !world.halted)
    sendApplyLimit(world, server, core);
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
  server: Server,
  core: Node,
  { machine }: StoredMachine,
): void {
  server.replaceMachine(machine.copy());
  if (machine.lastApplied === 0 && core.snapshot === null) return;
  const what = machine.lastApplied === 0 ? 'nothing' : `entry ${machine.lastApplied}`;
  world.remark('note', `the state machine of ${server.name} is durable, and has applied ${what}`);
  world.notes.addHostTrait('state machines are durable');
  // An empty confirmation, only to collect the node's first output before any client can read.
  const out = new Output();
  world.raft.acknowledgeWrite(core, { term: 0, lastIndex: 0, lastTerm: 0 }, out);
  if (out.install !== null) restoreMachine(world, server, out.install);
}

/** Rebuilds a durable state machine by replaying the log up to `upTo`. */
function resumeMachine(
  world: HostWorld,
  server: Server,
  { entries }: DurableState,
  upTo: number,
): void {
  const { machine, name } = server;
  for (const entry of entries) {
    if (entry.index > machine.lastApplied && entry.index <= upTo) machine.apply(entry);
  }
  world.remark('note', `the state machine of ${name} is durable, and has applied entry ${upTo}`);
  world.notes.addHostTrait('state machines are durable');
}

/** Tells a library with the capability `slow-apply` the last index that it may apply. */
export function sendApplyLimit(world: HostWorld, server: Server, core: Node): void {
  const { library, about } = world.raft;
  if (library === undefined || !about.can.has('slow-apply')) return;
  const limit = server.applier.isSlow ? server.applier.limit : -1;
  world.call(server, core, (out) => library.order(core, { call: 'apply', limit }, out));
}

/** Replaces the state machine by a snapshot, unless a check has stopped the world. */
export function restoreMachine(world: HostWorld, server: Server, snapshot: Snapshot): void {
  for (const listener of world.on.restoring) listener.restoring(server, snapshot);
  if (world.halted) return;
  server.replaceMachine(StateMachine.ofText(snapshot.data, world.setup.service, server.machine));
}

function bootParametersOf(world: HostWorld, server: Server): Boot {
  return {
    members: world.initialConfiguration,
    commitIndex: server.disk.commitIndex,
    incarnation: server.life.incarnation,
    state: server.disk.state,
    isWrittenApart: server.disk.isWrittenApart,
    settings: server.life.ownSettings,
    choices: server.life.choices,
    pauses: server.goroutines.wanted,
    clock: server.clock.ownTicks + server.clock.downTicks,
    isVerbose: world.on.said.length > 0,
    // The built-in Raft makes no random choices of its own, so skip the cost of deriving a seed.
    seed:
      world.raft === CORE
        ? 0
        : saltOf(world.seed, `raft/${server.id}/${server.life.incarnation}`) & 0x7fffffff,
  };
}

/**
 * Reads and verifies the disk, and cuts off a torn tail. If it is corrupt, retires the node and returns
 * undefined.
 */
function readDisk(world: HostWorld, server: Server): DurableState | undefined {
  const { disk } = server;
  const verdict = disk.inspect();
  if (verdict.ok) {
    if (verdict.tornEntries > 0) {
      disk.format(verdict.state);
      const { tornEntries: count } = verdict;
      const what = count === 1 ? 'one entry' : `${count} entries`;
      world.noteFault(server.id, 'torn', `cuts off a torn tail of ${what} that no node counted on`);
    }
    return verdict.state;
  }
  if (isCorruptWithoutFault(world, server, verdict)) return disk.damage.applyTo(disk.read());
  retire(world, server, { condition: 'corrupt', during: 'start', reason: damageText(verdict) });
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
  server: Server,
  verdict: Extract<DiskVerdict, { ok: false }>,
): boolean {
  if (server.disk.isSpoilt) return false;
  const sentence = 'what was written is what is read';
  const observed = damageText(verdict);
  if (world.setup.lenient !== true) throw new AssertionFailure(sentence, observed);
  noteFailedAssertion(world, sentence, observed);
  return true;
}

/** Stops a node that a recovery leaves out, and keeps it from starting with its old data. */
export function fence(world: HostWorld, server: Server): void {
  if (['absent', 'wiped', 'fenced'].includes(server.life.condition)) return;
  const reason = 'the cluster was recovered without it';
  if (server.core !== null) crashNode(world, server, reason);
  world.noteFault(server.id, 'fence', 'is fenced');
  server.life.enter('fenced', reason, world.now);
  retire(world, server, { condition: 'fenced', during: 'recovery', reason });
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
  server: Server,
  { condition, during, reason }: OutOfServiceReason,
): void {
  server.life.enter(condition, reason);
  for (const listener of world.on.retired) listener.retired(server, during);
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
export function storeUnconfirmedWrite(world: HostWorld, server: Server, core: Node): void {
  const write = server.disk.completeWrite();
  if (write === undefined) return;
  for (const listener of world.on.written) listener.written(server, core, write);
}

/** Crashes a node, which loses its memory and its pending writes. `isTorn` leaves a part of the oldest write. */
export function crashNode(world: HostWorld, server: Server, reason: string, isTorn = false): void {
  const { host } = server;
  if (host !== null && crashHost(host, isTorn))
    storeUnconfirmedWrite(world, server, host.host.node);
  const text = reason === CRASHED_BY_SCENARIO ? 'crashes' : `crashes: ${reason}`;
  world.noteFault(server.id, 'crash', reason === SHUT_DOWN ? 'has shut down' : text);
  for (const listener of world.on.crashing) listener.crashing(server);
  countEvent(world, server, 'node-crashed');
  if (host !== null) server.machine.moveTo(host.position.index);
  if (server.core !== null && hasSeparateMachineStore(world)) storeMachine(server, server.core);
  else if (server.core !== null && world.setup.hasDurableMachines === true)
    recordLastApplied(server, server.core);
  if (server.core !== null) world.raft.stopNode(server.core);
  server.crashed(world.now, reason, new StateMachine(world.setup.sessionsMax, world.setup.service));
  server.observed.forgetHoldUps();
  for (const { packet } of server.transport.takeBacklog()) reportDiscarded(world, packet);
  if (server.disk.pending.at(0)?.partialState !== undefined)
    world.remark('note', `the disk of ${server.name} keeps some of what was not synced`);
  const { writeOrder = HELLO_DEFAULTS.writeOrder } = world.raft.about;
  const isAtomic = writeOrder === 'atomic';
  // For a whole server or a `Host`, only its files tear, because it recovers its log from them.
  const hasFiles = world.raft.about.server !== undefined || host !== null;
  server.disk.losePending(isTorn && !hasFiles, isAtomic);
}
