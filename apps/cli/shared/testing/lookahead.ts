// The source of `run` and `suite`: each test of the files, with each seed. With `--jobs`, the pool runs
// upcoming tests on threads. The main thread uses such a result only if the known bugs for that test
// have not changed since, and otherwise runs the test itself. So neither the number of jobs nor a
// failed thread affects the report or the list of known bugs.

import { availableParallelism } from 'node:os';
import type { TestCase, TestResult } from '../../../../dsl/index.ts';
import { knownBugsApplyingTo } from '../../../engine/load.ts';
import { engineOptionsForThreads } from '../../../system/runs/engine.ts';
import { type AttemptAnswer, type AttemptOptions, attemptOn } from '../session/attempt.ts';
import { RunPool } from '../session/pool.ts';
import type { Workers } from '../session/workers.ts';
import { defersCauseSearches } from './later-causes.ts';
import type { RunOptions } from '../common/run-options.ts';
import type { RunDependencies } from './tools.ts';
import { wasSkippedBeforeStart } from './sweep.ts';
import { awaitThreadAnswer } from '../session/answer.ts';
import { explainsOnlyFirstFailure } from '../suite/first-failure.ts';
import { KnownBugRunsInThreads } from './list-ahead.ts';

/**
 * Without `--jobs`, threads start only after this delay, because each has to compile the simulator
 * again and start its own adapter.
 */
const THREAD_START_DELAY_MS = { library: 500, builtIn: 5_000 };
/**
 * The most finished results per thread that may wait while an earlier, slow test is still running.
 */
const WAITING_RESULTS_MAX = 64;

/**
 * Identifies a run by the offset of its test, and the offset of its seed in the `--seeds` range.
 */
interface RunPosition {
  readonly test: number;
  readonly round: number;
}

/** A test as the command runs it, and how. */
interface PlannedRun {
  readonly test: TestCase;
  readonly options: AttemptOptions;
}

interface RequestedRun extends RunPosition {
  readonly planned: PlannedRun;
  readonly inputs: string;
}

export class TestRunsInThreads {
  private readonly options: RunOptions;
  private readonly tools: RunDependencies;
  private readonly jobs: number;
  private readonly startsAt: number;
  private readonly allTests: () => AsyncIterable<readonly TestCase[]>;
  private readonly examined = new WeakMap<TestResult, TestResult>();
  private readonly tests: TestCase[] = [];
  private workers: Workers | undefined;
  /** An answer is undefined if its thread failed or was stopped. */
  private pool: RunPool<RequestedRun, AttemptAnswer | undefined> | undefined;
  private next: RunPosition = { test: 0, round: 0 };
  /** Runs the scenarios of known bugs in advance. Undefined until all tests are read. */
  private list: KnownBugRunsInThreads | undefined;

  constructor(
    options: RunOptions,
    tools: RunDependencies,
    allTests: TestRunsInThreads['allTests'],
  ) {
    this.options = options;
    this.tools = tools;
    this.allTests = allTests;
    this.jobs = threadCountFor(options);
    const isLong = options.adapter !== undefined || options.seeds !== undefined;
    const delay =
      options.jobs !== undefined ? 0 : THREAD_START_DELAY_MS[isLong ? 'library' : 'builtIn'];
    this.startsAt = tools.host.now() + delay;
  }

  /**
   * The result that a thread computed for a run, or undefined if the caller must run the test
   * itself. Call it in the order of tests and seeds.
   */
  async resultOf(test: TestCase, seed: string): Promise<TestResult | undefined> {
    const { host } = this.tools;
    const { interrupted } = host;
    if (this.jobs === 1 || host.now() < this.startsAt || interrupted.aborted) return undefined;
    if (this.workers === undefined) await this.start(test, seed);
    const asked = this.advanceTo(test, seed);
    if (asked === undefined) return undefined;
    const { inputs, round } = asked.order;
    if (inputs !== runInputsKey(this.orderOf(test, round))) return undefined;
    const answer = await awaitThreadAnswer(asked.answer, interrupted);
    if (answer === undefined) return undefined;
    if (answer.examined !== undefined) this.examined.set(answer.result, answer.examined);
    return answer.result;
  }

  /**
   * Given a result from `resultOf`, returns the version to which the worker thread added the
   * failure's cause or the outcome of the `--strict` reruns. Returns undefined if the thread added
   * neither.
   */
  examinedOf(result: TestResult): TestResult | undefined {
    return this.examined.get(result);
  }

  async close(): Promise<void> {
    this.pool?.close();
    this.workers?.stop();
    await this.workers?.[Symbol.asyncDispose]();
  }

  /**
   * Drops the requests for runs before the given test and seed, and sends more upcoming runs to the
   * worker threads. Returns the request for the given run, if there is one.
   */
  private advanceTo(test: TestCase, seed: string) {
    const place = {
      test: this.tests.findIndex(({ file, index }) => file === test.file && index === test.index),
      round: this.options.seeds === undefined ? 0 : Number(seed) - this.options.seeds.first,
    };
    if (place.test < 0) return undefined;
    if (compareRunPositions(this.next, place) < 0) this.next = place;
    const first = this.pool?.skip((one) => compareRunPositions(one, place) < 0);
    return first && compareRunPositions(first.order, place) === 0 ? first : undefined;
  }

