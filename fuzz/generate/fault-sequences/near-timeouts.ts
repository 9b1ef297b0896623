// Messages are held back until just before their receiver gives up. It then acts on information
// that is almost a whole timeout old.

import type { NodeId } from '../../../core/index.ts';
import { type Context, group, leaderAndOthers, type Step } from '../context.ts';
import { aftermath, election, laterRead, requestsToLeader, wait, writeThenRead } from './parts.ts';

export function nearTimeouts(context: Context): Step {
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const choose = context.dice.pick([
    lateAcknowledgements,
    lateAcknowledgements,
    lateElection,
    lateTransfer,
  ]);
  return choose(context, cluster.leader.id, cluster.others);
}

/** Lets `ticks` ticks pass, and releases the held messages one to three ticks before the end. */
function releaseWithin({ dice }: Context, ticks: number): Step {
  const early = dice.between(1, 3);
  return [ticks > early && `tick ${ticks - early}`, 'release', `tick ${early}`];
}

/** Holds append responses for almost an election timeout, by when the followers may have lost the leader. */
function lateAcknowledgements(context: Context, leader: NodeId, others: readonly NodeId[]): Step {
  const { dice, world } = context;
  const { heartbeatTicks, electionTimeoutTicksMin } = world.node(leader).options;
  const isCutOff = dice.chance(50);
  return [
    `hold append-response to ${leader}`,
    dice.pick([`tick ${heartbeatTicks}`, requestsToLeader, laterRead(context, leader)]),
    'settle',
    isCutOff && `cut ${leader} -> ${group(others)}`,
    releaseWithin(context, electionTimeoutTicksMin),
    isCutOff
      ? [`isolate ${leader}`, election(others, 0), writeThenRead(context, leader), `heal ${leader}`]
      : aftermath(context, leader),
  ];
}

/** Holds votes for a candidate, or appends for a follower, until just before its election timer expires. */
function lateElection(context: Context, leader: NodeId, others: readonly NodeId[]): Step {
  const { dice } = context;
  const id = dice.pick(others);
  const kind = dice.pick(['vote-response', 'pre-vote-response', 'append-request']);
  return [
    `hold ${kind} to ${id}`,
    kind !== 'append-request' && [`isolate ${leader}`, candidacy(context, id), `heal ${leader}`],
    'tick 1',
    (later) => releaseWithin(later, ticksLeft(later, id)),
    aftermath(context, leader),
  ];
}

/** A node campaigns as soon as the others would vote for it. */
function candidacy({ world }: Context, id: NodeId): Step {
  return [`tick ${world.node(id).options.electionTimeoutTicksMin}`, election([id], 0)];
}

/**
 * Ticks until the node's election timer expires. Assumes the minimum timeout if the node does not report its
 * timer.
 */
function ticksLeft({ world }: Context, id: NodeId): number {
  const { core, options } = world.node(id);
  if (core === null || core.electionTimeout <= 0) return options.electionTimeoutTicksMin - 1;
  return core.electionTimeout - core.electionElapsed;
}

/** A leadership transfer continues when the leader is about to abort it. */
function lateTransfer(context: Context, leader: NodeId, others: readonly NodeId[]): Step {
  const { dice, world } = context;
  if (!world.raft.about.can.has('transfer')) return null;
  const target = dice.pick(others);
  return [
    `hold ${dice.pick([`append-response from ${target}`, 'timeout-now'])}`,
    requestsToLeader(context),
    'settle',
    `transfer leadership to ${target}`,
    'settle',
    releaseWithin(context, world.node(leader).options.electionTimeoutTicksMin),
    wait(context),
    aftermath(context, leader),
  ];
}
