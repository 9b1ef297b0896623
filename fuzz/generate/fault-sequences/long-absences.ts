// A few followers stay away while several leaders come and go, and each leader reaches too few of the rest with its last
// entries. So logs diverge as in Figure 8, and whatever a leader remembers of a follower is several terms old.

import type { NodeId } from '../../../core/index.ts';
import { presumedLeader } from '../../../sim/index.ts';
import {
  type GeneratorContext,
  nodeSetText,
  leaderAndOthers,
  type GeneratorStep,
} from '../context.ts';
import { resumeLine } from '../node-faults.ts';
import { nonMembersOf } from '../operations.ts';
import {
  drawFollowUp,
  writeBurstTo,
  election,
  allFollow,
  fullCompaction,
  checkMajorityRecovers,
  requestsToLeader,
  drawWait,
  waitUntil,
} from './parts.ts';
import { tuningOf } from '../tuning.ts';

/**
 * The tuning for clusters that can elect a leader without both the absent node and the old leader. There, each
 * leader can be cut off with entries that its successor lacks.
 */
const TUNING_WITH_SPARE_VOTER = {
  cutsOldLeader: true,
  firstAheadPercent: 75,
  laterAheadPercent: 30,
};

export function longAbsences(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null || cluster.others.length < 2) return null;
  const { leader, others } = cluster;
  const { idleAbsencePercents, countsSpareVoters, missedLeadersMin, noSpareVoter } =
    tuningOf(world);
  // The number of voters that can be away while a majority replaces a leader without its vote.
  const spare = (leader.core.configuration.voters.length - 3) >> 1;
  const idlePercent = spare > 0 ? idleAbsencePercents.withSpareVoter : idleAbsencePercents.without;
  if (dice.chance(idlePercent)) return absenceFromIdleCluster(context, leader.id, others);
  const limit = countsSpareVoters ? Math.max(1, spare) : others.length >> 1;
  const absent = dice.take(others, dice.chance(70) ? 1 : dice.between(1, limit));
  const { cutsOldLeader, firstAheadPercent, laterAheadPercent } =
    spare > 0 ? TUNING_WITH_SPARE_VOTER : noSpareVoter;
  const rest = [leader.id, ...others.filter((id) => !absent.includes(id))];
  const nodes = absent.join(' ');
  const [leave, comeBack] = dice.weighted([
    [[`isolate ${nodes}`, `heal ${nodes}`], 3],
    [[`crash ${nodes}`, `restart ${nodes}`], 1],
    [[`pause ${nodes}`, resumeLine(context, nodes)], 1],
  ]);
  const leaders = [leader.id];
  for (let count = dice.between(missedLeadersMin, 3); count > 0; count--) {
    const former = leaders.at(-2);
    const rivals = rest.filter((id) => id !== leaders.at(-1));
    leaders.push(former !== undefined && dice.chance(70) ? former : dice.pick(rivals));
  }
  const timeout = leader.options.electionTimeoutTicksMin;
  const terms = leaders.slice(1).map((id, at) => {
    const followers = rest.filter((other) => other !== id);
    const most = Math.max(0, ((others.length + 1) >> 1) - 1);
    const reached = dice.take(followers, dice.chance(60) ? most : dice.between(0, most));
    const isLast = at + 2 === leaders.length;
    return [
      // Cut off the old leader. Its longer log may keep it from voting, and it would replicate the divergent
      // entries.
      cutsOldLeader &&
        `cut ${leaders[at]} -> ${nodeSetText(rest.filter((other) => other !== leaders[at]))}`,
      election([id], 85),
      `heal ${rest.join(' ')}`,
      leave.startsWith('isolate') && leave,
      waitUntil(allFollow(rest, id), 2 * timeout),
      drawWait(context, [-1, -1, 3]),
      dice.chance(isLast ? 85 : laterAheadPercent) &&
        partlyReplicatedWrites(context, id, rest, reached),
    ];
  });
  return [
    dice.chance(firstAheadPercent) && partlyReplicatedWrites(context, leader.id, rest, []),
    leave,
    terms,
    comeBack,
    dice.chance(40) && election(absent),
    'heal',
    drawFollowUp(context, leader.id),
  ];
}

/**
 * A follower or new member is isolated until the others have compacted their whole logs. It returns to an idle
 * cluster, so the leader must send a snapshot without being prompted by a write.
 */
function absenceFromIdleCluster(
  context: GeneratorContext,
  leader: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  const { dice, world } = context;
  const outsiders = world.raft.about.can.has('changes') ? nonMembersOf(context) : [];
  const isNew = outsiders.length > 0 && dice.chance(60);
  const absent = dice.pick(isNew ? outsiders : others);
  const rest = [leader, ...others.filter((id) => id !== absent)];
  return [
    isNew && `add ${absent}${dice.chance(70) ? ' as learner' : ''}`,
    `isolate ${absent}`,
    dice.chance(isNew ? 20 : 80) && requestsToLeader(context),
    dice.chance(25) && election(rest, 85),
    'tick 10',
    fullCompaction(rest),
    `heal ${absent}`,
    drawWait(context),
    // Check now, because the next client request would hide a leader that does not help the node by itself.
    tuningOf(world).checksIdleRecovery && checkRecoveryWithLeaderAnd(absent),
  ];
}

/** Checks that a majority with the leader and node `id` can recover on its own. */
function checkRecoveryWithLeaderAnd(id: NodeId): GeneratorStep {
  return ({ world }) => {
    const leader = presumedLeader(world)?.id ?? id;
    return checkMajorityRecovers((majority) => majority.includes(id) && majority.includes(leader));
  };
}

/** Sends the leader a burst of writes that, of the nodes in `among`, replicate only to `reached`. */
function partlyReplicatedWrites(
  context: GeneratorContext,
  leader: NodeId,
  among: readonly NodeId[],
  reached: readonly NodeId[],
): GeneratorStep {
  const missed = among.filter((id) => id !== leader && !reached.includes(id));
  return [
    missed.length > 0 && `cut ${leader} -> ${nodeSetText(missed)}`,
    writeBurstTo(leader, context.dice.between(1, 8)),
    'settle',
    drawWait(context, [0, 1, 3]),
  ];
}
