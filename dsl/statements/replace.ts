import { oneNode } from '../run/actions/members.ts';
import { changeMembers } from '../run/actions/orders.ts';
import { singleNodeOperand, statement, through } from '../syntax/index.ts';
import { THROUGH_HELP } from './shared-options.ts';

export const replace = statement({
  family: 'membership',
  syntax: ['replace', { node: singleNodeOperand }, 'with', { by: singleNodeOperand }, { through }],
  help: 'Replaces one node by another.',
  options: THROUGH_HELP,
  example: 'replace 0 with 5',
  needs: () => ['changes', 'joint-consensus'],
  brings: ({ by }) => [by],
  ask: ({ node, by, through }, run) => {
    const newcomer = oneNode(by, run);
    if (typeof newcomer !== 'number') return newcomer;
    return changeMembers(node, through, run, (id) => ({ kind: 'replace', node: id, by: newcomer }));
  },
});
