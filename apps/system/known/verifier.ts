// An entry counts until its scenarios show that it is fixed, so that it cannot hide another bug afterwards. Scenarios
// take time, so an entry is trusted until a result relies on it. If the entry then expires, that run is repeated.

import { type TestCase, type TestResult, unreachedText } from '../../../dsl/index.ts';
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
import type { FaultSearch } from '../failures/more-faults.ts';
import { type Checks, isKilled, onlyWarns } from '../failures/recheck-run.ts';
import type { Recheck, Search } from '../failures/recheck.ts';
import { casesOf, formsOf, isOfLine, type Listed, patternOf, restate, runKeyOf } from './cases.ts';
import { recheckEntry, searchFor } from './entry-recheck.ts';
import type { KnownCase, KnownFile } from './format.ts';
import { movedFinding } from './moved.ts';
import type { ScenarioRun, Scenarios } from './scenarios.ts';
import { testAt } from './suite-tests.ts';

/** What the scenario of a case does instead, on its own seed. */
export interface Stale {
  readonly problem: string;
  readonly passes?: true;
}

/** A run of the scenario of a case. */
export interface Trial extends Listed {
  readonly test: TestCase;
  readonly result: TestResult;
}

export class Verifier {
  /** The cases that count, and those that are trusted so far. The array stays the same. */
  readonly patterns: KnownPattern[] = [];
  /** Rises whenever a pattern is taken back. */
  revision = 0;
  /** The cases that their scenarios have shown, each with the name of its test. */
  readonly shown = new Map<KnownCase, string>();
  readonly stale = new Map<KnownCase, Stale>();
  /** By entry, for the entries whose cases are all stale. An entry that is fixed has expired. */
  readonly answers = new Map<number, Recheck<KnownCase>>();
  /** The panics that their own scenarios now show in other words. */
  readonly inexact: InexactPanicMatch[] = [];
  /** By entry: a failure that fits it, and the scenario that leads there with one more fault. */
  readonly metWithFaults = new Map<number, { finding: Finding; scenario: KnownCase }>();
  private readonly file: KnownFile;
  private readonly scenarios: Scenarios;
  private readonly checks: Checks;
  /** Why no run of this command can show that an entry is fixed. */
  private readonly doubt: string | undefined;
  private readonly trials = new Map<string, Trial>();
  /** By scenario and seed, because the cases of an entry often share a scenario. */
  private readonly reruns = new Map<string, TestResult>();
  private queue: Promise<unknown> = Promise.resolve();

  constructor(file: KnownFile, scenarios: Scenarios, checks: Checks, doubt?: string) {
    this.file = file;
    this.scenarios = scenarios;
    this.checks = checks;
    this.doubt = doubt;
    this.refresh();
  }

  /** Runs the scenarios of some cases, unless that was done. Calls wait for each other, because they share the adapter. */
  verify(isWanted: (listed: Listed) => boolean, signal?: AbortSignal): Promise<void> {
    return this.inTurn(() => this.verifyNow(isWanted, signal));
  }

  /** Asks again about an undecided entry, after random runs that have not shown it. */
  searched(entry: number, search: Search, signal: AbortSignal) {
    return this.inTurn(() => this.decide(entry, signal, search));
  }

  /** Whether a case accepts failures. Without a scenario, nothing could ever show that it is fixed. */
  counts({ one, entry }: Listed): boolean {
    if (this.answers.get(entry)?.answer === 'fixed') return false;
    return !this.stale.has(one) || this.trialOf(one) !== undefined;
  }

  /** Whether some of an entry's scenarios have missed it, and the others have not all had their turn. */
  isPending(entry: number): boolean {
    const { cases } = this.file.findings[entry];
    if (this.answers.has(entry) || cases.some((one) => this.shown.has(one))) return false;
    return cases.some((one) => this.stale.has(one));
  }

  trialOf(one: KnownCase): Trial | undefined {
    return this.trials.get(runKeyOf(one));
  }

  /** Whether the command's --fail-on lets a listed rule only warn. The checks then see other findings in the same run. */
  get isLooser(): boolean {
    const { file, checks } = this;
    if (checks.failOn === undefined) return false;
    return casesOf(file).some(({ one }) => onlyWarns(patternOf(one), checks));
  }

  /** The scenarios that have ended in a failure that users of the cluster see, and that the list does not have. */
  unlistedOutcomes(): Trial[] {
    if (this.file.version === 1 || this.isLooser) return [];
    const firsts = casesOf(this.file).filter(({ one }) => this.trialOf(one)?.one === one);
    return firsts
      .flatMap(({ one }) => this.trialOf(one) ?? [])
      .filter(({ one, result }) => {
        const { level, evidence } = result.failure ?? {};
        if (level !== 'harm' && evidence !== 'outcome') return false;
        const place = testAt(this.scenarios.pathOf(one), result.test);
        return !matchKnownBugs(this.listedFor(one), result, place).isAccepted;
      });
  }

