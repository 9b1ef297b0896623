import { grouped, reportOverrun } from '../../sim/index.ts';
import { anyUnmatched } from '../run/each-node.ts';
import { nodesOf } from '../run/scope.ts';
import { orNone, nodes, statement } from '../syntax/index.ts';

/** Deliveries after which it gives up. */
const SETTLE_MAX = 10_000;

export const settle = statement({
  family: 'time',
  syntax: ['settle', { nodes: orNone(nodes) }],
  help: 'Delivers messages in flight and completes writes. No time passes.',
  options: { 'NODE …': 'only for these nodes' },
  example: 'settle 0 2',
  isBetweenEvents: false,
  act: ({ nodes }, run) => {
    const { world } = run;
    const unmatched = anyUnmatched(nodes, run);
    const ids = nodes.flatMap((one) => nodesOf(one, run));
    if (world.settle(nodes.length === 0 ? null : ids, SETTLE_MAX)) return unmatched;
    if (world.edition.stopsEndlessExchanges)
      reportOverrun(world, { of: 'settle', deliveries: SETTLE_MAX });
    if (world.halted) return undefined;
    const most = grouped(SETTLE_MAX);
    return {
      message: `the cluster does not settle: after ${most} deliveries there are still messages`,
      expected: `no messages in flight after at most ${most} deliveries`,
      observed: `${grouped(world.network.wheel.count)} messages in flight`,
    };
  },
});
