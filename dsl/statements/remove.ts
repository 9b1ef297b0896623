import { changeMembers } from '../run/actions/orders.ts';
import { singleNodeOperand, statement, through } from '../syntax/index.ts';
import { THROUGH_HELP } from './shared-options.ts';
import { oneChangePerNode } from '../syntax/wordings/wording.ts';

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
