// Handles the result of every call into a node. The listeners see what the call changed, and then the host
// carries out the node's output, in the order that core/output.ts states.

import {
  checksumAfter,
  type Entry,
  type LogIndex,
  type Node,
  type NodeId,
  type Output,
  type RoleKind,
  type Snapshot,
  type WritePosition,
} from '../../core/index.ts';
import { drawBetween } from '../common/determinism/random.ts';
import { raiseEventLimit } from './bounds.ts';
import { send } from './send.ts';
import type { Before } from '../node/before.ts';
import { deriveConfigurationEvent, deriveRoleEvents } from './derived-events.ts';
import { queueWrite } from './disk-bandwidth.ts';
import type { PendingWrite } from '../node/disk.ts';
import { failsSlowly, keepWritesFailing } from './failing-disk.ts';
import { upgradesFormerMember } from './shipped/code.ts';
import { failShippedWrite, isOfShippedHost, reportShippedError } from './shipped/lifecycle.ts';
import { dutiesAfterOutput, dutiesBeforeWriteConfirmation } from './host-duties.ts';
import { countCoreEvent, countEvent, noteTruncation } from './node-events.ts';
import { handleLibraryNotices } from './notices.ts';
import {
  answerApplied,
  answerInstalled,
  answerReads,
  answerSkippedChanges,
  takeReadOutcome,
} from './request-handler.ts';
import { takeServerAnswers } from './server-answers.ts';
import { crashNode, restoreMachine, retire, storeUnconfirmedWrite } from './lifecycle.ts';
import { messageOf } from '../service/mistake.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { isSnapshotWanted } from './snapshot-policy.ts';
import { diskBandwidthOf } from '../state/strain.ts';
import type { ShippedHost } from '../node/shipped/shipped-host.ts';
import type { HostWorld } from './host-world.ts';

/** The tag, plus the node's id, under which a change of a node's state enters the run's hash. */
const STATE_CHANGE_HASH_TAG = 102;

/** The number under which a role enters the run's hash. These numbers must never change. */
function roleCode(kind: RoleKind): number {
  switch (kind) {
    case 'follower':
      return 1;
    case 'pre-candidate':
      return 2;
    case 'candidate':
      return 3;
    case 'leader':
      return 4;
    case 'read-only':
      return 5;
  }
}

/**
 * Tells the listeners what a call changed, and carries out its output. `world.before` must have been
 * captured. `peer` is the sender of the response that the call delivered, or -1.
 */
export function afterCall(world: HostWorld, host: SimulatedHost, core: Node, peer: NodeId): void {
  const { before, out, on } = world;
  if (world.counts.eventOrdinal > world.counts.eventsMax) raiseEventLimit(world);
  const { library } = world.raft;
  if (library !== undefined) {
    handleLibraryNotices(world, host, core, library);
    if (host.core !== core) return out.clear();
  }
  if (out.install !== null && host.disk.failsNextLoad) return failLoad(world, host);
  for (let offset = 0; offset < on.called.length; offset++) {
    on.called[offset].called(host, core, before);
  }
  if (out.install !== null) install(world, host, core, out.install);
  else if (
    library === undefined &&
    out.write.snapshot !== null &&
    out.write.snapshot.index > before.commitIndex &&
    out.write.movesBase
  )
    replaceLog(world, host, core, out.write.snapshot);
  const changedFrom = firstChange(before, core, reportedChangedIndex(core, out));
  noteTruncation(world, host, changedFrom);
  const hasAdvanced =
    core.currentTerm !== before.term ||
    core.role.kind !== before.role ||
    core.votedFor !== before.votedFor ||
    core.commitIndex !== before.commitIndex;
  if (hasAdvanced) {
    if (core.role.kind !== before.role) host.diagnostics.noteNewRole(world.now);
    if (core.currentTerm > before.term) countEvent(world, host, 'term-raised');
    if (core.role.kind === 'leader' && before.role !== 'leader') countEvent(world, host, 'elected');
    if (core.role.kind !== before.role || core.currentTerm !== before.term)
      deriveRoleEvents(world, host, core);
    hashState(world, host, core);
    for (const listener of on.advanced) listener.advanced(host, core, before);
  }
  if (core.configuration !== before.configuration) deriveConfigurationEvent(world, host, core);
  if (mayAffectRules(before, core, changedFrom, peer)) {
    for (let offset = 0; offset < on.changed.length; offset++) {
      on.changed[offset].changed(host, core, before, changedFrom, peer);
    }
  }
  if (host.shipped !== null) return finishShippedCall(world, host, core, host.shipped);
  if (!out.isEmpty) return carryOutOutput(world, host, core);
  // A library may have changed its log only in memory.
  if (library !== undefined) {
    out.clear();
    takeServerAnswers(world, host, core);
    keepWritesFailing(world, host);
    if (host.core !== core) return;
  }
  if (isSnapshotWanted(world, host, core)) dutiesAfterOutput(world, host, core);
}

