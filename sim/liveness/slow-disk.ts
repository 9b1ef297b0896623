// A simulated write can take a third of an election timeout, which no real disk needs. A correct Raft can stall on that:
// 1. It saves for every heartbeat, or several times for each vote, and waits for each write.
// 2. Messages arrive faster than writes end, so its queue grows for ever.
// A race also vanishes on a faster disk. So one disk must have had no break, and the trial goes on from
// the stalled state, which keeps whatever a race has broken.

import { diskIdleAt } from '../checks/hold-ups.ts';
import type { Excuse } from '../common/findings/gaps.ts';
import { grouped } from '../common/text/grouped.ts';
import { takeTolerated } from '../tolerance.ts';
import type { World } from '../world.ts';
import { liveServers } from './electable.ts';
import { usualTicks } from './recovery-time.ts';
import { patientCopy, unlessCrashed } from './trials.ts';

/** The excuse for a stalled world, if writes were queued throughout, and a copy with fast disks `recovers`. */
export function slowDiskExcuse(
  world: World,
  recovers: (copy: World) => boolean,
): Excuse | undefined {
  const { max } = world.settings.diskLatency;
  // The built-in Raft never waits with one write for another.
  if (max === 0 || world.raft.library === undefined) return undefined;
  const live = liveServers(world);
  // The first half of the time may go to an election, before which there is little to save.
  const busy = live.find((one) => 2 * (one.ownTicks - diskIdleAt(one)) >= usualTicks(world, live));
  if (busy === undefined) return undefined;
  const copy = patientCopy(world);
  copy.settings.diskLatency = { min: 0, max: 0 };
  if (!unlessCrashed(false, () => recovers(copy)) || copy.halted) return undefined;
  takeTolerated(world, copy);
  const ticks = grouped(busy.ownTicks - diskIdleAt(busy));
  return {
    code: 'slow-disk',
    detail: `the disk is too slow for this Raft: ${busy.name} has been writing for ${ticks} ticks without a break, and a copy of the cluster recovers with \`set disk.latency to 0\``,
  };
}
