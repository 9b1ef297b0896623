import { changeMembers } from '../actions/orders.ts';
import { singleNodeOperand, statement, through } from './building-blocks.ts';
import { THROUGH_HELP } from './shared-options.ts';

export const demote = statement({
  family: 'membership',
  syntax: ['demote', { node: singleNodeOperand }, { through }],
  help: 'Makes a voter a learner.',
  options: THROUGH_HELP,
  example: 'demote 2',
  also: {
    'demote NODE to [a] learner': 'demote NODE',
  },
  needs: () => ['changes', 'learners', 'demotions'],
  ask: ({ node, through }, run) =>
    changeMembers(node, through, run, (id) => ({ kind: 'demote', node: id })),
});
