// A node misses several membership changes, and often a change of leader. Then a majority depends on that
// node, although it knows neither the new members nor its own role.

import type { NodeId } from '../../../core/index.ts';
import { newestConfiguration } from '../../../sim/index.ts';
import {
  type GeneratorContext,
  nodeSetText,
  ids,
  leaderAndOthers,
  type GeneratorStep,
} from '../context.ts';
import { partialWritesOf } from '../host-faults.ts';
import { nonMembersOf } from '../operations.ts';
import {
  writeBurst,
  writeBurstTo,
  election,
  exposeDamage,
  compactPastNode,
  checkMajorityRecovers,
  minElectionTimeoutOf,
  drawWait,
  waitUntil,
} from './parts.ts';

/** The node that is away, and the voters that it knows. */
interface AbsentNodeView {
  readonly absent: NodeId;
  readonly known: readonly NodeId[];
}

export function missedChanges(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { learners, voters } = newestConfiguration(world);
  const absent = dice.pick(learners.length > 0 && dice.chance(60) ? learners : cluster.others);
  const absence = { absent, known: voters };
  const isVoter = voters.includes(absent);
  // With fewer than three voters, no change could commit without the absent one.
  if (isVoter && voters.length < 3) return null;
  const timeout = minElectionTimeoutOf(context);
  const [leave, comeBack] = dice.weighted([
    [[`isolate ${absent}`, `heal ${absent}`], 3],
    [[`crash ${absent}`, `restart ${absent}`], 1],
  ]);
  // Without pre-vote, this short absence is drawn less often, because after a long one the node
  // returns with a later term.
  if (isVoter && dice.chance(world.node(absent).options.preVote ? 40 : 15)) {
    const followers = voters.filter((id) => id !== absent && id !== cluster.leader.id);
    const side = [absent, ...dice.take(followers, voters.length >> 1)];
    return [leave, turnIntoMinority(side, 4), crashDuringCatchUp(side, comeBack)];
  }
  const changes = dice.weighted<GeneratorStep>([
    [
      Array<GeneratorStep>(dice.pick([1, 1, 2, 3])).fill([
        (later) => drawMissedChange(later, absent),
        waitForPendingRequests,
      ]),
      4,
    ],
    [replaceKnownVoters(absence, 4), isVoter ? 4 : 0],
  ]);
  return [
    // Sometimes demote the node first. Learners are rare, so a promotion would otherwise seldom be missed.
    isVoter && dice.chance(20) && [`demote ${absent}`, waitForPendingRequests],
    leave,
    changes,
    dice.chance(50) && [writeBurst(1), 'tick 4'],
    dice.chance(50) && ((later) => election(knownAndUnknownVoters(later, absence).strangers, 85)),
    dice.chance(25) && compactPastNode(absent),
    // Without pre-vote, often wait longer, so that the absent node raises its term.
    drawWait(context, world.node(absent).options.preVote ? [0, 3] : [0, 5 * timeout, 5 * timeout]),
    (later) => checkRecoveryWithUnknownVoters(later, absence),
    comeBack,
    drawWait(context),
    dice.chance(30) && exposeDamage(absent),
  ];
}

/** The other voters of the newest configuration, by whether the absent node knows them. */
function knownAndUnknownVoters({ world }: GeneratorContext, { absent, known }: AbsentNodeView) {
  const others = newestConfiguration(world).voters.filter((id) => id !== absent);
  return {
    acquaintances: others.filter((id) => known.includes(id)),
    strangers: others.filter((id) => !known.includes(id)),
  };
}

function waitForPendingRequests(context: GeneratorContext): GeneratorStep {
  const isDone = ({ world }: GeneratorContext): boolean =>
    world.clients.values().every(({ outstanding }) => outstanding === null);
  return ['settle', waitUntil(isDone, minElectionTimeoutOf(context)), 'tick 2'];
}

/** Requests a membership change, and runs `next` only if the voters have changed. */
function changeThen(line: string, next: GeneratorStep): GeneratorStep {
  return ({ world }) => {
    const before = newestConfiguration(world).voters.join();
    return [
      line,
      waitForPendingRequests,
      (later) => newestConfiguration(later.world).voters.join() !== before && next,
    ];
  };
}

/**
 * Makes up to `changes` membership changes, until `side`, a majority of the old voters, is a minority of the
 * new. `side[0]` is the absent node.
 */
