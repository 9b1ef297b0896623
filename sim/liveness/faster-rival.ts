// Detects a common cause of stalls: a node resets its election timer when it rejects a RequestVote, which
// Figure 2 of the paper allows only for a granted vote. A candidate that cannot win, but has a shorter
// timeout, then keeps that node from ever campaigning.

import type { SimulatedHost } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import { couldLead, liveHosts } from './electable.ts';
import { timeoutRangeText } from './timing-requirement.ts';
import type { RecentTraffic } from './traffic.ts';

export interface FasterRival {
  /** A node that could win. */
  readonly slower: SimulatedHost;
  readonly rival: SimulatedHost;
}

/**
 * Finds a node that cannot win, has a shorter election timeout than every possible winner, and requests their
 * votes. If some possible winners campaign, only those are compared.
 */
export function fasterRival(world: World, traffic: RecentTraffic): FasterRival | undefined {
  if (world.currentLeader() !== undefined) return undefined;
  const live = liveHosts(world);
  const electable = live.filter((host) => couldLead(host, live));
  const asking = electable.filter(({ id }) =>
    traffic.from(id).some(({ kind }) => kind === 'vote-request'),
  );
  const hopeful = asking.length > 0 ? asking : electable;
  const rival = live
    .filter((host) => !electable.includes(host))
    .find(({ id, options }) =>
      hopeful.every(
        (one) =>
          options.electionTimeoutTicksMin < one.options.electionTimeoutTicksMin &&
          traffic.count(id, one.id, 'vote-request') > 0,
      ),
    );
  const slower = hopeful.at(0);
  return slower && rival && { slower, rival };
}

export function fasterRivalText({ slower, rival }: FasterRival): string {
  return `${slower.name} could win, but its election timeout is ${timeoutRangeText(slower)}, and that of ${rival.name}, which cannot, is ${timeoutRangeText(rival)}; check that a node that rejects a vote request adopts its term, and does not reset its election timer (paper Figure 2)`;
}
