// A leader is replaced while it has requests open, and soon leads again. Whatever it still keeps of
// its first term, such as counters, waiting reads or the progress of peers, is wrong in the second.

import { type Context, leaderAndOthers, type Step } from '../context.ts';
import {
  aftermath,
  election,
  requestsToOldLeader,
  wait,
  waitUntil,
  writeThenRead,
} from './parts.ts';

export function secondTerms(context: Context): Step {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others } = cluster;
  const { id, options } = leader;
  const follows = (later: Context): boolean =>
    others.includes(later.world.node(id).core?.leaderId ?? id);
  const isHandedBack = world.raft.about.can.has('transfer') && dice.chance(40);
  return [
    `isolate ${id}`,
    requestsToOldLeader(context, id),
    wait(context, [-1, 1, 3]),
    election(others, 85),
    dice.chance(40) && writeThenRead(context, id),
    `heal ${id}`,
    waitUntil(follows, options.electionTimeoutTicksMin),
    dice.chance(20) && `pause apply on ${id} for ${dice.between(5, 20)}`,
    wait(context, [-1, -1, 2, 5]),
    isHandedBack ? `transfer leadership to ${id}` : election([id], 85),
    wait(context),
    aftermath(context, id),
  ];
}