/** Lets a `Host` carry out the core's output, and begins the write that it asks for. */
function finishShippedCall(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  shipped: ShippedHost,
): void {
  const { lastApplied } = host.machine;
  try {
    shipped.finish();
  } catch (error) {
    if (!isOfShippedHost(error)) throw error;
    world.out.clear();
    const index = host.disk.firstDamagedIn((at) => core.log.entryAt(at));
    if (index === host.machine.lastApplied + 1) retireForCorruptEntry(world, host, { index });
    else if (upgradesFormerMember(world, host)) crashNode(world, host, messageOf(error));
    else if (world.setup.mistake?.explains(host, messageOf(error)) === true)
      crashNode(world, host, messageOf(error));
    else reportShippedError(world, `${host.name} stops`, messageOf(error));
    return;
  }
  if (!world.out.isEmpty) carryOutOutput(world, host, core);
  else if (host.machine.lastApplied !== lastApplied) dutiesAfterOutput(world, host, core);
}

/**
 * Whether a call may have changed something that a rule depends on, such as a candidate's votes or a leader's
 * progress.
 */
export function mayAffectRules(
  before: Before,
  core: Node,
  changedFrom: LogIndex,
  peer: NodeId,
): boolean {
  return (
    changedFrom > 0 ||
    peer >= 0 ||
    core.commitIndex !== before.commitIndex ||
    !before.hasSameRole(core)
  );
}

/**
 * Crashes a node whose state machine fails to load a snapshot, because a half-loaded state is unusable. The
 * node restarts in the next tick from its disk, which lacks that snapshot.
 */
function failLoad(world: HostWorld, host: SimulatedHost): void {
  host.disk.raise('load');
  world.out.clear();
  crashNode(world, host, 'its state machine cannot load a snapshot');
  host.life.scheduleRestart(world.now + 1);
}

/** Installs a snapshot. The state machine is restored first, before the checks see the new log. */
function install(world: HostWorld, host: SimulatedHost, core: Node, snapshot: Snapshot): void {
  const { before } = world;
  if (host.shipped !== null) {
    // A `Host` restores its state machine by itself.
    for (const listener of world.on.restoring) listener.restoring(host, snapshot);
    return replaceLog(world, host, core, snapshot);
  }
  if (host.applier.isSlow) answerSkippedChanges(world, host, before.commitIndex);
  restoreMachine(world, host, snapshot);
  host.applier.beginAt(snapshot.index);
  replaceLog(world, host, core, snapshot);
}

/**
 * Records that a snapshot has replaced the log, so that only later entries count as changes of this call. It
 * leaves the state machine alone, because a durable one may be ahead of the snapshot.
 */
function replaceLog(world: HostWorld, host: SimulatedHost, core: Node, snapshot: Snapshot): void {
  const { before, hash } = world;
  for (const listener of world.on.installed) listener.installed(host, core, snapshot, before);
  // A library that loads an old snapshot may keep its newer one.
  before.skipTo(core.snapshot ?? snapshot);
  hash.add(snapshot.index);
  hash.add(snapshot.dataChecksum);
}

