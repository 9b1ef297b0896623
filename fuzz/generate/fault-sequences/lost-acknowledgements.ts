// A follower receives, applies and compacts entries, but its leader does not learn that it has them.
// The leader then repeats entries, or sends a snapshot, from before the start of the follower's log.

import { type Context, group, leaderAndOthers, type Step } from '../context.ts';
import { compaction, election, requestsToLeader, wait } from './parts.ts';

export function lostAcknowledgements(context: Context): Step {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null || cluster.others.length < 2) return null;
  if (!world.raft.about.can.has('snapshots')) return null;
  const { leader, others } = cluster;
  const follower = dice.pick(others);
  const rest = [leader.id, ...others.filter((id) => id !== follower)];
  const heartbeat = ['settle', `tick ${leader.options.heartbeatTicks}`, 'settle'];
  return [
    `cut ${follower} -> ${group(rest)}`,
    // A new leader repeats its first request until it is answered. An established one sends on.
    dice.chance(50) && election(rest, 100),
    requestsToLeader(context),
    heartbeat,
    dice.chance(30) && [compaction(rest), requestsToLeader(context), heartbeat],
    compaction([follower]),
    dice.chance(25) && ['settle', `crash ${follower}`, `restart ${follower}`],
    dice.chance(50) && requestsToLeader(context),
    wait(context),
    `heal ${follower}`,
    wait(context),
  ];
}
