import { changeMembers } from '../run/actions/orders.ts';
import { one, statement, through } from '../syntax/index.ts';
import { THROUGH } from './shared-options.ts';
import { forEachNode } from '../syntax/wordings/wording.ts';

export const remove = statement({
  family: 'membership',
  syntax: ['remove', { node: one }, { through }],
  help: 'Removes a node from the cluster.',
  options: THROUGH,
  example: 'remove 0',
  also: {
    'remove NODES [from cluster/config/configuration] | NODES leave~ [cluster]': forEachNode(
      'remove',
      'not in leader.config and leader.settledConfig is leader.config',
    ),
  },
  needs: () => ['changes'],
  ask: ({ node, through }, run) =>
    changeMembers(node, through, run, (id) => ({ kind: 'remove', node: id })),
});
