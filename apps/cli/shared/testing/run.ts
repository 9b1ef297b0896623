// `whitewater run`: runs every test of every file, one after the other, and reports it.

import { resolve } from 'node:path';
import { type TestCase, type TestResult, isAdapterTimeout } from '../../../../dsl/index.ts';
import {
  REPEATED_TIMEOUTS_MESSAGE,
  CONSECUTIVE_TIMEOUTS_MAX,
} from '../../../system/runs/execute.ts';
import {
  EXIT_STATUS,
  type ExitStatus,
  noTestsError,
  UsageError,
} from '../../../system/common/exit.ts';
import type { InputFile } from '../../../system/files/collect.ts';
import { yieldToEventLoop } from '../../../system/common/host.ts';
import { whileShowingProgress } from '../../../system/common/progress.ts';
import { grouped } from '../../../../sim/view/index.ts';
import { commandName, pickTargetOptions } from '../../../command-line/index.ts';
import { FailuresByCause } from '../causes/tests.ts';
import type { CommonCause } from '../report/common-cause.ts';
import { tooManyInconclusiveMessage } from '../report/inconclusive.ts';
import {
  unusedWaiverNotes,
  nonSuiteFileNotes,
  bundledKnownBugsNotes,
} from '../report/option-notes.ts';
import { failedOnlyByKnownBug, isFailure, type TestOutcome } from '../report/reporter.ts';
import { BugsBehind } from './behind.ts';
import { TestRunsInThreads } from './lookahead.ts';
import {
  isInSuite,
  suiteTopicAndFileOf,
  SuiteScore,
  withoutBuiltInOnlyLines,
} from '../suite/score.ts';
import { newFailuresOfKnownBugs } from '../session/listed-failures.ts';
import {
  hasErrors,
  testListLines,
  type FileLoadResult,
  type LoadedFile,
  loadFile,
  pickTests,
} from '../session/load.ts';
import type { RunOptions } from '../common/run-options.ts';
import { ResultTotals } from './tally.ts';
import { TestJudge } from './test-judge.ts';
import type { RunDependencies } from './tools.ts';
import { rewriteGolden, withNotRewrittenNote } from './update.ts';
import { atStage, CORE, nameOf } from '../../../../sim/index.ts';
import { stageAdvice } from '../report/suggested-stage.ts';

/**
 * The most rounds of running and rewriting for `--update`. Several are needed, because a failing
 * check ends the test before a later `show` prints its output.
 */
const EXPECTED_OUTPUT_UPDATE_ROUNDS_MAX = 100;

/** The result of running all files once. */
export interface RunFilesResult {
  readonly status: ExitStatus;
  /** The error in the command line, if any, such as a `FILE:LINE` at which there is no test. */
  readonly mistake: UsageError | undefined;
  /**
   * The absolute paths of the scenario files that were read, including those imported with `use`.
   */
  readonly used: readonly string[];
  /** The first test that did not pass, with its file. */
  readonly failed: FailedTest | undefined;
  /**
   * The test whose adapter calls `--calls-out` saves: the first test that did not pass, or else the
   * last test that ran.
   */
  readonly notable?: { readonly test: TestCase; readonly seed: string } | undefined;
}

/** A test that did not pass. */
export interface FailedTest {
  readonly file: InputFile;
  readonly text: string;
  /** The test's offset among the tests of the file. */
  readonly test: number;
  /** The command's seed for the failed run. A `seed` line in the test overrides it. */
  readonly seed: string;
}

/**
 * Runs the tests of the files. The reporter's `end` is always called, so its document is complete.
 */
export async function runFiles(
  files: readonly InputFile[],
  options: RunOptions,
  tools: RunDependencies,
): Promise<RunFilesResult> {
  return new TestSession(files, options, tools).go();
}

