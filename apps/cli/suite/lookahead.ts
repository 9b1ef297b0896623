// `--jobs` of `suite` and `run`. The command goes through its tests one by one, with any number of
// jobs. Threads only run the coming tests in advance. The command takes a result if it was made
// with the known bugs that count by then, and otherwise runs the test itself. So the report and the
// list do not depend on the number of jobs, or on what becomes of a thread.

import { availableParallelism } from 'node:os';
import { resolve } from 'node:path';
import type { TestCase, TestResult } from '../../../dsl/index.ts';
import { pickTargetOptions } from '../../../sim/view/index.ts';
import { knownIn } from '../../system/engine-loader.ts';
import type { Workers } from '../fuzz/threads/workers.ts';
import { hasLaterCauses } from '../run/later-causes.ts';
import type { RunOptions } from '../run/options.ts';
import type { RunTools } from '../run/tools.ts';
import { isSkippedAsWhole } from '../run/sweep.ts';
import { answerOf } from './answer.ts';
import { explainsOnlyFirst } from './first-failure.ts';
import { ListAhead } from './list-ahead.ts';
import { toPlain } from './plain-test.ts';
import type { SuiteAnswer, SuiteOrder } from './test-task.ts';

/** Without `--jobs`, threads start after so many milliseconds. Each compiles the simulator again, and starts its own adapter. */
const DELAY_MS = { library: 500, builtIn: 5_000 };
/** Results that may wait behind a slow test, for each job. */
const WAITING_MAX = 64;

/** A run: the place of its test, and of its seed among those of `--seeds`. */
interface Place {
  readonly test: number;
  readonly round: number;
}

interface RequestedRun extends Place {
  readonly inputs: string;
  /** Undefined if the thread gave none. */
  readonly answer: Promise<SuiteAnswer | undefined>;
}

export class Lookahead {
  private readonly options: RunOptions;
  private readonly tools: RunTools;
  private readonly jobs: number;
  private readonly startsAt: number;
  private readonly allTests: () => AsyncIterable<readonly TestCase[]>;
  private readonly examined = new WeakMap<TestResult, TestResult>();
  private readonly tests: TestCase[] = [];
  private workers: Workers | undefined;
  /** In the order of the runs, from the current one on. */
  private asked: RequestedRun[] = [];
  private next: Place = { test: 0, round: 0 };
  private unanswered = 0;
  /** Undefined until all tests are read. */
  private list: ListAhead | undefined;
  private isClosed = false;

  constructor(options: RunOptions, tools: RunTools, allTests: Lookahead['allTests']) {
    this.options = options;
    this.tools = tools;
    this.allTests = allTests;
    this.jobs = jobsFor(options);
    const isLong = options.adapter !== undefined || options.seeds !== undefined;
    const delay = options.jobs !== undefined ? 0 : DELAY_MS[isLong ? 'library' : 'builtIn'];
    this.startsAt = tools.host.now() + delay;
  }

  /** The result of a run. Undefined if the caller must make it. Tests and seeds come in their order. */
  async resultOf(test: TestCase, seed: string): Promise<TestResult | undefined> {
    const { host } = this.tools;
    const { interrupted } = host;
    if (this.jobs === 1 || host.now() < this.startsAt || interrupted.aborted) return undefined;
    if (this.workers === undefined) await this.start(test, seed);
    const asked = this.reach(test, seed);
    if (asked === undefined || asked.inputs !== inputsOf(this.orderOf(test, asked.round)))
      return undefined;
    const answer = await answerOf(asked.answer, interrupted);
    if (answer === undefined) return undefined;
    if (answer.examined !== undefined) this.examined.set(answer.result, answer.examined);
    return answer.result;
  }

  /** Such a result with its cause, or after the reruns of `--strict`, if its thread has made that too. */
  examinedOf(result: TestResult): TestResult | undefined {
    return this.examined.get(result);
  }

  async close(): Promise<void> {
    this.isClosed = true;
    this.workers?.stop();
    await this.workers?.close();
  }

  /** The command has come to a run, so the threads work from there on. */
  private reach(test: TestCase, seed: string): RequestedRun | undefined {
    const place = {
      test: this.tests.findIndex(({ file, index }) => file === test.file && index === test.index),
      round: this.options.seeds === undefined ? 0 : Number(seed) - this.options.seeds.first,
    };
    if (place.test < 0) return undefined;
    this.asked = this.asked.filter((one) => compare(one, place) >= 0);
    if (compare(this.next, place) < 0) this.next = place;
    this.askMore();
    return this.asked.find((one) => compare(one, place) === 0);
  }

