// Checks that known bugs are still there, by rerunning their scenarios. A known bug accepts
// failures ("counts") until its scenarios show that it is fixed. It then expires, so that it cannot
// hide another bug. Scenarios take time, so a bug is checked only once a run's result relies on it.
// If the bug then expires, that run is repeated.

import { type TestCase, type TestResult, unreachedText } from '../../../dsl/index.ts';
import { findReplacementViolation } from '../../../dsl/migrations/index.ts';
import {
  acceptingPatternsOf,
  attributionsIn,
  type BugReproduction,
  reproductionOfKnownBug,
  findingNameWithDetails,
  type Finding,
  findingsOf,
  type InexactPanicMatch,
  inexactMessage,
  isStillListedPanic,
  isRecognizableInAnyTest,
  type KnownPattern,
  matchesFinding,
  matchKnownBugs,
  patternsApplyingIn,
  patternsWithRules,
  type Variation,
} from '../../../sim/index.ts';
import type { BugReproductionSearch } from '../failures/more-faults.ts';
import { type RuleSettings, wasAdapterKilled, ruleOnlyWarns } from '../failures/recheck-run.ts';
import {
  type RecheckVerdict,
  type RandomRunEvidence,
  unlessRunMayDiffer,
} from '../failures/recheck.ts';
import {
  allKnownCasesOf,
  currentPatternsOfCase,
  isFailedStatement,
  type KnownCaseWithEntry,
  failurePatternOfCase,
  rewriteKnownCase,
  scenarioRunKeyOf,
} from './cases.ts';
import { recheckKnownBug, shortestSessionToRuleOut } from './entry-recheck.ts';
import type { KnownBugCase, KnownBugListFile } from './format.ts';
import type { KnownScenarioRunSpec, KnownBugScenarios } from './scenarios.ts';
import { testToMatchAt } from './suite-tests.ts';

/** What a known bug's scenario does, on its own seed, instead of reproducing the bug. */
export interface UnreproducedCaseReason {
  readonly problem: string;
  readonly passes?: true;
}

/** A finished run of the scenario that should reproduce a case of a known bug. */
export interface KnownCaseRun extends KnownCaseWithEntry {
  readonly test: TestCase;
  readonly result: TestResult;
}

export class KnownBugVerifier {
  /**
   * The signatures that accept failures: those of all known bugs that have not been found fixed.
   * The array is updated in place.
   */
  readonly patterns: KnownPattern[] = [];
  /**
   * Increases whenever a known bug stops accepting some failures, as when the bug is found fixed.
   */
  revision = 0;
  /**
   * The cases of known bugs that their scenarios have reproduced, each with the name of its test.
   */
  readonly shown = new Map<KnownBugCase, string>();
  readonly stale = new Map<KnownBugCase, UnreproducedCaseReason>();
  /**
   * Whether a known bug is fixed, by the bug's index in the list. Only bugs that none of their own
   * scenarios has reproduced get a verdict.
   */
  readonly answers = new Map<number, RecheckVerdict<KnownBugCase>>();
  /**
   * The known bugs that are panics, and whose scenarios now panic with another message than the
   * list has.
   */
  readonly inexact: InexactPanicMatch[] = [];
  /**
   * For each known bug, by its index: a failure that matched the bug in a rerun with an added
   * fault, and the scenario that was rerun.
   */
  readonly metWithFaults = new Map<number, { finding: Finding; scenario: KnownBugCase }>();
  private readonly file: KnownBugListFile;
  private readonly scenarios: KnownBugScenarios;
  private readonly checks: RuleSettings;
  /**
   * Why no run of this command can show that a known bug is fixed, such as `--stage` leaving checks
   * out.
   */
  private readonly doubt: string | undefined;
  private readonly trials = new Map<string, KnownCaseRun>();
  /**
   * Cached results by scenario and seed, because the cases of a known bug often share a scenario.
   */
  private readonly reruns = new Map<string, TestResult>();
  private queue: Promise<unknown> = Promise.resolve();

  constructor(
    file: KnownBugListFile,
    scenarios: KnownBugScenarios,
    checks: RuleSettings,
    doubt?: string,
  ) {
    this.file = file;
    this.scenarios = scenarios;
    this.checks = checks;
    this.doubt = doubt;
    this.refresh();
  }

  /**
   * Runs the scenarios of the cases that `isWanted` selects, unless they have run already.
   * Concurrent calls wait for each other, because they share the adapter.
   */
  verify(isWanted: (listed: KnownCaseWithEntry) => boolean, signal?: AbortSignal): Promise<void> {
    return this.inTurn(() => this.verifyNow(isWanted, signal));
  }

