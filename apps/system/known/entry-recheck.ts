// Rechecks an entry as a whole. After any change to a library, some scenarios of a bug miss it, while others still show it.

import type { TestCase, TestResult } from '../../../dsl/index.ts';
import type { Checks } from '../failures/recheck-run.ts';
import { recheck, type Recheck, type Suspect } from '../failures/recheck.ts';
import { patternOf } from './cases.ts';
import type { KnownCase } from './format.ts';

/** An entry, and the means to look for its bug. */
export interface SuspectEntry extends Pick<
  Suspect<KnownCase>,
  'run' | 'search' | 'signal' | 'isMetElsewhere'
> {
  readonly cases: readonly KnownCase[];
  readonly checks: Checks;
  /** The test of a case, or a clause if it cannot be read. */
  testOf(one: KnownCase): TestCase | string;
  /** Whether a run of a case's scenario shows any case of the entry. */
  shows(one: KnownCase, result: TestResult): boolean;
}

/** Each case has a rule of its own, which must be silent in its own scenario. */
export async function recheckEntry(entry: SuspectEntry): Promise<Recheck<KnownCase>> {
  const { cases, checks } = entry;
  const tests = cases.map((one) => entry.testOf(one));
  const needSeeds = cases.every((one, at) => {
    const test = tests[at];
    return one.seed !== undefined || (typeof test !== 'string' && test.seed !== null);
  });
  let whole: Recheck<KnownCase> = { answer: 'fixed' };
  for (const [at, one] of cases.entries()) {
    const test = tests[at];
    const own = await recheck<KnownCase>({
      ...entry,
      rule: patternOf(one),
      checks: { ...(typeof test !== 'string' && { failOn: test.failOn }), ...checks },
      scenarios: [one],
      needsSeed: () => needSeeds,
      shows: (result) => entry.shows(one, result),
    });
    if (own.answer === 'still-fails') return own;
    if (own.answer === 'cannot-tell' && whole.answer === 'fixed')
      whole = typeof test === 'string' ? own : { ...own, reason: `${one.scenario}: ${own.reason}` };
  }
  return whole;
}
