// A leader pauses in the middle of its work, and the others replace it. When it continues, the
// messages from before are still waiting for it, next to new ones.

import type { NodeId } from '../../../core/index.ts';
import { key, retriedReads } from '../client-requests.ts';
import { type Context, leaderAndOthers, type Step } from '../context.ts';
import { resumption } from '../node-faults.ts';
import { requests, requestsToOldLeader, succession, wait, writeThenRead } from './parts.ts';

export function pausedLeaders(context: Context): Step {
  const { dice } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others } = cluster;
  return [
    dice.chance(70) && readThrough(context, dice.pick(others)),
    dice.chance(40) && requests(context),
    wait(context, [0, 1, 2, 2, 3, 4]),
    `pause ${leader.id}`,
    wait(context, [0, 1, 2, 5]),
    dice.chance(70) && retriedReads,
    succession(context, others, leader.options.electionTimeoutTicksMin),
    dice.chance(20) && requestsToOldLeader(context, leader.id),
    writeThenRead(context, leader.id),
    resumption(context, String(leader.id)),
    wait(context),
  ];
}

/** A read at a follower, which must ask the leader for a ReadIndex. */
function readThrough(context: Context, follower: NodeId): string {
  const { dice, profile } = context;
  return `client ${dice.between(1, profile.clients)} reads ${key(context)} from ${follower}`;
}
