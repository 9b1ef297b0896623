// Decides whether a known bug is fixed, from the scenarios of all its cases. After any change to a
// library, some of a bug's scenarios may miss the bug while others still show it.

import type { TestCase, TestResult } from '../../../dsl/index.ts';
import { type FaultSearch, withOneMoreFault } from '../failures/more-faults.ts';
import { recheckWithSimilarScenarios } from '../failures/neighbours.ts';
import type { RuleSettings } from '../failures/recheck-run.ts';
import {
  type Rate,
  recheck,
  type Recheck,
  runsToRuleOut,
  type RandomRunEvidence,
  type BugToRecheck,
} from '../failures/recheck.ts';
import { areSafeFuzzArguments } from '../failures/verdict-words.ts';
import { isFailedStatement, patternOf, runKeyOf, signaturesOf } from './cases.ts';
import type { KnownCase, KnownEntry, KnownFile, Rates } from './format.ts';

/** A known bug that may have been fixed, with the callbacks that run its scenarios. */
export interface EntryToRecheck extends Pick<
  BugToRecheck<KnownCase>,
  'run' | 'search' | 'signal' | 'isMetElsewhere'
> {
  readonly cases: readonly KnownCase[];
  readonly checks: RuleSettings;
  /** The test of a case, or the reason why it cannot be read. */
  testOf(one: KnownCase): TestCase | string;
  /** Whether a run of a case's scenario shows this known bug, in the form of any of its cases. */
  shows(one: KnownCase, result: TestResult): boolean;
  /** Sets up the search that reruns the cases' scenarios with added faults and with mutations. */
  faultSearch(cases: readonly KnownCase[]): FaultSearch<KnownCase>;
}

/**
 * Decides whether a known bug is fixed. Each case's scenario must run without violating that case's
 * rule, and the bug must not return when faults are added or the scenarios are mutated.
 */
export async function recheckEntry(entry: EntryToRecheck): Promise<Recheck<KnownCase>> {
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
  // Stop here if the bug shows only as a failed statement. Runs with added faults or mutations
  // leave out the test's assertions, so they could not reproduce it.
  if (cases.every(isFailedStatement)) return { answer: 'fixed', checked };
  const search = entry.faultSearch(scenarios);
  const faulted = await withOneMoreFault(search, checked);
  const last =
    faulted.answer === 'fixed'
      ? await recheckWithSimilarScenarios(search, faulted.checked)
      : faulted;
  if (last.answer !== 'cannot-tell' || last.next === undefined || last.next.kind === 'search')
    return last;
  return { ...last, reason: `${last.next.scenario.scenario}: ${last.reason}` };
}

/** In how many runs of a recorded fuzz session a known bug's most frequent signature occurred. */
export function rateOf(entry: KnownEntry, { runs, signatures }: Rates): Rate {
  return { count: Math.max(0, ...signaturesOf(entry).map((name) => signatures[name] ?? 0)), runs };
}

/** The arguments of the `fuzz` command whose runs are comparable with these recorded rates. */
export function fuzzArgumentsOf({ edition, options }: Pick<Rates, 'edition' | 'options'>): string {
  return `fuzz --edition ${edition} ${options}`;
}

/**
 * The shortest fuzz session that could show that a known bug is gone, judged by the bug's recorded
 * rates. Commands that make no random runs suggest this session to the user.
 */
export function shortestSessionToRuleOut(
  { findings, rates = [] }: KnownFile,
  entry: number,
): RandomRunEvidence | undefined {
  return rates
    .map((one) => ({ runs: 0, rate: rateOf(findings[entry], one), words: fuzzArgumentsOf(one) }))
    .filter(({ rate, words }) => rate.count > 0 && areSafeFuzzArguments(words))
    .sort((one, other) => runsToRuleOut(one.rate) - runsToRuleOut(other.rate))
    .at(0);
}