class TestSession {
  private readonly files: readonly InputFile[];
  private readonly options: RunOptions;
  private readonly tools: RunDependencies;
  private readonly tally: ResultTotals;
  private readonly judge: TestJudge;
  private readonly lookahead: TestRunsInThreads;
  private readonly behind: BugsBehind;
  /**
   * Files that were read early so that worker threads could run their tests, kept until their turn.
   */
  private readonly readAhead = new Map<InputFile, FileLoadResult>();
  /**
   * `early` has the tests that failed last time, which run before all others. `begun` has the files
   * that were loaded to find those tests; a file that cannot run maps to undefined.
   */
  private readonly begun = new Map<InputFile, LoadedFile | undefined>();
  private readonly early = new Set<TestCase>();
  private readonly score: SuiteScore;
  private readonly causes: FailuresByCause;
  private readonly used = new Set<string>();
  /** Tests that `--grep` did not match. */
  private readonly unmatchedByGrep: TestCase[] = [];
  /** Files on the `suite` command line that have no test of the suite. */
  private readonly leftOut = new Set<string>();
  /** The results of the tests that have failed. */
  private readonly failures: TestResult[] = [];
  /**
   * The number of consecutive tests, up to the latest, in which the implementation did not answer.
   */
  private unansweredInARow = 0;
  private notable: RunFilesResult['notable'];
  private failed: FailedTest | undefined;

  constructor(files: readonly InputFile[], options: RunOptions, tools: RunDependencies) {
    this.files = files;
    this.options = options;
    this.tools = tools;
    this.tally = new ResultTotals(tools.host);
    this.causes = new FailuresByCause(tools.engine);
    this.score = new SuiteScore(this.aboutAt(options.stage));
    this.lookahead = new TestRunsInThreads(options, tools, () => this.allTests());
    this.judge = new TestJudge(options, tools, this.tally, this.lookahead, files.length);
    this.behind = new BugsBehind(options, tools, (others, theirs) => {
      const alone = new TestRunsInThreads(others, theirs, () => this.allTests());
      const judge = new TestJudge(others, theirs, this.tally, alone, files.length);
      judge.hasFailed = true;
      return (test, loaded) => judge.run(test, loaded);
    });
  }

  async go(): Promise<RunFilesResult> {
    const { reporter, progress, known } = this.tools;
    const { seed, isDrawn = false, bug } = this.options;
    const { implementation } = this.tools.engine;
    reporter.begin({
      files: this.files.length,
      seed,
      drawn: isDrawn,
      implementation: implementation && this.aboutAt(this.options.stage),
      bug,
      service: this.tools.engine.service,
      stage: this.options.stage,
    });
    let mistake: UsageError | undefined;
    let commonCause: CommonCause | undefined;
    let status: ExitStatus = EXIT_STATUS.usage;
    try {
      await this.runAll().finally(() => this.reportLaterCauses());
      mistake = this.nothingRan() ?? (this.stopped ? undefined : this.score.onlyRandomTestsError());
      const state = () => ({ share: 1, facts: 'looking for a common cause of the failures' });
      const isSlow = implementation !== undefined && this.tally.failures > 0;
      commonCause = await (isSlow
        ? whileShowingProgress(progress, state, () => this.commonCause())
        : this.commonCause());
      if (mistake === undefined || this.tally.tests > 0) await this.finishKnownList();
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      mistake = error;
    } finally {
      await this.lookahead.close();
      this.behind.close();
      progress.hide();
      if (this.unansweredInARow >= CONSECUTIVE_TIMEOUTS_MAX)
        this.tools.host.err.write(`${REPEATED_TIMEOUTS_MESSAGE}\n`);
      const counts = this.tally.summary(this.files.length, this.interrupted);
      const suite = this.options.isSuite && this.score.summary();
      if (mistake === undefined) ({ status } = counts);
      if (status === EXIT_STATUS.ok && tooManyInconclusiveMessage(suite) !== undefined)
        status = EXIT_STATUS.failed;
      const runTwice = this.options.checkDeterminism ?? false;
      const { seeds } = this.options;
      const stage = this.tally.stage ?? this.options.stage;
      const staged = this.aboutAt(stage);
      const tested = pickTargetOptions(this.options);
      const tolerated = this.tally.toleratedOn(implementation);
      const hasRun = this.tally.tests > this.tally.verdicts.skipped;
      const mayBeListed = known === undefined && this.tally.failures > 0;
      const optionNotes = [
        ...(this.tally.tests > 0 ? nonSuiteFileNotes([...this.leftOut]) : []),
        ...(hasRun ? unusedWaiverNotes(this.options.waive ?? [], tolerated.waivers ?? []) : []),
        ...(mayBeListed
          ? bundledKnownBugsNotes(implementation && nameOf(implementation), this.tools.host.folder)
          : []),
      ];
      reporter.end({
        ...counts,
        stage,
        suggestedStage: stageAdvice(this.tally.suggestedStage, tested, this.tools.commandWith),
        rules: this.tally.rulesOn(staged),
        failOn: this.options.failOn ?? staged.failOn ?? 'convention',
        ...tolerated,
        ...(optionNotes.length > 0 && { optionNotes }),
        nextStep: this.tally.nextStepOn(staged),
        commonCause,
        knownFindings: known?.summary(this.tally.seen),
        ...(seeds && { seeds: { ...seeds, ...this.judge.swept } }),
        ...(suite && {
          suite: { ...suite, ...(this.options.coverage && { cases: this.tally.casesOn(staged) }) },
          inconclusive: this.tally.inconclusive,
          gaps: withoutBuiltInOnlyLines(counts.gaps),
        }),
        status,
        runTwice,
      });
    }
    return { status, mistake, used: [...this.used], failed: this.failed, notable: this.notable };
  }

