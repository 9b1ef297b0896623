// Messages are held back until just before their receiver gives up. It then acts on information
// that is almost a whole timeout old.

import type { NodeId } from '../../../core/index.ts';
import {
  type GeneratorContext,
  nodeSetText,
  leaderAndOthers,
  type GeneratorStep,
} from '../context.ts';
import {
  drawFollowUp,
  election,
  readFromStaleNode,
  requestsToLeader,
  drawWait,
  writeThenRead,
} from './parts.ts';

export function nearTimeouts(context: GeneratorContext): GeneratorStep {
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
function releaseJustBefore({ dice }: GeneratorContext, ticks: number): GeneratorStep {
  const early = dice.between(1, 3);
  return [ticks > early && `tick ${ticks - early}`, 'release', `tick ${early}`];
}

/** Holds append responses for almost an election timeout, by when the followers may have lost the leader. */
function lateAcknowledgements(
  context: GeneratorContext,
  leader: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  const { dice, world } = context;
  const { heartbeatTicks, electionTimeoutTicksMin } = world.node(leader).options;
  const isCutOff = dice.chance(50);
  return [
    `hold append-response to ${leader}`,
    dice.pick([`tick ${heartbeatTicks}`, requestsToLeader, readFromStaleNode(context, leader)]),
    'settle',
    isCutOff && `cut ${leader} -> ${nodeSetText(others)}`,
    releaseJustBefore(context, electionTimeoutTicksMin),
    isCutOff
      ? [`isolate ${leader}`, election(others, 0), writeThenRead(context, leader), `heal ${leader}`]
      : drawFollowUp(context, leader),
  ];
}

/** Holds votes for a candidate, or appends for a follower, until just before its election timer expires. */
function lateElection(
  context: GeneratorContext,
  leader: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  const { dice } = context;
  const id = dice.pick(others);
  const kind = dice.pick(['vote-response', 'pre-vote-response', 'append-request']);
  return [
    `hold ${kind} to ${id}`,
    kind !== 'append-request' && [
      `isolate ${leader}`,
      campaignAfterTimeout(context, id),
      `heal ${leader}`,
    ],
    'tick 1',
    (later) => releaseJustBefore(later, ticksLeft(later, id)),
    drawFollowUp(context, leader),
  ];
}

/** A node campaigns as soon as the others would vote for it. */
function campaignAfterTimeout({ world }: GeneratorContext, id: NodeId): GeneratorStep {
  return [`tick ${world.node(id).options.electionTimeoutTicksMin}`, election([id], 0)];
}

/**
 * Ticks until the node's election timer expires. Assumes the minimum timeout if the node does not report its
 * timer.
 */
function ticksLeft({ world }: GeneratorContext, id: NodeId): number {
  const { core, options } = world.node(id);
  if (core === null || core.electionTimeout <= 0) return options.electionTimeoutTicksMin - 1;
  return core.electionTimeout - core.electionElapsed;
}

/** A leadership transfer continues when the leader is about to abort it. */
function lateTransfer(
  context: GeneratorContext,
  leader: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  const { dice, world } = context;
  if (!world.raft.about.can.has('transfer')) return null;
  const target = dice.pick(others);
  return [
    `hold ${dice.pick([`append-response from ${target}`, 'timeout-now'])}`,
    requestsToLeader(context),
    'settle',
    `transfer leadership to ${target}`,
    'settle',
    releaseJustBefore(context, world.node(leader).options.electionTimeoutTicksMin),
    drawWait(context),
    drawFollowUp(context, leader),
  ];
}
