// Which failure a list accepts. When in doubt, a finding is new. One defect can break several rules
// in a row, and such a chain stays within its entry.

import { levelOf } from '../checks/catalogue.ts';
import {
  type Finding,
  type FindingPattern,
  findingsOf,
  isPanic,
  ruleName,
} from '../common/findings/finding.ts';
import type { PropertyId } from '../common/findings/properties.ts';
import type { RunOutcome } from './grouped.ts';
import { isSpecific, matchesFinding } from './same-finding.ts';

/** A test, with the absolute path of its file. */
export interface TestName {
  readonly path: string;
  readonly test: string;
}

export interface TestPlace extends TestName {
  /** The name of a test of the suite, as `alsoIn` has it. */
  readonly suiteName: string | undefined;
  /** What a case needs to count in a test that the user wrote. */
  readonly needs?: 'name' | 'signature';
}

/** A case of the list, ready to be matched, with the test that shows its bug. Plain data. */
export interface KnownPattern extends FindingPattern, TestName {
  readonly entry: number;
  /** Further tests of the suite in which the case counts. */
  readonly alsoIn?: readonly string[];
  /** The user's own tests in which the case counts. */
  readonly alsoAt?: readonly TestName[];
  /** Whether the case's list has rates, which notice a look-alike where no test can. */
  readonly isRated?: boolean;
}

/** A bug that shows in so many tests of the suite needs nothing that those tests set up. */
const EVERYWHERE = 20;
/** The topic whose tests are random runs. */
const RANDOM_TOPIC = 'random/';

/** What is known about a result. */
export interface Match {
  /** The places of the entries that the result shows, each once. The entry of an accepted failure comes last. */
  readonly entries: readonly number[];
  /** Whether the run failed, and in a way that is known. */
  readonly isAccepted: boolean;
  readonly inexact?: Inexact;
}

/** The actual message of a panic, and the index of the entry that has accepted it. */
export interface Inexact {
  readonly entry: number;
  readonly message: string;
}

/** The most characters that are quoted from a panic. */
const LENGTH_MAX = 500;

/** Once one of these properties is violated, nodes disagree about their leader or their log, and Raft promises no timing. */
const CORRUPTING: readonly string[] = [
  'election-safety',
  'elected-by-quorum',
  'leader-completeness',
  'log-matching',
  'committed-never-changes',
] satisfies PropertyId[];

/** The expectations of these properties are bounds on time. */
const TIMED: readonly PropertyId[] = [
  'commit-progress',
  'responsiveness',
  'convergence',
  'no-disruption',
];

/** The cases that a world must know of: a line is matched by its test, and a case without a rule only afterwards. */
export function rulesAmong(patterns: readonly KnownPattern[]): KnownPattern[] {
  return patterns.filter(({ property, rule }) => property !== 'statement' && rule !== '');
}

/** The patterns that count in a test. A random run has no place. */
export function patternsIn(patterns: readonly KnownPattern[], place?: TestPlace): KnownPattern[] {
  const name = place?.suiteName;
  const needsName = name !== undefined || place?.needs === 'name';
  return patterns.filter(
    (one) => namesTest(one, place) || (isSpecific(one) && (!needsName || countsIn(one, name))),
  );
}

/** Whether a test is the scenario of a case, or one of the user's own tests that the case names. */
export function namesTest(one: KnownPattern, place?: TestPlace): boolean {
  return (
    isAt(one, place) || (one.alsoAt?.some((also) => isAt(also, place)) === true && isSpecific(one))
  );
}

/** Where timing alone decides which test meets a bug, any refactoring moves the bug, so only its rate tells the bug from a look-alike. */
function countsIn({ version, alsoIn = [], isRated = false }: KnownPattern, name = ''): boolean {
  if (version === undefined || alsoIn.includes(name)) return true;
  return isRated && (alsoIn.length >= EVERYWHERE || name.startsWith(RANDOM_TOPIC));
}

/** The entries that a result shows. A random run has no place. */
export function matchOf(
  patterns: readonly KnownPattern[],
  result: RunOutcome,
  place?: TestPlace,
): Match {
  const acceptors = acceptorsOf(patternsIn(patterns, place), findingsOf(result));
  // Of several entries, the one that names this test is meant, or else the one that explains most of the run.
  const weightOf = (one: KnownPattern): number =>
    (namesTest(one, place) ? acceptors.length : 0) +
    acceptors.filter((some) => some.some(({ entry }) => entry === one.entry)).length;
  const entries = acceptors.flatMap((some) => {
    const best = some.toSorted((one, other) => weightOf(other) - weightOf(one)).slice(0, 1);
    return [...some.filter(({ version }) => version === undefined), ...best].map(
      (one) => one.entry,
    );
  });
  const isAccepted = result.failure?.finding !== undefined && acceptors.at(-1)?.length !== 0;
  const last = isAccepted ? entries.slice(-1) : [];
  const message = isAccepted ? inexactMessage(result, acceptors.at(-1) ?? []) : undefined;
  return {
    entries: [...new Set(entries.filter((entry) => !last.includes(entry))), ...last],
    isAccepted,
    ...(message !== undefined && { inexact: { entry: last[0], message } }),
  };
}

function isAt({ path, test }: TestName, place?: TestPlace): boolean {
  return path === place?.path && test.normalize() === place.test.normalize();
}

/** For each finding of a run, in their order, the patterns that accept it. */
export function acceptorsOf<Pattern extends FindingPattern>(
  patterns: readonly Pattern[],
  findings: readonly Finding[],
): Pattern[][] {
  const acceptors: Pattern[][] = [];
  const hasAccepted = (entry: number | undefined, name: string): boolean =>
    acceptors.some(
      (earlier, at) =>
        earlier.some((one) => one.entry === entry) && ruleName(findings[at]) === name,
    );
  for (const finding of findings) {
    const own = patterns.filter(
      (one) =>
        matchesFinding(one, finding) &&
        (one.version === undefined || one.after.every((name) => hasAccepted(one.entry, name))),
    );
    if (own.length > 0 || !isTimingBound(finding)) acceptors.push(own);
    else acceptors.push([...new Set(acceptors.flat())].filter(isCorrupting));
  }
  return acceptors;
}

function isTimingBound({ property, rule }: Finding): boolean {
  const id = TIMED.find((one) => one === property);
  return id !== undefined && levelOf(id, rule) === 'expectation';
}

/** Whether a case stands for a violation after which the nodes disagree about their leader or their log. */
export function isCorrupting({ version, property }: FindingPattern): boolean {
  return version !== undefined && CORRUPTING.includes(property);
}

/** The message of an accepted failure; undefined if an accepting case has the same message, apart from numbers. */
export function inexactMessage(
  { failure }: RunOutcome,
  cases: readonly Finding[],
): string | undefined {
  if (failure?.finding === undefined || !isPanic(failure.finding)) return undefined;
  const { facts, site } = failure.finding;
  const same = cases.filter((one) => one.facts.includes(facts[0]));
  if (same.some((one) => site === undefined || (one.site ?? site) === site)) return undefined;
  const [line] = failure.message.slice(0, LENGTH_MAX).split('\n', 1);
  return same.length === 0 ? line : `${line}, in ${site ?? ''}`;
}
