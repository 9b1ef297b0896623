// A follower receives, applies and compacts entries, but its leader does not learn that it has them.
// The leader then repeats entries, or sends a snapshot, from the start of the follower's log or before it.

import {
  type GeneratorContext,
  nodeSetText,
  leaderAndOthers,
  type GeneratorStep,
} from '../context.ts';
import {
  compaction,
  election,
  fullCompaction,
  checkRecoveryIfIncluding,
  requestsToLeader,
  drawWait,
} from './parts.ts';
import { tuningOf } from '../tuning.ts';

export function lostAcknowledgements(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null || cluster.others.length < 2) return null;
  if (!world.raft.about.can.has('snapshots')) return null;
  const { leader, others } = cluster;
  const follower = dice.pick(others);
  const rest = [leader.id, ...others.filter((id) => id !== follower)];
  const heartbeat = ['settle', `tick ${leader.options.heartbeatTicks}`, 'settle'];
  const restart = ['settle', `crash ${follower}`, `restart ${follower}`];
  const unheard = [
    `cut ${follower} -> ${nodeSetText(rest)}`,
    // Try both cases: a new leader repeats its first append until it gets a response, and an established one
    // pipelines.
    dice.chance(50) && election(rest, 100),
    requestsToLeader(context),
    heartbeat,
    dice.chance(30) && [compaction(rest), requestsToLeader(context), heartbeat],
  ];
  const compacted = [compaction([follower]), dice.chance(25) && restart];
  const healed = [
    dice.chance(50) && requestsToLeader(context),
    drawWait(context),
    `heal ${follower}`,
    drawWait(context),
  ];
  if (!tuningOf(world).variesCompactionOrder || dice.chance(50))
    return [unheard, compacted, healed];
  // Compact first and lose the acknowledgements afterwards, so that the leader resumes exactly at the start of
  // the follower's log. The restart is for libraries that keep a tail of compacted entries until then.
  return [
    heartbeat,
    fullCompaction([follower]),
    dice.chance(60) && restart,
    heartbeat,
    unheard,
    healed,
    dice.chance(70) && checkRecoveryIfIncluding(follower),
  ];
}
