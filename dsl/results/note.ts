// Notes about lines that test less than they appear to, such as a fault with no effect or a check that
// cannot fail.

import type { StatementContext } from '../syntax/statement-context.ts';
import type { Failure, Remark, Note } from './result.ts';
import { type Diagnostic, textAt } from '../syntax/diagnostics.ts';
import type { TestCase } from '../syntax/test-case.ts';

/** A remark, with the place and text of its statement. */
export function noteAt(
  { file, statement: { span } }: StatementContext,
  remark: Remark,
  test: TestCase,
): Note {
  return { ...remark, file, span, statement: textAt(test.sources.get(file) ?? '', span) };
}

/** The strict run's note about an ambiguous line. `# keep:` does not suppress it. */
export function ambiguityNote(
  { file, span, message, hint = '' }: Diagnostic,
  test: TestCase,
): Note {
  const line = textAt(test.sources.get(file) ?? '', { ...span, column: 1, endColumn: Infinity });
  const statement = line.replace(/\s+#[^"]*$/, '').trim();
  return {
    kind: 'ambiguous',
    message: `has several meanings: ${message}`,
    hint,
    file,
    span,
    statement,
  };
}

/** A note as text, for the report of a test. */
export function noteText({ file, span, statement, message, hint }: Note, test: TestCase): string {
  const place = file === test.file ? `line ${span.line}` : `${file}:${span.line}`;
  return `${place}: \`${statement}\` ${message}; ${hint}`;
}

/** A note as the failure of a test. */
export function noteAsFailure({ kind, file, span, statement, message, hint }: Note): Failure {
  return {
    level: 'expectation',
    noteKind: kind,
    file,
    span,
    statement,
    message: `\`${statement}\` ${message}`,
    expected: '',
    observed: '',
    why: [hint],
    state: [],
    events: [],
  };
}

/** The remark that a statement changed nothing. */
export function noEffect(reason: string): Remark {
  return {
    kind: 'no-effect',
    message: `changed nothing: ${reason}`,
    hint: 'correct or delete it, or add `# keep: REASON`',
  };
}

/**
 * A note that a statement got another node, method or value than it names. `change` says how to prevent
 * that.
 */
export function substitutionRemark(message: string, change: string): Remark {
  return { kind: 'substitute', message, hint: `${change}, or add \`# keep: REASON\`` };
}

/** The remark that a check cannot fail. */
export function cannotFail(reason: string, hint = 'correct or delete it'): Remark {
  return { kind: 'cannot-fail', message: `cannot fail: ${reason}`, hint };
}

/** Whether the line ends in a `# keep:` comment, which suppresses notes about it. */
export function hasKeepComment(
  { file, statement: { span } }: StatementContext,
  test: TestCase,
): boolean {
  const rest = { ...span, line: span.endLine, column: span.endColumn, endColumn: Infinity };
  return /^\s*#\s*keep:/i.test(textAt(test.sources.get(file) ?? '', rest));
}

export interface StatementRemark {
  readonly place: StatementContext;
  readonly remark: Remark;
}
