// `--known` and `--update-known`: a list of known bugs, as commands use it.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import type { TestCase, TestResult } from '../../../dsl/index.ts';
import { EDITION_OF_UNDATED_RUNS, listNeedsAdapterReports } from '../../../dsl/migrations/index.ts';
import {
  findingNameWithDetails,
  type Finding,
  findingsOf,
  type InexactPanicMatch,
  isPanic,
  isRecognizableInAnyTest,
  type KnownPattern,
  type KnownBugMatch,
  matchesFinding,
  matchKnownBugs,
  type AdapterReport,
  type TestName,
} from '../../../sim/index.ts';
import type { EngineOptions, BareEngine } from '../../system/runs/engine.ts';
import { UsageError } from '../../system/common/exit.ts';
import { type RecheckNextStep, runsNeededToRuleOutBug } from '../failures/recheck.ts';
import { commandForNextStep } from '../failures/verdict-words.ts';
import { displayPathOf } from '../../system/files/port.ts';
import { checkedWritablePath } from '../../system/files/target.ts';
import {
  allKnownCasesOf,
  isFailedStatement,
  failurePatternOfCase,
  testReferenceOf,
  signaturesOfKnownBug,
  knownBugTitleOf,
} from './cases.ts';
import { rateOfKnownBug, fuzzArgumentsForRates } from './entry-recheck.ts';
import {
  KNOWN_BUGS_FILE_FORMAT,
  type KnownBugCase,
  type KnownBugListFile,
  type SignatureRates,
  readKnownBugList,
} from './format.ts';
import { distinctInexactPanics } from './inexact.ts';
import {
  finalCheckKnownBugNotes,
  rerunWithFinalCheck,
  signatureOnlyMatchNotes,
  unlistedSuiteTestNote,
} from './own-test-notes.ts';
import { describeTestForMatching } from './own-tests.ts';
import { recordedRatesFor, type SessionSignatureCounts, whyNoRatesApply } from './rates.ts';
import {
  type UnlistedFailureGroup,
  type RateRecordingResult,
  recordSignatureRates,
} from './record-rates.ts';
import { missingAdapterReports, adapterReportsField } from './reports.ts';
import { saveKnownBugList } from './save.ts';
import { type KnownScenarioRunSpec, KnownBugScenarios } from './scenarios.ts';
import { type KnownBugVerdicts, knownBugVerdictsOf } from './standing.ts';
import { bundledScenarioNameOf, testToMatchAt } from './suite-tests.ts';
import type { KnownBugSummary } from './summary.ts';
import { KnownBugListUpdater } from './updater.ts';
import { KnownBugVerifier } from './verifier.ts';

/** The known bugs that a test's result matches, with each bug's title, or else its reason. */
export type KnownBugMatchWithTitles = KnownBugMatch & { readonly reasons: readonly string[] };

/** A known bug's scenario that now ends in a user-visible failure that the list does not accept. */
export interface NewlyFailingKnownScenario extends TestName {
  readonly title: string;
  /** The test's index among the tests of its file. */
  readonly index: number;
  readonly seed: string;
  readonly edition: TestCase['edition'];
}

export class KnownBugList {
  /**
   * The signatures that accept failures: those of all known bugs that have not been found fixed.
   * The array is updated in place.
   */
  readonly patterns: readonly KnownPattern[];
  private readonly shown: string;
  private readonly tested: EngineOptions;
  private readonly path: string;
  private readonly folder: string;
  private readonly file: KnownBugListFile;
  private readonly scenarios: KnownBugScenarios;
  private readonly verifier: KnownBugVerifier;
  private readonly updater: KnownBugListUpdater;
  /** The list as it was read at the start. Undefined if the file did not exist. */
  private readonly read: KnownBugListFile | undefined;
  private readonly versionRead: number;
  /**
   * The kinds of optional node data that the current adapter omits, but that the adapter which
   * wrote the list of known bugs may have reported.
   */
  private readonly lost: readonly AdapterReport[];
  /**
   * A run with `--stage` cannot show every bug, so it neither updates the list of known bugs nor
   * uses the list's rates.
   */
  private readonly isStaged: boolean;
  private readonly whyUnchanged: string | undefined;
  private readonly met = new Map<string, Finding>();
  private inexact: InexactPanicMatch[] = [];
  private recording: RateRecordingResult | undefined;
  private saved: (Pick<KnownBugSummary, 'needsSuite'> & RateRecordingResult) | undefined;

