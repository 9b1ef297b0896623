// Strips a test's assertions for its variants, because they need not hold once a fault is added. Waits stay,
// but cannot fail.

import { markedForRecording, NOWHERE, printStatements, type Statement } from '../../dsl/index.ts';
import { numberOperand } from '../scenario/index.ts';

/** What a report says about a wait that timed out. */
export const NOT_REACHED = 'not reached';

/** The statements to strip. `check … recover alone` stays, because it must pass after any fault. */
const ASSERTIONS: readonly string[] = ['check', 'always', 'never', 'show'];

/** How long a statement took in the run without the added fault, and how to rewrite it. */
export interface BaselineTiming {
  readonly ticks: number;
  /** How many ticks longer the statement may wait with the fault. */
  readonly slack: number;
}

/** Whether a statement only looks at the cluster. */
export function isAssertion({ action }: Statement): boolean {
  return ASSERTIONS.includes(action.kind);
}

/** The lines that do what a recorded statement did, and assert nothing. */
export function withoutAssertion(statement: Statement, course: BaselineTiming): string[] {
  const { ticks, slack } = course;
  const { action, span } = statement;
  if (action.kind === 'eventually' || action.kind === 'tickUntil' || action.kind === 'aim') {
    const within = action.kind === 'aim' ? action.within : numberOperand(ticks + slack);
    const remark = { kind: 'string', text: NOT_REACHED, span } as const;
    const { condition } = action;
    return printStatements([{ action: { kind: 'aim', condition, within, remark }, span }]);
  }
  const plain = withoutExpectation(statement);
  if (plain === null) return [];
  const hasWaited = plain !== statement && ticks > 0;
  return [...printStatements([plain]), ...(hasWaited ? [`tick ${ticks}`] : [])];
}

/**
 * The statement without its expectation, or null if nothing is left. `let` and expected errors can
 * go, because a recorded run has the values of variables filled in, and allows every request to
 * fail.
 */
function withoutExpectation(statement: Statement): Statement | null {
  const { action } = statement;
  if (isAssertion(statement) || action.kind === 'let') return null;
  if (action.kind === 'expectError' || action.kind === 'allowError') {
    if (!('through' in action.statement.action)) return withoutExpectation(action.statement);
    if (action.kind === 'allowError') return statement;
    const allowing = {
      kind: 'allowError',
      errors: [action.error],
      statement: action.statement,
    } as const;
    return markedForRecording({ action: allowing, span: NOWHERE });
  }
  if (action.kind === 'clientReads' && action.expecting !== null)
    return { action: { ...action, expecting: null }, span: NOWHERE };
  if (!('statement' in action)) return statement;
  const inner = withoutExpectation(action.statement);
  if (inner === action.statement) return statement;
  return inner && { action: { ...action, statement: inner }, span: NOWHERE };
}