/**
 * The first log index that a call says it changed; 0 for none. Entries that a snapshot replaced in the same
 * call do not count.
 */
function reportedChangedIndex({ log }: Node, { install, write: { fromIndex } }: Output): LogIndex {
  if (install === null || fromIndex === 0 || fromIndex > log.baseIndex) return fromIndex;
  return log.lastIndex > log.baseIndex ? log.baseIndex + 1 : 0;
}

/** Adds a node's term, vote, commitIndex and role to the hash of the run. */
export function hashState({ hash }: HostWorld, host: SimulatedHost, core: Node): void {
  hash.addFour(STATE_CHANGE_HASH_TAG + host.id, core.currentTerm, core.votedFor, core.commitIndex);
  hash.add(roleCode(core.role.kind));
}

/**
 * The first log index that a call changed; 0 for none. It is the lower of the index that the node `reported`,
 * and the index that a comparison with `before` shows.
 */
export function firstChange(before: Before, core: Node, reported: LogIndex): LogIndex {
  const { lastIndex } = core.log;
  let seen = 0;
  if (lastIndex > before.lastIndex) seen = before.lastIndex + 1;
  else if (lastIndex < before.lastIndex) seen = lastIndex + 1;
  else if (core.log.lastTerm !== before.lastTerm) seen = lastIndex;
  if (seen === 0) return reported;
  return reported === 0 ? seen : Math.min(seen, reported);
}

/**
 * Carries out a node's output (write, send, apply, answer reads), and clears it. If the write is durable at
 * once, this calls the node again to confirm it.
 */
export function carryOutOutput(world: HostWorld, host: SimulatedHost, core: Node): void {
  const { out } = world;
  const { disk } = host;
  let syncedAtOnce = false;
  if (out.write.needed) {
    syncedAtOnce = syncsAtOnce(world, host);
    if (syncedAtOnce) syncNow(world, host, core);
    else startWrite(world, host, core);
  }
  for (let offset = 0; offset < out.messages.count; offset++)
    send(world, out.messages.items[offset]);
  const last = disk.pending.length === 0 ? undefined : disk.pending.at(-1);
  for (let offset = 0; offset < out.messagesAfterWrite.count; offset++) {
    const message = out.messagesAfterWrite.items[offset];
    if (last === undefined) send(world, message);
    else last.waiting.push(message);
  }
  if (out.install !== null) answerInstalled(world, host, out.install);
  applyCommitted(world, host, core);
  for (let offset = 0; offset < out.reads.count; offset++) {
    takeReadOutcome(world, host, out.reads.items[offset]);
  }
  if (host.requests.unplaced.length > 0) takeServerAnswers(world, host, core);
  for (let offset = 0; offset < out.events.count; offset++) {
    const event = out.events.items[offset];
    host.diagnostics.noteEvent(host.core, event, world.now);
    countCoreEvent(world, host, event);
    for (const listener of world.on.coreEvent) listener.coreEvent(host, event);
  }
  out.clear();
  if (disk.failingSince >= 0) keepWritesFailing(world, host);
  dutiesBeforeWriteConfirmation(world, host, core);
  if (world.halted || host.core !== core) return;
  if (syncedAtOnce && host.life.crashesBeforeSync && world.raft.about.unseenSyncs !== undefined)
    return crashNode(world, host, 'after a write, because its syncs are not seen');
  if (syncedAtOnce) confirmAtOnce(world, host, core);
  else if (last !== undefined) completeDueWrites(world, host, world.now);
  if (host.core !== core) return;
  dutiesAfterOutput(world, host, core);
}

/** Applies the entries that a call has committed, and answers the reads that waited for them. */
export function applyCommitted(world: HostWorld, host: SimulatedHost, core: Node): void {
  const { out } = world;
  if (host.applier.isSlow) return applySlowly(world, host, core);
  for (let offset = 0; offset < out.committed.count && host.core === core; offset++) {
    apply(world, host, core, out.committed.items[offset]);
  }
  if (host.requests.reads.length > 0 && (out.committed.count > 0 || out.install !== null))
    answerReads(world, host);
}

