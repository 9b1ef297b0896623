// What a failed `check` is about. `check one leader` fails for many reasons, for example because
// nothing has happened yet. A smaller test must fail for the same reason, because otherwise
// the smaller test would explain nothing.

import { clientIndex, nodeIndex, type TestResult, tokensIn } from '../../dsl/index.ts';
import { OBSTACLES, PENDING } from '../../sim/index.ts';
import type { Line } from '../scenario/index.ts';

/** What must stay the same when the test gets smaller. */
export interface FailedCheck {
  /** The statement and what was observed instead, without node numbers and other numbers. */
  readonly words: string;
  /** The codes of the faults that make the statement fail, most important first, such as `down`. */
  readonly causes: readonly string[];
  /** What has not happened yet. */
  readonly missing: readonly string[];
  /** Whether some node has led before. */
  readonly hasLed: boolean;
}

/** What the failed statement is about; null if the run failed in another way. Needs a trace. */
export function failedCheckOf(result: TestResult, line?: Line): FailedCheck | null {
  const { failure, verdict, trace = [] } = result;
  if (verdict !== 'failed' || failure === undefined) return null;
  const codes = [...new Set(failure.reasons?.flat().map(({ code }) => code))];
  // Output that differs from a golden line has as many lines as the cluster has nodes, so its text
  // says nothing.
  const observed = failure.difference === undefined ? withZeros(failure.observed) : '';
  return {
    words: `${shapeOf(line?.text ?? '')}: ${sorts(observed)}`,
    causes: codes.filter((code) => OBSTACLES.has(code)),
    missing: codes.filter((code) => PENDING.has(code)),
    hasLed: trace.some(({ change }) => change?.kind === 'role' && change.to === 'leader'),
  };
}

/** Whether a candidate fails for the same reason as the original test. */
export function hasSameReason(candidate: FailedCheck, original: FailedCheck): boolean {
  const [cause] = original.causes;
  return (
    candidate.words === original.words &&
    candidate.missing.every((event) => original.missing.includes(event)) &&
    candidate.causes.every((other) => original.causes.includes(other)) &&
    (cause === undefined || candidate.causes.includes(cause)) &&
    (candidate.hasLed || !original.hasLed)
  );
}

/** The different terms of a statement, with one `N` for each series of numbers, nodes and clients. */
function shapeOf(text: string): string {
  const words = tokensIn(text).map(({ image }) =>
    (nodeIndex(image) ?? clientIndex(image)) === undefined ? image : 'N',
  );
  const shape = words.filter((word, at) => word !== 'N' || words[at - 1] !== 'N').join(' ');
  return [...new Set(shape.split(' and '))].sort().join(', ');
}

/** Keeps zeros, because a value of 0 mostly means that something has not begun. */
function withZeros(text: string): string {
  return text.replace(/\b(?:[nc]\d+|(?!0\b)\d+)\b/g, 'N');
}

/** The different items of an observation, however often each occurs. */
function sorts(text: string): string {
  const items = text.replace(/\bN( N)+\b/g, 'N').split(/, and |, | and |; /);
  return [...new Set(items)].sort().join(', ');
}
