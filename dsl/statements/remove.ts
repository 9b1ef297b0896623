import { changeMembers } from '../actions/orders.ts';
import { singleNodeOperand, statement, through } from './building-blocks.ts';
import { THROUGH_HELP } from './shared-options.ts';
import { oneChangePerNode } from '../syntax/wording.ts';

export const remove = statement({
  family: 'membership',
  syntax: ['remove', { node: singleNodeOperand }, { through }],
  help: 'Removes a node from the cluster.',
  options: THROUGH_HELP,
  example: 'remove 0',
  also: {
    'remove NODES [from cluster/config/configuration] | NODES leave~ [cluster]': oneChangePerNode(
      'remove',
      'not in leader.config and leader.settledConfig is leader.config',
    ),
  },
  needs: () => ['changes'],
  ask: ({ node, through }, run) =>
    changeMembers(node, through, run, (id) => ({ kind: 'remove', node: id })),
});
