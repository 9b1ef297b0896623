// A hold-up is anything that may legally delay a node, such as a pending write or a paused goroutine.
// `currentHoldUpBits` defines the reasons, and `Observed.holdUps` records when each began and ended. A rule lists the
// reasons that exempt a node, and asks `currentHoldUpExemption` whether one applies.

import type { HoldUpPeriod } from '../node/observed.ts';
import type { Exemption } from './waivers.ts';
import type { WorldView, HostView } from '../state/view.ts';
import { blocksOnWrites } from './design.ts';
import { isReported } from '../common/declared/model.ts';
import type { CheckedWorld } from './checked-world.ts';

/**
 * One bit for each reason why a node may be delayed. Sets of reasons are bit masks, so that a tick allocates
 * nothing.
 */
const HOLD_UP_BITS = {
  /** From the start of a write until it is durable. */
  write: 1 << 0,
  /** A write during which the library does nothing else. */
  'blocking-write': 1 << 1,
  /** Writes that have kept the disk busy for half an election timeout. */
  'stalled-disk': 1 << 2,
  /** The disk is slow or full, or the host is about to fail a write. */
  'bad-disk': 1 << 3,
  /** From `disk fails all writes` until the disk works again. */
  'failing-disk': 1 << 4,
  /** From an injected error until the library has received it, and has finished the work that it had begun. */
  'storage-error': 1 << 5,
  /** From an injected storage error until the node leaves the last term whose vote that error may have lost. */
  'error-in-term': 1 << 6,
  /** The test slows the state machine. A snapshot may wait for that, even if no entry does. */
  'slow-applier': 1 << 7,
  /** Entries wait for a slow state machine. Only then is the node known to wait, so deadlines use this reason. */
  'withheld-entries': 1 << 8,
  /** A goroutine is paused. */
  pause: 1 << 9,
  /** The whole node is paused, or its clock runs fast or slow. */
  clock: 1 << 10,
  /** From the call of a clean shutdown until the node stops. */
  shutdown: 1 << 11,
  /** A heartbeat and its response may take an election timeout. */
  'slow-messages': 1 << 12,
};

type HoldUpReason = keyof typeof HOLD_UP_BITS;

/** For each hold-up that can exempt a node: the exemption's name and its `when` text. */
const EXEMPTION_BY_HOLD_UP = {
  write: ['during-write', 'a write of the node is pending'],
  'blocking-write': ['during-write', 'the node is blocked by a write'],
  'stalled-disk': ['stalled-disk', 'the node’s disk has stalled'],
  'storage-error': ['storage-error', 'the test has injected a storage error on the node'],
  'withheld-entries': ['slow-apply', 'entries wait for a state machine that the test slows'],
  pause: ['paused-goroutine', 'a goroutine of the node is paused'],
  shutdown: ['shutdown', 'the node is shutting down'],
} as const;

type ExemptingHoldUp = keyof typeof EXEMPTION_BY_HOLD_UP;
type ExemptionNameOf<Accepted extends ExemptingHoldUp> = (typeof EXEMPTION_BY_HOLD_UP)[Accepted][0];
export type WaitExemption = ExemptionNameOf<(typeof WAITING_HOLD_UPS)[number]>;

/** The hold-ups during which a node is known to be waiting, so that its deadlines are suspended. */
export const WAITING_HOLD_UPS = ['pause', 'write', 'withheld-entries'] as const;
/** The hold-ups during which a node of any design may have unfinished work. */
export const UNFINISHED_WORK_HOLD_UPS = ['pause', 'write', 'slow-applier'] as const;
/** The hold-ups during which a library that blocks on writes handles no input. */
export const BLOCKING_HOLD_UPS = ['write', 'slow-applier'] as const;
const FAULT_HOLD_UPS = ['bad-disk', 'failing-disk', 'pause', 'clock', 'shutdown'] as const;

/** The bit mask of the reasons that hold up a node now. */
function currentHoldUpBits(world: WorldView, host: HostView): number {
  const {
    disk,
    core,
    observed: { errorTerms },
  } = host;
  let reasons = host.observed.holdUps.reasons & HOLD_UP_BITS['slow-messages'];
  if (disk.pending.length > 0) {
    reasons |= HOLD_UP_BITS.write | (blocksOnWrites(world) ? HOLD_UP_BITS['blocking-write'] : 0);
    const ticks = host.clock.ownTicks - diskIdleAt(host);
    if (2 * ticks >= host.options.electionTimeoutTicksMin) reasons |= HOLD_UP_BITS['stalled-disk'];
  }
  if (disk.latency !== null || disk.fullSince >= 0 || disk.failsNextSync)
    reasons |= HOLD_UP_BITS['bad-disk'];
  if (disk.failingSince >= 0) reasons |= HOLD_UP_BITS['failing-disk'];
  if (host.life.hasStorageError && errorTerms !== null && core !== null) {
    if (errorTerms.to === Infinity || hasUnraisedStorageError(world, host))
      reasons |= HOLD_UP_BITS['storage-error'];
    if (core.currentTerm <= errorTerms.to) reasons |= HOLD_UP_BITS['error-in-term'];
  }
  if (host.applier.isSlow) reasons |= HOLD_UP_BITS['slow-applier'];
  if (hasWithheldEntries(world, host)) reasons |= HOLD_UP_BITS['withheld-entries'];
  if (host.goroutines.waiting > 0) reasons |= HOLD_UP_BITS.pause;
  if (host.life.pausedSince >= 0 || host.clock.ratePercent !== 100) reasons |= HOLD_UP_BITS.clock;
  return host.life.shutdown === null ? reasons : reasons | HOLD_UP_BITS.shutdown;
}

