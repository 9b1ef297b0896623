// Whose bug a run shows, if it is no listed scenario on its own seed. Such a run can meet any bug of the list, and one
// signature can fit several entries.

import type { TestResult } from '../../../dsl/index.ts';
import { acceptorsOf, type Finding, isCorrupting, matchesFinding } from '../../../sim/index.ts';
import type { Bearing } from '../failures/more-faults.ts';
import { findingsOf, type KnownPattern } from './match.ts';

/**
 * The first finding of a run that is the bug of an entry; undefined if none is. It is not if another entry's case names
 * more of its circumstances, or if another entry's bug has made the nodes disagree before, after which anything can follow.
 */
export function ownFinding(
  entry: number,
  patterns: readonly KnownPattern[],
  result: TestResult,
): Finding | undefined {
  const findings = findingsOf(result);
  for (const [at, acceptors] of acceptorsOf(patterns, findings).entries()) {
    const closest = Math.max(...acceptors.map(closenessOf));
    if (acceptors.some((one) => one.entry === entry && closenessOf(one) === closest))
      return findings[at];
    if (acceptors.some(isCorrupting)) return undefined;
  }
  return undefined;
}

/** What a run with one more fault says about an entry. */
export function bearingOn(
  entry: number,
  patterns: readonly KnownPattern[],
  result: TestResult,
): Bearing {
  if (ownFinding(entry, patterns, result) !== undefined) return 'shows';
  const { finding } = result.failure ?? {};
  if (finding === undefined) return 'silent';
  const acceptors = acceptorsOf(patterns, findingsOf(result));
  // An added fault changes the circumstances, so the signature of another entry is enough.
  const isOfOther = (one: KnownPattern): boolean =>
    one.entry !== entry && matchesFinding({ ...one, details: [], after: [] }, finding);
  const isExplained = acceptors.flat().some(isCorrupting) || patterns.some(isOfOther);
  return isExplained ? 'other-bug' : 'unexplained';
}

function closenessOf({ details = [], after }: KnownPattern): number {
  return details.length + after.length;
}
