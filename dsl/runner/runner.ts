// The one way to run a test. A runner is built once, from the Raft under test, the strictness and the known bugs,
// and gives them to every run that it starts, so that no caller can forget one.

import { type CauseBudget, findCause } from '../cause/search.ts';
import type { ProgressTask } from '../cause/trials.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { verdictOf, type VerdictSteps, type VerdictTask } from './verdict.ts';
import { Attempt } from '../run/attempt.ts';
import { Meter } from '../run/meter.ts';
import type { TestResult } from '../results/result.ts';
import type { RunOptions } from '../context/run-options.ts';
import { ended, finished } from '../run/slices.ts';
import { TestRun } from '../run/test-run.ts';
import type { RunnerSetup, RunStarter } from '../run/run-starter.ts';

export class Runner implements RunStarter {
  readonly setup: RunnerSetup;

  constructor(setup: RunnerSetup = {}) {
    this.setup = setup;
  }

  with(changes: RunnerSetup): this {
    const Same = this.constructor as new (setup: RunnerSetup) => this;
    return new Same({ ...this.setup, ...changes });
  }

  start(test: TestCase, options: RunOptions = {}): TestRun {
    return new (this.setup.build?.TestRun ?? TestRun)(test, this.optionsFor(test, options));
  }

  /** Starts a run whose failure a second run must confirm. */
  attempt(test: TestCase, options: RunOptions = {}): Attempt<TestRun> {
    return new Attempt((each) => this.start(test, each), this.optionsFor(test, options));
  }

  meter(run: TestRun, most: number): Meter {
    return Meter.of(run.scope.world, most);
  }

  /** Runs a test without a pause, and a second time if it fails. */
  confirmed(test: TestCase): TestResult {
    const attempt = this.attempt(test);
    const first = ended(attempt.run).result();
    const again = attempt.repeat(first);
    return attempt.resultOf(first, again && ended(again).result());
  }

  /** Runs a test to its verdict, without a pause. A skipped test stays so. */
  run(test: TestCase): TestResult {
    return finished(this.verdict(test, this.confirmed(test), { keepsSkip: true })).result;
  }

  /** Takes a finished run to its verdict. */
  verdict(test: TestCase, ran: TestResult, steps: VerdictSteps = {}): VerdictTask {
    return verdictOf(test, ran, this.rerunsOf(test, ran), steps);
  }

  /** Searches for the cause of a failure, and adds it to the result. */
  cause(test: TestCase, result: TestResult, budget: CauseBudget = {}): ProgressTask<TestResult> {
    return findCause(test, result, this.rerunsOf(test, result), budget);
  }

  /** The options of one run. `test` is absent for a random run. */
  protected optionsFor(test: TestCase | undefined, given: RunOptions = {}): RunOptions {
    const { knownFor, unplanted: _unplanted, build: _build, ...shared } = this.setup;
    return { ...(knownFor && { known: knownFor(test) }), ...shared, ...given };
  }

  /** A runner for changed copies of a test. They get the seed of its run, and the known bugs of the test itself. */
  private rerunsOf(test: TestCase, { seed }: TestResult): Runner {
    return this.with({ ...this.optionsFor(test), knownFor: undefined, seed, trace: false });
  }
}

/**
 * Runs a test. If it fails, it runs again, so that one of the runs has a trace. Both runs must come to the same
 * hash. Unlike a `TestRun`, it also fails a test that cannot have tested its claim.
 */
export function runTest(test: TestCase, options: RunOptions = {}): TestResult {
  return new Runner(options).run(test);
}
