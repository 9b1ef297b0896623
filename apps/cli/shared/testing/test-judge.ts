// Runs one test of `run` or `suite` with each of its seeds, has each run judged, and shows the progress.

import {
  dependsOnSuiteLeniency,
  finished,
  linesInBoth,
  type TestCase,
  type TestResult,
  type UntestedLine,
  isAdapterTimeout,
  type VerdictSteps,
} from '../../../../dsl/index.ts';
import { counted, grouped, printable } from '../../../../sim/view/index.ts';
import { replayOf } from '../../../command-line/index.ts';
import { type JudgedTest, judgeRun } from '../../../engine/verdict.ts';
import { engineOptionsForThreads, type RunSettings } from '../../../system/runs/engine.ts';
import {
  executeTest,
  withFailureCause,
  type RunListener,
  runToEnd,
} from '../../../system/runs/execute.ts';
import { UsageError } from '../../../system/common/exit.ts';
import { internalErrorResult } from '../common/mistakes.ts';
import { failureGroupKeyOf } from '../causes/tests.ts';
import { findCauseWithAnnouncement, reportsBeforeCauseSearch } from '../report/announce.ts';
import { failedOnlyByKnownBug, type TestOutcome } from '../report/reporter.ts';
import { explainsOnlyFirstFailure, withConformanceFailureReason } from '../suite/first-failure.ts';
import type { TestRunsInThreads } from './lookahead.ts';
import { suiteTopicAndFileOf } from '../suite/score.ts';
import { checkDeterminism } from '../session/determinism.ts';
import { defersCauseSearches, DeferredCauseSearches } from './later-causes.ts';
import type { LoadedFile } from '../session/load.ts';
import { printsText, type RunOptions, type SeedRange } from '../common/run-options.ts';
import { runSeedRange } from './sweep.ts';
import type { ResultTotals } from './tally.ts';
import type { RunDependencies } from './tools.ts';
import { TraceDispatcher } from './tracing.ts';

const PROGRESS_INTERVAL_MS = 1_000;

export class TestJudge {
  /** The settings for runs. With `--seeds`, the seed changes from run to run. */
  settings: RunSettings;
  /**
   * With `--seeds`: the number of runs so far, and the number of tests that ran only once
   * (`pinned`) because they have a `seed` line.
   */
  readonly swept = { runs: 0, pinned: 0 };
  /** With `--watch`: the failures whose cause is searched for after the last test. */
  readonly later: DeferredCauseSearches | undefined;
  /** The number of finished files, for the progress bar. */
  filesDone = 0;
  /** On a server, only the first failure gets the whole report. */
  hasFailed = false;
  private readonly files: number;
  private readonly options: RunOptions;
  private readonly tools: RunDependencies;
  private readonly tally: ResultTotals;
  private readonly lookahead: TestRunsInThreads;

  constructor(
    options: RunOptions,
    tools: RunDependencies,
    tally: ResultTotals,
    lookahead: TestRunsInThreads,
    files: number,
  ) {
    this.lookahead = lookahead;
    this.options = options;
    this.tools = tools;
    this.tally = tally;
    this.files = files;
    this.later = defersCauseSearches(options)
      ? new DeferredCauseSearches(tools, reportsBeforeCauseSearch(options))
      : undefined;
    const { seed, trace, traceForm, traceOut, request } = options;
    const isTraced = [trace, traceForm, traceOut, request].some((option) => option !== undefined);
    const tested = {
      ...engineOptionsForThreads(options, tools.host.folder),
      patterns: tools.known?.patterns,
    };
    const { debugger: runsOnce, isSuite: staysInModel } = options;
    const coverage = options.isSuite === true && options.coverage === true;
    this.settings = { seed, trace: isTraced, runsOnce, staysInModel, coverage, tested };
  }

  /** Runs a test with every seed that was asked for. */
  run(test: TestCase, loaded: LoadedFile): Promise<TestOutcome> {
    const { seeds, strict } = this.options;
    if (seeds !== undefined) return this.runSeeds(test, loaded, seeds);
    return this.runTest(test, loaded, () => ({ strict: strict ? loaded.parsed.tests : undefined }));
  }

