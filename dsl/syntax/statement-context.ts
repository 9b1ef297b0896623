// The place of a statement in a running test.

import type { Statement } from './ast.ts';
import type { Variables } from './test-case.ts';

/** A statement with its file and the values of its variables: all that a report or a later check needs. */
export interface StatementContext {
  readonly statement: Statement;
  readonly file: string;
  readonly variables: Variables;
  /** For a deferred statement: the line in the test's own file to which the trace attributes its effects. */
  readonly line?: number;
  /** Whether a random run generated it. Such a statement is skipped if it cannot be carried out. */
  readonly isGenerated?: boolean;
  /** Whether a trigger such as `when` or `at tick` runs the statement, which then cannot let time pass. */
  readonly isInside?: boolean;
  /** The errors that the statement's requests may end with, without failing the test. */
  readonly allowed?: readonly string[];
  /** The error that the statement's request must end with. */
  readonly expected?: string | undefined;
}
