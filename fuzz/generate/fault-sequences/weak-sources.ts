// The source of a read-only peer still answers, but it has left the cluster, or its disk lacks
// entries that it has passed on.

import type { NodeId } from '../../../core/index.ts';
import { type GeneratorContext, type GeneratorStep, leaderAndOthers } from '../context.ts';
import { nonMembersOf } from '../operations.ts';
import { drawWait, requestsToLeader, slowDisk, waitUntil } from './parts.ts';

export function weakSources(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  const cluster = leaderAndOthers(context);
  const outsiders = nonMembersOf(context);
  if (cluster === null || outsiders.length === 0) return null;
  const source = dice.chance(25) ? cluster.leader.id : dice.pick(cluster.others);
  const peer = dice.pick(outsiders);
  return [
    `attach ${peer} to ${source}`,
    dice.chance(35) ? removeSource(context, source) : outrunSource(context, peer, source),
    drawWait(context),
  ];
}

/** An isolated source misses its removal, and so still names itself as a member. */
function removeSource(context: GeneratorContext, source: NodeId): GeneratorStep {
  const { dice, world } = context;
  const ticks = 2 * world.node(source).options.electionTimeoutTicksMax;
  return [
    drawWait(context),
    dice.chance(30) && `isolate ${source} for ${ticks}`,
    `remove ${source}`,
    'tick 8',
    requestsToLeader,
  ];
}

/**
 * A node learns of commits before its own disk has the entries, and feeds them to its peer. What
 * the peer then reports must not count as the source's own durable log.
 */
function outrunSource(context: GeneratorContext, peer: NodeId, source: NodeId): GeneratorStep {
  const { dice, world } = context;
  const isAhead = ({ world: { nodes } }: GeneratorContext): boolean =>
    (nodes.at(peer)?.core?.commitIndex ?? 0) > nodes[source].disk.lastIndex;
  const { electionTimeoutTicksMin, heartbeatTicks } = world.node(source).options;
  return [
    dice.chance(50) ? `disk ${source} full` : slowDisk(context, `${source}`),
    requestsToLeader,
    waitUntil(isAhead, 2 * electionTimeoutTicksMin),
    // Time for the peer's next request, and for the source's next answer to its leader.
    `tick ${2 * heartbeatTicks + 2}`,
    dice.chance(40) && [`crash ${source}`, `restart ${source}`],
    `disk ${source} works`,
  ];
}
