// A recording of a run: its statements in the order in which they were carried out, including generated ones, without variables
// and blocks. Run as a plan, it comes to the same hash.

import { DEFAULT_EDITION, type EditionName, type Strictness } from '../../sim/index.ts';
import type { ClusterAction, Operand, Statement } from '../syntax/ast.ts';
import { quoted, resolved } from '../syntax/operands.ts';
import { printStatements } from '../syntax/printer.ts';
import type { TestCase, Variables } from '../syntax/test-case.ts';
import { strictnessLines } from './strictness.ts';

/** The statements that a run carried out. */
export interface Recording extends Strictness {
  /** The seed of its random draws. */
  readonly seed: string;
  /** Default: that of its test. */
  readonly edition?: EditionName;
  readonly statements: readonly Statement[];
}

/** A statement with all variables replaced by their values. */
export function withValues(statement: Statement, variables: Variables): Statement {
  return variables.size === 0 ? statement : (replaced(statement, variables) as Statement);
}

function replaced(value: unknown, variables: Variables): unknown {
  if (Array.isArray(value)) return value.map((item: unknown) => replaced(item, variables));
  if (typeof value !== 'object' || value === null) return value;
  if ('kind' in value && value.kind === 'variable') return resolved(value as Operand, variables);
  return Object.fromEntries(
    Object.entries(value).map(([key, inner]: [string, unknown]) => [
      key,
      replaced(inner, variables),
    ]),
  );
}

/** How a recording is written down. */
export interface RecordingText {
  /** Comments at the top, without their `#`. */
  readonly comments?: readonly string[];
  /** Omit the `expect violation` line. */
  readonly withoutExpectation?: boolean;
  /** @deprecated Omits the `plan` line. */
  readonly withoutPlan?: boolean;
}

/** A recording as a file with one test, a plan. */
export function recordingText(
  test: TestCase,
  recording: Recording,
  { comments = [], withoutExpectation = false, withoutPlan = false }: RecordingText = {},
): string {
  const cluster = replaced(test.cluster, test.variables) as ClusterAction;
  const { expectedViolation, clusterSpan } = test;
  const isExpected = expectedViolation !== null && !withoutExpectation;
  const lines = [
    ...comments.map((comment) => `# ${comment}`.trimEnd()),
    `edition ${recording.edition ?? test.edition ?? DEFAULT_EDITION}`,
    ...strictnessLines(recording),
    ...(withoutPlan ? [] : ['plan']),
    `seed ${seedText(recording.seed)}`,
    ...printStatements([{ action: cluster, span: clusterSpan }]),
    ...printStatements(recording.statements),
    ...(test.convergence ? [] : ['no convergence']),
    ...(isExpected ? [`expect violation of ${expectedViolation.name}`] : []),
  ];
  return `${lines.join('\n')}\n`;
}

/** A seed as a value of the language: quoted unless it is one plain number. */
export function seedText(seed: string): string {
  return /^(0|[1-9][0-9]{0,8})$/.test(seed) ? seed : quoted(seed);
}
