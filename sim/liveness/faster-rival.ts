// A candidate that cannot win must not keep a slower node from winning. It does if the requests that the slower
// node rejects reset that node's election timer, which paper Figure 2 allows only for a granted vote.

import type { Server } from '../server/server.ts';
import type { World } from '../world.ts';
import { couldLead, liveServers } from './electable.ts';
import { timeoutOf } from './timing-requirement.ts';
import type { Traffic } from './traffic.ts';

export interface FasterRival {
  /** A node that could win. */
  readonly slower: Server;
  readonly rival: Server;
}

/** A node that cannot win, but has a shorter timeout than each that can, and asks each for its vote. If some of them campaign, only those count. */
export function fasterRival(world: World, traffic: Traffic): FasterRival | undefined {
  if (world.currentLeader() !== undefined) return undefined;
  const live = liveServers(world);
  const able = live.filter((server) => couldLead(server, live));
  const asking = able.filter(({ id }) =>
    traffic.from(id).some(({ kind }) => kind === 'vote-request'),
  );
  const hopeful = asking.length > 0 ? asking : able;
  const rival = live
    .filter((server) => !able.includes(server))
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
  return `${slower.name} could win, but its election timeout is ${timeoutOf(slower)}, and that of ${rival.name}, which cannot, is ${timeoutOf(rival)}; check that a node that rejects a vote request adopts its term, and does not reset its election timer (paper Figure 2)`;
}