  /** A line or a skip fails the test only after the last seed, because another seed may test it. */
  private async runSeeds(
    test: TestCase,
    loaded: LoadedFile,
    seeds: SeedRange,
  ): Promise<TestOutcome> {
    const { engine, host, progress, shrink } = this.tools;
    /** The lines that have tested nothing with any seed so far. */
    let untested: readonly UntestedLine[] | undefined;
    const narrow = (lines: readonly UntestedLine[]): [] => {
      untested = linesInBoth(lines, untested ?? lines);
      return [];
    };
    const runWith = async (seed: number): Promise<TestOutcome> => {
      this.settings = { ...this.settings, seed: String(seed) };
      const outcome = await this.runTest(test, loaded, ({ skipped, lineNotes }) => ({
        keepsSkip: true,
        untested: skipped !== undefined || untested?.length === 0 ? 'off' : narrow,
        // The reruns of `--strict` try other seeds themselves. So they are needed only for the first
        // seed, or for a run with a note about a line that tests less than it seems to.
        strict:
          this.options.strict && (seed === seeds.first || lineNotes)
            ? loaded.parsed.tests
            : undefined,
      }));
      this.tally.countRun(outcome);
      if (outcome.result.skipped !== undefined) return outcome;
      if (outcome.result.failure !== undefined) untested = [];
      this.swept.runs += 1;
      if (test.seed !== null) this.swept.pinned += 1;
      return outcome;
    };
    const outcome = await (test.seed === null
      ? runSeedRange(seeds, runWith)
      : runWith(seeds.first));
    const { failure, seed, verdict } = outcome.result;
    if (failure === undefined) {
      const lines = verdict === 'passed' ? (untested ?? []) : [];
      // Those lines replace the notes of the seeds.
      const ran = {
        ...outcome.result,
        untested: [],
        ...(outcome.seeds && lines.length > 0 && { notes: [] }),
      };
      const { result } = finished(engine.runner.verdict(test, ran, { untested: () => lines }));
      const swept = outcome.seeds && lines.length > 0 && { seeds: { ...outcome.seeds, passed: 0 } };
      return { ...outcome, result, ...swept };
    }
    if (test.seed !== null || failure.noteKind !== undefined || host.interrupted.aborted)
      return outcome;
    if (failedOnlyByKnownBug(outcome) || isAdapterTimeout(outcome.result)) return outcome;
    // Do not shrink a run that relied on the suite's leniency. The saved scenario would run outside
    // the suite, and fail at an earlier line.
    if (dependsOnSuiteLeniency(outcome.result)) return outcome;
    progress.hide();
    return { ...outcome, shrunk: await shrink?.({ ...test, suite: undefined }, seed) };
  }

  private async runTest(
    test: TestCase,
    { parsed }: LoadedFile,
    stepsFor: (ran: TestResult) => Omit<VerdictSteps, 'cause'>,
  ): Promise<TestOutcome> {
    const { engine, host, secondRun, known, reporter, traceFile, progress } = this.tools;
    const { settings } = this;
    const signal = host.interrupted;
    const tracing = new TraceDispatcher(test, this.options, reporter, traceFile);
    let judged: JudgedTest;
    let difference: TestOutcome['difference'];
    let turn: TestOutcome['turn'];
    const outcomeOf = ({ result, isStrict, known: match }: JudgedTest): TestOutcome => ({
      result,
      replay: {
        ...replayOf(result, test, parsed.tests, this.options),
        ...(isStrict && { isStrict }),
        ...(dependsOnSuiteLeniency(result) && {
          suite: suiteTopicAndFileOf(test, host.folder).scenario,
        }),
      },
      sources: parsed.sources,
      path: tracing.path,
      difference,
      turn,
      known: match,
    });
    try {
      const ran = await this.execute(test, this.listenerOf(test, tracing));
      if (this.options.checkDeterminism && ran.verdict !== 'interrupted')
        difference = await checkDeterminism(test, ran, { engine, secondRun, settings, signal });
      const rerunning = (): string => `${printable(test.name)}, leaving out lines`;
      judged = await judgeRun({ ...engine, known }, test, ran, {
        ...stepsFor(ran),
        signal,
        strictAhead: (result) => this.lookahead.examinedOf(result),
        cause: 'later',
        progress:
          this.options.strict && (() => progress.update(this.filesDone / this.files, rerunning)),
      });
      if (judged.awaitsCause) {
        let { result } = judged;
        turn = this.nextTurn();
        if (turn === 'first')
          result = await withConformanceFailureReason(result, this.options, this.tools);
        if (turn !== 'later') {
          this.reportFailure(outcomeOf({ ...judged, result }), test);
          judged = { ...judged, result: await this.withCause(test, result, turn === 'first') };
        }
      }
    } catch (error) {
      // A usage error, such as a report that cannot be written, is not an internal error.
      if (error instanceof UsageError) throw error;
      const result = internalErrorResult(test, settings.seed, error, host);
      judged = { result, known: known?.match(result, test) };
    }
    const outcome = outcomeOf(judged);
    tracing.end(outcome.result, outcome.replay, engine);
    return outcome;
  }

