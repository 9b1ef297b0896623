// Captures why a `check` failed. `check one leader` also fails in an empty test, which would explain nothing.
// So the shrinker accepts a smaller test only if the check fails for the same reason.

import { clientIndex, nodeIndex, type TestResult, tokensIn } from '../../dsl/index.ts';
import { LASTING_OBSTACLE_CODES, NOT_YET_CLAUSE_CODES } from '../../sim/index.ts';
import type { ScenarioLine } from '../scenario/index.ts';

/** What must stay the same when the test gets smaller. */
export interface FailedCheck {
  /** The statement and what was observed instead, without node numbers and other numbers. */
  readonly words: string;
  /** The codes of the faults that make the statement fail, most important first, such as `down`. */
  readonly causes: readonly string[];
  /** The codes of the reasons that only say that something has not happened yet. */
  readonly missing: readonly string[];
  /** Whether some node has led before. */
  readonly hasLed: boolean;
}

/** Summarizes why a statement failed. Null if the run failed in another way. `result` must have a trace. */
export function failedCheckOf(result: TestResult, line?: ScenarioLine): FailedCheck | null {
  const { failure, verdict, trace = [] } = result;
  if (verdict !== 'failed' || failure === undefined) return null;
  const codes = [...new Set(failure.reasons?.flat().map(({ code }) => code))];
  // Ignore the output of a `show` that differs from its golden lines, because it varies with the cluster's
  // size.
  const observed = failure.difference === undefined ? maskNonzeroNumbers(failure.observed) : '';
  return {
    words: `${normalizedStatement(line?.text ?? '')}: ${sortedUniqueItems(observed)}`,
    causes: codes.filter((code) => LASTING_OBSTACLE_CODES.has(code)),
    missing: codes.filter((code) => NOT_YET_CLAUSE_CODES.has(code)),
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

/**
 * Normalizes a statement: each run of numbers, nodes or clients becomes `N`, and its `and` terms become a
 * sorted set.
 */
function normalizedStatement(text: string): string {
  const words = tokensIn(text).map(({ image }) =>
    (nodeIndex(image) ?? clientIndex(image)) === undefined ? image : 'N',
  );
  const shape = words.filter((word, at) => word !== 'N' || words[at - 1] !== 'N').join(' ');
  return [...new Set(shape.split(' and '))].sort().join(', ');
}

/** Replaces nodes, clients and numbers by `N`. Keeps zeros, which mostly mean that something has not begun. */
function maskNonzeroNumbers(text: string): string {
  return text.replace(/\b(?:[nc]\d+|(?!0\b)\d+)\b/g, 'N');
}

/** Sorts the items of an observation, and removes duplicates. */
function sortedUniqueItems(text: string): string {
  const items = text.replace(/\bN( N)+\b/g, 'N').split(/, and |, | and |; /);
  return [...new Set(items)].sort().join(', ');
}
