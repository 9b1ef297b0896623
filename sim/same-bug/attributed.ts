// Decides which known bug a variation of a bug's scenario shows. Unlike the listed scenario on its own seed, a
// varied run can meet any bug, and one finding can match several entries of the list.

import {
  AMBIGUOUS_CAUSE_DETAIL,
  findingNameWithDetails,
  type Finding,
  findingsOf,
  isPanic,
  type RunFindings,
} from '../common/findings/finding.ts';
import {
  acceptingPatternsOf,
  isCorrupting,
  type KnownPattern,
  matchKnownBugs,
} from './accepted.ts';
import { bugKeyOf, type RunOutcome } from './grouped.ts';
import { matchesFinding } from './same-finding.ts';

/**
 * Whether a run shows a given bug, nothing, or another bug. `doubt` describes a failure that may or may not be
 * the bug.
 */
export type BugReproduction = 'shows' | 'silent' | 'other-bug' | { readonly doubt: string };

/** How a run differs from the bug's scenario: by one more fault, by edits, or by random faults. */
export type Variation = 'faults' | 'edits' | 'related';

/** A finding of a run, and the indexes of the known bugs that match it best. */
interface Attribution {
  readonly finding: Finding;
  readonly entries: readonly number[];
}

/** The properties whose violation changes no node's state, and so cannot cause a later finding. */
const READ_ONLY_PROPERTIES: readonly string[] = ['confirmed-reads'];

/**
 * Whether a varied run shows the known bug at index `entry`. A run with one more fault stays close to the bug's
 * scenario, so any failure is suspect unless another known bug explains it. Other variations also meet unlisted
 * bugs, so their failure is suspect only if it resembles this bug more than any other.
 */
export function reproductionOfKnownBug(
  entry: number,
  patterns: readonly KnownPattern[],
  result: RunFindings,
  variation: Variation,
): BugReproduction {
  const isNear = variation === 'faults';
  const all = attributionsIn(patterns, result);
  const fitting = all.filter(({ entries }) => entries.includes(entry));
  if (fitting.some(({ finding }) => finding.details?.includes(AMBIGUOUS_CAUSE_DETAIL)))
    return 'other-bug';
  const isOtherRead = (one: Attribution): boolean =>
    one.entries.length > 0 &&
    !fitting.includes(one) &&
    READ_ONLY_PROPERTIES.includes(one.finding.property);
  // In an edited or random run, a finding may be a mere consequence of an earlier one, so the first finding
  // decides.
  const decisive = isNear
    ? (fitting.find(({ entries }) => entries.length === 1) ??
      (result.failure?.finding ? all : fitting).at(-1))
    : all.find((one) => !isOtherRead(one));
  if (decisive === undefined) return 'silent';
  const { finding, entries } = decisive;
  const own = patterns.filter((one) => one.entry === entry);
  const others = patterns.filter((one) => one.entry !== entry);
  if (entries.length === 0) {
    if (isNear && !hasSignatureOf(others, finding)) return uncertainReproduction(finding);
    if (!isNear && leastDistance(own, finding) < leastDistance(others, finding))
      return uncertainReproduction(finding, 'which is unlisted and most like this bug');
  }
  if (!entries.includes(entry)) return 'other-bug';
  if (entries.length > 1)
    return variation === 'edits' && areListedAlike(own, others, finding)
      ? uncertainReproduction(finding, 'which another entry lists too')
      : 'other-bug';
  return !isNear && sharesStall(others, finding)
    ? uncertainReproduction(finding, 'and another entry lists a similar stall')
    : 'shows';
}

/**
 * Whether a run with one more fault shows a saved failure, which is identified by its bug key instead of
 * patterns.
 */
export function reproductionOfSavedFailure(
  isOwnKey: (key: string) => boolean,
  otherKeys: readonly string[],
  patterns: readonly KnownPattern[],
  result: RunOutcome,
): BugReproduction {
  if (findingsOf(result).map(bugKeyOf).some(isOwnKey)) return 'shows';
  const { finding } = result.failure ?? {};
  if (finding === undefined) return 'silent';
  const isExplained =
    matchKnownBugs(patterns, result).isAccepted || otherKeys.includes(bugKeyOf(finding));
  return isExplained ? 'other-bug' : uncertainReproduction(finding);
}

function uncertainReproduction(
  finding: Finding,
  clause = 'which no other bug explains',
): BugReproduction {
  return { doubt: `it fails by ${findingNameWithDetails(finding)}, ${clause}` };
}

/**
 * Attributes each finding of a run to the known bugs with the most specific matching cases. Once a bug has made
 * the nodes disagree, anything can follow, so later findings are left out.
 */
export function attributionsIn(
  patterns: readonly KnownPattern[],
  result: RunFindings,
): Attribution[] {
  const findings = findingsOf(result);
  const acceptors = acceptingPatternsOf(patterns, findings);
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

/**
 * Whether any case has the finding's rule and facts. Ignores `details` and `after`, which an added fault
 * changes.
 */
function hasSignatureOf(cases: readonly KnownPattern[], finding: Finding): boolean {
  return cases.some((one) => matchesFinding({ ...one, details: [], after: [] }, finding));
}

/**
 * Whether the finding is a stall that shares a fact with a listed stall. The facts of a stall are only
 * symptoms, so that listed bug could be its cause.
 */
function sharesStall(cases: readonly KnownPattern[], finding: Finding): boolean {
  return (
    finding.property === 'convergence' &&
    cases.some((one) => one.property === finding.property && sharesFact(one, finding))
  );
}

function sharesFact(one: KnownPattern, { facts }: Finding): boolean {
  return one.facts.some((fact) => facts.includes(fact));
}

/** Whether other known bugs have the same matching cases as this one, so that no run can tell the bugs apart. */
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