/** Declares a rule's exemptions for these hold-ups. `still` says what the rule checks instead. */
export function holdUpExemptions<Accepted extends ExemptingHoldUp>(
  accepted: readonly Accepted[],
  still: string,
) {
  const all = accepted.map((one) => [
    EXEMPTION_BY_HOLD_UP[one][0],
    { when: EXEMPTION_BY_HOLD_UP[one][1], still },
  ]);
  return Object.fromEntries(all) as Record<ExemptionNameOf<Accepted>, Exemption>;
}

/** The exemption for the first of the `accepted` reasons that holds up a node now. Undefined if none does. */
export function currentHoldUpExemption<Accepted extends ExemptingHoldUp>(
  world: WorldView,
  host: HostView,
  accepted: readonly Accepted[],
): ExemptionNameOf<Accepted> | undefined {
  const reason = firstAmong(currentHoldUpBits(world, host), accepted);
  return reason && EXEMPTION_BY_HOLD_UP[reason][0];
}

export function isHeldUp(
  world: WorldView,
  host: HostView,
  accepted: readonly HoldUpReason[],
): boolean {
  return firstAmong(currentHoldUpBits(world, host), accepted) !== undefined;
}

/** A fast form of `isHeldUp` for the reason `blocking-write`, for code that runs on every message. */
export function isBlockedByWrite(world: WorldView, { disk }: HostView): boolean {
  return disk.pending.length > 0 && blocksOnWrites(world);
}

/** Whether a node is blocked and handles no messages or ticks, so that its status may be out of date. */
export function isBlocked(world: WorldView, host: HostView): boolean {
  return blocksOnWrites(world) && isHeldUp(world, host, BLOCKING_HOLD_UPS);
}

/**
 * Whether one of these reasons has held up a node since the tick `since` of its own clock. The default looks
 * back one election timeout, which gives the node time to react after the hold-up.
 */
export function wasHeldUp(
  host: HostView,
  accepted: readonly HoldUpReason[],
  since = host.clock.ownTicks - host.options.electionTimeoutTicksMax,
): boolean {
  for (let period: HoldUpPeriod | null = host.observed.holdUps; period; period = period.earlier) {
    if (firstAmong(period.reasons, accepted) !== undefined) return true;
    if (period.after < since) break;
  }
  return false;
}

/**
 * Counts `ticks` back on a node's own clock, skipping the ticks in which one of these reasons held it up, and
 * returns the tick reached. At tick 100, after a write that took ticks 91 to 95, 10 free ticks ago is tick
 * 85.
 */
export function freeTicksAgo(
  host: HostView,
  accepted: readonly HoldUpReason[],
  ticks: number,
): number {
  let start = host.clock.ownTicks - ticks;
  let end = host.clock.ownTicks;
  for (let period = host.observed.holdUps; period.earlier && end > start; period = period.earlier) {
    if (firstAmong(period.reasons, accepted)) start -= end - period.after;
    else if (firstAmong(period.earlier.reasons, accepted) && period.from > start)
      start -= period.from - period.after;
    end = period.after;
  }
  return start;
}

/** The last tick, by a node's own clock, at whose end the node had no pending write. */
export function diskIdleAt({ observed: { holdUps, holdUpsUntil } }: HostView): number {
  let end = holdUpsUntil;
  for (let one = holdUps; one.earlier && one.reasons & HOLD_UP_BITS.write; one = one.earlier)
    end = one.after;
  return end;
}

/**
 * The lengths in ticks of a node's periods of continuous writing that ended after `since`, by its own clock.
 */
export function writeBursts(
  { observed: { holdUps, holdUpsUntil } }: HostView,
  since: number,
): number[] {
  const bursts = [0];
  for (let one = holdUps, end = holdUpsUntil; one.earlier && end > since; one = one.earlier) {
    if (one.reasons & HOLD_UP_BITS.write) bursts[bursts.length - 1] += end - one.after;
    else bursts.push(0);
    end = one.after;
  }
  return bursts.filter((ticks) => ticks > 0);
}

/**
 * Whether a node has been running since the world's tick `since`, and no fault affects it now. Also true for
 * a node that was never started.
 */
