// A node is away while the members change, and often the leader too. Then a majority needs it, although it does not know
// the others, or its own role.

import type { NodeId } from '../../../core/index.ts';
import { newestConfiguration } from '../../../sim/index.ts';
import { type Context, leaderAndOthers, type Step } from '../context.ts';
import { outsidersOf } from '../operations.ts';
import {
  burst,
  election,
  exposure,
  fullCompaction,
  recoveryOf,
  timeoutOf,
  wait,
  waitUntil,
} from './parts.ts';

export function missedChanges(context: Context): Step {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { learners, voters } = newestConfiguration(world);
  const absent = dice.pick(learners.length > 0 && dice.chance(60) ? learners : cluster.others);
  const [leave, comeBack] = dice.weighted([
    [[`isolate ${absent}`, `heal ${absent}`], 3],
    [[`crash ${absent}`, `restart ${absent}`], 1],
  ]);
  const rest = ({ world: later }: Context): readonly NodeId[] =>
    newestConfiguration(later).voters.filter((id) => id !== absent);
  const strangers = (later: Context): readonly NodeId[] =>
    rest(later).filter((id) => !voters.includes(id));
  const isDone = ({ world: later }: Context): boolean =>
    [...later.clients.values()].every(({ outstanding }) => outstanding === null);
  const done = ['settle', waitUntil(isDone, timeoutOf(context)), 'tick 2'];
  const oneChange = [(later: Context) => change(later, absent), done];
  // Newcomers join and old voters leave by turns, until the node knows nobody in some majority.
  const exchange =
    (left: number): Step =>
    (later) => {
      const known = rest(later).filter((id) => voters.includes(id));
      if (left === 0 || strangers(later).length >= known.length) return null;
      const newcomer = outsidersOf(later).find((id) => !voters.includes(id));
      const adds =
        newcomer !== undefined && (strangers(later).length === 0 || later.dice.chance(35));
      return [
        adds ? `add ${newcomer}` : `remove ${later.dice.pick(known)}`,
        done,
        exchange(left - 1),
      ];
    };
  return [
    // Otherwise a learner is too rare to be promoted in its absence.
    voters.length > 2 && voters.includes(absent) && dice.chance(20) && [`demote ${absent}`, done],
    leave,
    voters.includes(absent) && dice.chance(45)
      ? exchange(4)
      : Array<Step>(dice.pick([1, 1, 2, 3])).fill(oneChange),
    dice.chance(50) && [burst(1), 'tick 4'],
    dice.chance(50) && ((later) => election(strangers(later), 85)),
    dice.chance(25) && ((later) => rest(later).length > 0 && fullCompaction(rest(later))),
    // Without pre-vote, its term rises meanwhile.
    wait(
      context,
      world.node(absent).options.preVote
        ? [0, 3]
        : [0, 5 * timeoutOf(context), 5 * timeoutOf(context)],
    ),
    (later) => {
      const known = rest(later).filter((id) => voters.includes(id));
      const fewest = Math.max(0, ((rest(later).length + 1) >> 1) - strangers(later).length);
      const leader = later.world.leader()?.id;
      const spared = known.length > fewest ? known.filter((id) => id === leader) : [];
      return recoveryOf(
        (some) =>
          some.includes(absent) &&
          some.filter((id) => known.includes(id)).length <= fewest &&
          !spared.some((id) => some.includes(id)),
      );
    },
    comeBack,
    wait(context),
    dice.chance(40) && exposure(absent),
  ];
}

function change(context: Context, absent: NodeId): Step {
  const { dice, world } = context;
  const { voters, learners } = newestConfiguration(world);
  const others = voters.filter((id) => id !== absent);
  const newcomer = outsidersOf(context).at(0);
  const leaver = others.length === 0 ? absent : dice.pick(others);
  return dice.weighted<Step>([
    [newcomer !== undefined && `add ${newcomer}`, voters.length > 4 ? 1 : 5],
    [`remove ${leaver}`, voters.length > 3 ? 6 : 2],
    [`demote ${dice.pick([leaver, absent])}`, 1],
    [`promote ${absent}`, learners.includes(absent) ? 12 : 0],
  ]);
}
