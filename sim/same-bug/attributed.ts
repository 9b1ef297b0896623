// Whose bug a varied run shows. Unlike a listed scenario on its own seed, such a run can meet any bug,
// and one finding can fit several entries.

import {
  AMBIGUOUS,
  detailedName,
  type Finding,
  type FindingPattern,
  findingsOf,
  isPanic,
  type RunFindings,
} from '../common/findings/finding.ts';
import { acceptorsOf, isCorrupting, matchesFinding } from './accepted.ts';

/** What a run says about a bug. A failure is `unexplained` unless it is that of another bug which the user knows of. */
export type Bearing = 'shows' | 'silent' | 'other-bug' | 'unexplained';

/** What a neighbour says about a bug. `doubt` is a clause about a failure that may or may not be that bug. */
export type Likeness = 'shows' | 'silent' | 'other-bug' | { readonly doubt: string };

type ListedCase = FindingPattern & { readonly entry: number };

/** A finding of a run, and the entries that fit it best. */
interface Attribution {
  readonly finding: Finding;
  readonly entries: readonly number[];
}

/**
 * Of the cases that accept a finding, each fits best unless another is narrower. Once a bug has made the nodes
 * disagree, anything can follow, so later findings are left out.
 */
export function attributionsIn(
  patterns: readonly ListedCase[],
  result: RunFindings,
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
  patterns: readonly ListedCase[],
  result: RunFindings,
): Finding | undefined {
  return attributionsIn(patterns, result).find(
    ({ entries }) => entries.length === 1 && entries[0] === entry,
  )?.finding;
}

/** Whether a finding fits this entry, but its rule could not tell which mistake it shows. */
function isAmbiguous(entry: number, attributions: readonly Attribution[]): boolean {
  return attributions.some(
    ({ finding, entries }) => entries.includes(entry) && finding.details?.includes(AMBIGUOUS),
  );
}

/** What a run with one more fault says about an entry. */
export function bearingOn(
  entry: number,
  patterns: readonly ListedCase[],
  result: RunFindings,
): Bearing {
  const attributions = attributionsIn(patterns, result);
  if (isAmbiguous(entry, attributions)) return 'other-bug';
  if (ownFinding(entry, patterns, result) !== undefined) return 'shows';
  const isShared = attributions.some(({ entries }) => entries.includes(entry));
  const { finding } = result.failure ?? {};
  if (finding === undefined) return isShared ? 'other-bug' : 'silent';
  const acceptors = acceptorsOf(patterns, findingsOf(result));
  // An added fault changes the circumstances, so the signature of another entry is enough.
  const isOfOther = (one: ListedCase): boolean =>
    one.entry !== entry && matchesFinding({ ...one, details: [], after: [] }, finding);
  const isExplained = acceptors.flat().some(isCorrupting) || patterns.some(isOfOther);
  return isExplained ? 'other-bug' : 'unexplained';
}

/** Whether a case needs all the circumstances that another needs, and more. */
function isNarrower(one: ListedCase, other: ListedCase): boolean {
  const [own, others] = [one, other].map(({ details = [], after }) => [...details, ...after]);
  return own.length > others.length && others.every((name) => own.includes(name));
}

/** A violation of these properties leaves the nodes as they would be without it. */
const ONLY_READS: readonly string[] = ['confirmed-reads'];

/**
 * What a neighbour says about an entry. A neighbour can also meet unlisted bugs, so a failure counts
 * only if it is more like this entry than like any other. `isEdit` is false for a random run.
 */
export function likenessOf(
  entry: number,
  patterns: readonly ListedCase[],
  result: RunFindings,
  isEdit: boolean,
): Likeness {
  const attributions = attributionsIn(patterns, result);
  if (isAmbiguous(entry, attributions)) return 'other-bug';
  for (const { finding, entries } of attributions) {
    const name = detailedName(finding);
    if (entries.length === 0)
      return isNearest(entry, patterns, finding)
        ? { doubt: `it fails by ${name}, which is unlisted and most like this bug` }
        : 'other-bug';
    if (entries.includes(entry)) {
      if (entries.length === 1)
        return isCommonStall(entry, patterns, finding)
          ? { doubt: `it fails by ${name}, and another entry lists a similar stall` }
          : 'shows';
      const hasDoubt = isEdit && hasNothingOwn(entry, patterns, finding);
      return hasDoubt
        ? { doubt: `it fails by ${name}, which another entry lists too` }
        : 'other-bug';
    }
    if (!ONLY_READS.includes(finding.property)) return 'other-bug';
  }
  return attributions.length === findingsOf(result).length ? 'silent' : 'other-bug';
}

/**
 * Whether a finding is a stall that shares a fact with a stall of another entry. The facts of a
 * stall are only symptoms, so a bug that is listed with some of them can cause them all.
 */
function isCommonStall(entry: number, patterns: readonly ListedCase[], finding: Finding): boolean {
  const isAlike = (one: ListedCase): boolean =>
    one.property === finding.property && one.facts.some((fact) => finding.facts.includes(fact));
  return (
    finding.property === 'convergence' &&
    patterns.some((one) => one.entry !== entry && isAlike(one))
  );
}

/** Whether other entries have the very cases that accept a finding. No run could then count against this entry alone. */
function hasNothingOwn(entry: number, patterns: readonly ListedCase[], finding: Finding): boolean {
  const fitting = patterns.filter((one) => matchesFinding(one, finding));
  const keyOf = ({ details = [], after }: ListedCase): string => [...details, ...after].join();
  const others = fitting.filter((one) => one.entry !== entry).map(keyOf);
  return fitting.every((one) => one.entry !== entry || others.includes(keyOf(one)));
}

/** Whether a case of this entry differs less from a finding than any case of another. */
function isNearest(entry: number, patterns: readonly ListedCase[], finding: Finding): boolean {
  const least = (isOwn: boolean): number =>
    Math.min(
      ...patterns
        .filter((one) => (one.entry === entry) === isOwn)
        .map((one) => distance(one, finding)),
    );
  return least(true) < least(false);
}

/** How far a finding is from a listed case. Infinite if the two have too little in common. */
function distance(one: ListedCase, finding: Finding): number {
  if (one.property !== finding.property) return Infinity;
  if (isPanic(finding)) {
    const isAlike = one.facts[0] === finding.facts[0] || (one.site ?? null) === finding.site;
    if (!isAlike) return Infinity;
  }
  const lacking = (wanted: readonly string[], had: readonly string[] = []): number =>
    wanted.filter((name) => !had.includes(name) && one.ignoring?.includes(name) !== true).length;
  const sharesFact = one.facts.some((fact) => finding.facts.includes(fact));
  if (one.rule !== finding.rule && !sharesFact) return Infinity;
  return (
    Number(one.rule !== finding.rule) +
    lacking(one.facts, finding.facts) +
    lacking(finding.facts, one.facts) +
    lacking(one.details ?? [], finding.details) +
    lacking(one.after, finding.after)
  );
}
