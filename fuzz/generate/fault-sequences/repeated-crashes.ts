// Nodes crash and restart, with something done to their disks in between.

import {
  canLoseDisk,
  type GeneratorContext,
  ids,
  isFaultEnabled,
  everStartedNodes,
  liveNodes,
  type GeneratorStep,
} from '../context.ts';
import { election, drawSomeWrites, drawWait } from './parts.ts';

export function repeatedCrashes(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  const alive = ids(liveNodes(context));
  if (alive.length === 0) return null;
  const nodes = dice.take(alive, dice.pick([1, 1, 1, 2, alive.length]));
  return [
    dice.chance(40) && [drawSomeWrites(context), drawWait(context)],
    `crash ${nodes.join(' ')}${dice.pick(['', '', '', ' with torn tail'])}`,
    damage(context, nodes[0] ?? 0),
    drawWait(context),
    `restart ${nodes.join(' ')}`,
    dice.chance(50) && election(ids(everStartedNodes(context))),
  ];
}

/** An entry or the snapshot on the disk of a crashed node is damaged. */
function damage(context: GeneratorContext, node: number): GeneratorStep {
  const { dice, world } = context;
  if (!isFaultEnabled(context, 'corruptions') || !canLoseDisk(context, node) || !dice.chance(40))
    return null;
  const { disk } = world.node(node);
  const first = disk.base.index + 1;
  const entry = disk.lastIndex >= first ? dice.between(first, disk.lastIndex) : 0;
  if (disk.snapshot !== null && dice.chance(50)) return `corrupt ${node} snapshot`;
  return entry > 0 && `corrupt ${node} entry ${entry}`;
}
