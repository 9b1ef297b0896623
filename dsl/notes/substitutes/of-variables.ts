// Warns if a statement takes one node, but gets a variable with several. Only the run knows what `let` has
// stored.

import { endpointNames } from '../../../sim/index.ts';
import { namedNodes } from '../../scope/members.ts';
import type { Scope } from '../../scope/scope.ts';
import { leavesOf } from '../../kinds/kinds.ts';
import type { Operand, Action } from '../../syntax/ast.ts';
import { checkOneNode } from '../../syntax/values.ts';
import { operandText, withVariablesResolved } from '../../syntax/operands.ts';
import type { Probe } from '../../probes/probe.ts';
import { substitutionRemark } from '../../results/note.ts';

export function multiNodeVariableProbes(action: Action, scope: Scope): readonly Probe[] {
  if (scope.variables.size === 0) return [];
  return leavesOf(action).flatMap((leaf) => {
    if (!('value' in leaf) || leaf.check !== checkOneNode) return [];
    const operand = leaf.value as Operand;
    if (withVariablesResolved(operand, scope.variables).kind !== 'set') return [];
    const ids = namedNodes(operand, scope);
    if (ids.length < 2) return [];
    const remark = substitutionRemark(
      `took only one of the nodes in \`${operandText(operand)}\`, which holds ${endpointNames(ids)}`,
      'store one node in the variable, such as `a follower`',
    );
    return { on: { state: () => remark } };
  });
}
