// Decides whether a known bug is fixed, from the scenarios of all its cases. After any change to a
// library, some of a bug's scenarios may miss the bug while others still show it.

import type { TestCase, TestResult } from '../../../dsl/index.ts';
import { type BugReproductionSearch, recheckWithAddedFaults } from '../failures/more-faults.ts';
import { recheckWithSimilarScenarios } from '../failures/neighbours.ts';
import type { RuleSettings } from '../failures/recheck-run.ts';
import {
  type BugRate,
  recheckBug,
  type RecheckVerdict,
  runsNeededToRuleOutBug,
  type RandomRunEvidence,
  type BugToRecheck,
} from '../failures/recheck.ts';
import { areSafeFuzzArguments } from '../failures/verdict-words.ts';
import {
  isFailedStatement,
  failurePatternOfCase,
  scenarioRunKeyOf,
  signaturesOfKnownBug,
} from './cases.ts';
import type { KnownBugCase, KnownBugEntry, KnownBugListFile, SignatureRates } from './format.ts';

/** A known bug that may have been fixed, with the callbacks that run its scenarios. */
export interface KnownBugToRecheck extends Pick<
  BugToRecheck<KnownBugCase>,
  'run' | 'search' | 'signal' | 'isMetElsewhere'
> {
  readonly cases: readonly KnownBugCase[];
  readonly checks: RuleSettings;
  /** The test of a case, or the reason why it cannot be read. */
  testOf(one: KnownBugCase): TestCase | string;
  /** Whether a run of a case's scenario shows this known bug, in the form of any of its cases. */
  shows(one: KnownBugCase, result: TestResult): boolean;
  /** Sets up the search that reruns the cases' scenarios with added faults and with mutations. */
  faultSearch(cases: readonly KnownBugCase[]): BugReproductionSearch<KnownBugCase>;
}

/**
 * Decides whether a known bug is fixed. Each case's scenario must run without violating that case's
 * rule, and the bug must not return when faults are added or the scenarios are mutated.
 */
export async function recheckKnownBug(
  entry: KnownBugToRecheck,
): Promise<RecheckVerdict<KnownBugCase>> {
  const { cases, checks } = entry;
  const tests = cases.map((one) => entry.testOf(one));
  const needSeeds = cases.every((one, at) => {
    const test = tests[at];
    return one.seed !== undefined || (typeof test !== 'string' && test.seed !== null);
  });
  const answers: RecheckVerdict<KnownBugCase>[] = [];
  for (const [at, one] of cases.entries()) {
    const test = tests[at];
    const own = await recheckBug<KnownBugCase>({
      ...entry,
      rule: failurePatternOfCase(one),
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
    (one, at) =>
      cases.findIndex((other) => scenarioRunKeyOf(other) === scenarioRunKeyOf(one)) === at,
  );
  const checked = { ...whole.checked, scenarios: scenarios.length };
  // Stop here if the bug shows only as a failed statement. Runs with added faults or mutations
  // leave out the test's assertions, so they could not reproduce it.
  if (cases.every(isFailedStatement)) return { answer: 'fixed', checked };
  const search = entry.faultSearch(scenarios);
  const faulted = await recheckWithAddedFaults(search, checked);
  const last =
    faulted.answer === 'fixed'
      ? await recheckWithSimilarScenarios(search, faulted.checked)
      : faulted;
  if (last.answer !== 'cannot-tell' || last.next === undefined || last.next.kind === 'search')
    return last;
  return { ...last, reason: `${last.next.scenario.scenario}: ${last.reason}` };
}

/** In how many runs of a recorded fuzz session a known bug's most frequent signature occurred. */
export function rateOfKnownBug(
  entry: KnownBugEntry,
  { runs, signatures }: SignatureRates,
): BugRate {
  return {
    count: Math.max(0, ...signaturesOfKnownBug(entry).map((name) => signatures[name] ?? 0)),
    runs,
  };
}

/** The arguments of the `fuzz` command whose runs are comparable with these recorded rates. */
export function fuzzArgumentsForRates({
  edition,
  options,
}: Pick<SignatureRates, 'edition' | 'options'>): string {
  return `fuzz --edition ${edition} ${options}`;
}

/**
 * The shortest fuzz session that could show that a known bug is gone, judged by the bug's recorded
 * rates. Commands that make no random runs suggest this session to the user.
 */
export function shortestSessionToRuleOut(
  { findings, rates = [] }: KnownBugListFile,
  entry: number,
): RandomRunEvidence | undefined {
  return rates
    .map((one) => ({
      runs: 0,
      rate: rateOfKnownBug(findings[entry], one),
      words: fuzzArgumentsForRates(one),
    }))
    .filter(({ rate, words }) => rate.count > 0 && areSafeFuzzArguments(words))
    .sort((one, other) => runsNeededToRuleOutBug(one.rate) - runsNeededToRuleOutBug(other.rate))
    .at(0);
}
