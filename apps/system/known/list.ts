// `--known` and `--update-known`. A case counts only while its own scenario shows it, so the entry
// of a defect that was fixed cannot hide another one.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import { type TestCase, type TestResult, unreachedText } from '../../../dsl/index.ts';
import {
  type Finding,
  findingName,
  type FindingPattern,
  matchesFinding,
} from '../../../sim/index.ts';
import type { Modules } from '../engine-loader.ts';
import { UsageError } from '../exit.ts';
import { shownPath } from '../files/port.ts';
import { replaceFile } from '../files/replace.ts';
import { targetPath } from '../files/target.ts';
import { FORMAT, type KnownCase, type KnownFile, readKnownFile, UNEXPLAINED } from './format.ts';
import { presentForms } from './former-lines.ts';
import { findingsOf, isSpecific, type KnownPattern, type Match, matchOf } from './match.ts';
import { movedFinding } from './moved.ts';
import { Scenarios, shippedName } from './scenarios.ts';

/** What is known about a test, with the reason of each entry. */
export type KnownMatch = Match & { readonly reasons: readonly string[] };

/** What a command has to say about its list. Plain data. */
export interface KnownSummary {
  readonly file: string;
  /** The entries that some run showed, each with its place in the list. */
  readonly seen: readonly {
    readonly entry: number;
    readonly reason: string;
    readonly runs: number;
  }[];
  /** Cases that their scenarios no longer show. */
  readonly stale: readonly StaleCase[];
  /** With `--update-known`: how many cases it has written. */
  readonly added?: number;
}

export interface StaleCase {
  readonly reason: string;
  readonly finding: string;
  readonly scenario: string;
  /** What the scenario does instead. */
  readonly problem: string;
  /** Whether `--update-known` has taken it off the list. */
  readonly removed: boolean;
}

/** `hasRun`: whether its scenario gave an answer. Without one, the case is not removed. */
interface Stale {
  readonly entry: number;
  readonly problem: string;
  readonly hasRun: boolean;
}

export class KnownFindings {
  /** The cases that count. */
  readonly patterns: KnownPattern[] = [];
  private readonly shown: string;
  private readonly path: string;
  private readonly folder: string;
  private readonly modules: Modules;
  private readonly file: KnownFile;
  private readonly scenarios: Scenarios;
  private readonly stale = new Map<KnownCase, Stale>();
  private added = 0;
  private isSaved = false;

  /** Reads a list; call `verify` next. Errors: a `UsageError` if it is damaged, or for another implementation. */
  constructor(shown: string, isUpdated: boolean, modules: Modules, folder: string) {
    this.shown = shown;
    this.folder = resolve(folder);
    this.modules = modules;
    this.path = isUpdated
      ? targetPath(shown, { option: '--known', folder, ownOnly: false })
      : resolve(folder, shown);
    this.scenarios = new Scenarios(this.path, this.folder);
    const { name = 'whitewater', version = '' } = modules.raft?.about ?? {};
    const tested = { name, ...(version !== '' && { version }) };
    const isNew = isUpdated && !existsSync(this.path);
    this.file = isNew
      ? { ...FORMAT, implementation: tested, findings: [] }
      : readKnownFile(this.path, shown);
    const listed = this.file.implementation;
    if (listed.name === name && (listed.version ?? version) === version) return;
    if (listed.name !== name || !isUpdated) throw otherImplementation(shown, listed, tested);
    this.file.implementation = tested;
  }

  /** Runs the scenario of each case, to see whether the case counts. */
  async verify(): Promise<void> {
    // Once a case has moved, its scenario runs further.
    while (await this.verifyOnce()) {
      this.patterns.length = 0;
      this.stale.clear();
    }
  }

  /** Returns whether a case has moved. */
  private async verifyOnce(): Promise<boolean> {
    const { findings } = this.file;
    let hasMoved = false;
    const all = findings.flatMap(({ cases }) => cases);
    const known = all.map(patternOf).filter(isSpecific);
    const results = new Map<string, TestResult | string>();
    for (const [entry, { cases }] of findings.entries()) {
      for (const one of cases) {
        const key = JSON.stringify([one.scenario, one.test, one.seed, one.edition]);
        const lines = all
          .filter(({ scenario, test }) => scenario === one.scenario && test === one.test)
          .flatMap(formsOf)
          .filter(isOfLine);
        const result =
          results.get(key) ?? (await this.scenarios.run(one, this.modules, known, lines));
        results.set(key, result);
        if (typeof result === 'string')
          this.stale.set(one, { entry, problem: result, hasRun: false });
        else if (!this.confirm(one, entry, result)) {
          const moved = movedFinding(patternOf(one), findingsOf(result));
          if (moved === undefined) this.stale.set(one, { entry, ...insteadOf(result) });
          else restate(one, moved);
          hasMoved ||= moved !== undefined;
        }
      }
    }
    return hasMoved;
  }

  /** Counts a case if its scenario has shown it. A line that the suite has reworded takes its present text. */
  private confirm(one: KnownCase, entry: number, result: TestResult): boolean {
    for (const form of formsOf(one)) {
      const found = findingsOf(result).find((each) => matchesFinding(form, each));
      if (found === undefined) continue;
      if (!matchesFinding(patternOf(one), found)) restate(one, found);
      this.count(one, entry, result);
      return true;
    }
    return false;
  }

  /** A test as the suite runs it. */
  inSuite(test: TestCase): TestCase {
    const path = resolve(this.folder, test.file);
    const knownLines = this.patterns.filter(
      (one) => isOfLine(one) && one.path === path && one.test === test.name,
    );
    return { ...test, suite: { knownLines } };
  }