function applySlowly(world: HostWorld, host: SimulatedHost, core: Node): void {
  const { committed } = world.out;
  if (committed.count > 0) host.applier.enqueue(committed);
  applyWaiting(world, host, core);
}

/**
 * Applies the waiting entries of a lagging state machine up to its limit, and answers the reads that are
 * ready.
 */
export function applyWaiting(world: HostWorld, host: SimulatedHost, core: Node): void {
  for (const entry of host.applier.takeAllowed())
    if (host.core === core) apply(world, host, core, entry);
  answerReads(world, host);
}

/** Whether a write that starts now is durable now, because the disk never takes any time. */
export function syncsAtOnce(world: HostWorld, host: SimulatedHost): boolean {
  // If the kit cannot see a server's syncs, it cannot hold back the messages that depend on a write.
  if (world.raft.about.unseenSyncs !== undefined) return true;
  const { max } = host.disk.latency ?? world.settings.diskLatency;
  return max === 0 && isDiskIdle(host) && !writeNeedsATick(world, host);
}

/** Whether a write that starts now takes a tick even on a disk without latency. */
function writeNeedsATick(world: HostWorld, host: SimulatedHost): boolean {
  if (diskBandwidthOf(world) > 0 || failsSlowly(world, host)) return true;
  return host.core !== null && world.raft.library?.delaysWrite?.(host.core) === true;
}

/** Whether a write that starts now is durable by `tick`. */
export function isDurableBy(world: HostWorld, host: SimulatedHost, tick: number): boolean {
  return isDiskIdle(host) && world.now + drawWriteTicks(world, host) <= tick;
}

/** Whether a disk has no pending write, and no fault that would block or fail the next one. */
function isDiskIdle({ disk, life }: SimulatedHost): boolean {
  const { pending, fullSince, failsNextSync } = disk;
  return pending.length === 0 && fullSince < 0 && !failsNextSync && !life.crashesBeforeSync;
}

/** Draws the latency of a write that starts now, in ticks. */
function drawWriteTicks(world: HostWorld, host: SimulatedHost): number {
  const { disk } = host;
  const { min, max } = disk.latency ?? world.settings.diskLatency;
  const ticks = drawBetween(disk.salt, world.now, disk.pending.length, min, max);
  return ticks === 0 && writeNeedsATick(world, host) ? 1 : ticks;
}

function syncNow(world: HostWorld, host: SimulatedHost, core: Node): void {
  const stored = world.raft.library?.stored(core);
  const { write } = stored?.written ?? world.out;
  host.disk.syncNow(core, write, stored);
  for (const listener of world.on.synced) listener.synced(host, core, write.fromIndex);
}

function startWrite(world: HostWorld, host: SimulatedHost, core: Node): void {
  let due = world.now + drawWriteTicks(world, host);
  const stored = world.raft.library?.stored(core);
  if (diskBandwidthOf(world) > 0) due += queueWrite(world, host, core, world.out.write, stored);
  const write = host.disk.startWrite(core, world.out.write, due, stored);
  for (const listener of world.on.writing) listener.writing(host, core, write);
  if (world.trace !== null) write.cause = world.trace.lastWrite;
}

/**
 * Completes the writes that are due by `tick`, in order: each may fail, or the node may die before it.
 * The write `forced` is completed even if it is not due, or the disk is full.
 */
