// A disk write stalls while the cluster moves to a new term. When the write completes, the node must neither
// count it for the new term nor forget what it has stored.

import type { NodeId } from '../../../core/index.ts';
import {
  type GeneratorContext,
  ids,
  leaderAndOthers,
  liveNodes,
  type GeneratorStep,
} from '../context.ts';
import { compaction, election, requestsToLeader, drawWait, waitUntil } from './parts.ts';

export function writesAcrossTerms(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others } = cluster;
  const isSnapshot = world.raft.about.can.has('snapshots') && dice.chance(50);
  const id = !isSnapshot && dice.chance(30) ? leader.id : dice.pick(others);
  const rest = ids(liveNodes(context)).filter((other) => other !== id);
  return [
    isSnapshot
      ? stallSnapshotWrite(context, id, leader.id)
      : [`disk ${id} full`, requestsToLeader(context), drawWait(context, [-1, 1, 3])],
    id === leader.id && `isolate ${id} for ${dice.between(5, 30)}`,
    election(dice.chance(20) ? [id] : rest.filter((other) => other !== leader.id), 85),
    dice.chance(50) && requestsToLeader,
    drawWait(context),
    dice.chance(30) && [`disk ${id} completes 1 write`, drawWait(context)],
    `disk ${id} works`,
    drawWait(context),
    isSnapshot && dice.chance(40) && `snapshot ${id}`,
  ];
}

/** A follower falls behind the start of its leader's log, and begins to write the snapshot that it gets. */
function stallSnapshotWrite(context: GeneratorContext, id: NodeId, leader: NodeId): GeneratorStep {
  const isWriting = ({ world }: GeneratorContext): boolean =>
    world.node(id).disk.pending.some(({ snapshot }) => snapshot !== null);
  const { electionTimeoutTicksMin } = context.world.node(leader).options;
  return [
    `isolate ${id}`,
    [requestsToLeader(context), 'settle', requestsToLeader(context), 'tick 3'],
    compaction([leader]),
    `disk ${id} full`,
    `heal ${id}`,
    waitUntil(isWriting, electionTimeoutTicksMin),
  ];
}
