// Whose bug a varied run shows. Unlike a listed scenario on its own seed, such a run can meet any bug,
// and one finding can fit several entries.

import {
  AMBIGUOUS,
  detailedName,
  type Finding,
  findingsOf,
  isPanic,
  type RunFindings,
} from '../common/findings/finding.ts';
import { acceptorsOf, isCorrupting, type KnownPattern, matchOf } from './accepted.ts';
import { bugKeyOf, type RunOutcome } from './grouped.ts';
import { matchesFinding } from './same-finding.ts';

/** What a run says about a bug. `doubt` is a clause about a failure that may or may not be that bug. */
export type Bearing = 'shows' | 'silent' | 'other-bug' | { readonly doubt: string };

/** How a run differs from the bug's scenario: by one more fault, by edits, or by random faults. */
export type Variation = 'faults' | 'edits' | 'related';

/** A finding of a run, and the entries that fit the finding best. */
interface Attribution {
  readonly finding: Finding;
  readonly entries: readonly number[];
}

/** A violation of these properties leaves the nodes as they would be without the violation. */
const ONLY_READS: readonly string[] = ['confirmed-reads'];

/**
 * What a varied run says about an entry. A run with one more fault stays near the entry's scenario, so
 * its failure is suspect unless another entry explains that failure. Other runs also meet unlisted
 * bugs, so their failure is suspect only if it is more like this entry than like any other.
 */
export function bearingOn(
  entry: number,
  patterns: readonly KnownPattern[],
  result: RunFindings,
  variation: Variation,
): Bearing {
  const isNear = variation === 'faults';
  const all = attributionsIn(patterns, result);
  const fitting = all.filter(({ entries }) => entries.includes(entry));
  if (fitting.some(({ finding }) => finding.details?.includes(AMBIGUOUS))) return 'other-bug';
  const isOtherRead = (one: Attribution): boolean =>
    one.entries.length > 0 && !fitting.includes(one) && ONLY_READS.includes(one.finding.property);
  // Far from the scenario, a finding may only be the effect of an earlier finding, so the first decides.
  const decisive = isNear
    ? (fitting.find(({ entries }) => entries.length === 1) ??
      (result.failure?.finding ? all : fitting).at(-1))
    : all.find((one) => !isOtherRead(one));
  if (decisive === undefined) return 'silent';
  const { finding, entries } = decisive;
  const own = patterns.filter((one) => one.entry === entry);
  const others = patterns.filter((one) => one.entry !== entry);
  if (entries.length === 0) {
    if (isNear && !hasSignatureOf(others, finding)) return doubtAbout(finding);
    if (!isNear && leastDistance(own, finding) < leastDistance(others, finding))
      return doubtAbout(finding, 'which is unlisted and most like this bug');
  }
  if (!entries.includes(entry)) return 'other-bug';
  if (entries.length > 1)
    return variation === 'edits' && areListedAlike(own, others, finding)
      ? doubtAbout(finding, 'which another entry lists too')
      : 'other-bug';
  return !isNear && sharesStall(others, finding)
    ? doubtAbout(finding, 'and another entry lists a similar stall')
    : 'shows';
}

/** What a run with one more fault says about a saved failure, which has a key instead of cases. */
export function bearingOnSaved(
  isOwnKey: (key: string) => boolean,
  otherKeys: readonly string[],
  patterns: readonly KnownPattern[],
  result: RunOutcome,
): Bearing {
  if (findingsOf(result).map(bugKeyOf).some(isOwnKey)) return 'shows';
  const { finding } = result.failure ?? {};
  if (finding === undefined) return 'silent';
  const isExplained = matchOf(patterns, result).isAccepted || otherKeys.includes(bugKeyOf(finding));
  return isExplained ? 'other-bug' : doubtAbout(finding);
}

function doubtAbout(finding: Finding, clause = 'which no other bug explains'): Bearing {
  return { doubt: `it fails by ${detailedName(finding)}, ${clause}` };
}

/**
 * Of the cases that accept a finding, each fits best unless another is narrower. Once a bug has made the nodes
 * disagree, anything can follow, so later findings are left out.
 */
export function attributionsIn(
  patterns: readonly KnownPattern[],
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

/** Whether a case needs all the circumstances that another case needs, and more. */
function isNarrower(one: KnownPattern, other: KnownPattern): boolean {
  const [own, others] = [one, other].map(circumstancesOf);
  return own.length > others.length && others.every((name) => own.includes(name));
}

function circumstancesOf({ details = [], after }: KnownPattern): string[] {
  return [...details, ...after];
}

/** An added fault changes the circumstances, so the signature of a case is enough to explain a finding. */
function hasSignatureOf(cases: readonly KnownPattern[], finding: Finding): boolean {
  return cases.some((one) => matchesFinding({ ...one, details: [], after: [] }, finding));
}

/** The facts of a stall are only symptoms, so a bug that is listed with some of those facts can cause them all. */
function sharesStall(cases: readonly KnownPattern[], finding: Finding): boolean {
  return (
    finding.property === 'convergence' &&
    cases.some((one) => one.property === finding.property && sharesFact(one, finding))
  );
}

function sharesFact(one: KnownPattern, { facts }: Finding): boolean {
  return one.facts.some((fact) => facts.includes(fact));
}

/** Whether other entries have the very cases that accept a finding. No run could then count against one entry alone. */
function areListedAlike(own: KnownPattern[], others: KnownPattern[], finding: Finding): boolean {
  const [ours, theirs] = [own, others].map((cases) =>
    cases.filter((one) => matchesFinding(one, finding)).map((one) => circumstancesOf(one).join()),
  );
  return ours.every((key) => theirs.includes(key));
}

function leastDistance(cases: readonly KnownPattern[], finding: Finding): number {
  return Math.min(...cases.map((one) => distance(one, finding)));
}

/** How far a finding is from a listed case. Infinite if the two have too little in common. */
function distance(one: KnownPattern, finding: Finding): number {
  if (one.property !== finding.property) return Infinity;
  if (isPanic(finding)) {
    const isAlike = one.facts[0] === finding.facts[0] || (one.site ?? null) === finding.site;
    if (!isAlike) return Infinity;
  }
  const lacking = (wanted: readonly string[], had: readonly string[] = []): number =>
    wanted.filter((name) => !had.includes(name) && one.ignoring?.includes(name) !== true).length;
  if (one.rule !== finding.rule && !sharesFact(one, finding)) return Infinity;
  return (
    Number(one.rule !== finding.rule) +
    lacking(one.facts, finding.facts) +
    lacking(finding.facts, one.facts) +
    lacking(one.details ?? [], finding.details) +
    lacking(one.after, finding.after)
  );
}
