// Rechecks an entry as a whole. After any change to a library, some scenarios of a bug miss it, while others still show it.

import type { TestCase, TestResult } from '../../../dsl/index.ts';
import { type FaultSearch, withOneMoreFault } from '../failures/more-faults.ts';
import { inNeighbours } from '../failures/neighbours.ts';
import type { Checks } from '../failures/recheck-run.ts';
import {
  type Rate,
  recheck,
  type Recheck,
  runsToRuleOut,
  type Search,
  type Suspect,
} from '../failures/recheck.ts';
import { isPlainSearch } from '../failures/verdict-words.ts';
import { isOfLine, patternOf, runKeyOf, signaturesOf } from './cases.ts';
import type { KnownCase, KnownEntry, KnownFile, Rates } from './format.ts';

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
  /** How to run the scenarios of some cases with one more fault, and their neighbours. */
  faultSearch(cases: readonly KnownCase[]): FaultSearch<KnownCase>;
}

/** Each case has a rule of its own, which must be silent in its own scenario. */
export async function recheckEntry(entry: SuspectEntry): Promise<Recheck<KnownCase>> {
  const { cases, checks } = entry;
  const tests = cases.map((one) => entry.testOf(one));
  const needSeeds = cases.every((one, at) => {
    const test = tests[at];
    return one.seed !== undefined || (typeof test !== 'string' && test.seed !== null);
  });
  const answers: Recheck<KnownCase>[] = [];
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
    const isNamed = own.answer === 'cannot-tell' && typeof test !== 'string';
    answers.push(isNamed ? { ...own, reason: `${one.scenario}: ${own.reason}` } : own);
  }
  const whole = answers.find(({ answer }) => answer === 'cannot-tell') ?? answers[0];
  if (whole.answer !== 'fixed') return whole;
  const scenarios = cases.filter(
    (one, at) => cases.findIndex((other) => runKeyOf(other) === runKeyOf(one)) === at,
  );
  const checked = { ...whole.checked, scenarios: scenarios.length };
  // Runs with one more fault and edited scenarios leave out the test's own assertions, so they
  // cannot show a failure of such a line.
  if (cases.every(isOfLine)) return { answer: 'fixed', checked };
  const search = entry.faultSearch(scenarios);
  const faulted = await withOneMoreFault(search, checked);
  const last = faulted.answer === 'fixed' ? await inNeighbours(search, faulted.checked) : faulted;
  if (last.answer !== 'cannot-tell' || last.next === undefined || last.next.kind === 'search')
    return last;
  return { ...last, reason: `${last.next.scenario.scenario}: ${last.reason}` };
}

/** The rate of an entry's most frequent signature. */
export function rateOf(entry: KnownEntry, { runs, signatures }: Rates): Rate {
  return { count: Math.max(0, ...signaturesOf(entry).map((name) => signatures[name] ?? 0)), runs };
}

/** The words of the fuzz session to which some rates apply. */
export function wordsOf({ edition, options }: Pick<Rates, 'edition' | 'options'>): string {
  return `fuzz --edition ${edition} ${options}`;
}

/** The shortest search that would rule an entry out, for a command that has made none. */
export function searchFor({ findings, rates = [] }: KnownFile, entry: number): Search | undefined {
  return rates
    .map((one) => ({ runs: 0, rate: rateOf(findings[entry], one), words: wordsOf(one) }))
    .filter(({ rate, words }) => rate.count > 0 && isPlainSearch(words))
    .sort((one, other) => runsToRuleOut(one.rate) - runsToRuleOut(other.rate))
    .at(0);
}
