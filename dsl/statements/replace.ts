import { oneNode } from '../scope/members.ts';
import { submitOperatorRequest } from '../actions/orders.ts';
import { singleNodeOperand, statement, through } from './building-blocks.ts';
import { THROUGH_HELP } from './shared-options.ts';

export const replace = statement({
  family: 'membership',
  syntax: ['replace', { node: singleNodeOperand }, 'with', { by: singleNodeOperand }, { through }],
  help: 'Replaces one node by another.',
  options: THROUGH_HELP,
  example: 'replace 0 with 5',
  needs: () => ['changes', 'joint-consensus'],
  brings: ({ by }) => [by],
  ask: ({ node, by, through }, run) =>
    submitOperatorRequest(
      (scope) => {
        const newcomer = oneNode(by, scope);
        if (typeof newcomer !== 'number') return newcomer;
        const id = oneNode(node, scope);
        if (typeof id !== 'number') return id;
        return { kind: 'change', change: { kind: 'replace', node: id, by: newcomer } };
      },
      through,
      run,
    ),
});