  private async runAll(): Promise<void> {
    await this.runLastFailures();
    for (const file of this.files) {
      if (this.stopped && !this.begun.has(file)) {
        this.tally.filesNotReached += 1;
      } else {
        await this.runFile(file);
        this.judge.filesDone += 1;
      }
    }
  }

  /**
   * Runs the tests that failed last time, before all others. Does nothing with `--update`, which
   * runs each file as a whole.
   */
  private async runLastFailures(): Promise<void> {
    const { lastFailures } = this.tools;
    if (lastFailures === undefined || this.options.update) return;
    for (const file of this.files.filter(({ shown }) => lastFailures.hasFile(shown))) {
      const loaded = this.load(file);
      this.begun.set(file, loaded);
      if (loaded === undefined) continue;
      for (const test of this.testsOf(loaded)) if (lastFailures.has(test)) this.early.add(test);
    }
    for (const loaded of this.begun.values()) {
      if (loaded === undefined) continue;
      const tests = loaded.parsed.tests.filter((test) => this.early.has(test));
      await this.runTests(loaded, tests, (outcome, test) => this.take(outcome, test));
    }
    // `suite` prints nothing for a test that passes, so say how the last failures have ended.
    if (!this.options.isSuite || this.early.size === 0 || this.interrupted) return;
    const { passed } = this.tally.verdicts;
    this.tools.progress.hide();
    this.tools.host.err.write(
      `last failures: ${grouped(passed)} of ${grouped(this.early.size)} passed\n`,
    );
  }

  private take(outcome: TestOutcome, test: TestCase): void {
    this.tools.lastFailures?.note(test, outcome);
    if (this.judge.later?.hold(outcome, test) === true) this.count(outcome);
    else this.report(this.causes.add(outcome, test));
  }

  private async reportLaterCauses(): Promise<void> {
    const ran = this.tally.tests - this.tally.verdicts.skipped;
    for await (const [outcome, test] of this.judge.later?.explained(ran) ?? [])
      this.tools.reporter.tested(this.causes.add(outcome, test));
  }

  private aboutAt(stage: RunOptions['stage']) {
    return atStage(this.tools.engine.implementation ?? CORE.about, stage);
  }

  /**
   * Saves the list of known bugs for `--update-known`, and reports the list's scenarios that now
   * fail in an unlisted way.
   */
  private async finishKnownList(): Promise<void> {
    const { known, engine, host } = this.tools;
    const { updateKnown, isSuite, topics, grep } = this.options;
    if (known === undefined) return;
    if (updateKnown && !this.interrupted) known.save(topics?.length === 0 && grep === undefined);
    if (this.stopped) return;
    if (isSuite) await known.verify(host.interrupted);
    const tools = { known, engine, host, tested: this.options };
    for (const outcome of await newFailuresOfKnownBugs(tools, this.failures)) this.report(outcome);
  }