  /** Decides again whether a known bug is fixed, now that a fuzz session has not hit the bug. */
  searched(entry: number, search: RandomRunEvidence, signal: AbortSignal) {
    return this.inTurn(() => this.decide(entry, signal, search));
  }

  /**
   * Whether a case of a known bug still accepts failures. It stops once the bug is fixed, or if its
   * scenario cannot be run, because nothing could then ever show a fix.
   */
  counts({ one, entry }: KnownCaseWithEntry): boolean {
    if (this.answers.get(entry)?.answer === 'fixed') return false;
    return !this.stale.has(one) || this.trialOf(one) !== undefined;
  }

  /**
   * Whether a known bug still needs the full check of whether it is fixed: some of its scenarios
   * missed the bug, and none has reproduced it.
   */
  isPending(entry: number): boolean {
    const { cases } = this.file.findings[entry];
    if (this.answers.has(entry) || cases.some((one) => this.shown.has(one))) return false;
    return cases.some((one) => this.stale.has(one));
  }

  trialOf(one: KnownBugCase): KnownCaseRun | undefined {
    return this.trials.get(scenarioRunKeyOf(one));
  }

  /**
   * Whether the command's `--fail-on` turns the rule of some known bug into a mere warning. The
   * same run then records different violations.
   */
  get isLooser(): boolean {
    const { file, checks } = this;
    if (checks.failOn === undefined) return false;
    return allKnownCasesOf(file).some(({ one }) =>
      ruleOnlyWarns(failurePatternOfCase(one), checks),
    );
  }

  /**
   * The runs of known bugs' scenarios that ended in a user-visible failure that the list does not
   * accept.
   */
  unlistedOutcomes(): KnownCaseRun[] {
    if (this.file.version === 1 || this.isLooser) return [];
    const firsts = allKnownCasesOf(this.file).filter(({ one }) => this.trialOf(one)?.one === one);
    return firsts
      .flatMap(({ one }) => this.trialOf(one) ?? [])
      .filter(({ one, result }) => {
        const { level, evidence } = result.failure ?? {};
        if (level !== 'harm' && evidence !== 'outcome') return false;
        const place = testToMatchAt(this.scenarios.pathOf(one), result.test);
        return !matchKnownBugs(this.listedFor(one), result, place).isAccepted;
      });
  }

  /**
   * Rebuilds `patterns`, the signatures that accept failures, from the list of known bugs. A case
   * that applies only in its own test is left out until its scenario has run, because only then is
   * the test's name known.
   */
  refresh(): void {
    const counting = allKnownCasesOf(this.file).flatMap((listed) => {
      if (!this.counts(listed)) return [];
      const { one } = listed;
      const test = this.stale.has(one) ? this.trialOf(one)?.test.name : this.shown.get(one);
      const [pattern] = this.patternsOf(listed, test ?? '');
      return test !== undefined || isRecognizableInAnyTest(pattern) ? pattern : [];
    });
    this.patterns.splice(0, Infinity, ...counting);
  }

  patternsOf({ one, entry }: KnownCaseWithEntry, test: string): KnownPattern[] {
    const { version } = this.file;
    const own = { entry, test, path: this.scenarios.pathOf(one) };
    const newer = version === 1 ? {} : { version: 2 as const, ...this.scenarios.namedBy(one) };
    const rated = (this.file.rates?.length ?? 0) > 0 && { isRated: true };
    return currentPatternsOfCase(one, version).map((form) => ({
      ...form,
      ...own,
      ...newer,
      ...rated,
    }));
  }

