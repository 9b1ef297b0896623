// The result of a claim about a leader or a settled configuration while there is none.

import type { Scope } from '../scope/scope.ts';
import type { Operand } from '../syntax/ast.ts';
import { operandText, withVariablesResolved } from '../syntax/operands.ts';
import type { EvaluationContext } from './predicate-kind.ts';
import type { Truth } from './truth.ts';

/**
 * A claim that needs the absent thing, such as `leader is 0`, is false. Any other, such as
 * `leader is not 0` or `candidates in {0 1}`, only restricts whoever has the role: it cannot pass a
 * `check`, but does not fail an `always`.
 */
export function whileAbsent(question: EvaluationContext, isNeeded: boolean): Truth {
  if (question.scope.skipsAbsent === true) return undefined;
  return isNeeded ? false : question.withoutNodes;
}

/** Whether an operand is the role `leader`, or else `old-leader`. */
export function namesLeader(
  operand: Operand,
  scope: Scope,
  role: 'leader' | 'old-leader' = 'leader',
): boolean {
  const resolved = withVariablesResolved(operand, scope.variables);
  if (resolved.kind === 'set') return resolved.items.some((one) => namesLeader(one, scope, role));
  return operandText(resolved).toLowerCase() === role;
}
