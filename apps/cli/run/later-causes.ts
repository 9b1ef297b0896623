// `--watch`: every test gets its verdict before any cause is searched for, since the next edit may come first.

import type { TestCase, TestResult } from '../../../dsl/index.ts';
import { grouped } from '../../../sim/view/index.ts';
import { explainTest } from '../../system/execute.ts';
import { announce } from '../report/announce.ts';
import type { TestOutcome } from '../report/reporter.ts';
import { searchedFor } from '../suite/test-task.ts';
import type { RunOptions } from './options.ts';
import type { RunTools } from './tools.ts';

/** Further failures are only counted until their reports come. */
const ANNOUNCED_MAX = 10;

/** A trace, a page, a series of seeds and `--update` each need the whole report of a test before the next one runs. */
export function hasLaterCauses(options: RunOptions): boolean {
  const { watch, cause, trace, traceForm, traceOut, request, html, seeds, update } = options;
  const needsOrder = [trace, traceForm, traceOut, request, html, seeds, update].some(
    (option) => option !== undefined,
  );
  return watch === true && cause !== false && !needsOrder;
}

export class LaterCauses {
  private readonly tools: RunTools;
  private readonly isReported: boolean;
  private readonly announced = new Set<TestCase>();
  private readonly deferred = new WeakSet<TestResult>();
  private readonly held: (readonly [TestOutcome, TestCase])[] = [];

  /**
   * `isReported`: whether each failure gets its report at once, so that it needs no announcement.
   */
  constructor(tools: RunTools, isReported: boolean) {
    this.tools = tools;
    this.isReported = isReported;
  }

  /** Says once that a test has failed. */
  announce(test: TestCase, { failure }: TestResult): void {
    if (failure === undefined || this.isReported || this.announced.has(test)) return;
    this.announced.add(test);
    if (this.announced.size <= ANNOUNCED_MAX)
      announce(failure, this.tools.host, this.tools.progress);
  }

  /** Takes the place of the search. */
  defer(test: TestCase, result: TestResult): TestResult {
    this.announce(test, result);
    this.deferred.add(result);
    return result;
  }

  /** Whether the report of an outcome waits for `explained`. */
  hold(outcome: TestOutcome, test: TestCase): boolean {
    if (this.deferred.has(outcome.result)) this.held.push([outcome, test]);
    return this.deferred.has(outcome.result);
  }

  /** The outcomes that wait, with their causes unless the run is interrupted. `tests`: how many have run. */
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
      const searched = searchedFor(test, outcome.result);
      const result = await explainTest(
        engine,
        searched,
        outcome.result,
        host.interrupted,
        progress,
      );
      progress.hide();
      yield [{ ...outcome, result }, test];
    }
  }
}
