// Static validation of one statement.

import { statementKinds, leavesOf } from './kinds.ts';
import type { Statement } from '../syntax/ast.ts';
import type { OperandChecker } from '../syntax/operand-checker.ts';

/**
 * Validates a statement, including the nested statement in `when …: crash 0`. The caller must visit the bodies
 * of blocks. `after` is the kind of the statement before the colon, if there is one.
 */
export function checkStatement(
  { action, span }: Statement,
  check: OperandChecker,
  after: string | null = null,
): void {
  const kind = statementKinds.get(action.kind);
  for (const leaf of leavesOf(action)) {
    if ('write' in leaf) leaf.check?.(leaf.value, check);
    else if ('statement' in leaf) checkStatement(leaf.statement, check, action.kind);
  }
  kind?.check?.(action, check, { span, after });
}