  private inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.queue.then(work);
    this.queue = done.catch(() => undefined);
    return done;
  }

  private async verifyNow(isWanted: (listed: KnownCaseWithEntry) => boolean, signal?: AbortSignal) {
    // In a list of format 1, a rerun can rewrite a case, which can change what other scenarios
    // show. So once any case is rewritten or not reproduced, run the scenarios of all cases.
    const isDoubted = (entry: number): boolean =>
      this.file.version === 1 ? this.revision + this.stale.size > 0 : this.isPending(entry);
    const isOpen = (listed: KnownCaseWithEntry): boolean =>
      !this.shown.has(listed.one) &&
      !this.stale.has(listed.one) &&
      (isWanted(listed) || isDoubted(listed.entry));
    for (let next; (next = allKnownCasesOf(this.file).find(isOpen)) !== undefined; this.refresh()) {
      const trial = this.trialOf(next.one) ?? (await this.attempt(next, signal));
      if (signal?.aborted === true) return;
      if (typeof trial === 'string') {
        this.stale.set(next.one, { problem: trial });
        this.revision += 1;
      } else this.judge(next, trial);
    }
    for (const entry of this.file.findings.keys())
      if (this.isPending(entry)) await this.decide(entry, signal);
  }

  private async decide(entry: number, signal?: AbortSignal, search?: RandomRunEvidence) {
    const { cases } = this.file.findings[entry];
    if (this.doubt !== undefined) {
      const next = { kind: 'all-checks', scenario: cases[0] } as const;
      return void this.answers.set(entry, { answer: 'cannot-tell', reason: this.doubt, next });
    }
    const found = await recheckKnownBug({
      cases,
      checks: this.checks,
      search: search ?? shortestSessionToRuleOut(this.file, entry),
      signal,
      // A similar failure in another run does not prove that this known bug remains.
      // `knownBugVerdictsOf` weighs such failures at the end of the command.
      isMetElsewhere: false,
      testOf: (one) => this.scenarios.testOf(one),
      run: (one, seed) => this.rerun(one, seed, signal),
      shows: (own, result) =>
        attributionsIn(this.rulesFor(own), result).some(({ entries }) => entries.includes(entry)) ||
        cases.some(
          (one) =>
            isFailedStatement(one) &&
            one.scenario === own.scenario &&
            this.shownBy({ one, entry }, result) !== undefined,
        ),
      faultSearch: (some) => this.faultSearch(entry, some, signal),
    });
    if (signal?.aborted === true) return;
    const older = cases.find((one) => this.scenarios.whyRunMayDiffer(one) !== undefined);
    // Runs with added faults leave out a test's assertions, so they cannot show a failed statement.
    const scenario = cases.find((one) => !isFailedStatement(one));
    const verdict = unlessRunMayDiffer(
      found,
      older && this.scenarios.whyRunMayDiffer(older),
      scenario && { kind: 'more-faults', scenario },
    );
    this.answers.set(entry, verdict);
    if (verdict.answer === 'fixed') this.revision += 1;
    this.refresh();
  }

  private faultSearch(
    entry: number,
    cases: readonly KnownBugCase[],
    signal = new AbortController().signal,
  ): BugReproductionSearch<KnownBugCase> {
    const scenarios = cases.flatMap((scenario) => {
      const test = this.scenarios.testOf(scenario);
      const known = { rules: patternsWithRules(this.rulesFor(scenario)), lines: [] };
      return typeof test === 'string'
        ? []
        : { scenario, ...this.scenarios.runOf(scenario, test, known) };
    });
    const specific = this.rulesFor(cases[0]).filter(isRecognizableInAnyTest);
    const reproductionOf = (
      one: KnownBugCase,
      result: TestResult,
      variation: Variation,
    ): BugReproduction => {
      if (variation !== 'faults') return reproductionOfKnownBug(entry, specific, result, variation);
      const patterns = this.rulesFor(one);
      for (const { finding, entries } of attributionsIn(patterns, result))
        for (const other of entries) this.metWithFaults.set(other, { finding, scenario: one });
      return reproductionOfKnownBug(entry, patterns, result, variation);
    };
    return { engine: this.scenarios.engine, scenarios, reproductionOf, signal };
  }

  /**
   * The known bugs to accept when a case's scenario is rerun with an added fault or a mutation: the
   * bugs that apply in any test, and that scenario's own. Failed statements are left out.
   */
  rulesFor(one: KnownBugCase): KnownPattern[] {
    const path = this.scenarios.pathOf(one);
    return this.listedFor(one).filter(
      (pattern) =>
        !isFailedStatement(pattern) && (isRecognizableInAnyTest(pattern) || pattern.path === path),
    );
  }

  private async rerun(one: KnownBugCase, seed?: string, signal?: AbortSignal) {
    const test = this.scenarios.testOf(one);
    if (typeof test === 'string') return test;
    const key = `${scenarioRunKeyOf(one)} ${seed ?? ''}`;
    const earlier = seed === undefined ? this.trialOf(one)?.result : this.reruns.get(key);
    const result = earlier ?? (await this.run(one, test, signal, seed));
    if (signal?.aborted !== true) this.reruns.set(key, result);
    return result;
  }

  /** Runs a case's scenario. Returns the reason if it cannot be run. */
  private async attempt(
    listed: KnownCaseWithEntry,
    signal?: AbortSignal,
  ): Promise<KnownCaseRun | string> {
    const { one } = listed;
    const test = this.scenarios.testOf(one);
    if (typeof test === 'string') return test;
    const trial = { ...listed, test, result: await this.run(one, test, signal) };
    if (signal?.aborted !== true) this.trials.set(scenarioRunKeyOf(one), trial);
    return trial;
  }

  /**
   * Runs a case's scenario. If the adapter crashes and no known bug explains it, the run is
   * repeated once, because an adapter can die for reasons outside its code.
   */
  private async run(one: KnownBugCase, test: TestCase, signal?: AbortSignal, seed?: string) {
    const { place, patterns, known } = this.knownFor(one, test);
    const result = await this.scenarios.run(one, test, known, signal, seed);
    const hasCrashed = wasAdapterKilled(result) || result.failure?.finding?.rule === 'crash';
    if (!hasCrashed || matchKnownBugs(patterns, result, place).isAccepted) return result;
    return this.scenarios.run(one, test, known, signal, seed);
  }

  /** The runs that are still needed: one for each case whose scenario has not run yet. */
  openRuns(): KnownScenarioRunSpec[] {
    return allKnownCasesOf(this.file).flatMap(({ one }) => {
      const test = this.trialOf(one) === undefined ? this.scenarios.testOf(one) : '';
      return typeof test === 'string'
        ? []
        : this.scenarios.runOf(one, test, this.knownFor(one, test).known);
    });
  }

  private knownFor(one: KnownBugCase, test: TestCase) {
    const place = testToMatchAt(this.scenarios.pathOf(one), test.name);
    const patterns = patternsApplyingIn(this.listedFor(one), place);
    const known = { rules: patternsWithRules(patterns), lines: patterns.filter(isFailedStatement) };
    return { place, patterns, known };
  }

  /**
   * The signatures of all cases in the list, even those that their scenarios no longer reproduce,
   * so that a scenario's result does not depend on which other scenarios have run.
   */
  private listedFor({ scenario }: KnownBugCase): KnownPattern[] {
    return allKnownCasesOf(this.file).flatMap((listed) => {
      const test = listed.one.scenario === scenario ? this.scenarios.testOf(listed.one) : '';
      return this.patternsOf(listed, typeof test === 'string' ? '' : test.name);
    });
  }

  private judge(listed: KnownCaseWithEntry, { result }: KnownCaseRun): void {
    const { one } = listed;
    this.locate(listed, result);
    const found = this.shownBy(listed, result);
    if (found !== undefined) {
      // If the statement was reworded, the case takes its current text.
      if (!matchesFinding(failurePatternOfCase(one), found))
        rewriteKnownCase(one, this.file.version === 1 ? found : { ...found, after: [] });
      this.shown.set(one, result.test);
      return;
    }
    const moved =
      this.file.version === 1 &&
      findReplacementViolation(failurePatternOfCase(one), findingsOf(result));
    if (!moved) return void this.stale.set(one, whyCaseIsNotReproduced(result));
    rewriteKnownCase(one, moved);
    // The rewritten case accepts another violation, so other scenarios may now run further. Discard
    // all their results.
    for (const known of [this.trials, this.reruns, this.shown, this.stale, this.answers])
      known.clear();
    this.revision += 1;
  }

  /**
   * If a known bug is a panic, records the function and line at which its scenario panics now. That
   * location distinguishes the panic from the library's other assertions, however old the list is.
   */
  private locate({ one, entry }: KnownCaseWithEntry, result: TestResult): void {
    const [listed, { finding }] = [failurePatternOfCase(one), result.failure ?? {}];
    if (finding?.site === undefined || !isStillListedPanic(listed, finding)) return;
    const place = { site: finding.site, ...(finding.line && { line: finding.line }) };
    if (!matchesFinding({ ...listed, ...place, after: [] }, finding)) return;
    Object.assign(one, place);
    const message = inexactMessage(result, [listed]);
    if (message !== undefined) this.inexact.push({ entry, message });
  }

  private shownBy(listed: KnownCaseWithEntry, result: TestResult): Finding | undefined {
    const { one } = listed;
    const findings = findingsOf(result);
    const own = this.patternsOf(listed, result.test);
    if (isFailedStatement(one)) {
      const tidy = (line: Finding): Finding => ({ ...line, rule: this.scenarios.tidy(line.rule) });
      const line = findings.find(isFailedStatement);
      if (line === undefined) return undefined;
      const isSame = (form: Finding): boolean =>
        matchesFinding(form, line) || matchesFinding(tidy(form), tidy(line));
      return own.some(isSame) ? line : undefined;
    }
    const acceptors = acceptingPatternsOf([...own, ...this.listedFor(one)], findings);
    return findings.find((_, at) => acceptors[at].includes(own[0]));
  }
}

function whyCaseIsNotReproduced({
  failure,
  skipped,
  unreached,
}: TestResult): UnreproducedCaseReason {
  if (skipped !== undefined) return { problem: `it is skipped: ${skipped.reason}` };
  if (failure === undefined && unreached !== undefined)
    return { problem: `it is inconclusive: ${unreachedText(unreached)}` };
  if (failure === undefined) return { problem: 'it passes now', passes: true };
  if (failure.finding === undefined) return { problem: failure.message };
  return { problem: `it now fails by ${findingNameWithDetails(failure.finding)}` };
}
