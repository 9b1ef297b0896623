// `--watch`: defers the search for each failure's cause until all tests have run, because the user
// may change a file meanwhile, which makes the searches needless.

import type { TestCase, TestResult } from '../../../../dsl/index.ts';
import { grouped } from '../../../../sim/view/index.ts';
import { withFailureCause } from '../../../system/runs/execute.ts';
import { printFailureHeadline } from '../report/announce.ts';
import type { TestOutcome } from '../report/reporter.ts';
import type { RunOptions } from '../common/run-options.ts';
import type { RunDependencies } from './tools.ts';

/**
 * The most failures whose headlines are printed as they occur. Further failures are only counted
 * until their reports come.
 */
const ANNOUNCED_FAILURES_MAX = 10;

/**
 * Whether the searches for the failures' causes wait until all tests have run. They do with
 * `--watch`, unless a trace, `--html`, `--seeds` or `--update` needs each test's whole report
 * before the next test runs.
 */
export function defersCauseSearches(options: RunOptions): boolean {
  const { watch, cause, trace, traceForm, traceOut, request, html, seeds, update } = options;
  const needsOrder = [trace, traceForm, traceOut, request, html, seeds, update].some(
    (option) => option !== undefined,
  );
  return watch === true && cause !== false && !needsOrder;
}

export class DeferredCauseSearches {
  private readonly tools: RunDependencies;
  private readonly isReported: boolean;
  private readonly announced = new Set<TestCase>();
  private readonly deferred = new WeakSet<TestResult>();
  private readonly held: (readonly [TestOutcome, TestCase])[] = [];

  /** `isReported` is true if each failure is reported at once, and so needs no announcement. */
  constructor(tools: RunDependencies, isReported: boolean) {
    this.tools = tools;
    this.isReported = isReported;
  }

  /** Prints the headline of a test's failure, at most once per test. */
  announce(test: TestCase, { failure }: TestResult): void {
    if (failure === undefined || this.isReported || this.announced.has(test)) return;
    this.announced.add(test);
    if (this.announced.size <= ANNOUNCED_FAILURES_MAX)
      printFailureHeadline(failure, this.tools.host, this.tools.progress);
  }

  /** Announces a failure, and marks its cause search for later. Returns `result` unchanged. */
  defer(test: TestCase, result: TestResult): TestResult {
    this.announce(test, result);
    this.deferred.add(result);
    return result;
  }

  /**
   * If the search for this outcome's cause was deferred, keeps the outcome for `explained` and
   * returns true. Otherwise it returns false.
   */
  hold(outcome: TestOutcome, test: TestCase): boolean {
    if (this.deferred.has(outcome.result)) this.held.push([outcome, test]);
    return this.deferred.has(outcome.result);
  }

  /**
   * Searches for the cause of each outcome that `hold` kept, and yields the outcome with its cause.
   * After an interruption, the outcomes come without causes. `tests` is the number of tests that
   * ran.
   */
  async *explained(tests: number): AsyncGenerator<readonly [TestOutcome, TestCase]> {
    const { engine, host, progress } = this.tools;
    const { length } = this.held;
    if (length > 0 && !host.interrupted.aborted) {
      progress.hide();
      const causes = length === 1 ? 'the cause' : 'the causes';
      const count = tests === 1 ? '  ' : `${grouped(length)} of ${grouped(tests)} tests failed; `;
      host.err.write(`${count}searching for ${causes} (the next edit cancels this)\n`);
    }
    for (const [outcome, test] of this.held) {
      const result = await withFailureCause(
        engine,
        test,
        outcome.result,
        host.interrupted,
        progress,
      );
      progress.hide();
      yield [{ ...outcome, result }, test];
    }
  }
}
