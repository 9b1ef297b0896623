// `--known` and `--update-known`: a list of known findings, as commands use it.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { TestCase, TestResult } from '../../../dsl/index.ts';
import { detailedName, type Finding, matchesFinding } from '../../../sim/index.ts';
import type { Modules } from '../engine-loader.ts';
import { UsageError } from '../exit.ts';
import { shownPath } from '../files/port.ts';
import { replaceFile } from '../files/replace.ts';
import { targetPath } from '../files/target.ts';
import { casesOf, isOfLine, patternOf, referenceOf, titleOf } from './cases.ts';
import { FORMAT, type KnownFile, readKnownFile } from './format.ts';
import { findingsOf, isSpecific, type KnownPattern, type Match, matchOf } from './match.ts';
import { Scenarios } from './scenarios.ts';
import { shippedNameOf, type TestPlace } from './suite-tests.ts';
import type { FixedEntry, KnownSummary } from './summary.ts';
import { Updater } from './updater.ts';
import { Verifier } from './verifier.ts';

/** What is known about a test, with the reason of each entry. */
export type KnownMatch = Match & { readonly reasons: readonly string[] };

/** The scenario of an entry, which now ends in a user-visible failure that the list does not have. */
export interface FailingScenario extends TestPlace {
  readonly title: string;
  /** Its place among the tests of the file. */
  readonly index: number;
  readonly seed: string;
  readonly edition: TestCase['edition'];
}

export class KnownFindings {
  /** The cases that count, and those that have not been verified yet. The array stays the same. */
  readonly patterns: readonly KnownPattern[];
  private readonly shown: string;
  private readonly path: string;
  private readonly folder: string;
  private readonly file: KnownFile;
  private readonly scenarios: Scenarios;
  private readonly verifier: Verifier;
  private readonly updater: Updater;
  private readonly versionRead: number;
  private saved: Pick<KnownSummary, 'needsSuite'> | undefined;

  /** Reads a list. Errors: a `UsageError` if it is damaged, or for another implementation. */
  constructor(shown: string, isUpdated: boolean, modules: Modules, folder: string) {
    this.shown = shown;
    this.folder = resolve(folder);
    this.path = isUpdated
      ? targetPath(shown, { option: '--known', folder, ownOnly: false })
      : resolve(folder, shown);
    const { name = 'whitewater', version = '' } = modules.raft?.about ?? {};
    // What follows a plus, as in `3.7.0+local`, marks a working copy of that version.
    const [release] = version.split('+');
    const tested = { name, ...(release !== '' && { version: release }) };
    const isNew = isUpdated && !existsSync(this.path);
    this.file = isNew
      ? { ...FORMAT, implementation: tested, findings: [] }
      : readKnownFile(this.path, shown);
    const listed = this.file.implementation;
    if (listed.name !== name || ![version, release].includes(listed.version ?? version)) {
      if (listed.name !== name || !isUpdated) throw otherImplementation(shown, listed, tested);
      this.file.implementation = tested;
    }
    this.versionRead = this.file.version;
    this.scenarios = new Scenarios(this.path, this.folder, modules);
    this.verifier = new Verifier(this.file, this.scenarios);
    this.updater = new Updater(this.file, this.scenarios, this.verifier);
    this.patterns = this.verifier.patterns;
  }

  get version(): KnownFile['version'] {
    return this.file.version;
  }

  /** A run that began with an earlier revision may have relied on a stale case. */
  get revision(): number {
    return this.verifier.revision;
  }

  /** Runs the scenario of each case, to see whether the case counts. */
  verify(signal?: AbortSignal): Promise<void> {
    return this.verifier.verify(() => true, signal);
  }

  /** Verifies the cases that may have accepted some findings. */
  verifyFindings(findings: readonly Finding[], signal: AbortSignal): Promise<void> {
    return this.verifier.verify(({ one }) => {
      const pattern = patternOf(one);
      return isSpecific(pattern) && findings.some((finding) => matchesFinding(pattern, finding));
    }, signal);
  }

  /** Verifies the cases whose scenario a test may be. Comes before the test, because its lines count only then. */
  verifyTest({ file, name }: TestCase, signal: AbortSignal): Promise<void> {
    const path = resolve(this.folder, file);
    const isOwn = shippedNameOf(path) === undefined;
    return this.verifier.verify(
      ({ one }) => this.scenarios.pathOf(one) === path && (isOwn || (one.test ?? name) === name),
      signal,
    );
  }

  /** Makes a run until it has relied only on cases that count. */
  async settled(run: () => Promise<TestResult>, signal: AbortSignal): Promise<TestResult> {
    for (;;) {
      const { revision } = this;
      const result = await run();
      await this.verifyFindings(findingsOf(result), signal);
      // In version 1, any case may have moved to this failure.
      const mayHaveMoved = this.version === 1 && result.failure?.finding !== undefined;
      if (mayHaveMoved && !this.match(result).isAccepted) await this.verify(signal);
      if (revision === this.revision || signal.aborted) return result;
    }
  }

