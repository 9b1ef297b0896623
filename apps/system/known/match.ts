// Which known findings a result shows. When in doubt, a finding is new.

import type { TestResult } from '../../../dsl/index.ts';
import { acceptorsOf, type Finding, type FindingPattern } from '../../../sim/index.ts';
import { isSpecific } from '../failures/specific.ts';
import { type Inexact, inexactMessage } from './inexact.ts';
import { suiteNameOf, type TestPlace } from './suite-tests.ts';

/** A case of the list, ready to be matched, with the test that shows it. Plain data. */
export interface KnownPattern extends FindingPattern, TestPlace {
  readonly entry: number;
  /** Further tests of the suite in which it counts. */
  readonly alsoIn?: readonly string[];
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

/** All that a run has found: what it went on past, and what ended it. */
export function findingsOf({ tolerated = [], failure }: TestResult): readonly Finding[] {
  return failure?.finding === undefined ? tolerated : [...tolerated, failure.finding];
}

/** The patterns that count in a test. A random run has no place. */
export function patternsIn(patterns: readonly KnownPattern[], place?: TestPlace): KnownPattern[] {
  const name = place && suiteNameOf(place);
  return patterns.filter((one) => isAt(one, place) || (isSpecific(one) && countsIn(one, name)));
}

/** Where timing alone decides which test meets a bug, any refactoring moves it, so only its rate tells it from a look-alike. */
function countsIn({ version, alsoIn = [], isRated = false }: KnownPattern, name?: string): boolean {
  if (version === undefined || name === undefined || alsoIn.includes(name)) return true;
  return isRated && (alsoIn.length >= EVERYWHERE || name.startsWith(RANDOM_TOPIC));
}

/** `path` is that of the test's file; a random run has none. */
export function matchOf(
  patterns: readonly KnownPattern[],
  result: TestResult,
  path?: string,
): Match {
  const place = path === undefined ? undefined : { path, test: result.test };
  const acceptors = acceptorsOf(patternsIn(patterns, place), findingsOf(result));
  // Of several entries, the one that names this test is meant, or else the one that explains most of the run.
  const weightOf = (one: KnownPattern): number =>
    (isAt(one, place) ? acceptors.length : 0) +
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
  return path === place?.path && test === place.test;
}