  /** The threads begin with this run while the command reads the later files. */
  private async start(test: TestCase, seed: string): Promise<void> {
    const { THREADS } = await import('../fuzz/threads/workers.ts');
    const { host, known } = this.tools;
    const { bug, cause, seeds } = this.options;
    // Each order has its known bugs.
    const tested = {
      ...pickTargetOptions(this.options),
      known: undefined,
      bug: bug && resolve(host.folder, bug),
      cause,
    };
    const workload = seeds === undefined ? 'varied' : 'long';
    this.workers = THREADS.openWorkers(this.jobs, tested, host.interrupted, workload);
    for await (const tests of this.allTests()) {
      this.tests.push(...tests);
      this.reach(test, seed);
    }
    // Only the suite verifies the whole list.
    if (known !== undefined && this.options.isSuite)
      this.list = new ListAhead(known, this.workers, host.interrupted);
  }

  /** Each thread has a second order waiting, because the command may be busy when it answers the first. */
  private askMore(): void {
    const { workers, tests, jobs, options, tools } = this;
    if (workers === undefined || this.isClosed || tools.host.interrupted.aborted) return;
    const hasRoom = (): boolean =>
      this.unanswered < 2 * jobs && this.asked.length < WAITING_MAX * jobs;
    while (this.next.test < tests.length && (this.asked.length === 0 || hasRoom())) {
      const place = this.next;
      const test = tests[place.test];
      const { first = 0, last = 0 } = (test.seed === null ? options.seeds : undefined) ?? {};
      const isLast = first + place.round >= last;
      this.next = isLast
        ? { test: place.test + 1, round: 0 }
        : { ...place, round: place.round + 1 };
      const order = this.orderOf(test, place.round);
      this.asked.push({
        ...place,
        inputs: inputsOf(order),
        answer: this.ask(workers, { ...order, test: toPlain(test) }, place),
      });
    }
    if (this.next.test >= tests.length) this.list?.askRest();
  }

  private async ask(
    workers: Workers,
    order: SuiteOrder,
    { test }: Place,
  ): Promise<SuiteAnswer | undefined> {
    this.unanswered += 1;
    const answered = await workers.ask('suiteTest', order);
    this.unanswered -= 1;
    const answer = answered.kind === 'answer' ? (answered.answer ?? undefined) : undefined;
    // A series of seeds ends if its test is skipped, or at its first new failure.
    const endsSeries =
      answer !== undefined &&
      (isSkippedAsWhole(answer.result) || answer.examined?.failure !== undefined);
    if (endsSeries && this.next.test === test) this.next = { test: test + 1, round: 0 };
    this.askMore();
    return answer;
  }

  private orderOf(test: TestCase, round: number): Omit<SuiteOrder, 'test'> {
    const { known, host } = this.tools;
    const { seed, seeds, isSuite, strict = false, updateKnown = false } = this.options;
    return {
      seed: seeds === undefined ? seed : String(seeds.first + round),
      suite: isSuite && (known?.inSuite(test).suite ?? { knownLines: [] }),
      // Verifying a case only adds the name of its test, which must not outdate a run.
      known:
        known && knownIn(known.patterns, host.folder, test).map((one) => ({ ...one, test: '' })),
      // What the list is about to accept needs no cause.
      explains:
        !updateKnown &&
        !explainsOnlyFirst(this.options, this.tools.engine.implementation) &&
        !hasLaterCauses(this.options) &&
        known?.isScenario(test) !== true,
      isStrict: strict && !updateKnown && round === 0,
      coverage: isSuite === true && this.options.coverage === true,
    };
  }
}

/** Traces and the adapter's standard error are written while a test runs, and `--update` changes the tests. */
function jobsFor(options: RunOptions): number {
  const { trace, traceForm, traceOut, request, stderrOut, update } = options;
  const needsOrder = [trace, traceForm, traceOut, request, stderrOut, update].some(
    (option) => option !== undefined,
  );
  if (needsOrder) return 1;
  return options.jobs ?? (options.isSuite ? availableParallelism() : 1);
}

function compare(one: Place, other: Place): number {
  return one.test - other.test || one.round - other.round;
}

/** What can change while the suite runs. */
function inputsOf({ suite, known }: Omit<SuiteOrder, 'test'>): string {
  // The place of a listed panic is left out. A panic ends its run whether it is known or not, so
  // that place cannot change the run.
  return JSON.stringify([suite, known?.map(({ site: _site, line: _line, ...rest }) => rest)]);
}