  /** Of the scenarios that have run. */
  failing(): FailingScenario[] {
    return this.verifier.unlistedOutcomes().map(({ one, entry, test, result }) => ({
      title: titleOf(this.file.findings[entry]),
      path: this.scenarios.pathOf(one),
      test: test.name,
      index: test.index,
      seed: result.seed,
      edition: test.edition ?? one.edition,
    }));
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
    return { ...match, reasons: match.entries.map((entry) => titleOf(this.file.findings[entry])) };
  }

  /** Prepares `--update-known`: verifies all cases, converts the list, and accepts how its own scenarios now end. */
  async beginUpdate(): Promise<void> {
    await this.verify();
    this.updater.convert();
    for (const { one, result } of this.verifier.unlistedOutcomes()) {
      if (result.failure?.finding !== undefined) this.updater.add(referenceOf(one), result);
    }
  }

  /**
   * Accepts the failure of a test. Returns whether the list has changed, which it does not for what is known or cannot be
   * recognised again. `text` is a scenario to save, if the test's own file will not stay.
   */
  add(test: TestCase, result: TestResult, text?: string): boolean {
    const { finding } = result.failure ?? {};
    if (finding === undefined || this.match(result).isAccepted) return false;
    if (text === undefined ? !/\.raft$/i.test(test.file) : !isSpecific(finding)) return false;
    const reference =
      text === undefined
        ? this.scenarios.referTo(test, result.seed)
        : this.scenarios.copy(text, finding.property);
    this.updater.add(reference, result);
    return this.match(result).isAccepted;
  }

  /** Takes a test of the suite out of the cases that its run with the default seed no longer shows. */
  prune(test: TestCase, result: TestResult): void {
    const hasEnded = result.verdict === 'passed' || this.match(result).isAccepted;
    if (!hasEnded || this.scenarios.referTo(test, result.seed).seed !== undefined) return;
    this.updater.prune({ path: resolve(this.folder, test.file), test: test.name }, result);
  }

  /** Writes the list, without the cases that their scenarios no longer show. Errors: a `UsageError`. */
  save(hasRunSuite = false): void {
    replaceFile(this.path, this.updater.text(), this.shown);
    this.saved = this.versionRead === this.version || hasRunSuite ? {} : { needsSuite: true };
  }

  /** `runs`: how many showed each entry, by its place. */
  summary(runs: Readonly<Record<string, number>>): KnownSummary {
    const { saved, file, updater } = this;
    const reasonOf = (entry: number): string => titleOf(file.findings[entry]);
    const named = [...updater.named].map(([entry, { size }]) => ({
      reason: reasonOf(entry),
      tests: size,
    }));
    return {
      file: this.shown,
      version: saved === undefined ? this.versionRead : file.version,
      seen: Object.keys(runs)
        .map(Number)
        .map((entry) => ({ entry, reason: reasonOf(entry), runs: runs[entry] })),
      stale: casesOf(file).flatMap(({ one, entry }) => {
        const { problem, hasRun = false, passes = false } = this.verifier.stale.get(one) ?? {};
        if (problem === undefined) return [];
        const scenario = shownPath(this.scenarios.pathOf(one), this.folder);
        const [{ reason }, finding] = [file.findings[entry], detailedName(patternOf(one))];
        const removed = hasRun && saved !== undefined;
        return { entry, reason, finding, scenario, problem, passes, removed };
      }),
      fixed: this.fixed(),
      ...(saved && { added: updater.added, named, ...saved }),
    };
  }

  private fixed(): FixedEntry[] {
    return this.file.findings.flatMap((listed, entry) => {
      const stale = listed.cases.map((one) => this.verifier.stale.get(one));
      const cases = stale.filter((one) => one?.passes).length;
      const remaining = stale.filter((one) => one?.hasRun !== true).length;
      return cases === 0 ? [] : { entry, reason: titleOf(listed), cases, remaining };
    });
  }
}

type Named = KnownFile['implementation'];

function otherImplementation(shown: string, listed: Named, tested: Named): UsageError {
  const [one, other] = [listed, tested].map(({ name, version = '' }) =>
    `${name} ${version}`.trim(),
  );
  const hints =
    listed.name === tested.name
      ? [
          'to move the list to this version, add --update-known',
          'or, to use it for every version, such as a working copy, delete the implementation’s "version" in it',
        ]
      : ['name the adapter of that implementation with --adapter, or another list with --known'];
  return new UsageError(
    `${shown} lists findings of ${one}, but this command tests ${other}`,
    ...hints,
  );
}