  /** Brings `patterns` up to date with the list. Only a verified case knows its test, which the others do not need yet. */
  refresh(): void {
    const counting = casesOf(this.file).flatMap((listed) => {
      if (!this.counts(listed)) return [];
      const { one } = listed;
      const test = this.stale.has(one) ? this.trialOf(one)?.test.name : this.shown.get(one);
      const [pattern] = this.patternsOf(listed, test ?? '');
      return test !== undefined || isRecognizableInAnyTest(pattern) ? pattern : [];
    });
    this.patterns.splice(0, Infinity, ...counting);
  }

  patternsOf({ one, entry }: Listed, test: string): KnownPattern[] {
    const { version } = this.file;
    const own = { entry, test, path: this.scenarios.pathOf(one) };
    const newer = version === 1 ? {} : { version: 2 as const, ...this.scenarios.namedBy(one) };
    const rated = (this.file.rates?.length ?? 0) > 0 && { isRated: true };
    return formsOf(one, version).map((form) => ({ ...form, ...own, ...newer, ...rated }));
  }

  private inTurn(work: () => Promise<void>): Promise<void> {
    const done = this.queue.then(work);
    this.queue = done.catch(() => undefined);
    return done;
  }

  private async verifyNow(isWanted: (listed: Listed) => boolean, signal?: AbortSignal) {
    // In version 1, a stale case may depend on any case that has moved.
    const isDoubted = (entry: number): boolean =>
      this.file.version === 1 ? this.revision + this.stale.size > 0 : this.isPending(entry);
    const isOpen = (listed: Listed): boolean =>
      !this.shown.has(listed.one) &&
      !this.stale.has(listed.one) &&
      (isWanted(listed) || isDoubted(listed.entry));
    for (let next; (next = casesOf(this.file).find(isOpen)) !== undefined; this.refresh()) {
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

  private async decide(entry: number, signal?: AbortSignal, search?: Search) {
    const { cases } = this.file.findings[entry];
    if (this.doubt !== undefined) {
      const next = { kind: 'all-checks', scenario: cases[0] } as const;
      return void this.answers.set(entry, { answer: 'cannot-tell', reason: this.doubt, next });
    }
    const found = await recheckEntry({
      cases,
      checks: this.checks,
      search: search ?? searchFor(this.file, entry),
      signal,
      // What other runs meet is no reason to accept it: see `standingOf`.
      isMetElsewhere: false,
      testOf: (one) => this.scenarios.testOf(one),
      run: (one, seed) => this.rerun(one, seed, signal),
      shows: (own, result) =>
        attributionsIn(this.rulesFor(own), result).some(({ entries }) => entries.includes(entry)) ||
        cases.some(
          (one) =>
            isOfLine(one) &&
            one.scenario === own.scenario &&
            this.shownBy({ one, entry }, result) !== undefined,
        ),
      faultSearch: (some) => this.faultSearch(entry, some, signal),
    });
    if (signal?.aborted === true) return;
    this.answers.set(entry, found);
    if (found.answer === 'fixed') this.revision += 1;
    this.refresh();
  }

  private faultSearch(
    entry: number,
    cases: readonly KnownCase[],
    signal = new AbortController().signal,
  ): FaultSearch<KnownCase> {
    const scenarios = cases.flatMap((scenario) => {
      const test = this.scenarios.testOf(scenario);
      const known = { rules: patternsWithRules(this.rulesFor(scenario)), lines: [] };
      return typeof test === 'string'
        ? []
        : { scenario, ...this.scenarios.runOf(scenario, test, known) };
    });
    const specific = this.rulesFor(cases[0]).filter(isRecognizableInAnyTest);
    const bearingOf = (
      one: KnownCase,
      result: TestResult,
      variation: Variation,
    ): BugReproduction => {
      if (variation !== 'faults') return reproductionOfKnownBug(entry, specific, result, variation);
      const patterns = this.rulesFor(one);
      for (const { finding, entries } of attributionsIn(patterns, result))
        for (const other of entries) this.metWithFaults.set(other, { finding, scenario: one });
      return reproductionOfKnownBug(entry, patterns, result, variation);
    };
    return { modules: this.scenarios.modules, scenarios, bearingOf, signal };
  }

  /** The cases for a run that is like a scenario: those that count anywhere, and those of that scenario. */
  rulesFor(one: KnownCase): KnownPattern[] {
    const path = this.scenarios.pathOf(one);
    return this.listedFor(one).filter(
      (pattern) =>
        !isOfLine(pattern) && (isRecognizableInAnyTest(pattern) || pattern.path === path),
    );
  }

  private async rerun(one: KnownCase, seed?: string, signal?: AbortSignal) {
    const test = this.scenarios.testOf(one);
    if (typeof test === 'string') return test;
    const key = `${runKeyOf(one)} ${seed ?? ''}`;
    const earlier = seed === undefined ? this.trialOf(one)?.result : this.reruns.get(key);
    const result = earlier ?? (await this.run(one, test, signal, seed));
    if (signal?.aborted !== true) this.reruns.set(key, result);
    return result;
  }

  /** Returns a sentence if the scenario cannot be run. */
  private async attempt(listed: Listed, signal?: AbortSignal): Promise<Trial | string> {
    const { one } = listed;
    const test = this.scenarios.testOf(one);
    if (typeof test === 'string') return test;
    const trial = { ...listed, test, result: await this.run(one, test, signal) };
    if (signal?.aborted !== true) this.trials.set(runKeyOf(one), trial);
    return trial;
  }

  /** An adapter can end for reasons of its machine, so a crash that is not listed counts only if it repeats. */
  private async run(one: KnownCase, test: TestCase, signal?: AbortSignal, seed?: string) {
    const { place, patterns, known } = this.knownFor(one, test);
    const result = await this.scenarios.run(one, test, known, signal, seed);
    const hasCrashed = isKilled(result) || result.failure?.finding?.rule === 'crash';
    if (!hasCrashed || matchKnownBugs(patterns, result, place).isAccepted) return result;
    return this.scenarios.run(one, test, known, signal, seed);
  }

  /** The first runs of the cases that are not verified yet. */
  openRuns(): ScenarioRun[] {
    return casesOf(this.file).flatMap(({ one }) => {
      const test = this.trialOf(one) === undefined ? this.scenarios.testOf(one) : '';
      return typeof test === 'string'
        ? []
        : this.scenarios.runOf(one, test, this.knownFor(one, test).known);
    });
  }

  private knownFor(one: KnownCase, test: TestCase) {
    const place = testAt(this.scenarios.pathOf(one), test.name);
    const patterns = patternsApplyingIn(this.listedFor(one), place);
    const known = { rules: patternsWithRules(patterns), lines: patterns.filter(isOfLine) };
    return { place, patterns, known };
  }

  /** A scenario runs with stale cases too, so that its result does not depend on which others have run. */
  private listedFor({ scenario }: KnownCase): KnownPattern[] {
    return casesOf(this.file).flatMap((listed) => {
      const test = listed.one.scenario === scenario ? this.scenarios.testOf(listed.one) : '';
      return this.patternsOf(listed, typeof test === 'string' ? '' : test.name);
    });
  }

  private judge(listed: Listed, { result }: Trial): void {
    const { one } = listed;
    this.locate(listed, result);
    const found = this.shownBy(listed, result);
    if (found !== undefined) {
      // A line that was reworded takes its present text.
      if (!matchesFinding(patternOf(one), found))
        restate(one, this.file.version === 1 ? found : { ...found, after: [] });
      this.shown.set(one, result.test);
      return;
    }
    const moved = this.file.version === 1 && movedFinding(patternOf(one), findingsOf(result));
    if (!moved) return void this.stale.set(one, insteadOf(result));
    restate(one, moved);
    // Once a case has moved, scenarios run further.
    for (const known of [this.trials, this.reruns, this.shown, this.stale, this.answers])
      known.clear();
    this.revision += 1;
  }

  /** A panic takes the function and line at which its scenario ends today. That place tells the panic from other assertions, in a list of any age. */
  private locate({ one, entry }: Listed, result: TestResult): void {
    const [listed, { finding }] = [patternOf(one), result.failure ?? {}];
    if (finding?.site === undefined || !isStillListedPanic(listed, finding)) return;
    const place = { site: finding.site, ...(finding.line && { line: finding.line }) };
    if (!matchesFinding({ ...listed, ...place, after: [] }, finding)) return;
    Object.assign(one, place);
    const message = inexactMessage(result, [listed]);
    if (message !== undefined) this.inexact.push({ entry, message });
  }

  private shownBy(listed: Listed, result: TestResult): Finding | undefined {
    const { one } = listed;
    const findings = findingsOf(result);
    const own = this.patternsOf(listed, result.test);
    if (isOfLine(one)) {
      const tidy = (line: Finding): Finding => ({ ...line, rule: this.scenarios.tidy(line.rule) });
      const line = findings.find(isOfLine);
      if (line === undefined) return undefined;
      const isSame = (form: Finding): boolean =>
        matchesFinding(form, line) || matchesFinding(tidy(form), tidy(line));
      return own.some(isSame) ? line : undefined;
    }
    const acceptors = acceptingPatternsOf([...own, ...this.listedFor(one)], findings);
    return findings.find((_, at) => acceptors[at].includes(own[0]));
  }
}

function insteadOf({ failure, skipped, unreached }: TestResult): Stale {
  if (skipped !== undefined) return { problem: `it is skipped: ${skipped.reason}` };
  if (failure === undefined && unreached !== undefined)
    return { problem: `it is inconclusive: ${unreachedText(unreached)}` };
  if (failure === undefined) return { problem: 'it passes now', passes: true };
  if (failure.finding === undefined) return { problem: failure.message };
  return { problem: `it now fails by ${findingNameWithDetails(failure.finding)}` };
}
