// Which known findings a result shows. When in doubt, a finding is new.

import type { TestResult } from '../../../dsl/index.ts';
import { acceptorsOf, type FindingPattern, findingsOf, isSpecific } from '../../../sim/index.ts';
import { type Inexact, inexactMessage } from './inexact.ts';
import { suiteNameOf, type TestPlace } from './suite-tests.ts';

/** A case of the list, ready to be matched, with the test that shows it. Plain data. */
export interface KnownPattern extends FindingPattern, Omit<TestPlace, 'needs'> {
  readonly entry: number;
  /** Further tests of the suite in which it counts. */
  readonly alsoIn?: readonly string[];
  /** The user's own tests in which it counts. */
  readonly alsoAt?: readonly TestPlace[];
  /** Whether its list has rates, which notice a look-alike where no test can. */
  readonly isRated?: boolean;
}

/** A bug that shows in so many tests of the suite needs nothing that they set up. */
const EVERYWHERE = 20;
/** The topic whose tests are random runs. */
const RANDOM_TOPIC = 'random/';

/** What is known about a result. */
export interface Match {
  /** The places of the entries that it shows, each once. If it is accepted, the last is that of its failure. */
  readonly entries: readonly number[];
  /** Whether it failed, and in a way that is known. */
  readonly isAccepted: boolean;
  readonly inexact?: Inexact;
}

/** The cases that a world must know of: a line is matched by its test, and a case without a rule only afterwards. */
export function rulesAmong(patterns: readonly KnownPattern[]): KnownPattern[] {
  return patterns.filter(({ property, rule }) => property !== 'statement' && rule !== '');
}

/** The patterns that count in a test. A random run has no place. */
export function patternsIn(patterns: readonly KnownPattern[], place?: TestPlace): KnownPattern[] {
  const name = place && suiteNameOf(place);
  const needsName = name !== undefined || place?.needs === 'name';
  return patterns.filter(
    (one) => names(one, place) || (isSpecific(one) && (!needsName || countsIn(one, name))),
  );
}

/** Whether a test is the scenario of a case, or one of the user's own tests that the case names. */
export function names(one: KnownPattern, place?: TestPlace): boolean {
  return (
    isAt(one, place) || (one.alsoAt?.some((also) => isAt(also, place)) === true && isSpecific(one))
  );
}

/** Where timing alone decides which test meets a bug, any refactoring moves it, so only its rate tells it from a look-alike. */
function countsIn({ version, alsoIn = [], isRated = false }: KnownPattern, name = ''): boolean {
  if (version === undefined || alsoIn.includes(name)) return true;
  return isRated && (alsoIn.length >= EVERYWHERE || name.startsWith(RANDOM_TOPIC));
}

/** `where` is the test's place, or the path of its file; a random run has neither. */
export function matchOf(
  patterns: readonly KnownPattern[],
  result: TestResult,
  where?: TestPlace | string,
): Match {
  const place = typeof where === 'string' ? { path: where, test: result.test } : where;
  const acceptors = acceptorsOf(patternsIn(patterns, place), findingsOf(result));
  // Of several entries, the one that names this test is meant, or else the one that explains most of the run.
  const weightOf = (one: KnownPattern): number =>
    (names(one, place) ? acceptors.length : 0) +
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

function isAt({ path, test }: TestPlace, place?: TestPlace): boolean {
  return path === place?.path && test.normalize() === place.test.normalize();
}
