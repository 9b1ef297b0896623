// What a command can say in the end about the entries whose scenarios no longer show them.

import { type Finding, findingName, matchesFinding } from '../../../sim/index.ts';
import { patternOf, titleOf } from './cases.ts';
import type { KnownEntry, KnownFile } from './format.ts';
import { isSpecific } from './match.ts';
import type { FixedEntry, KnownSummary, UndecidedEntry } from './summary.ts';
import type { Verifier } from './verifier.ts';

/**
 * `met`: the failures that no entry has accepted. If an expired entry has the signature of one, its fix is incomplete or
 * another bug looks alike. Either way the failure stays new. `runs`: how many runs each entry has accepted.
 */
export function standingOf(
  { findings }: KnownFile,
  { answers }: Verifier,
  met: Iterable<Finding>,
  runs: Readonly<Record<string, number>>,
): { fixed: FixedEntry[]; undecided: UndecidedEntry[] } {
  const failures = [...met];
  const [fixed, undecided]: [FixedEntry[], UndecidedEntry[]] = [[], []];
  for (const [entry, listed] of findings.entries()) {
    const [found, reason] = [answers.get(entry), titleOf(listed)];
    if (found?.answer === 'cannot-tell' && !(entry in runs))
      undecided.push({ entry, reason, why: found.reason });
    if (found?.answer !== 'fixed') continue;
    const alike = failures.find((failure) => hasSignatureOf(listed, failure));
    const why = alike && `its scenarios pass, but another run fails by ${findingName(alike)}`;
    if (why === undefined) fixed.push({ entry, reason, cases: listed.cases.length, remaining: 0 });
    else undecided.push({ entry, reason, why });
  }
  return { fixed, undecided };
}

/** The same from the shards of a fuzz session, each of which has seen only its own runs. */
export function jointStanding(
  parts: readonly KnownSummary[],
  runs: Readonly<Record<string, number>>,
): Pick<KnownSummary, 'fixed' | 'undecided'> {
  const doubts = new Map(
    parts.flatMap((part) => part.undecided ?? []).map((one) => [one.entry, one]),
  );
  if (doubts.size === 0) return {};
  const undecided = [...doubts.values()].filter(({ entry }) => !(entry in runs));
  return {
    fixed: (parts[0].fixed ?? []).filter(({ entry }) => !doubts.has(entry)),
    undecided: undecided.toSorted((one, other) => one.entry - other.entry),
  };
}

function hasSignatureOf({ cases }: KnownEntry, failure: Finding): boolean {
  const patterns = cases.map(patternOf).filter(isSpecific);
  return patterns.some((pattern) => matchesFinding({ ...pattern, after: [] }, failure));
}
