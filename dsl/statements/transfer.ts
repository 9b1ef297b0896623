import { oneNode } from '../run/actions/members.ts';
import { order } from '../run/actions/orders.ts';
import { one, statement, through } from '../syntax/index.ts';
import { THROUGH } from './shared-options.ts';

export const transfer = statement({
  family: 'transfer',
  syntax: ['transfer leadership to', { to: one }, { through }],
  help: 'Starts a leadership transfer.',
  options: THROUGH,
  example: 'transfer leadership to 2',
  also: {
    '(transfer | hand over) [leadership/leader/lead] [to] NODE': 'transfer leadership to NODE',
    'transfer leadership/leader [from] NODE2 to/-> NODE | NODE2 transfer~ leadership to NODE': ({
      NODE,
      NODE2,
    }) => `transfer leadership to ${NODE}${NODE2 === 'leader' ? '' : ` through ${NODE2}`}`,
  },
  needs: () => ['transfer'],
  ask: ({ to, through }, run) => {
    const target = oneNode(to, run);
    if (typeof target !== 'number') return target;
    return order({ kind: 'transfer', target }, through, run);
  },
});