  private async commonCause(): Promise<CommonCause | undefined> {
    const { raft, commandWith, host } = this.tools;
    // For a server, one failure is enough reason to look for a mistake in its adapter, so the
    // search for a common cause also runs after `--bail` has stopped the tests.
    const isOver = raft?.about.server
      ? this.interrupted || this.unansweredInARow > 0
      : this.stopped;
    if (commandWith === undefined || isOver) return undefined;
    const total = this.tally.tests - this.tally.verdicts.skipped;
    const [tested, signal] = [pickTargetOptions(this.options), host.interrupted];
    return this.causes.commonCause(this.judge.settings, {
      searches: this.tools.engine.searchesCause,
      total,
      unit: 'test',
      appliedWrite: this.tally.appliedWrite,
      raft,
      tested,
      commandWith,
      signal,
    });
  }

  private get interrupted(): boolean {
    return this.tools.host.interrupted.aborted;
  }

  private get stopped(): boolean {
    const { bail, replOnFailure } = this.options;
    if (this.unansweredInARow >= CONSECUTIVE_TIMEOUTS_MAX) return true;
    return this.interrupted || ((bail ?? replOnFailure ?? false) && this.tally.failures > 0);
  }

  /**
   * Yields, file by file, the tests that worker threads may run in advance. It starts at the
   * current file, and leaves out the last failures, which have already run. A file with errors is
   * skipped here, and reported when its turn comes.
   */
  private async *allTests(): AsyncGenerator<TestCase[]> {
    const { engine, host } = this.tools;
    const isDue = (test: TestCase): boolean =>
      !this.early.has(test) && (!this.options.isSuite || isInSuite(test));
    for (const file of this.files.slice(this.judge.filesDone)) {
      if (this.interrupted) break;
      const begun = this.begun.get(file);
      const read = begun
        ? { ok: true as const, loaded: begun }
        : loadFile(engine, file, host.folder);
      this.readAhead.set(file, read);
      try {
        if (read.ok && !hasErrors(read.loaded.parsed))
          yield pickTests(read.loaded, this.options.grep).filter(isDue);
      } catch (error) {
        if (!(error instanceof UsageError)) throw error;
      }
      await yieldToEventLoop();
    }
  }

  private async runFile(file: InputFile): Promise<void> {
    const loaded = this.begun.has(file) ? this.begun.get(file) : this.load(file);
    if (loaded === undefined) return;
    if (this.options.update) return this.updateFile(loaded);
    const tests = this.testsOf(loaded).filter((test) => !this.early.has(test));
    await this.runTests(loaded, tests, (outcome, test) => this.take(outcome, test));
  }

  /** Reads a file, and reports it if it cannot be run. */
  private load(file: InputFile): LoadedFile | undefined {
    const { engine, host, reporter, progress } = this.tools;
    const read = this.readAhead.get(file) ?? loadFile(engine, file, host.folder);
    this.readAhead.delete(file);
    if (!read.ok) {
      this.tally.badFiles += 1;
      progress.hide();
      reporter.unreadable(file.shown, read.problem);
      return undefined;
    }
    const { parsed, refusals } = read.loaded;
    for (const path of parsed.sources.keys()) this.used.add(resolve(host.folder, path));
    if (parsed.diagnostics.length > 0 || refusals.length > 0) {
      progress.hide();
      reporter.diagnosed(parsed, refusals);
    }
    if (!hasErrors(parsed)) return read.loaded;
    this.tally.badFiles += 1;
    return undefined;
  }

  private testsOf(loaded: LoadedFile): TestCase[] {
    const { grep, isSuite, topics = [] } = this.options;
    const isOffered = (test: TestCase): boolean => !isSuite || isInSuite(test);
    const picked = pickTests(loaded, grep);
    const tests = picked.filter(isOffered);
    if (tests.length === 0 && picked.length > 0) {
      const { scenario } = suiteTopicAndFileOf(picked[0], this.tools.host.folder);
      for (const named of topics) if (named.split(':')[0] === scenario) this.leftOut.add(named);
    }
    if (tests.length === 0) this.unmatchedByGrep.push(...loaded.parsed.tests.filter(isOffered));
    return tests;
  }

