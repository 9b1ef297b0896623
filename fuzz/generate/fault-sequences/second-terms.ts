// A leader is replaced while it has requests open, and soon leads again. Whatever it still keeps of
// its first term, such as counters, waiting reads or the progress of peers, is wrong in the second.

import type { NodeId } from '../../../core/index.ts';
import {
  type GeneratorContext,
  nodeSetText,
  leaderAndOthers,
  type GeneratorStep,
} from '../context.ts';
import {
  drawFollowUp,
  election,
  readFromStaleNode,
  checkRecoveryIfIncluding,
  requestsToLeader,
  requestsToOldLeader,
  drawWait,
  waitUntil,
  writeThenRead,
} from './parts.ts';

export function reelectFormerLeader(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others } = cluster;
  const { id, options } = leader;
  const follows = (later: GeneratorContext): boolean =>
    others.includes(later.world.node(id).core?.leaderId ?? id);
  const isHandedBack = world.raft.about.can.has('transfer') && dice.chance(40);
  const stragglers = others.length > 1 && dice.chance(30) ? dice.take(others, 1) : [];
  const successors = others.filter((other) => !stragglers.includes(other));
  const isEven = stragglers.length > 0;
  return [
    // A straggler still gets heartbeats, but no entries of either term until the old leader leads again.
    stragglers.map((straggler) => [
      `drop all append-request to ${straggler} with entries for ${3 * options.electionTimeoutTicksMin}`,
      requestsToLeader(context),
      'settle',
    ]),
    isEven ? `cut ${id} <-> ${nodeSetText(successors)}` : `isolate ${id}`,
    requestsToOldLeader(context, id),
    drawWait(context, isEven ? [3, 5, 8] : [-1, 1, 3]),
    election(successors, 85),
    isEven ? matchOldLogLength(id) : dice.chance(40) && writeThenRead(context, id),
    `heal ${id}`,
    waitUntil(follows, options.electionTimeoutTicksMin),
    dice.chance(20) && `pause apply on ${id} for ${dice.between(5, 20)}`,
    drawWait(context, [-1, -1, 2, 5]),
    isHandedBack ? `transfer leadership to ${id}` : election([id], 85),
    isEven && 'calm',
    drawWait(context),
    dice.chance(50) && checkRecoveryIfIncluding(id),
    dice.chance(30) && readFromStaleNode(context, id),
    drawFollowUp(context, id),
  ];
}

/** The new leader's log gets as long as the old one's, so that only the terms tell them apart. */
function matchOldLogLength(old: NodeId): GeneratorStep {
  return ({ world, newValue }) => {
    const leader = world.leader();
    if (leader === undefined) return null;
    const lacking = (world.node(old).core?.log.lastIndex ?? 0) - leader.core.log.lastIndex;
    const clients = Array.from({ length: Math.min(lacking, 3) }, (_, at) => SPARE_CLIENT + at);
    return [
      clients.map(
        (client) => `client ${client} sends ${newValue()} to ${leader.id} without redirects`,
      ),
      'settle',
    ];
  };
}

/**
 * The first client that writes to the new leader. Those with lower numbers may still be waiting for the old
 * one.
 */
const SPARE_CLIENT = 8;
