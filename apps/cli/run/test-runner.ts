// One test of `run` or `suite`, from its first run to its outcome: with its seeds, known bugs, reruns and cause.

import { resolve } from 'node:path';
import { dependsOnSuiteLeniency, type TestCase, type TestResult } from '../../../dsl/index.ts';
import { counted, grouped, printable, replayOf } from '../../../sim/view/index.ts';
import type { RunSettings } from '../../system/engine-loader.ts';
import {
  executeTest,
  explainTest,
  isSilent,
  type RunListener,
  runToEnd,
} from '../../system/execute.ts';
import { UsageError } from '../../system/exit.ts';
import { internalMistake } from '../mistakes.ts';
import { groupOf } from '../causes/tests.ts';
import { announceAndExplain, reportsBeforeSearch } from '../report/announce.ts';
import { isAccepted, type TestOutcome } from '../report/reporter.ts';
import { explainsOnlyFirst, withMismatch } from '../suite/first-failure.ts';
import type { Lookahead } from '../suite/lookahead.ts';
import { placeOf } from '../suite/score.ts';
import { searchedFor } from '../suite/test-task.ts';
import { checkDeterminism } from './determinism.ts';
import { hasLaterCauses, LaterCauses } from './later-causes.ts';
import type { LoadedFile } from './load.ts';
import type { RunOptions } from './options.ts';
import { finishReruns } from './strict.ts';
import { sweep } from './sweep.ts';
import type { Tally } from './tally.ts';
import type { RunTools } from './tools.ts';
import { Tracing } from './tracing.ts';

const WAITING_MS = 1_000;

export class TestRunner {
  /** With the seed of the last run. */
  settings: RunSettings;
  /** With `--seeds`: all runs so far, and the tests that ran once. */
  readonly swept = { runs: 0, pinned: 0 };
  /** With `--watch`: the failures whose cause is searched for after the last test. */
  readonly later: LaterCauses | undefined;
  /** For the progress bar. */
  filesDone = 0;
  private hasFailed = false;
  private readonly files: number;
  private readonly options: RunOptions;
  private readonly tools: RunTools;
  private readonly tally: Tally;
  private readonly lookahead: Lookahead;

  constructor(
    options: RunOptions,
    tools: RunTools,
    tally: Tally,
    lookahead: Lookahead,
    files: number,
  ) {
    this.lookahead = lookahead;
    this.options = options;
    this.tools = tools;
    this.tally = tally;
    this.files = files;
    this.later = hasLaterCauses(options)
      ? new LaterCauses(tools, reportsBeforeSearch(options))
      : undefined;
    const { seed, trace, traceForm, traceOut, request, bug, adapter, adapterTimeout } = options;
    const isTraced = [trace, traceForm, traceOut, request].some((option) => option !== undefined);
    const folder = bug && resolve(tools.host.folder, bug);
    const tested = {
      patterns: tools.known?.patterns,
      cause: false,
      bug: folder,
      adapter,
      adapterTimeout,
      edition: options.edition,
      projectEdition: options.projectEdition,
      failOn: options.failOn,
      waive: options.waive,
      stage: options.stage,
    };
    const { debugger: runsOnce, isSuite: staysInModel } = options;
    const coverage = options.isSuite === true && options.coverage === true;
    this.settings = { seed, trace: isTraced, runsOnce, staysInModel, coverage, tested };
  }

  /** Runs a test with every seed that was asked for. */
  async run(test: TestCase, loaded: LoadedFile): Promise<TestOutcome> {
    const { seeds } = this.options;
    const { progress, shrink } = this.tools;
    const { tests } = loaded.parsed;
    if (seeds === undefined) return this.strictly(await this.runTest(test, loaded), test, tests);
    const runWith = async (seed: number): Promise<TestOutcome> => {
      this.settings = { ...this.settings, seed: String(seed) };
      const outcome = await this.runTest(test, loaded);
      this.tally.countRun(outcome);
      if (outcome.result.skipped !== undefined) return outcome;
      this.swept.runs += 1;
      if (test.seed !== null) this.swept.pinned += 1;
      // The reruns try other seeds themselves, so once is enough.
      const isExamined = seed === seeds.first || outcome.result.doubts !== undefined;
      return isExamined ? this.strictly(outcome, test, tests) : outcome;
    };
    if (test.seed !== null) return runWith(seeds.first);
    const outcome = await sweep(seeds, runWith);
    const { failure, seed } = outcome.result;
    if (failure === undefined || failure.doubt !== undefined || this.tools.host.interrupted.aborted)
      return outcome;
    if (isAccepted(outcome) || isSilent(outcome.result)) return outcome;
    // A saved scenario would stop at an earlier line.
    if (dependsOnSuiteLeniency(outcome.result)) return outcome;
    progress.hide();
    return { ...outcome, shrunk: await shrink?.({ ...test, suite: undefined }, seed) };
  }

