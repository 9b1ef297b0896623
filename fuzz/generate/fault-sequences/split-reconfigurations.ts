// Two leaders change the configuration while they cannot reach each other.

import type { NodeId } from '../../../core/index.ts';
import { newestConfiguration } from '../../../sim/index.ts';
import type { GeneratorContext, GeneratorStep } from '../context.ts';
import { election, LONG_WAIT_CHOICES, drawSomeWrites, drawWait } from './parts.ts';

/**
 * The leader and a candidate each request a change that would make their own half a majority, while
 * a partition separates the two halves.
 */
export function splitReconfigurations(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const leader = world.leader();
  if (leader?.isLive !== true) return null;
  const { voters } = newestConfiguration(world);
  const others = voters.filter((id) => id !== leader.id && world.node(id).isLive);
  if (others.length < 2) return null;
  const rivals = dice.take(others, (voters.length + dice.between(0, 1)) >> 1);
  const rival = dice.pick(rivals);
  const own = voters.filter((id) => !rivals.includes(id));
  const isEarly = dice.chance(50);
  return [
    dice.chance(80) && removal(context, leader.id, rivals),
    !isEarly && drawWait(context, [0, 1, 2]),
    `campaign ${rival}${dice.chance(85) ? ' by force' : ''}`,
    drawWait(context, [1, 2, 2, 3, -1]),
    `partition ${own.join(' ')} | ${rivals.join(' ')}`,
    removal(context, rival, own),
    dice.chance(50) ? drawWait(context, LONG_WAIT_CHOICES) : [drawWait(context), election(own, 85)],
    dice.chance(50) && drawSomeWrites(context),
    'settle',
    dice.chance(60) && 'heal',
  ];
}

/** A leader removes or demotes a node of the other half. */
function removal(
  { dice }: GeneratorContext,
  leader: NodeId,
  strangers: readonly NodeId[],
): GeneratorStep {
  if (strangers.length === 0) return null;
  const verb = dice.chance(80) ? 'remove' : 'demote';
  return `${verb} ${dice.pick(strangers)} through ${leader}`;
}