function turnIntoMinority(side: readonly NodeId[], changes: number): GeneratorStep {
  return (context) => {
    const { dice, world } = context;
    const { voters } = newestConfiguration(world);
    const inside = side.filter((id) => voters.includes(id));
    if (changes === 0 || 2 * inside.length < voters.length) return null;
    const newcomer = nonMembersOf(context).find((id) => !side.includes(id));
    const leavers = inside.filter((id) => id !== side[0]);
    // The others must remain a majority without the absent node.
    const mayRemove = leavers.length > 0 && voters.length > 3;
    if (mayRemove && (newcomer === undefined || dice.chance(60)))
      return changeThen(`remove ${dice.pick(leavers)}`, turnIntoMinority(side, changes - 1));
    return (
      newcomer !== undefined && changeThen(`add ${newcomer}`, turnIntoMinority(side, changes - 1))
    );
  };
}

/**
 * Replaces old voters by new ones, until the absent node can form a majority with nodes that it does not know.
 */
function replaceKnownVoters(absence: AbsentNodeView, changes: number): GeneratorStep {
  return (context) => {
    const { dice } = context;
    const { acquaintances, strangers } = knownAndUnknownVoters(context, absence);
    if (changes === 0 || strangers.length >= acquaintances.length) return null;
    const newcomer = nonMembersOf(context).find((id) => !absence.known.includes(id));
    const adds = newcomer !== undefined && (strangers.length === 0 || dice.chance(35));
    const line = adds ? `add ${newcomer}` : `remove ${dice.pick(acquaintances)}`;
    return changeThen(line, replaceKnownVoters(absence, changes - 1));
  };
}

/**
 * Checks recovery in a majority with the absent node and as few as possible of the voters that it knows. If
 * there is a choice, none of those known voters is the leader.
 */
function checkRecoveryWithUnknownVoters(
  context: GeneratorContext,
  absence: AbsentNodeView,
): GeneratorStep {
  const { acquaintances, strangers } = knownAndUnknownVoters(context, absence);
  const needed = (acquaintances.length + strangers.length + 1) >> 1;
  const fewest = Math.max(0, needed - strangers.length);
  const avoidedLeader = acquaintances.length > fewest ? context.world.leader()?.id : undefined;
  return checkMajorityRecovers((majority) => {
    const known = majority.filter((id) => acquaintances.includes(id));
    return (
      majority.includes(absence.absent) &&
      known.length <= fewest &&
      known.every((id) => id !== avoidedLeader)
    );
  });
}

/** The node crashes as it catches up. Then it campaigns among a majority of the voters that it knew. */
function crashDuringCatchUp(side: readonly NodeId[], comeBack: string): GeneratorStep {
  const [absent] = side;
  const storesEntries = ({ world }: GeneratorContext): boolean =>
    (world.node(absent).disk.pending.at(0)?.entries.length ?? 0) > 0;
  return (context) => [
    `disk ${absent} slow 2`,
    comeBack,
    waitUntil(storesEntries, 2 * minElectionTimeoutOf(context)),
    (later) => {
      // Keep all entries of the interrupted write, so that the node is likelier to win the election.
      const all = `${later.world.node(absent).disk.pending.at(0)?.entries.length ?? 0} entries`;
      const parts = partialWritesOf(later, later.world.node(absent)).filter((kept) =>
        kept.endsWith(all),
      );
      // Mostly keep as little as possible of the term, vote and commit index, so that they disagree with the
      // log.
      const kept = later.dice.chance(70) ? parts.slice(0, 1) : parts;
      return `crash ${absent}${kept.length > 0 ? ` keeping ${later.dice.pick(kept)}` : ''}`;
    },
    `restart ${absent}`,
    `disk ${absent} works`,
    ({ world }) => {
      const rest = ids(world.nodes).filter((id) => !side.includes(id));
      return (
        rest.length > 0 && [
          `cut ${nodeSetText(side)} <-> ${nodeSetText(rest)}`,
          election([absent], 85),
          rest
            .concat(absent)
            .map((id) => (later) => later.world.node(id).state === 'leader' && writeBurstTo(id, 1)),
          'settle',
          'tick 3',
          'heal',
        ]
      );
    },
  ];
}

function drawMissedChange(context: GeneratorContext, absent: NodeId): GeneratorStep {
  const { dice, world } = context;
  const { voters, learners } = newestConfiguration(world);
  const others = voters.filter((id) => id !== absent);
  const newcomer = nonMembersOf(context).at(0);
  const leaver = others.length === 0 ? absent : dice.pick(others);
  return dice.weighted<GeneratorStep>([
    [newcomer !== undefined && `add ${newcomer}`, voters.length > 4 ? 1 : 5],
    [`remove ${leaver}`, voters.length > 3 ? 6 : 2],
    [`demote ${dice.pick([leaver, absent])}`, 1],
    [`promote ${absent}`, learners.includes(absent) ? 12 : 0],
  ]);
}