  /**
   * Reads a list of known bugs. Errors: a `UsageError` if the list is damaged, or is for another
   * implementation.
   */
  constructor(shown: string, options: EngineOptions, engine: BareEngine, folder: string) {
    const { updateKnown: isUpdated = false, failOn, stage } = options;
    const about = engine.raft?.about;
    this.shown = shown;
    this.tested = options;
    this.folder = resolve(folder);
    if (isUpdated) checkedWritablePath(shown, { option: '--known', folder });
    this.path = resolve(folder, shown);
    const { name = 'whitewater', version = '' } = about ?? {};
    // What follows a plus, as in `3.7.0+local`, marks a working copy of that version.
    const [release] = version.split('+');
    const tested = { name, ...(release !== '' && { version: release }) };
    const isNew = isUpdated && !existsSync(this.path);
    this.file = isNew
      ? {
          ...KNOWN_BUGS_FILE_FORMAT,
          implementation: tested,
          ...adapterReportsField(about),
          findings: [],
        }
      : readKnownBugList(this.path, shown);
    this.read = isNew ? undefined : structuredClone(this.file);
    const listed = this.file.implementation;
    if (listed.name !== name || ![version, release].includes(listed.version ?? version)) {
      if (listed.name !== name || !isUpdated) throw listForOtherRaftError(shown, listed, tested);
      this.file.implementation = tested;
    }
    this.versionRead = this.file.version;
    this.lost = missingAdapterReports(this.file, about);
    const lack = `the adapter does not report ${this.lost.map((one) => `\`${one}\``).join(', ')}`;
    const doubt = this.lost.length === 0 ? undefined : `${lack}, which the list may rely on`;
    this.scenarios = new KnownBugScenarios(this.path, this.folder, engine);
    const staged = stage && `the stage \`${stage}\` leaves checks out`;
    this.isStaged = stage !== undefined;
    const checks = { implementation: about, ...(failOn && { failOn }) };
    this.verifier = new KnownBugVerifier(this.file, this.scenarios, checks, staged ?? doubt);
    const looser = `--fail-on ${failOn ?? ''} lets some of its rules only warn; leave that option out`;
    const less = `${doubt ?? lack}; use the adapter that wrote it, or start a new list`;
    const other = listNeedsAdapterReports(this.file, this.lost)
      ? less
      : this.verifier.isLooser
        ? looser
        : undefined;
    const why = staged === undefined ? other : `${staged}; update the list without a stage`;
    this.whyUnchanged = isUpdated ? why : undefined;
    if (isUpdated && why === undefined) {
      delete this.file.reports;
      Object.assign(this.file, adapterReportsField(about));
    }
    this.updater = new KnownBugListUpdater(this.file, this.scenarios, this.verifier);
    this.patterns = this.verifier.patterns;
  }

  get version(): KnownBugListFile['version'] {
    return this.file.version;
  }

  /**
   * Increases whenever a known bug stops accepting failures, as when it is found fixed. A run that
   * began at an earlier revision may have been accepted because of that bug.
   */
  get revision(): number {
    return this.verifier.revision;
  }

  /** Runs the scenarios of all known bugs, to see whether each bug is still there. */
  verify(signal?: AbortSignal): Promise<void> {
    return this.verifier.verify(() => true, signal);
  }

  /**
   * Reruns the scenarios of the known bugs that may have accepted these violations. For a panic,
   * that includes known panics that might match once their rerun has shown their current function
   * and line.
   */
  verifyFindings(findings: readonly Finding[], signal: AbortSignal): Promise<void> {
    const hasNewPanic = findings.some(
      (finding) => isPanic(finding) && !this.patterns.some((one) => matchesFinding(one, finding)),
    );
    const sites = findings.flatMap(({ site }) => site ?? []);
    return this.verifier.verify(({ one }) => {
      const pattern = failurePatternOfCase(one);
      if (isPanic(pattern) && sites.some((site) => hasNewPanic || site === (one.site ?? site)))
        return true;
      return (
        isRecognizableInAnyTest(pattern) &&
        findings.some((finding) => matchesFinding(pattern, finding))
      );
    }, signal);
  }

  /**
   * Reruns the scenarios of known bugs that may be this very test. Call it before the test runs,
   * because a failed statement is accepted as a known bug only after the bug's scenario has shown
   * it.
   */
  verifyTest({ file, name }: Pick<TestCase, 'file' | 'name'>, signal: AbortSignal): Promise<void> {
    const path = resolve(this.folder, file);
    const isOwn = bundledScenarioNameOf(path) === undefined;
    return this.verifier.verify(
      ({ one }) => this.scenarios.pathOf(one) === path && (isOwn || (one.test ?? name) === name),
      signal,
    );
  }

  /**
   * Lets worker threads run the scenarios of known bugs in advance: `verify` asks `madeAhead` for a
   * result before it runs a scenario itself. Returns a function that lists the runs still needed.
   */
  runAhead(madeAhead: KnownBugScenarios['madeAhead']): () => KnownScenarioRunSpec[] {
    this.scenarios.madeAhead = madeAhead;
    return () => this.verifier.openRuns();
  }

  /**
   * Whether the list of known bugs names a test as the scenario that reproduces one of its bugs.
   */
  isScenario({ file, name, namesakeLine }: TestCase): boolean {
    if (namesakeLine !== undefined) return false;
    const path = resolve(this.folder, file);
    return allKnownCasesOf(this.file).some(
      ({ one }) => (one.test ?? name) === name && this.scenarios.pathOf(one) === path,
    );
  }

  /**
   * Calls `run`, and checks that the known bugs which its result matched are still there. If one of
   * those bugs turns out to be fixed, calls `run` again, so that the bug cannot hide a new failure.
   */
  async settled<Result extends TestResult>(
    run: () => Promise<Result>,
    signal: AbortSignal,
  ): Promise<Result> {
    for (;;) {
      const { revision } = this;
      const result = await run();
      await this.verifyFindings(findingsOf(result), signal);
      // In a list of format 1, rerunning a case may rewrite it to match this failure, because a
      // newer release can blame another rule for the same bug.
      const mayHaveMoved = this.version === 1 && result.failure?.finding !== undefined;
      if (mayHaveMoved && !this.match(result).isAccepted) await this.verify(signal);
      if (revision === this.revision || signal.aborted) return result;
    }
  }

  /**
   * The scenarios of known bugs that have run so far, and ended in a user-visible failure that the
   * list does not accept.
   */
  failing(): NewlyFailingKnownScenario[] {
    return this.verifier.unlistedOutcomes().map(({ one, entry, test, result }) => ({
      title: knownBugTitleOf(this.file.findings[entry]),
      path: this.scenarios.pathOf(one),
      test: test.name,
      index: test.index,
      seed: result.seed,
      edition: test.writtenIn ?? one.edition ?? EDITION_OF_UNDATED_RUNS,
    }));
  }

  /** Prepares a test for the suite, by attaching those of its statements that are known to fail. */
  inSuite(test: TestCase): TestCase {
    const path = resolve(this.folder, test.file);
    const knownLines = this.patterns.filter(
      (one) => isFailedStatement(one) && one.path === path && one.test === test.name,
    );
    return { ...test, suite: { knownLines } };
  }

  /**
   * Matches a test's result against the list of known bugs. `test` is required for a test that the
   * user wrote.
   */
  match(result: TestResult, test?: TestCase): KnownBugMatchWithTitles {
    const where = test
      ? describeTestForMatching(test, this.folder)
      : testToMatchAt(resolve(this.folder, result.file), result.test);
    const match = matchKnownBugs(this.patterns, result, where);
    if (!match.isAccepted && result.failure?.finding) this.meet([result.failure.finding]);
    if (match.inexact) this.inexact = distinctInexactPanics([...this.inexact, match.inexact]);
    return {
      ...match,
      reasons: match.entries.map((entry) => knownBugTitleOf(this.file.findings[entry])),
    };
  }

  /**
   * Adds notes to a test's result about known bugs that its failure resembles, but does not match
   * for sure.
   */
  async noted(test: TestCase, result: TestResult, signal: AbortSignal): Promise<TestResult> {
    const { patterns, shown, file, scenarios } = this;
    const place = describeTestForMatching(test, this.folder);
    const list = { patterns, shown, titles: file.findings.map(knownBugTitleOf) };
    if (place.isWritten !== true) {
      const note = this.tested.updateKnown ? undefined : unlistedSuiteTestNote(list, result, place);
      return note === undefined ? result : { ...result, notes: [...result.notes, note] };
    }
    const notes = signatureOnlyMatchNotes(list, result, place, test.namesakeLine);
    const isOpen =
      result.verdict === 'failed' && !matchKnownBugs(patterns, result, place).isAccepted;
    if (isOpen && patterns.length > 0 && this.tested.debugger !== true) {
      const run = () => rerunWithFinalCheck(scenarios.engine, test, result.seed, patterns, signal);
      const ended = await this.settled(run, signal);
      const { stranded } = ended;
      if (stranded) await this.verifyFindings([...stranded.tolerated, stranded.finding], signal);
      notes.push(...finalCheckKnownBugNotes(list, ended));
    }
    return { ...result, notes: [...result.notes, ...notes] };
  }

  /**
   * Prepares `--update-known`: reruns the scenarios of all known bugs, converts the list to the
   * current format, and adds any new failures of those scenarios to the list.
   */
  async beginUpdate(signal?: AbortSignal): Promise<void> {
    await this.verify(signal);
    if (signal?.aborted === true || this.whyUnchanged !== undefined) return;
    this.updater.convert();
    for (const { one, result } of this.verifier.unlistedOutcomes()) {
      if (result.failure?.finding !== undefined) this.updater.add(testReferenceOf(one), result);
    }
  }

  /**
   * Adds a test's failure to the list of known bugs. Returns whether the list has changed: not if
   * the failure is known already, or could not be recognised again. `text` is a scenario to save if
   * the test has no lasting file.
   */
  add(test: TestCase, result: TestResult, text?: string): boolean {
    const { finding } = result.failure ?? {};
    const staying = text === undefined ? test : undefined;
    if (finding === undefined || this.match(result, staying).isAccepted) return false;
    if (this.whyUnchanged !== undefined || staying?.namesakeLine !== undefined) return false;
    if (text === undefined ? !/\.raft$/i.test(test.file) : !isRecognizableInAnyTest(finding))
      return false;
    const reference =
      text === undefined
        ? this.scenarios.referTo(test, result.seed)
        : this.scenarios.copy(text, finding.property);
    this.updater.add(reference, result, staying && describeTestForMatching(staying, this.folder));
    return this.match(result, staying).isAccepted;
  }

  /**
   * A case of a known bug lists further tests in which it is accepted (`alsoIn`). Removes this test
   * from those lists if the test, run with the default seed, no longer shows the case.
   */
  prune(test: TestCase, result: TestResult): void {
    const place = describeTestForMatching(test, this.folder);
    // Ignore a bundled test outside `suite`. The command `run` is stricter, and may end it early.
    if (test.suite === undefined && place.isWritten !== true) return;
    const hasEnded = result.verdict === 'passed' || this.match(result, test).isAccepted;
    if (this.whyUnchanged !== undefined) return;
    if (!hasEnded || this.scenarios.referTo(test, result.seed).seed !== undefined) return;
    this.updater.prune(place, result);
  }

  /**
   * Records failures that no known bug has accepted. A known bug with the signature of such a
   * failure is not reported as fixed.
   */
  meet(findings: readonly Finding[]): void {
    for (const finding of findings) this.met.set(findingNameWithDetails(finding), finding);
  }

  /**
   * The rates of known bugs that were recorded for a fuzz session's edition and options, as the
   * list had them before any update.
   */
  ratesFor(runs: Pick<SessionSignatureCounts, 'edition' | 'options'>): SignatureRates | undefined {
    return this.lost.length > 0 || this.isStaged
      ? undefined
      : recordedRatesFor(this.read?.rates, runs);
  }

  /**
   * Why the list of known bugs has no rates for a fuzz session. Undefined if it has rates or needs
   * none.
   */
  whyUnrated(runs: Pick<SessionSignatureCounts, 'edition' | 'options'>): string | undefined {
    const { findings = [], rates } = this.read ?? {};
    if (this.isStaged || this.ratesFor(runs) || findings.flatMap(signaturesOfKnownBug).length === 0)
      return undefined;
    if (this.lost.length > 0) return 'it may rely on reports that this adapter lacks';
    return whyNoRatesApply(rates, runs);
  }

  /** Whether `--update-known` would refuse this adapter, or this `--fail-on`. */
  get refusesUpdate(): boolean {
    return listNeedsAdapterReports(this.file, this.lost) || this.verifier.isLooser;
  }

  /**
   * Checks whether known bugs are fixed if a fuzz session has never hit them, although their
   * recorded rates say that it should have.
   */
  async searched(sample: SessionSignatureCounts, signal: AbortSignal): Promise<void> {
    const rates = this.ratesFor(sample);
    if (rates === undefined) return;
    for (const [entry, listed] of this.file.findings.entries()) {
      const names = signaturesOfKnownBug(listed);
      const rate = rateOfKnownBug(listed, rates);
      if (rate.count === 0 || names.some((name) => name in sample.signatures)) continue;
      if (sample.runs >= runsNeededToRuleOutBug(rate))
        await this.verifier.verify((one) => one.entry === entry, signal);
      const found = this.verifier.answers.get(entry);
      // The random runs can show that the bug is fixed only if all its other reruns have passed.
      if (found?.answer !== 'cannot-tell' || !found.needsSearch) continue;
      await this.verifier.searched(
        entry,
        { runs: sample.runs, rate, words: fuzzArgumentsForRates(sample) },
        signal,
      );
    }
  }

  /**
   * Puts a fuzz session's counts of known bugs into the list as its rates, unless the list has
   * better rates. Nothing is written until `save`.
   */
  record(sample: SessionSignatureCounts, failures: readonly UnlistedFailureGroup[]): void {
    if (this.isStaged) return;
    const undecided = [...this.verifier.answers]
      .filter(([, { answer }]) => answer === 'cannot-tell')
      .map(([entry]) => signaturesOfKnownBug(this.file.findings[entry]))
      .filter((names) => names.every((name) => !(name in sample.signatures)));
    this.recording = recordSignatureRates(this.file, sample, failures, undecided.flat());
  }

  /** Writes the list of known bugs, without the bugs that are fixed. Errors: a `UsageError`. */
  save(hasRunSuite = false): void {
    if (this.whyUnchanged !== undefined) return;
    this.updater.addVariants();
    const { fixed } = this.standing({});
    saveKnownBugList(
      this.path,
      this.shown,
      this.read,
      this.updater.result(fixed.map(({ entry }) => entry)),
    );
    const needsSuite = this.versionRead === 1 && !hasRunSuite;
    this.saved = { ...(needsSuite && { needsSuite }), ...this.recording };
  }

  /**
   * Summarizes the known bugs for a report. `runs` counts the runs that showed each bug, by the
   * index of its entry. `ofThreads` are the panics on worker threads that matched a known bug only
   * inexactly.
   */
  summary(
    runs: Readonly<Record<string, number>>,
    ofThreads: readonly InexactPanicMatch[] = [],
  ): KnownBugSummary {
    const { saved, file, updater, verifier, whyUnchanged } = this;
    const reasonOf = (entry: number): string => knownBugTitleOf(file.findings[entry]);
    const named = [...updater.named].map(([entry, { size }]) => ({
      reason: reasonOf(entry),
      tests: size,
    }));
    const { fixed, unfixed, undecided } = this.standing(runs);
    const inexact = distinctInexactPanics([...this.inexact, ...verifier.inexact, ...ofThreads]).map(
      ({ entry, message }) => ({ entry, reason: reasonOf(entry), message }),
    );
    return {
      file: this.shown,
      version: saved === undefined ? this.versionRead : file.version,
      seen: Object.keys(runs)
        .map(Number)
        .map((entry) => ({ entry, reason: reasonOf(entry), runs: runs[entry] })),
      ...(inexact.length > 0 && { inexact }),
      stale: allKnownCasesOf(file).flatMap(({ one, entry }) => {
        const { problem, passes = false } = verifier.stale.get(one) ?? {};
        if (problem === undefined || verifier.isPending(entry)) return [];
        const scenario = displayPathOf(this.scenarios.pathOf(one), this.folder);
        const [{ reason }, finding] = [
          file.findings[entry],
          findingNameWithDetails(failurePatternOfCase(one)),
        ];
        const removed = saved !== undefined && fixed.some((it) => it.entry === entry);
        const counts = verifier.counts({ one, entry }) && { counts: true as const };
        return { entry, reason, finding, scenario, problem, passes, removed, ...counts };
      }),
      fixed,
      ...(saved && { added: updater.added, named, ...saved }),
      ...(unfixed.length > 0 && { unfixed }),
      ...(undecided.length > 0 && { undecided }),
      ...(whyUnchanged !== undefined && { whyUnchanged }),
    };
  }

  private standing(runs: Readonly<Record<string, number>>): KnownBugVerdicts {
    const commandOf = (next: RecheckNextStep<KnownBugCase>): string | undefined => {
      if (next.kind !== 'saved')
        return commandForNextStep(next, this.tested, (one) => this.scenarios.replayOf(one));
      const file = this.scenarios.keep(next.text, next.scenario);
      if (file === undefined) return undefined;
      return commandForNextStep(next, this.tested, () => ({
        file,
        seed: null,
        line: null,
        name: null,
      }));
    };
    return knownBugVerdictsOf(this.file, this.verifier, {
      met: this.met.values(),
      runs,
      commandOf,
    });
  }
}

type ListedImplementation = KnownBugListFile['implementation'];

function listForOtherRaftError(
  shown: string,
  listed: ListedImplementation,
  tested: ListedImplementation,
): UsageError {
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