  /**
   * Starts the worker threads. They begin with the given test and seed while the main thread reads
   * the later files.
   */
  private async start(test: TestCase, seed: string): Promise<void> {
    const { THREADED_SETUP } = await import('../session/workers.ts');
    const { host, known } = this.tools;
    // Each request to run a test carries its own known bugs.
    const tested = engineOptionsForThreads(this.options, host.folder);
    const workload = this.options.seeds === undefined ? 'brief' : 'long';
    const workers = THREADED_SETUP.openWorkers(this.jobs, tested, host.interrupted, workload);
    this.workers = workers;
    this.pool = new RunPool(() => this.nextRun(), {
      // The second run keeps a thread busy if it finishes the first while the main thread is occupied.
      width: 2 * this.jobs,
      aheadMax: WAITING_RESULTS_MAX * this.jobs,
      make: (run) => this.ask(workers, run),
      stop: () => workers.stop(),
    });
    for await (const tests of this.allTests()) {
      this.tests.push(...tests);
      this.advanceTo(test, seed);
    }
    // Only `suite` reruns the scenarios of all known bugs.
    if (known !== undefined && this.options.isSuite)
      this.list = new KnownBugRunsInThreads(known, workers, host.interrupted);
  }

  private nextRun(): RequestedRun | undefined {
    if (this.tools.host.interrupted.aborted) return undefined;
    const place = this.next;
    const test = this.tests.at(place.test);
    if (test === undefined) return void this.list?.askRest();
    const { first = 0, last = 0 } = (test.seed === null ? this.options.seeds : undefined) ?? {};
    const isLast = first + place.round >= last;
    this.next = isLast ? { test: place.test + 1, round: 0 } : { ...place, round: place.round + 1 };
    const planned = this.orderOf(test, place.round);
    return { ...place, planned, inputs: runInputsKey(planned) };
  }

  private async ask(
    workers: Workers,
    { test, planned }: RequestedRun,
  ): Promise<AttemptAnswer | undefined> {
    const answered = await attemptOn(workers, planned.test, planned.options);
    const answer = answered.kind === 'answer' ? (answered.answer ?? undefined) : undefined;
    // With `--seeds`, request no more seeds of a test once it is skipped or shows a new failure.
    const endsSeries =
      answer !== undefined &&
      (wasSkippedBeforeStart(answer.result) || answer.examined?.failure !== undefined);
    if (endsSeries && this.next.test === test) this.next = { test: test + 1, round: 0 };
    return answer;
  }

  private orderOf(test: TestCase, round: number): PlannedRun {
    const { known, host } = this.tools;
    const { seed, seeds, isSuite, strict = false, updateKnown = false } = this.options;
    const suite = isSuite && (known?.inSuite(test).suite ?? { knownLines: [] });
    const options = {
      settings: {
        seed: seeds === undefined ? seed : String(seeds.first + round),
        trace: false,
        staysInModel: isSuite === true,
        coverage: isSuite === true && this.options.coverage === true,
      },
      // Clear the `test` field of each known bug. Rerunning a known bug's scenario fills in that
      // field, and this change must not invalidate a result that a thread computed in advance.
      setup: known && {
        known: knownBugsApplyingTo(known.patterns, host.folder, test).map((one) => ({
          ...one,
          test: '',
        })),
      },
      // Skip the cause search for a failure that the list of known bugs is about to accept.
      explains:
        !updateKnown &&
        !explainsOnlyFirstFailure(this.options, this.tools.engine.implementation) &&
        !defersCauseSearches(this.options) &&
        known?.isScenario(test) !== true,
      isStrict: strict && !updateKnown && round === 0,
    };
    return { test: { ...test, suite }, options };
  }
}

/**
 * The number of threads. It is 1 with a trace or `--stderr-out`, which are written while a test
 * runs, and with `--update`, which changes the tests.
 */
function threadCountFor(options: RunOptions): number {
  const { trace, traceForm, traceOut, request, stderrOut, update } = options;
  const needsOrder = [trace, traceForm, traceOut, request, stderrOut, update].some(
    (option) => option !== undefined,
  );
  if (needsOrder) return 1;
  return options.jobs ?? (options.isSuite ? availableParallelism() : 1);
}

function compareRunPositions(one: RunPosition, other: RunPosition): number {
  return one.test - other.test || one.round - other.round;
}

/**
 * Returns a key for the inputs of a run that can change while the suite runs, such as the known
 * bugs. A result that a thread computed in advance is discarded if its key no longer matches.
 */
function runInputsKey({ test: { suite }, options: { setup } }: PlannedRun): string {
  // Leave out the code location of a known bug that is a panic. A panic ends the run whether or not
  // it is a known bug, so the location cannot change the run.
  return JSON.stringify([
    suite,
    setup?.known?.map(({ site: _site, line: _line, ...rest }) => rest),
  ]);
}