export function completeDueWrites(
  world: HostWorld,
  host: SimulatedHost,
  tick: number,
  forced?: PendingWrite,
): void {
  const { disk } = host;
  while (host.core !== null && host.life.pausedSince < 0 && !world.halted) {
    const next = disk.pending.at(0);
    if (next === undefined || (next !== forced && (next.due > tick || disk.fullSince >= 0))) return;
    world.counts.addEvent();
    if (world.hooks.beforeEvent !== null) world.hooks.beforeEvent(world.counts.eventOrdinal, null);
    if (disk.pending.at(0) !== next) return;
    if (host.life.crashesBeforeSync) {
      crashNode(world, host, 'between a write and its durability');
      return;
    }
    const failsAll = disk.failingSince >= 0 && world.raft.library === undefined;
    if (disk.failsNextSync || failsAll) {
      const isStored =
        host.shipped === null
          ? disk.storesFailingWrite
          : failShippedWrite(world, host, host.shipped);
      disk.setStoresFailingWrite(false);
      if (isStored) storeUnconfirmedWrite(world, host, host.core);
      for (const listener of world.on.writeFailed) listener.writeFailed(host);
      disk.raise('write');
      crashNode(world, host, 'a write failed, and nothing can be said of what is on the disk');
      if (failsAll) host.life.scheduleRestart(world.now + 1);
      return;
    }
    completeWrite(world, host, host.core);
    world.hooks.afterEvent?.();
  }
}

function completeWrite(world: HostWorld, host: SimulatedHost, core: Node): void {
  const write = host.disk.completeWrite();
  if (write === undefined) return;
  world.hash.add(world.now);
  world.hash.add(write.lastIndex);
  const { cause } = world;
  world.setCause(write.cause);
  for (const listener of world.on.written) listener.written(host, core, write);
  for (const packet of write.waiting) send(world, packet);
  confirmWrite(world, host, core, write);
  world.setCause(cause);
}

/** The term and the end of the log that a write of the node's current state makes durable. */
export function positionOf(core: Node): WritePosition {
  return { term: core.currentTerm, lastIndex: core.log.lastIndex, lastTerm: core.log.lastTerm };
}

/** For each node inside `confirmAtOnce`: the queue of writes that the loop confirms. */
const confirmationQueues = new WeakMap<Node, WritePosition[]>();

/**
 * Confirms a write that was durable at once. Each confirmation may cause another write, and with
 * `unseenSyncs` none can be put off to the next tick. Such writes are confirmed in a loop, since recursion
 * would overflow the stack.
 */
function confirmAtOnce(world: HostWorld, host: SimulatedHost, core: Node): void {
  if (world.raft.about.unseenSyncs === undefined)
    return confirmWrite(world, host, core, positionOf(core));
  const row = confirmationQueues.get(core) ?? [];
  if (row.push(positionOf(core)) > 1) return;
  confirmationQueues.set(core, row);
  try {
    for (const position of row)
      if (host.core === core && !world.halted) confirmWrite(world, host, core, position);
  } finally {
    confirmationQueues.delete(core);
  }
}

function confirmWrite(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  position: WritePosition,
): void {
  world.before.capture(core, -1);
  world.raft.acknowledgeWrite(core, position, world.out);
  afterCall(world, host, core, -1);
}

/** Whether an entry's checksum continues the chain of the log. Only a corrupted entry fails this. */
function fitsChecksum({ log }: Node, entry: Entry): boolean {
  const previous = log.checksumAt(entry.index - 1);
  return previous === undefined || entry.checksum === checksumAfter(previous, entry);
}

function retireForCorruptEntry(
  world: HostWorld,
  host: SimulatedHost,
  { index }: Pick<Entry, 'index'>,
): void {
  crashNode(world, host, `it read entry ${index} to apply it`);
  const reason = `its entry ${index} does not fit its checksum`;
  retire(world, host, { condition: 'corrupt', during: 'apply', reason });
}

function apply(world: HostWorld, host: SimulatedHost, core: Node, entry: Entry): void {
  if (host.disk.hasSeenDamage && !fitsChecksum(core, entry)) {
    return retireForCorruptEntry(world, host, entry);
  }
  const { hash, on } = world;
  for (let at = 0; at < on.applying.length; at++) on.applying[at].applying(host, core, entry);
  const { effects } = host.machine;
  const result = host.machine.apply(entry);
  const hadEffect = host.machine.effects > effects;
  for (let at = 0; at < on.applied.length; at++)
    on.applied[at].applied(host, entry, result, hadEffect);
  world.raft.acknowledgeApply(core, entry.index);
  hash.addFour(host.id, entry.index, entry.term, host.machine.digest);
  answerApplied(world, host, entry, result);
}
