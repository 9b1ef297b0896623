// Some runs end by compacting and restarting all nodes at once. If a snapshot fails to restore some state,
// neither another node nor the log can then hide that.

import {
  type GeneratorContext,
  nodeSetText,
  ids,
  isFaultEnabled,
  liveNodes,
  type GeneratorStep,
} from './context.ts';
import { minElectionTimeoutOf } from './fault-sequences/parts.ts';

export function coldStart(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const nodes = liveNodes(context);
  const able = ids(nodes.filter(({ core }) => (core?.lastApplied ?? 0) > 0));
  if (able.length === 0 || !isFaultEnabled(context, 'crashes') || !dice.chance(25)) return null;
  const all = ids(nodes).join(' ');
  return [
    world.raft.about.can.has('snapshots') && [
      `compact ${nodeSetText(able)}`,
      'settle',
      `tick ${minElectionTimeoutOf(context) >> 1}`,
    ],
    `crash ${all}`,
    `restart ${all}`,
  ];
}
