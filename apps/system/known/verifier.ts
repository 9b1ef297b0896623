// A case counts only while its own scenario shows it, so the entry of a defect that was fixed cannot hide another one.
// Scenarios take time, so a case is trusted until a result relies on it. If it then proves stale, that run is repeated.

import { type TestCase, type TestResult, unreachedText } from '../../../dsl/index.ts';
import { acceptorsOf, detailedName, type Finding, matchesFinding } from '../../../sim/index.ts';
import { casesOf, formsOf, isOfLine, type Listed, patternOf, restate, runKeyOf } from './cases.ts';
import type { KnownCase, KnownFile } from './format.ts';
import { findingsOf, isSpecific, type KnownPattern, matchOf, patternsIn } from './match.ts';
import { movedFinding } from './moved.ts';
import type { Scenarios } from './scenarios.ts';

/** What the scenario of a case does instead. `hasRun`: whether it gave an answer. Without one, the case is not removed. */
export interface Stale {
  readonly problem: string;
  readonly hasRun: boolean;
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
  private readonly file: KnownFile;
  private readonly scenarios: Scenarios;
  private readonly trials = new Map<string, Trial>();
  private queue: Promise<unknown> = Promise.resolve();

  constructor(file: KnownFile, scenarios: Scenarios) {
    this.file = file;
    this.scenarios = scenarios;
    this.refresh();
  }

  /** Runs the scenarios of some cases, unless that was done. Calls wait for each other, because they share the adapter. */
  verify(isWanted: (listed: Listed) => boolean, signal?: AbortSignal): Promise<void> {
    const done = this.queue.then(() => this.verifyNow(isWanted, signal));
    this.queue = done.catch(() => undefined);
    return done;
  }

  trialOf(one: KnownCase): Trial | undefined {
    return this.trials.get(runKeyOf(one));
  }

  /** The scenarios that have ended in a failure that users of the cluster see, and that the list does not have. */
  unlistedOutcomes(): Trial[] {
    if (this.file.version === 1) return [];
    const firsts = casesOf(this.file).filter(({ one }) => this.trialOf(one)?.one === one);
    return firsts
      .flatMap(({ one }) => this.trialOf(one) ?? [])
      .filter(({ one, result }) => {
        const { level, evidence } = result.failure ?? {};
        if (level !== 'harm' && evidence !== 'outcome') return false;
        return !matchOf(this.listedFor(one), result, this.scenarios.pathOf(one)).isAccepted;
      });
  }

  /** Brings `patterns` up to date with the list. Only a verified case knows its test, which the others do not need yet. */
  refresh(): void {
    const counting = casesOf(this.file).flatMap((listed) => {
      const test = this.shown.get(listed.one);
      if (this.stale.has(listed.one)) return [];
      const [pattern] = this.patternsOf(listed, test ?? '');
      return test !== undefined || isSpecific(pattern) ? pattern : [];
    });
    this.patterns.splice(0, Infinity, ...counting);
  }

  patternsOf({ one, entry }: Listed, test: string): KnownPattern[] {
    const { version } = this.file;
    const own = { entry, test, path: this.scenarios.pathOf(one) };
    const newer = version === 1 ? {} : { version, ...(one.alsoIn && { alsoIn: one.alsoIn }) };
    return formsOf(one, version).map((form) => ({ ...form, ...own, ...newer }));
  }

  private async verifyNow(isWanted: (listed: Listed) => boolean, signal?: AbortSignal) {
    // A report on a stale case speaks for its whole entry. In version 1, it may depend on any case that has moved.
    const isDoubted = (entry: number): boolean =>
      this.file.version === 1
        ? this.revision > 0
        : this.file.findings[entry].cases.some((one) => this.stale.has(one));
    const isOpen = (listed: Listed): boolean =>
      !this.shown.has(listed.one) &&
      !this.stale.has(listed.one) &&
      (isWanted(listed) || isDoubted(listed.entry));
    for (let next; (next = casesOf(this.file).find(isOpen)) !== undefined; this.refresh()) {
      const trial = this.trialOf(next.one) ?? (await this.attempt(next, signal));
      if (signal?.aborted === true) return;
      if (typeof trial === 'string') this.reject(next.one, { problem: trial, hasRun: false });
      else this.judge(next, trial);
    }
  }

  /** Returns a sentence if the scenario cannot be run. */
  private async attempt(listed: Listed, signal?: AbortSignal): Promise<Trial | string> {
    const { one } = listed;
    const test = this.scenarios.testOf(one);
    if (typeof test === 'string') return test;
    const place = { path: this.scenarios.pathOf(one), test: test.name };
    const patterns = patternsIn(this.listedFor(one), place);
    const known = { rules: patterns.filter(isSpecific), lines: patterns.filter(isOfLine) };
    const trial = { ...listed, test, result: await this.scenarios.run(one, test, known, signal) };
    if (signal?.aborted !== true) this.trials.set(runKeyOf(one), trial);
    return trial;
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
    const found = this.shownBy(listed, result);
    if (found !== undefined) {
      // A line that was reworded takes its present text.
      if (!matchesFinding(patternOf(one), found))
        restate(one, this.file.version === 1 ? found : { ...found, after: [] });
      this.shown.set(one, result.test);
      return;
    }
    const moved = this.file.version === 1 && movedFinding(patternOf(one), findingsOf(result));
    if (!moved) return this.reject(one, insteadOf(result));
    restate(one, moved);
    // Once a case has moved, scenarios run further.
    for (const known of [this.trials, this.shown, this.stale]) known.clear();
    this.revision += 1;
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
    const acceptors = acceptorsOf([...own, ...this.listedFor(one)], findings);
    return findings.find((_, at) => acceptors[at].includes(own[0]));
  }

  private reject(one: KnownCase, stale: Stale): void {
    this.stale.set(one, stale);
    this.revision += 1;
  }
}

function insteadOf({ failure, skipped, unreached }: TestResult): Stale {
  if (skipped !== undefined) return { problem: `it is skipped: ${skipped.reason}`, hasRun: false };
  if (failure === undefined && unreached !== undefined)
    return { problem: `it is inconclusive: ${unreachedText(unreached)}`, hasRun: false };
  if (failure === undefined) return { problem: 'it passes now', hasRun: true, passes: true };
  if (failure.finding === undefined) return { problem: failure.message, hasRun: false };
  return { problem: `it now fails by ${detailedName(failure.finding)}`, hasRun: true };
}