  private async runTest(test: TestCase, { parsed }: LoadedFile): Promise<TestOutcome> {
    const { engine, host, secondRun, known } = this.tools;
    const signal = host.interrupted;
    const { reporter, traceFile } = this.tools;
    const tracing = new Tracing(test, this.options, reporter, traceFile);
    let result: TestResult;
    let difference: TestOutcome['difference'];
    let turn: TestOutcome['turn'];
    const outcomeOf = (ended: TestResult): TestOutcome => ({
      result: ended,
      replay: {
        ...replayOf(ended, test, parsed.tests, this.options),
        ...(dependsOnSuiteLeniency(ended) && { suite: placeOf(test, host.folder).scenario }),
      },
      sources: parsed.sources,
      path: tracing.path,
      difference,
      turn,
      known: known?.match(ended, test),
    });
    try {
      result = await this.execute(test, this.listenerOf(test, tracing));
      if (this.options.checkDeterminism && result.verdict !== 'interrupted') {
        const check = { engine, secondRun, settings: this.settings, signal };
        difference = await checkDeterminism(test, result, check);
      }
      result = (await known?.noted(test, result, signal)) ?? result;
      if (known?.match(result, test).isAccepted !== true) {
        turn = this.turnOf(result);
        if (turn === 'first') result = await withMismatch(result, this.options, this.tools);
        if (turn !== 'later') {
          this.reportFailure(outcomeOf(result), test);
          result = await this.explained(test, result, turn === 'first');
        }
      }
    } catch (error) {
      // A report that cannot be written is no mistake of ours.
      if (error instanceof UsageError) throw error;
      result = internalMistake(test, this.settings.seed, error, host);
    }
    const outcome = outcomeOf(result);
    tracing.end(result, outcome.replay, engine);
    return outcome;
  }

  /**
   * Reports a failure before the search for its cause, unless the report needs more than the run.
   */
  private reportFailure(outcome: TestOutcome, test: TestCase): void {
    const { engine, host, progress, reporter } = this.tools;
    if (outcome.result.failure === undefined || !reportsBeforeSearch(this.options)) return;
    progress.hide();
    reporter.failing?.({
      ...outcome,
      group: groupOf(outcome, engine.implementation !== undefined),
      suite: this.options.isSuite && placeOf(test, host.folder),
    });
  }

  private turnOf({ failure }: TestResult): TestOutcome['turn'] {
    if (failure === undefined || !explainsOnlyFirst(this.options, this.tools.engine.implementation))
      return undefined;
    const turn = this.hasFailed ? 'later' : 'first';
    this.hasFailed = true;
    return turn;
  }

  /** Runs a test, and again if that changes which known bugs count. */
  private async execute(test: TestCase, listener: RunListener): Promise<TestResult> {
    const { engine, host, known } = this.tools;
    const { settings } = this;
    const signal = host.interrupted;
    // With a list of known bugs, a failure is not announced early, because the list may yet accept
    // it.
    const failed = (result: TestResult): void => {
      if (known === undefined) this.later?.announce(test, result);
    };
    const run = async (): Promise<TestResult> => {
      // A thread gives no news until its test has ended.
      const timer = setInterval(() => listener.progress?.(0), WAITING_MS);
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
      // Once a rule is known, the run goes further, and may find more.
      do result = await run();
      while (known.add(test, result));
      known.prune(test, result);
      return result;
    }
    if (!settings.trace) return known.settled(run, signal);
    // A trace cannot be taken back.
    const start = () => engine.start(test, { ...settings, trace: false });
    await known.settled(() => runToEnd(start(), signal, {}), signal);
    return run();
  }

  /** A failure with its cause. The suite may have hundreds, which its progress line counts instead of naming them. */
  private async explained(
    test: TestCase,
    result: TestResult,
    isFirst: boolean,
  ): Promise<TestResult> {
    if (result.failure === undefined) return result;
    if (this.later !== undefined && !isFirst) return this.later.defer(test, result);
    const { engine, host, progress } = this.tools;
    const { isSuite, json, output, reporter = json ? 'json' : 'text' } = this.options;
    const searched = searchedFor(test, result);
    const isAnnounced = !isSuite || (isFirst && this.later === undefined);
    if (isAnnounced && (reporter === 'text' || output !== undefined)) {
      const isReported = reportsBeforeSearch(this.options);
      return announceAndExplain(engine, searched, result, { host, progress, isReported });
    }
    return (
      this.lookahead.examinedOf(result) ??
      explainTest(engine, searched, result, host.interrupted, progress)
    );
  }

  /** With `--strict`, examines a pass. */
  private async strictly(
    outcome: TestOutcome,
    test: TestCase,
    all: readonly TestCase[],
  ): Promise<TestOutcome> {
    const { result, replay } = outcome;
    if (!this.options.strict || result.verdict !== 'passed') return outcome;
    const { engine, host, progress } = this.tools;
    const show = (): void =>
      progress.update(
        this.filesDone / this.files,
        () => `${printable(test.name)}, leaving out lines`,
      );
    const strict =
      this.lookahead.examinedOf(result) ??
      (await finishReruns(engine.strictResult(test, all, result), host.interrupted, show));
    return {
      ...outcome,
      result: strict ?? { ...result, verdict: 'interrupted' },
      replay: { ...replay, isStrict: true },
    };
  }

  /** Hears the events of a running test if they are wanted, and otherwise how far it is. */
  private listenerOf(test: TestCase, tracing: Tracing): RunListener {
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
