import { oneNode } from '../scope/members.ts';
import { submitOperatorRequest } from '../actions/orders.ts';
import { singleNodeOperand, statement, through } from './building-blocks.ts';
import { THROUGH_HELP } from './shared-options.ts';

export const transfer = statement({
  family: 'transfer',
  syntax: ['transfer leadership to', { to: singleNodeOperand }, { through }],
  help: 'Starts a leadership transfer.',
  options: THROUGH_HELP,
  example: 'transfer leadership to 2',
  also: {
    '(transfer | hand over) [leadership/leader/lead] [to] NODE': 'transfer leadership to NODE',
    'transfer leadership/leader [from] NODE2 to/-> NODE | NODE2 transfer~ leadership to NODE': ({
      NODE,
      NODE2,
    }) => `transfer leadership to ${NODE}${NODE2 === 'leader' ? '' : ` through ${NODE2}`}`,
  },
  needs: () => ['transfer'],
  ask: ({ to, through }, run) =>
    submitOperatorRequest(
      (scope) => {
        const target = oneNode(to, scope);
        return typeof target === 'number' ? { kind: 'transfer', target } : target;
      },
      through,
      run,
    ),
});
