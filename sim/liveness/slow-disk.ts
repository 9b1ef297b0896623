// The exemption `slow-disk`. A simulated write can take a third of an election timeout, far more than on a
// real disk. A correct Raft can stall on that:
//
// 1. The leader n0 sends a heartbeat in every tick.
// 2. n1 saves its state for each heartbeat, and waits 3 ticks for the write.
// 3. n1's queue grows for ever, so it never catches up.
//
// Likewise, a Raft that saves several times for each vote may send every vote too late. But a race condition
// also vanishes on a faster disk. So queued writes must explain the stall, and the copy with fast disks
// continues from the stalled state, which keeps whatever a race has broken.

import { diskIdleAt, writeBursts } from '../checks/hold-ups.ts';
import { isReported } from '../common/declared/model.ts';
import type { AppliedExemption } from '../common/findings/gaps.ts';
import { grouped } from '../common/text/grouped.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import { clientsWaitingFor } from './deadline.ts';
import { liveHosts } from './electable.ts';
import { usualRecoveryTicks } from './recovery-time.ts';
import { hasSteadyLeader } from './timing-requirement.ts';

/** How many long bursts of writes a node must have had for its disk to be blamed. Fewer may be chance. */
const LONG_WRITE_BURSTS_MIN = 3;

/**
 * How many campaigns in quick succession show a broken timer. Fewer may come from ticks that were queued
 * behind a write.
 */
const EARLY_CAMPAIGNS_MIN = 8;

/** The exemption `slow-disk`, if queued writes explain a stall. */
export function slowDiskExemption(world: World): AppliedExemption | undefined {
  const { max } = world.settings.diskLatency;
  // Only libraries are exempt: the built-in Raft never makes one write wait for another.
  if (max === 0 || world.raft.library === undefined) return undefined;
  const live = liveHosts(world);
  // Look only at the second half of the deadline. The first may go to an election, with few writes.
  const ticks = usualRecoveryTicks(world, live) / 2;
  if (live.some((one) => campaignsEarly(world, one)) || floodsNoOps(world, ticks)) return undefined;
  const reason = backlogReason(live, ticks) ?? burstsReason(world, live, ticks);
  if (reason === undefined) return undefined;
  return {
    code: 'slow-disk',
    detail: `the disk is too slow for this Raft: ${reason}, and a copy of the cluster recovers with \`set disk.latency to 0\``,
  };
}

/**
 * Whether a node keeps campaigning before its shortest election timeout is over. A candidate that starts
 * again every 3 ticks keeps a disk of latency 3 busy, and wins on a fast disk, but the fault is its timer's.
 */
function campaignsEarly({ now }: World, { options, diagnostics }: SimulatedHost): boolean {
  const first = diagnostics.campaigns.at(-EARLY_CAMPAIGNS_MIN);
  if (first === undefined) return false;
  // With pre-vote, one timeout can start two campaigns: the pre-vote and the vote.
  const timeouts = (options.preVote ? EARLY_CAMPAIGNS_MIN / 2 : EARLY_CAMPAIGNS_MIN) - 1;
  return now - first < timeouts * options.electionTimeoutTicksMin;
}

/**
 * Whether a log ends with enough needless no-ops to keep a disk busy for `ticks`. The first no-op of a term
 * is needed, and so may be those for waiting reads.
 */
function floodsNoOps(world: World, ticks: number): boolean {
  if (clientsWaitingFor(world, 'read').length > 0) return false;
  return liveHosts(world).some(({ core }) => {
    if (core === null) return false;
    const { log } = core;
    const needless = log
      .entriesFrom(Math.max(log.baseIndex, log.lastIndex - 2 * Math.ceil(ticks)) + 1)
      .filter(({ kind, index, term }) => kind === 'no-op' && log.holds(index - 1, term));
    return needless.length * world.settings.diskLatency.max >= ticks;
  });
}

function backlogReason(live: readonly SimulatedHost[], ticks: number): string | undefined {
  const busy = live.find((one) => one.clock.ownTicks - diskIdleAt(one) >= ticks);
  if (busy === undefined) return undefined;
  return `${busy.name} has been writing for ${grouped(busy.clock.ownTicks - diskIdleAt(busy))} ticks without a break`;
}

/**
 * Explains a stall by bursts of writes that make elections outlast their timeout, or returns undefined. This
 * is `latencyReason` with a measured burst in place of one write. It applies only if `writes` is not
 * reported, where one save can be many file operations. Otherwise a save is one write, and bursts may come
 * from a livelock.
 */
function burstsReason(
  world: World,
  live: readonly SimulatedHost[],
  ticks: number,
): string | undefined {
  if (isReported(world.raft.about, 'writes') || hasSteadyLeader(world, live)) return undefined;
  const timeout = Math.min(...live.map(({ options }) => options.electionTimeoutTicksMin));
  const isLong = (burst: number): boolean =>
    burst > world.settings.diskLatency.max && 2 * (world.network.latency.max + burst) >= timeout;
  for (const host of live) {
    const long = writeBursts(host, host.clock.ownTicks - ticks).filter(isLong);
    if (long.length < LONG_WRITE_BURSTS_MIN) continue;
    return `${host.name} keeps writing for up to ${grouped(Math.max(...long))} ticks at a time, so an election may outlast the shortest election timeout of ${timeout}`;
  }
  return undefined;
}
