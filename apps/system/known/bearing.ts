// Whose bug a run shows, if it is no listed scenario on its own seed. Such a run can meet any bug of the list, and one
// signature can fit several entries.

import type { TestResult } from '../../../dsl/index.ts';
import {
  acceptorsOf,
  AMBIGUOUS,
  type Finding,
  isCorrupting,
  matchesFinding,
} from '../../../sim/index.ts';
import type { Bearing } from '../failures/more-faults.ts';
import { findingsOf, type KnownPattern } from './match.ts';

/** A finding of a run, and the entries that fit it best. */
export interface Attribution {
  readonly finding: Finding;
  readonly entries: readonly number[];
}

/**
 * Of the cases that accept a finding, each fits best unless another is narrower. Once a bug has made the nodes
 * disagree, anything can follow, so later findings are left out.
 */
export function attributionsIn(
  patterns: readonly KnownPattern[],
  result: TestResult,
): Attribution[] {
  const findings = findingsOf(result);
  const acceptors = acceptorsOf(patterns, findings);
  const corrupting = acceptors.findIndex((some) => some.some(isCorrupting));
  return acceptors.slice(0, corrupting < 0 ? Infinity : corrupting + 1).map((some, at) => {
    const best = some.filter((one) => !some.some((other) => isNarrower(other, one)));
    const entries = best.map(({ entry }) => entry);
    return { finding: findings[at], entries: [...new Set(entries)] };
  });
}

/** The first finding of a run that only this entry fits best. */
export function ownFinding(
  entry: number,
  patterns: readonly KnownPattern[],
  result: TestResult,
): Finding | undefined {
  return attributionsIn(patterns, result).find(
    ({ entries }) => entries.length === 1 && entries[0] === entry,
  )?.finding;
}

/** Whether a finding fits this entry, but its rule could not tell which mistake it shows. */
export function isAmbiguous(entry: number, attributions: readonly Attribution[]): boolean {
  return attributions.some(
    ({ finding, entries }) => entries.includes(entry) && finding.details?.includes(AMBIGUOUS),
  );
}

/** What a run with one more fault says about an entry. */
export function bearingOn(
  entry: number,
  patterns: readonly KnownPattern[],
  result: TestResult,
): Bearing {
  const attributions = attributionsIn(patterns, result);
  if (isAmbiguous(entry, attributions)) return 'other-bug';
  if (ownFinding(entry, patterns, result) !== undefined) return 'shows';
  const isShared = attributions.some(({ entries }) => entries.includes(entry));
  const { finding } = result.failure ?? {};
  if (finding === undefined) return isShared ? 'other-bug' : 'silent';
  const acceptors = acceptorsOf(patterns, findingsOf(result));
  // An added fault changes the circumstances, so the signature of another entry is enough.
  const isOfOther = (one: KnownPattern): boolean =>
    one.entry !== entry && matchesFinding({ ...one, details: [], after: [] }, finding);
  const isExplained = acceptors.flat().some(isCorrupting) || patterns.some(isOfOther);
  return isExplained ? 'other-bug' : 'unexplained';
}

/** Whether a case needs all the circumstances that another needs, and more. */
function isNarrower(one: KnownPattern, other: KnownPattern): boolean {
  const [own, others] = [one, other].map(({ details = [], after }) => [...details, ...after]);
  return own.length > others.length && others.every((name) => own.includes(name));
}
