import { changeMembers } from '../actions/orders.ts';
import { singleNodeOperand, statement, through } from './building-blocks.ts';
import { THROUGH_HELP } from './shared-options.ts';

export const promote = statement({
  family: 'membership',
  syntax: ['promote', { node: singleNodeOperand }, { through }],
  help: 'Makes a learner a voter.',
  options: THROUGH_HELP,
  example: 'promote 3',
  also: {
    'promote NODE to [a] voter': 'promote NODE',
  },
  needs: () => ['changes', 'learners'],
  ask: ({ node, through }, run) =>
    changeMembers(node, through, run, (id) => ({ kind: 'promote', node: id })),
});
