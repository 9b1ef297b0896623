// Writes the result as a file: a comment that says what fails, the header lines that it needs, and
// the test.

import { strictnessLines, type TestResult } from '../../dsl/index.ts';
import type { EditionName, Strictness } from '../../sim/index.ts';
import { type Draft, draftText, sizeOf } from './draft.ts';

/** What the file says besides the test itself. */
export interface Rendering {
  readonly result: TestResult;
  /** The line that failed; empty when the test failed after the last one. */
  readonly failedLine: string;
  /** Whether the test fails only as a plan. */
  readonly isPlan: boolean;
  /** Whether the test should expect its violation. */
  readonly expect: boolean;
}

const WIDTH = 96;

/** The text of the file. */
export function render(
  draft: Draft,
  rendering: Rendering,
  edition: EditionName,
  strictness: Strictness,
): string {
  const lines = [
    ...comment(sentenceOf(rendering)),
    `edition ${edition}`,
    ...strictnessLines(strictness),
    draftText(draft),
  ];
  if (rendering.isPlan) lines.splice(-1, 0, 'plan');
  const expected = expectedLine(rendering);
  if (expected !== null) lines.push(expected);
  return `${lines.join('\n')}\n`;
}

/** How many lines of the file are neither comments nor blank, without its edition, `fail on` and `waive`. */
export function statementsIn(draft: Draft, rendering: Rendering): number {
  const extra = (rendering.isPlan ? 1 : 0) + (expectedLine(rendering) === null ? 0 : 1);
  return sizeOf(draft).statements + extra;
}

function expectedLine({ result, expect }: Rendering): string | null {
  const property = result.failure?.property;
  if (!expect || property === undefined) return null;
  return `expect violation of ${property.name.toLowerCase()}`;
}

function sentenceOf({ result, failedLine }: Rendering): string {
  const { failure, verdict } = result;
  if (failure === undefined) return 'This fails.';
  // That time ran out says less than what is still missing.
  if (verdict === 'stalled') return `The cluster does not recover: ${failure.observed}.`;
  const message = failure.message.replaceAll(/\s+/g, ' ').replace(/\.$/, '');
  const name = failure.property?.name;
  if (name !== undefined)
    return `${name.slice(0, 1).toUpperCase()}${name.slice(1)} breaks: ${message}.`;
  // `this is false` becomes `one leader is false: there is no leader`.
  const condition = failedLine
    .replace(/^(check|eventually|tick until) /, '')
    .replace(/ within .*$/, '');
  const sentence = message.startsWith('this ') ? `${condition}${message.slice(4)}` : message;
  return `${sentence}: ${failure.observed}`.replaceAll(/\s+/g, ' ');
}

/** Comment lines of limited width. */
function comment(sentence: string): readonly string[] {
  const lines = ['#'];
  for (const word of sentence.split(' ')) {
    const last = lines.at(-1) ?? '';
    if (last.length + word.length < WIDTH) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(`# ${word}`);
  }
  return lines;
}
