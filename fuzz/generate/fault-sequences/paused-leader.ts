// A leader pauses in the middle of its work, and the others replace it. When it continues, the
// messages from before are still waiting for it, next to new ones.

import type { NodeId } from '../../../core/index.ts';
import { drawKey, retriedReads } from '../client-requests.ts';
import { type GeneratorContext, leaderAndOthers, type GeneratorStep } from '../context.ts';
import { resumeLine } from '../node-faults.ts';
import {
  drawSomeWrites,
  requestsToOldLeader,
  electSuccessor,
  drawWait,
  writeThenRead,
} from './parts.ts';

export function pausedLeaders(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others } = cluster;
  return [
    dice.chance(70) && followerRead(context, dice.pick(others)),
    dice.chance(40) && drawSomeWrites(context),
    drawWait(context, [0, 1, 2, 2, 3, 4]),
    `pause ${leader.id}`,
    drawWait(context, [0, 1, 2, 5]),
    dice.chance(70) && retriedReads,
    electSuccessor(context, others, leader.options.electionTimeoutTicksMin),
    dice.chance(20) && requestsToOldLeader(context, leader.id),
    writeThenRead(context, leader.id),
    resumeLine(context, String(leader.id)),
    drawWait(context),
  ];
}

/** A read at a follower, which must ask the leader for a ReadIndex. */
function followerRead(context: GeneratorContext, follower: NodeId): string {
  const { dice, profile } = context;
  return `client ${dice.between(1, profile.clients)} reads ${drawKey(context)} from ${follower}`;
}