  /** The known findings of a test from a file, with their reasons. */
  match(result: TestResult): KnownMatch {
    const match = matchOf(this.patterns, result, resolve(this.folder, result.file));
    return { ...match, reasons: match.entries.map((entry) => this.reasonOf(entry)) };
  }

  /**
   * Accepts the failure of a test. Returns whether the list has changed, which it does not for what is known or cannot be
   * recognised again. `text` is a scenario to save, if the test's own file will not stay.
   */
  add(test: TestCase, result: TestResult, text?: string): boolean {
    const { finding, message = '' } = result.failure ?? {};
    if (finding === undefined || this.match(result).isAccepted) return false;
    if (text === undefined ? !/\.raft$/i.test(test.file) : !isSpecific(finding)) return false;
    const place =
      text === undefined
        ? this.scenarios.referTo(test, result.seed)
        : this.scenarios.copy(text, finding.property);
    const one: KnownCase = { ...fieldsOf(finding), ...place };
    const reason = `${UNEXPLAINED}: ${result.failure?.property === undefined ? `\`${finding.rule}\` fails` : message}`;
    const entry = this.renew(one) ?? this.file.findings.push({ reason, cases: [one] }) - 1;
    this.count(one, entry, result);
    this.added += 1;
    return true;
  }

  /** Writes the list, without the cases that their scenarios no longer show. Errors: a `UsageError`. */
  save(): void {
    const findings = this.file.findings
      .map((entry) => ({
        ...entry,
        cases: entry.cases.filter((one) => this.stale.get(one)?.hasRun !== true),
      }))
      .filter(({ cases }) => cases.length > 0);
    replaceFile(this.path, `${JSON.stringify({ ...this.file, findings }, null, 2)}\n`, this.shown);
    this.isSaved = true;
  }

  /** `runs`: how many showed each entry, by its place. */
  summary(runs: Readonly<Record<string, number>>): KnownSummary {
    return {
      file: this.shown,
      seen: Object.keys(runs)
        .map(Number)
        .map((entry) => ({ entry, reason: this.reasonOf(entry), runs: runs[entry] })),
      stale: [...this.stale].map(([one, { entry, problem, hasRun }]) => ({
        reason: this.file.findings[entry].reason,
        finding: findingName(patternOf(one)),
        scenario: shownPath(this.scenarios.pathOf(one), this.folder),
        problem,
        removed: hasRun && this.isSaved,
      })),
      ...(this.isSaved && { added: this.added }),
    };
  }

  /** Puts a case in the place of a stale one for the same finding, so that its reason stays. Returns the entry. */
  private renew(one: KnownCase): number | undefined {
    const finding = patternOf(one);
    for (const [old, { entry }] of this.stale) {
      if (!matchesFinding(patternOf(old), finding)) continue;
      if (!isSpecific(finding) && old.scenario !== one.scenario) continue;
      const { cases } = this.file.findings[entry];
      if (old.ignoring !== undefined) one.ignoring = old.ignoring;
      cases[cases.indexOf(old)] = one;
      this.stale.delete(old);
      return entry;
    }
    return undefined;
  }

  private count(one: KnownCase, entry: number, { test }: TestResult): void {
    this.patterns.push({ ...formsOf(one)[0], entry, test, path: this.scenarios.pathOf(one) });
  }

  private reasonOf(entry: number): string {
    const { title, reason } = this.file.findings[entry];
    return title ?? reason;
  }
}

function patternOf({
  property,
  rule = '',
  facts = [],
  after = [],
  ignoring = [],
}: KnownCase): FindingPattern {
  return { property, rule, facts, after, ignoring };
}

/** The findings that a case may stand for, first the one that it names. */
function formsOf(one: KnownCase): FindingPattern[] {
  const [pattern, scenario] = [patternOf(one), shippedName(one)];
  return scenario !== undefined && isOfLine(pattern) ? presentForms(scenario, pattern) : [pattern];
}

/** Makes a case name another finding. `save` writes that. */
function restate(one: KnownCase, finding: Finding): void {
  delete one.facts;
  delete one.after;
  Object.assign(one, fieldsOf(finding));
}

function isOfLine({ property }: Finding): boolean {
  return property === 'statement';
}

function fieldsOf({ property, rule, facts, after }: Finding): Omit<KnownCase, 'scenario'> {
  return {
    property,
    ...(rule !== '' && { rule }),
    ...(facts.length > 0 && { facts: [...facts] }),
    ...(after.length > 0 && { after: [...after] }),
  };
}

function insteadOf({ failure, skipped, unreached }: TestResult): Omit<Stale, 'entry'> {
  if (skipped !== undefined) return { problem: `it is skipped: ${skipped.reason}`, hasRun: false };
  if (failure === undefined && unreached !== undefined)
    return { problem: `it is inconclusive: ${unreachedText(unreached)}`, hasRun: false };
  if (failure === undefined) return { problem: 'it passes now', hasRun: true };
  if (failure.finding === undefined) return { problem: failure.message, hasRun: false };
  return { problem: `it now fails by ${findingName(failure.finding)}`, hasRun: true };
}

type Named = KnownFile['implementation'];

function otherImplementation(shown: string, listed: Named, tested: Named): UsageError {
  const [one, other] = [listed, tested].map(({ name, version = '' }) =>
    `${name} ${version}`.trim(),
  );
  return new UsageError(
    `${shown} lists findings of ${one}, but this command tests ${other}`,
    listed.name === tested.name
      ? 'to move the list to this version, add --update-known'
      : 'name the adapter of that implementation with --adapter, or another list with --known',
  );
}
