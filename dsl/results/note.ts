// Warnings about lines that test less than they appear to, such as a fault with no effect or a check that
// cannot fail.

import type { StatementContext } from '../syntax/statement-context.ts';
import type { Failure, Remark, Warning } from './result.ts';
import { type Diagnostic, textAt } from '../syntax/diagnostics.ts';
import type { TestCase } from '../syntax/test-case.ts';

/** A remark, with the place and text of its statement. */
export function warningAt(
  { file, statement: { span } }: StatementContext,
  remark: Remark,
  test: TestCase,
): Warning {
  return { ...remark, file, span, statement: textAt(test.sources.get(file) ?? '', span) };
}

/** The strict run's warning about an ambiguous line. `# keep:` does not suppress it. */
export function ambiguityWarning(
  { file, span, message, hint = '' }: Diagnostic,
  test: TestCase,
): Warning {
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

/** A warning as a note in the report of a test. */
export function warningAsNote(
  { file, span, statement, message, hint }: Warning,
  test: TestCase,
): string {
  const place = file === test.file ? `line ${span.line}` : `${file}:${span.line}`;
  return `${place}: \`${statement}\` ${message}; ${hint}`;
}

/** A warning as the failure of a test. */
export function warningAsFailure({ kind, file, span, statement, message, hint }: Warning): Failure {
  return {
    level: 'expectation',
    doubt: kind,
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
 * A warning that a statement got another node, method or value than it names. `change` says how to prevent
 * that.
 */
export function substitutionRemark(message: string, change: string): Remark {
  return { kind: 'substitute', message, hint: `${change}, or add \`# keep: REASON\`` };
}

/** The remark that a check cannot fail. */
export function cannotFail(reason: string, hint = 'correct or delete it'): Remark {
  return { kind: 'cannot-fail', message: `cannot fail: ${reason}`, hint };
}

/** Whether the line ends in a `# keep:` comment, which suppresses warnings about it. */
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