export function isFaultless(world: CheckedWorld, host: HostView, since: number): boolean {
  const isImpaired = host.applier.isSlow || isAffectedByStorageError(host);
  return !(isImpaired && host.core !== null) && hasRunSince(world, host, since);
}

/** Whether an injected storage error may still affect a node. */
export function isAffectedByStorageError(host: HostView): boolean {
  return host.life.hasStorageError && wasHeldUp(host, ['storage-error']);
}

/** Like `isFaultless`, but ignores storage errors and a slow state machine. */
export function hasRunSince(world: WorldView, host: HostView, since: number): boolean {
  if (host.core === null) return host.life.condition === 'absent';
  if (host.life.since > since || host.clock.stoppedUntil > since || host.disk.isSpoilt)
    return false;
  return !isHeldUp(world, host, FAULT_HOLD_UPS);
}

/**
 * Whether a slowed state machine lags too little to explain a missed deadline. Never true for a library that
 * blocks, whose lags add up.
 */
export function hasNegligibleApplyLag(
  world: CheckedWorld,
  { applier, clock, options }: HostView,
): boolean {
  const { lag, pausedSince, dueAt } = applier;
  if (lag === null || pausedSince >= 0) return false;
  const ticks = dueAt.reduce((most, due) => Math.max(most, due - world.now), lag.max);
  return (
    !blocksOnWrites(world) &&
    3 * ticks * (clock.ratePercent / 100) < options.electionTimeoutTicksMin
  );
}

/** Records each node's current hold-ups. Called at the end of every tick. */
export function recordHoldUps(world: CheckedWorld): void {
  const trip = 2 * world.network.latencyMax;
  for (let at = 0; at < world.nodes.length; at++) {
    const host = world.nodes[at];
    if (host.life.hasStorageError) maybeEndStorageError(world, host);
    const isSlow = host.options.heartbeatTicks + trip >= host.options.electionTimeoutTicksMin;
    const own = currentHoldUpBits(world, host) & ~HOLD_UP_BITS['slow-messages'];
    recordHoldUpBits(host, isSlow ? own | HOLD_UP_BITS['slow-messages'] : own);
  }
}

/** Records a goroutine's pause at once, because it may be over before the end of the tick. */
export function recordPause(host: HostView): void {
  recordHoldUpBits(host, host.observed.holdUps.reasons | HOLD_UP_BITS.pause);
}

/** Records that a storage error was injected into a running library, or has been returned to it. */
export function recordStorageError(host: HostView): void {
  const { term, lastIndex } = host.disk.pending.at(-1) ?? host.disk;
  host.observed.errorTerms = { from: term, to: Infinity, lastIndex };
  recordHoldUpBits(host, host.observed.holdUps.reasons | HOLD_UP_BITS['storage-error']);
}

function recordHoldUpBits(host: HostView, reasons: number): void {
  const { holdUps: earlier, holdUpsUntil: after } = host.observed;
  const { ownTicks: from } = host.clock;
  if (reasons !== earlier.reasons) host.observed.holdUps = { reasons, after, from, earlier };
  host.observed.holdUpsUntil = from;
}

function firstAmong<Accepted extends HoldUpReason>(reasons: number, accepted: readonly Accepted[]) {
  return reasons === 0 ? undefined : accepted.find((reason) => reasons & HOLD_UP_BITS[reason]);
}

function maybeEndStorageError(world: WorldView, host: HostView): void {
  const {
    core,
    disk,
    observed: { errorTerms: error },
  } = host;
  if (core === null || error?.to !== Infinity || isHeldUp(world, host, UNFINISHED_WORK_HOLD_UPS))
    return;
  // Not every adapter reports when it raises the error. A newer term or entry on disk shows that the failing
  // write is over.
  const hasWritten = disk.term > error.from || disk.lastIndex > error.lastIndex;
  if (hasWritten || !disk.errors.told.includes('write'))
    host.observed.errorTerms = { ...error, to: Math.max(core.currentTerm, disk.term) };
}

/**
 * Whether an adapter has yet to raise an injected storage error. Write errors count only with the capability
 * `start-errors`; without it, `maybeEndStorageError` infers when they end.
 */
function hasUnraisedStorageError({ raft }: WorldView, { disk }: HostView): boolean {
  return disk.errors.told.some((one) => one !== 'write' || raft.about.can.has('start-errors'));
}

/**
 * Whether entries are waiting for a state machine that the test slows. A library that blocks or is shutting
 * down may wait before its status shows the commit, so its whole log counts.
 */
function hasWithheldEntries(world: WorldView, { core, applier, life }: HostView): boolean {
  if (core === null || !applier.isSlow) return false;
  if (!isReported(world.raft.about, 'writes')) return true;
  const known =
    blocksOnWrites(world) || life.shutdown !== null ? core.log.lastIndex : core.commitIndex;
  return applier.limit < known;
}