  private async runTests(
    loaded: LoadedFile,
    tests: readonly TestCase[],
    done: (outcome: TestOutcome, test: TestCase) => void,
  ): Promise<void> {
    const { isSuite } = this.options;
    for (const picked of tests) {
      if (this.stopped) this.tally.notRun += 1;
      else {
        const test = await this.prepared(picked);
        const outcome = await this.behind.deepest(await this.judge.run(test, loaded), test, loaded);
        const { file, parsed } = loaded;
        const { seed, skipped } = outcome.result;
        if (skipped === undefined) {
          this.unansweredInARow = isAdapterTimeout(outcome.result) ? this.unansweredInARow + 1 : 0;
          if (this.failed === undefined) this.notable = { test, seed };
        }
        if (isFailure(outcome))
          this.failed ??= {
            file,
            text: parsed.text,
            test: test.index,
            seed: this.judge.settings.seed,
          };
        let { replay } = outcome;
        try {
          if (!failedOnlyByKnownBug(outcome))
            replay = (await this.tools.keepPage?.({ ...outcome, test })) ?? replay;
        } finally {
          const suite = isSuite && suiteTopicAndFileOf(test, this.tools.host.folder);
          if (suite !== undefined) this.score.count(test, suite, outcome);
          done({ ...outcome, replay, suite }, test);
        }
      }
    }
  }

  private async prepared(test: TestCase): Promise<TestCase> {
    const { known, host } = this.tools;
    await known?.verifyTest(test, host.interrupted);
    if (!this.options.isSuite) return test;
    return known?.inSuite(test) ?? { ...test, suite: { knownLines: [] } };
  }

  private report(outcome: TestOutcome): void {
    this.tools.progress.hide();
    this.count(outcome);
    this.tools.reporter.tested(outcome);
  }

  private count(outcome: TestOutcome): void {
    if (this.options.seeds === undefined) this.tally.countRun(outcome);
    this.tally.count(outcome);
    if (this.tools.known !== undefined && isFailure(outcome)) this.failures.push(outcome.result);
  }

  /**
   * For `--update`: runs a file and rewrites the expected output of its `show` statements until it
   * matches. Then reports the file's tests.
   */
  private async updateFile(first: LoadedFile): Promise<void> {
    let loaded = first;
    for (let round = 1; ; round += 1) {
      const outcomes: TestOutcome[] = [];
      await this.runTests(loaded, this.testsOf(loaded), (outcome) => outcomes.push(outcome));
      const updates = outcomes.flatMap(({ result }) => result.golden);
      const finished =
        updates.length === 0 || round === EXPECTED_OUTPUT_UPDATE_ROUNDS_MAX || this.interrupted;
      if (finished) {
        for (const outcome of outcomes) this.report(withNotRewrittenNote(outcome));
        return;
      }
      for (const file of rewriteGolden(loaded, updates, this.tools.host.folder))
        this.tally.updated.add(file);
      const again = this.load(loaded.file);
      if (again === undefined) return;
      loaded = again;
    }
  }

  /** A usage error if no test ran, or if all tests were skipped. */
  private nothingRan(): UsageError | undefined {
    const { tests, verdicts } = this.tally;
    if (tests > 0 && verdicts.skipped === tests) {
      const all = tests === 1 ? 'the only test was' : `all ${grouped(tests)} tests were`;
      return new UsageError(`${all} skipped, so nothing was tested`, 'the report says why');
    }
    if (tests > 0 || this.tally.badFiles > 0 || this.interrupted) return undefined;
    if (this.unmatchedByGrep.length > 0) {
      const mistake = `no test's name contains ${JSON.stringify(this.options.grep)}`;
      return new UsageError(mistake, 'the tests are:', ...testListLines(this.unmatchedByGrep));
    }
    if (this.options.isSuite) {
      const hint = `name other topics, or run these with ${commandName()} run`;
      return new UsageError('these scenarios are only for the built-in Raft', hint);
    }
    return noTestsError(this.files.map(({ shown }) => shown));
  }
}
