// A leader is cut off and does not notice that another one has been elected. Later they meet.

import type { NodeId } from '../../../core/index.ts';
import {
  type GeneratorContext,
  nodeSetText,
  leaderAndOthers,
  type GeneratorStep,
} from '../context.ts';
import {
  election,
  readFromStaleNode,
  drawSomeWrites,
  requestsToLeader,
  requestsToOldLeader,
  electSuccessor,
  drawWait,
  waitUntil,
  writeThenRead,
} from './parts.ts';

interface StaleLeaderRoles {
  readonly leader: NodeId;
  /**
   * A follower that is cut off together with the leader, and so keeps following it; at most one.
   */
  readonly companions: readonly NodeId[];
  /** Whether the companion is cut off from the leader before the leader gets more requests. */
  readonly isBehind: boolean;
  readonly others: readonly NodeId[];
  /** The shortest election timeout, in ticks. */
  readonly timeout: number;
}

export function staleLeaders(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others: followers } = cluster;
  const isChallenged = followers.length > 1 && dice.chance(30);
  const hasCompanion = !isChallenged && followers.length > 2 && dice.chance(40);
  const companions = hasCompanion ? dice.take(followers, 1) : [];
  const isBehind = hasCompanion && dice.chance(40);
  const roles = {
    leader: leader.id,
    companions,
    isBehind,
    others: followers.filter((id) => !companions.includes(id)),
    timeout: leader.options.electionTimeoutTicksMin,
  };
  const loneLeaderRequestPercent = isChallenged ? 15 : 35;
  return [
    isBehind && `isolate ${companions.join(' ')}`,
    (isBehind || dice.chance(25)) && drawSomeWrites(context),
    // Let replication finish, because only a node with all entries can be elected.
    (isBehind || (isChallenged && dice.chance(70))) && 'settle',
    dice.chance(isChallenged ? 10 : 40) && drawWait(context),
    isChallenged ? challengeFromCutFollower(context, roles) : isolation(context, roles),
    dice.chance(hasCompanion ? 55 : loneLeaderRequestPercent) && [
      requestsToOldLeader(context, leader.id),
      drawWait(context, [0, 1, 2, 5]),
    ],
    hasCompanion && dice.chance(60)
      ? reelectOldLeader(context, roles)
      : writeReadAndHeal(context, roles, isChallenged ? 75 : 45),
  ];
}

/** The leader is cut off, alone or with its companion, and the others elect a new one. */
function isolation(context: GeneratorContext, roles: StaleLeaderRoles): GeneratorStep {
  const { dice } = context;
  const { leader, companions, isBehind, others, timeout } = roles;
  const companion = companions.join(' ');
  return [
    companions.length === 0
      ? `isolate ${leader}`
      : `partition ${leader} ${companion} | ${others.join(' ')}`,
    (isBehind || (companions.length > 0 && dice.chance(45))) && `isolate ${companion}`,
    electSuccessor(context, others, timeout),
  ];
}

/** The new leader takes writes, a client may read from the old leader, and then the partition mostly heals. */
function writeReadAndHeal(
  context: GeneratorContext,
  { leader, companions }: StaleLeaderRoles,
  readPercent: number,
): GeneratorStep {
  const { dice } = context;
  return [
    dice.chance(readPercent)
      ? writeThenRead(context, dice.pick([leader, ...companions]))
      : [
          requestsToLeader(context),
          drawWait(context),
          dice.chance(50) && readFromStaleNode(context, leader),
        ],
    dice.chance(70) && 'heal',
    drawWait(context),
    dice.chance(20) && [election([leader]), drawSomeWrites(context), drawWait(context)],
  ];
}

/** The old leader leads again before its companion has learned of the other leader. */
function reelectOldLeader(
  context: GeneratorContext,
  { leader, companions, others }: StaleLeaderRoles,
): GeneratorStep {
  const { dice } = context;
  const node = dice.pick([leader, ...companions, ...companions]);
  return [
    writeThenRead(context, node),
    'heal',
    `cut ${nodeSetText(companions)} <-> ${nodeSetText(others)}`,
    drawWait(context, [2, 3, 5, 8, 12]),
    election([leader], 85),
    drawWait(context),
    dice.chance(50) && readFromStaleNode(context, node),
  ];
}

/**
 * One node alone loses contact with the leader and campaigns when the leader is cut off from all
 * nodes. The others may crash and restart first: they must still reject votes while the leader can
 * hold a lease.
 */
function challengeFromCutFollower(
  context: GeneratorContext,
  { leader, others, timeout }: StaleLeaderRoles,
): GeneratorStep {
  const { dice } = context;
  const challenger = dice.pick(others);
  const voters = others.filter((id) => id !== challenger).join(' ');
  const cut = `cut ${leader} ${dice.chance(20) ? '->' : '<->'} ${challenger}`;
  if (dice.chance(30)) {
    const role = dice.chance(75) ? 'candidate' : 'pre-candidate';
    return [
      cut,
      `when ${challenger}.state is ${role}: isolate ${leader}`,
      `tick ${timeout - 1}`,
      // Continue as soon as the challenger wins, while the old leader may still serve a stale read.
      waitUntil(({ world }) => world.node(challenger).state === 'leader', timeout + 10),
    ];
  }
  // Mostly keep the extra wait short, so that the challenger rarely campaigns before the leader is isolated.
  const ticks = dice.chance(60) ? dice.between(0, 2) : dice.between(0, timeout);
  return [
    cut,
    `tick ${timeout + ticks}`,
    `isolate ${leader}`,
    dice.chance(40) && [`crash ${voters}`, `restart ${voters}`],
    dice.chance(70) ? election([challenger], 20) : `tick ${dice.between(1, timeout)}`,
  ];
}
