// Decides which failures a list of known bugs accepts. When in doubt, a finding counts as new.
//
// A list has one entry per bug. An entry has one or more cases, each a pattern for one way in which the bug
// shows. One bug can violate several rules in a row, and such a chain is accepted only within a single entry.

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
import { isRecognizableInAnyTest, matchesFinding } from './same-finding.ts';

/** A test, with the absolute path of its file. */
export interface TestName {
  readonly path: string;
  readonly test: string;
}

export interface TestBeingMatched extends TestName {
  /** The test's name in the suite, in the form that `alsoIn` uses. Undefined for a user's own test. */
  readonly suiteName: string | undefined;
  /** Whether a user has written the test. A known bug is then accepted only if the list names the test. */
  readonly isWritten?: true;
}

/** One case of a known bug: the pattern of its finding, and the test that reproduces it. Plain data. */
export interface KnownPattern extends FindingPattern, TestName {
  readonly entry: number;
  /** Further tests of the suite in which this known bug is accepted. */
  readonly alsoIn?: readonly string[];
  /** The user's own tests in which this known bug is accepted. */
  readonly alsoAt?: readonly TestName[];
  /**
   * Whether the list records how often its bugs occur. A changed rate can reveal a new bug with the same
   * signature.
   */
  readonly isRated?: boolean;
}

/**
 * A known bug that shows in at least this many tests of the suite is taken not to depend on any test's setup.
 */
const WIDESPREAD_BUG_TESTS = 20;
/** The name prefix of the suite's tests that are random runs. */
const RANDOM_TOPIC = 'random/';

/** The result of matching a run against a list of known bugs. */
export interface KnownBugMatch {
  /** The indexes of the known bugs that the run showed, each once. The bug of an accepted failure comes last. */
  readonly entries: readonly number[];
  /** Whether the run failed, and the list accepts that failure as a known bug. */
  readonly isAccepted: boolean;
  readonly inexact?: InexactPanicMatch;
}

/** A panic that a known bug accepted without an exact match: the index of the bug, and the actual message. */
export interface InexactPanicMatch {
  readonly entry: number;
  readonly message: string;
}

/** The most characters that are quoted from a panic. */
const QUOTED_PANIC_LENGTH_MAX = 500;

/** Once one of these properties is violated, nodes disagree about their leader or their log, and Raft promises no timing. */
const CORRUPTING_PROPERTIES: readonly string[] = [
  'election-safety',
  'elected-by-quorum',
  'leader-completeness',
  'log-matching',
  'committed-never-changes',
] satisfies PropertyId[];

/** The properties whose rules at the level `expectation` are timing bounds. */
const TIMING_PROPERTIES: readonly PropertyId[] = [
  'commit-progress',
  'responsiveness',
  'convergence',
  'no-disruption',
];

/**
 * The patterns that the simulator matches during a run. Leaves out failed statements, which the test runner
 * matches, and patterns without a rule, which are matched after the run.
 */
export function patternsWithRules(patterns: readonly KnownPattern[]): KnownPattern[] {
  return patterns.filter(({ property, rule }) => property !== 'statement' && rule !== '');
}

/** The patterns of known bugs that apply in the test `place`, which is undefined for a random run. */
export function patternsApplyingIn(
  patterns: readonly KnownPattern[],
  place?: TestBeingMatched,
): KnownPattern[] {
  const name = place?.suiteName;
  const needsName = name !== undefined || place?.isWritten === true;
  return patterns.filter(
    (one) =>
      namesTest(one, place) ||
      (isRecognizableInAnyTest(one) && (!needsName || isAcceptedInTest(one, name))),
  );
}

/** Whether a known bug names this test, as its reproducing scenario or in `alsoAt`. */
export function namesTest(one: KnownPattern, place?: TestBeingMatched): boolean {
  return (
    isSameTest(one, place) ||
    (one.alsoAt?.some((also) => isSameTest(also, place)) === true && isRecognizableInAnyTest(one))
  );
}

/**
 * Whether a known bug is accepted in the test with this name. A list of version 1 accepts it anywhere, and
 * later lists only in the tests of `alsoIn`. The exceptions are a widespread bug and a random test. There,
 * timing decides which test meets the bug, and any refactoring changes that. A list with rates accepts those
 * too, and relies on the rate to reveal a new bug with the same signature.
 */
function isAcceptedInTest(
  { version, alsoIn = [], isRated = false }: KnownPattern,
  name = '',
): boolean {
  if (version === undefined || alsoIn.includes(name)) return true;
  return isRated && (alsoIn.length >= WIDESPREAD_BUG_TESTS || name.startsWith(RANDOM_TOPIC));
}

/** Matches a run's findings against the known bugs. `place` is the test, and is undefined for a random run. */
export function matchKnownBugs(
  patterns: readonly KnownPattern[],
  result: RunOutcome,
  place?: TestBeingMatched,
): KnownBugMatch {
  const acceptors = acceptingPatternsOf(patternsApplyingIn(patterns, place), findingsOf(result));
  // If several known bugs match, prefer one that names this test, and then the one that explains the most
  // findings.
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

function isSameTest({ path, test }: TestName, place?: TestBeingMatched): boolean {
  return path === place?.path && test.normalize() === place.test.normalize();
}

/**
 * For each finding of a run, in order, the patterns that accept it. A missed timing bound that no pattern
 * matches is blamed on any earlier known bug that made the nodes disagree about their leader or their log.
 */
export function acceptingPatternsOf<Pattern extends FindingPattern>(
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
  const id = TIMING_PROPERTIES.find((one) => one === property);
  return id !== undefined && levelOf(id, rule) === 'expectation';
}

/** Whether a case stands for a violation after which the nodes disagree about their leader or their log. */
export function isCorrupting({ version, property }: FindingPattern): boolean {
  return version !== undefined && CORRUPTING_PROPERTIES.includes(property);
}

/**
 * The message of a panic that was accepted without an exact match. Undefined if an accepting case has the same
 * function and, apart from numbers, the same message.
 */
export function inexactMessage(
  { failure }: RunOutcome,
  cases: readonly Finding[],
): string | undefined {
  if (failure?.finding === undefined || !isPanic(failure.finding)) return undefined;
  const { facts, site } = failure.finding;
  const same = cases.filter((one) => one.facts.includes(facts[0]));
  if (same.some((one) => site === undefined || (one.site ?? site) === site)) return undefined;
  const [line] = failure.message.slice(0, QUOTED_PANIC_LENGTH_MAX).split('\n', 1);
  return same.length === 0 ? line : `${line}, in ${site ?? ''}`;
}
