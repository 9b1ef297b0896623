import { grouped, reportOverrun, catchUpDeliveries } from '../../sim/index.ts';
import { unmatchedSelectorProblem } from '../scope/each-node.ts';
import { nodesOf } from '../scope/scope.ts';
import { optionalList, nodes, statement } from './building-blocks.ts';

/** The deliveries after which `settle` gives up, unless a snapshot or a long log needs more. */
const SETTLE_DELIVERIES_MAX = 10_000;
/** A lower limit on deliveries while shrinking, where it is enough to suspect a livelock. */
const SHRINKING_DELIVERIES_MAX = 1_200;

export const settle = statement({
  family: 'time',
  syntax: ['settle', { nodes: optionalList(nodes) }],
  help: 'Delivers messages and completes writes until none are left, or nodes only poll for a leader. No time passes.',
  options: { 'NODE …': 'only for these nodes' },
  example: 'settle 0 2',
  isBetweenEvents: false,
  act: ({ nodes }, run) => {
    const { world } = run;
    const unmatched = unmatchedSelectorProblem(nodes, run);
    const ids = nodes.flatMap((one) => nodesOf(one, run));
    const among = nodes.length === 0 ? null : ids;
    let end = world.trySettling(
      among,
      world.setup.impatient === true ? SHRINKING_DELIVERIES_MAX : SETTLE_DELIVERIES_MAX,
    );
    const deliveries = Math.max(
      SETTLE_DELIVERIES_MAX,
      end === 'endless' ? catchUpDeliveries(world) : 0,
    );
    if (deliveries > SETTLE_DELIVERIES_MAX)
      end = world.trySettling(among, deliveries - SETTLE_DELIVERIES_MAX);
    if (deliveries > SETTLE_DELIVERIES_MAX && end === 'settled' && !world.halted)
      world.checks.rules.exempt('endless-exchange/catching-up');
    if (end === 'polling') {
      world.checks.rules.exempt('endless-exchange/polling');
      world.note(
        '`settle` gave up',
        `in tick ${world.now}, nodes kept polling each other, which only time can end`,
      );
    }
    if (end === 'settled' || end === 'polling') return unmatched;
    if (end === 'endless') reportOverrun(world, { of: 'settle', deliveries });
    if (world.halted || world.notes.warnings.some(({ rule }) => rule === 'endless-exchange'))
      return undefined;
    const most = grouped(deliveries);
    return {
      message: `the cluster does not settle: after ${most} deliveries there are still messages`,
      expected: `no messages in flight after at most ${most} deliveries`,
      observed: `${grouped(world.network.wheel.count)} messages in flight`,
      ...(end === 'busy' && { why: ['clients still have requests; let time pass with `tick`'] }),
    };
  },
});