  /** Reports a failure before the search for its cause, unless an option makes the report wait. */
  private reportFailure(outcome: TestOutcome, test: TestCase): void {
    const { engine, host, progress, reporter } = this.tools;
    if (!reportsBeforeCauseSearch(this.options)) return;
    progress.hide();
    reporter.failing?.({
      ...outcome,
      group: failureGroupKeyOf(outcome, engine.implementation !== undefined),
      suite: this.options.isSuite && suiteTopicAndFileOf(test, host.folder),
    });
  }

  private nextTurn(): TestOutcome['turn'] {
    if (!explainsOnlyFirstFailure(this.options, this.tools.engine.implementation)) return undefined;
    const turn = this.hasFailed ? 'later' : 'first';
    this.hasFailed = true;
    return turn;
  }

  /**
   * Runs a test. With `--known`, repeats it until the set of known bugs that apply stops changing.
   */
  private async execute(test: TestCase, listener: RunListener): Promise<TestResult> {
    const { engine, host, known } = this.tools;
    const { settings } = this;
    const signal = host.interrupted;
    // With a list of known bugs, a failure is not announced early, because it may turn out to be
    // known.
    const failed = (result: TestResult): void => {
      if (known === undefined) this.later?.announce(test, result);
    };
    const run = async (): Promise<TestResult> => {
      // A worker thread reports nothing until its test has ended, so a timer updates the progress
      // bar.
      const timer = setInterval(() => listener.progress?.(0), PROGRESS_INTERVAL_MS);
      const result = await this.lookahead
        .resultOf(test, settings.seed)
        .finally(() => clearInterval(timer));
      if (result === undefined)
        return executeTest(engine, test, settings, signal, { ...listener, failed });
      listener.progress?.(result.ticks);
      return result;
    };
    if (known === undefined) return run();
    if (this.options.updateKnown) {
      let result;
      // With `--update-known`, each new violation is added to the known bugs. The next run then
      // continues past it, and may find more.
      do result = await run();
      while (known.add(test, result));
      known.prune(test, result);
      return result;
    }
    if (!settings.trace) return known.settled(run, signal);
    // A printed trace cannot be taken back, so first find out in untraced runs which known bugs
    // apply.
    const start = () => engine.runner.start(test, { ...settings, trace: false });
    await known.settled(() => runToEnd(start(), signal, {}), signal);
    return run();
  }

  /**
   * Adds the cause to a failed result. The suite may have hundreds of failures, so it counts them
   * in the progress line instead of announcing each search.
   */
  private async withCause(
    test: TestCase,
    result: TestResult,
    isFirst: boolean,
  ): Promise<TestResult> {
    if (this.later !== undefined && !isFirst) return this.later.defer(test, result);
    const { engine, host, progress } = this.tools;
    const { isSuite } = this.options;
    const isAnnounced = !isSuite || (isFirst && this.later === undefined);
    if (isAnnounced && printsText(this.options)) {
      const isReported = reportsBeforeCauseSearch(this.options);
      return findCauseWithAnnouncement(engine, test, result, { host, progress, isReported });
    }
    return (
      this.lookahead.examinedOf(result) ??
      withFailureCause(engine, test, result, host.interrupted, progress)
    );
  }

  /**
   * The listener for a running test: it forwards events if a trace is wanted, or else shows
   * progress.
   */
  private listenerOf(test: TestCase, tracing: TraceDispatcher): RunListener {
    const { host, progress } = this.tools;
    const { seeds } = this.options;
    if (seeds !== undefined && test.seed === null) {
      const [done, all] = [Number(this.settings.seed) - seeds.first, seeds.last - seeds.first + 1];
      const facts = (): string =>
        `${grouped(done)} of ${counted(all, 'seed')}, ${printable(test.name)}`;
      return { progress: () => progress.update(done / all, facts) };
    }
    if (!this.settings.trace) {
      const files = counted(this.files, 'file');
      return {
        progress: (ticks) =>
          progress.update(this.filesDone / this.files, () => {
            const { failures } = this.tally;
            const failed = failures === 0 ? '' : `${grouped(failures)} failed, `;
            const time = ticks === 0 ? '' : `, ${counted(ticks, 'tick')}`;
            return `${this.filesDone} of ${files}, ${failed}${printable(test.name)}${time}`;
          }),
      };
    }
    return tracing.listener(host);
  }
}
