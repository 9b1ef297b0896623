// When a node is held up, and by what. A rule names the reasons that it accepts, and `holdUpOf` decides.
// Most reasons last as long as a state of the node. `Server.holdUps` records those that outlast their cause.

import { isReported } from '../common/declared/model.ts';
import type { WorldView } from '../listener.ts';
import type { Server } from '../server/server.ts';
import { blocksOnWrites } from './design.ts';

interface HoldUp {
  /** The exemption under which a rule waives for this reason. */
  readonly waiver: string;
  readonly lasts: (world: WorldView, server: Server) => boolean;
}

const HOLD_UPS = {
  /** From the start of a write until it is durable. A slow or full disk only makes that longer. */
  write: { waiver: 'during-write', lasts: (_, { disk }) => disk.pending.length > 0 },
  /** A write during which the library does nothing else. */
  'blocking-write': { waiver: 'during-write', lasts: isBlockedByWrite },
  /** From `disk fails all writes` until the disk works again. */
  'failing-disk': { waiver: 'storage-error', lasts: (_, { disk }) => disk.failingSince >= 0 },
  /** From an injected error until the node restarts. A library may act on the error at any later time. */
  'earlier-error': { waiver: 'storage-error', lasts: (_, server) => server.hasStorageError },
  /** From an injected error until the node leaves the last term of which the error can have lost a write. */
  'error-in-term': {
    waiver: 'storage-error',
    lasts: (_, { core, hasStorageError, holdUps: { error } }) =>
      hasStorageError && core !== null && error !== undefined && core.currentTerm <= error.to,
  },
  /** While the test slows the state machine. A snapshot may wait for it, even if no entry does. */
  'slow-applier': { waiver: 'slow-apply', lasts: (_, { applier }) => applier.isSlow },
  /** A slow state machine, in a library that does nothing else while it waits. */
  'blocking-applier': {
    waiver: 'slow-apply',
    lasts: (world, { applier }) => applier.isSlow && blocksOnWrites(world),
  },
  /** A slow state machine that is behind the log. A blocked leader may not have resumed, although the test holds back no entry. */
  'unapplied-entries': {
    waiver: 'slow-apply',
    lasts: (_, { core, applier, hasOpaqueDisk }) =>
      applier.isSlow && core !== null && (hasOpaqueDisk || core.lastApplied < core.log.lastIndex),
  },
  /** While the test holds back an entry from the state machine. This is the narrowest, so deadlines use it. */
  'withheld-entries': { waiver: 'slow-apply', lasts: hasWithheldEntries },
  /** While a goroutine is paused. */
  pause: { waiver: 'paused-goroutine', lasts: (_, { goroutines }) => goroutines.waiting > 0 },
  /** For an election timeout after a pause, in which the goroutine may act on what it saw before. */
  'recent-pause': {
    waiver: 'paused-goroutine',
    lasts: (_, { holdUps: { pausedAt = -Infinity }, ownTicks, options }) =>
      ownTicks - pausedAt <= options.electionTimeoutTicksMax,
  },
  /** From the call of a clean shutdown until the node stops. */
  shutdown: { waiver: 'shutdown', lasts: (_, { shutdown }) => shutdown !== null },
} as const satisfies Record<string, HoldUp>;

type Reason = keyof typeof HOLD_UPS;

/** The node reads no message and no tick, and its status may be out of date. */
export const BLOCKED = ['blocking-write', 'blocking-applier'] as const;

/** Work that the node has begun may be unfinished, in any design. */
export const UNFINISHED = ['pause', 'write', 'slow-applier'] as const;

/** The node is known to wait, so its deadlines do not run. */
export const WAITING = ['pause', 'write', 'withheld-entries'] as const;

/** The exemptions of a rule that accepts `WAITING`. */
export type WaitWaiver = (typeof HOLD_UPS)[(typeof WAITING)[number]]['waiver'];

/** The exemption for the first of the `accepted` reasons that holds up a node now. Undefined if none does. */
export function holdUpOf<Accepted extends Reason>(
  world: WorldView,
  server: Server,
  accepted: readonly Accepted[],
): (typeof HOLD_UPS)[Accepted]['waiver'] | undefined {
  for (const reason of accepted)
    if (HOLD_UPS[reason].lasts(world, server)) return HOLD_UPS[reason].waiver;
  return undefined;
}

export function isHeldUp(world: WorldView, server: Server, accepted: readonly Reason[]): boolean {
  return holdUpOf(world, server, accepted) !== undefined;
}

/** The reason `blocking-write`, without the look-up, for code that runs for every message. */
export function isBlockedByWrite(world: WorldView, { disk }: Server): boolean {
  return disk.pending.length > 0 && blocksOnWrites(world);
}

/** A storage error is injected, or reaches the library. */
export function beginError(server: Server): void {
  const { term } = server.disk.pending.at(-1) ?? server.disk;
  server.holdUps = { ...server.holdUps, error: { from: term, to: Infinity } };
}

/** Ends each storage error that its library has received and has had the chance to handle. */
export function endErrors(world: WorldView): void {
  for (const server of world.nodes) {
    if (!server.hasStorageError) continue;
    const { core, disk, holdUps } = server;
    if (core === null || holdUps.error?.to !== Infinity) continue;
    const { from } = holdUps.error;
    // Not every adapter reports `raised`. A newer term on the disk shows that the next write is over.
    const isDue = disk.errors.told.includes('write') && disk.term <= from;
    if (isDue || isHeldUp(world, server, UNFINISHED)) continue;
    server.holdUps = { ...holdUps, error: { from, to: Math.max(core.currentTerm, disk.term) } };
  }
}

/** A library that blocks or shuts down may wait for its state machine before it shows that the entry is committed. */
function hasWithheldEntries(world: WorldView, { core, applier, shutdown }: Server): boolean {
  if (core === null || !applier.isSlow) return false;
  if (!isReported(world.raft.about, 'writes')) return true;
  const known = blocksOnWrites(world) || shutdown !== null ? core.log.lastIndex : core.commitIndex;
  return applier.limit < known;
}
