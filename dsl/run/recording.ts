// A recorded run: all statements in execution order, including generated ones, with variables substituted and
// blocks unrolled. Replaying it gives the same hash.

import { NEWEST_EDITION, type Strictness } from '../../sim/index.ts';
import type { Statement } from '../syntax/ast.ts';
import { commentLines } from '../syntax/comments.ts';
import { quoted } from '../syntax/operands.ts';
import { printStatements } from '../kinds/printer.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { strictnessLines } from '../results/strictness.ts';
import { withValues } from '../parser/with-values.ts';

/** The statements that a run carried out. */
export interface Recording extends Strictness {
  readonly seed: string;
  /** The `needs` lines that name the user's service and broken invariant. */
  readonly needs?: readonly string[];
  readonly statements: readonly Statement[];
}

/** Options for printing a recorded run. */
export interface RecordingText {
  /** Comments at the top, without their `#`. Each can be any text, also of several lines. */
  readonly comments?: readonly string[];
  /** Omit the `expect violation` line. */
  readonly withoutExpectation?: boolean;
}

/** Prints a recorded run as a scenario file. */
export function recordingText(
  test: TestCase,
  recording: Recording,
  { comments = [], withoutExpectation = false }: RecordingText = {},
): string {
  const { expectedViolation, clusterSpan } = test;
  const cluster = withValues({ action: test.cluster, span: clusterSpan }, test.variables);
  const isExpected = expectedViolation !== null && !withoutExpectation;
  const lines = [
    ...comments.flatMap(commentLines),
    `edition ${test.writtenIn ?? NEWEST_EDITION}`,
    ...(recording.needs ?? []),
    ...strictnessLines(recording),
    'plan',
    `seed ${seedText(recording.seed)}`,
    ...printStatements([cluster, ...recording.statements]),
    ...(test.convergence ? [] : ['no convergence']),
    ...(isExpected ? [`expect violation of ${expectedViolation.name}`] : []),
  ];
  return `${lines.join('\n')}\n`;
}

/** A seed as a value of the language: quoted unless it is one plain number. */
export function seedText(seed: string): string {
  return /^(0|[1-9][0-9]{0,8})$/.test(seed) ? seed : quoted(seed);
}
