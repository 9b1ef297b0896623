// Messages of one kind are held back and arrive much later, when an implementation may misinterpret
// them.

import type { NodeId } from '../../../core/index.ts';
import { type GeneratorContext, ids, everStartedNodes, type GeneratorStep } from '../context.ts';
import { inUse, MESSAGE_WEIGHTS } from '../network-faults.ts';
import { transfers } from '../operations.ts';
import {
  drawFollowUp,
  compaction,
  election,
  readFromStaleNode,
  LONG_WAIT_CHOICES,
  isolateAndReplaceLeader,
  drawSomeWrites,
  drawWait,
} from './parts.ts';
import { isReported, presumedLeader } from '../../../sim/index.ts';

/** Rare kinds of messages do more harm when they are late, so they are drawn more often here. */
const LATE_MESSAGE_WEIGHTS = Object.entries(MESSAGE_WEIGHTS).map(
  ([kind, weight]) => [kind, weight + 4] as const,
);

export function lateMessages(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const all = ids(everStartedNodes(context));
  if (all.length < 2) return null;
  const leader = presumedLeader(world)?.id ?? dice.pick(all);
  const others = all.filter((id) => id !== leader);
  const kind = dice.weighted(inUse(context, LATE_MESSAGE_WEIGHTS));
  const other = dice.pick(others);
  const ends = kind.startsWith('client') ? '' : dice.pick(linkClausesFor(leader, other));
  const isOpaque = !kind.startsWith('client') && !isReported(world.raft.about, 'messages');
  const messages = `${isOpaque ? 'other' : kind}${ends}`;
  const arrival = dice.chance(50)
    ? 'release'
    : `deliver ${dice.chance(40) ? 'all' : 'next'} ${messages}`;
  // What happens to the leader in the meantime.
  const fate = dice.weighted([
    ['goes on', 10],
    ['is replaced', 6],
    ['is replaced and leads again', 5],
  ]);
  const goesOn = fate === 'goes on';
  const leadsAgain = fate === 'is replaced and leads again';
  return [
    `hold ${messages}`,
    dice.chance(60)
      ? provokeMessage(context, kind, leader, others)
      : provokeAnyMessages(context, leader, others),
    drawWait(context, LONG_WAIT_CHOICES),
    fate === 'is replaced' && isolateAndReplaceLeader(context, leader, others),
    leadsAgain && [election(others, 85), election([leader], 85)],
    dice.chance(goesOn ? 60 : 30) && provokeAnyMessages(context, leader, others),
    dice.chance(50) && drawWait(context),
    dice.chance(goesOn ? 40 : 20) && drawFollowUp(context, leader),
    arrival,
    drawWait(context),
    // If the late messages misled the leader, this may show once it is replaced again.
    leadsAgain && dice.chance(50)
      ? isolateAndReplaceLeader(context, leader, others)
      : drawFollowUp(context, leader),
  ];
}

/** The `from` and `to` clauses to draw from: messages of the leader, of `other`, between the two, or all. */
function linkClausesFor(leader: NodeId, other: NodeId): readonly string[] {
  return [
    ` from ${leader}`,
    ` from ${other}`,
    ` to ${leader}`,
    ` to ${other}`,
    ` from ${leader} to ${other}`,
    ` from ${other} to ${leader}`,
    '',
  ];
}

/** Something that makes nodes send messages of this kind. */
function provokeMessage(
  context: GeneratorContext,
  kind: string,
  leader: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  if (kind.includes('vote')) return election(others);
  if (kind === 'timeout-now') return transfers;
  if (kind.startsWith('read'))
    return readFromStaleNode(context, context.dice.pick([leader, ...others]));
  if (kind.startsWith('snapshot')) return [drawSomeWrites(context), 'settle', compaction([leader])];
  // A leader also sends append requests to confirm a read.
  if (kind.startsWith('append') && context.dice.chance(45))
    return readFromStaleNode(context, leader);
  return drawSomeWrites(context);
}

/** Something that makes nodes send messages of any kind. */
function provokeAnyMessages(
  context: GeneratorContext,
  leader: NodeId,
  others: readonly NodeId[],
): GeneratorStep {
  switch (context.dice.between(0, 5)) {
    case 0:
      return [election(others), !context.dice.chance(60) && election([leader])];
    case 1:
      return transfers;
    case 2:
      return readFromStaleNode(context, leader);
    case 3:
      return [compaction([leader]), drawSomeWrites(context)];
    default:
      return drawSomeWrites(context);
  }
}
