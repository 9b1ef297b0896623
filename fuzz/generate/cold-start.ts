// Some runs end by compacting and restarting all nodes at once. If a snapshot fails to restore some state,
// neither another node nor the log can then hide that.

import { type Context, group, ids, isOn, running, type Step } from './context.ts';
import { timeoutOf } from './fault-sequences/parts.ts';

export function coldStart(context: Context): Step {
  const { dice, world } = context;
  const nodes = running(context);
  const able = ids(nodes.filter(({ core }) => (core?.lastApplied ?? 0) > 0));
  if (able.length === 0 || !isOn(context, 'crashes') || !dice.chance(25)) return null;
  const all = ids(nodes).join(' ');
  return [
    world.raft.about.can.has('snapshots') && [
      `compact ${group(able)}`,
      'settle',
      `tick ${timeoutOf(context) >> 1}`,
    ],
    `crash ${all}`,
    `restart ${all}`,
  ];
}
