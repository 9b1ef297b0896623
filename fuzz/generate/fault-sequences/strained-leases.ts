// A leader's lease rests on as few voters as possible, because the others have given it up. Then the leader is cut off, and at
// once something may make those voters break their promise. Source: thesis 6.4.1.

import type { NodeId } from '../../../core/index.ts';
import { type Context, group, leaderAndOthers, type Step } from '../context.ts';
import { election, timeoutOf, waitUntil, writeThenRead } from './parts.ts';

export function strainedLeases(context: Context): Step {
  const { dice } = context;
  const cluster = leaderAndOthers(context);
  if (cluster?.leader.options.leaseReads !== true) return null;
  const { id, core } = cluster.leader;
  const others = cluster.others.filter((other) => core.configuration.voters.includes(other));
  if (others.length < 2) return null;
  const rivals = dice.take(others, others.length >> 1);
  const voters = others.filter((other) => !rivals.includes(other));
  const timeout = timeoutOf(context);
  const isReplaced = ({ world }: Context): boolean => world.leader()?.id !== id;
  return [
    'settle',
    `cut ${id} <-> ${group(rivals)}`,
    `tick ${timeout + dice.between(0, timeout)}`,
    temptation(context, id, voters),
    (later) => !isReplaced(later) && election(rivals, 0),
    waitUntil(isReplaced, 2),
    (later) => writeThenRead(later, id),
    `heal ${id}`,
  ];
}

/** The leader is cut off, and something happens to the voters. */
function temptation(context: Context, leader: NodeId, voters: readonly NodeId[]): Step {
  const { dice, world } = context;
  const { can } = world.raft.about;
  const [cut, nodes] = [`isolate ${leader}`, voters.join(' ')];
  const transfer = ['hold timeout-now', `transfer leadership to ${dice.pick(voters)}`, 'settle'];
  // A leader may abort the transfer, and take up its lease again.
  const delay = dice.chance(30) && `tick ${timeoutOf(context) + dice.between(1, 5)}`;
  return dice.weighted<Step>([
    [[cut, `tick ${timeoutOf(context) + dice.between(0, 1)}`], 3],
    [[cut, `crash ${nodes}`, `restart ${nodes}`], 3],
    [[cut, election(voters, 0)], 3],
    [[cut, `forget leader ${nodes}`], can.has('forget-leader') ? 1 : 0],
    [
      [transfer, delay, cut, 'deliver all timeout-now', 'release', 'settle'],
      can.has('transfer') ? 3 : 0,
    ],
  ]);
}
