// What a search needs of the runner, which stands above it: a way to start runs and to meter them.

import type { FindingPattern } from '../../sim/index.ts';
import type { TestCase } from '../syntax/test-case.ts';
import type { RunOptions } from '../context/run-options.ts';
import type { TestRun } from './test-run.ts';
import type { Meter } from './meter.ts';

type Build = { readonly TestRun: typeof TestRun };

/** The options of all runs, and what only the runner needs. */
export interface RunnerSetup extends RunOptions {
  /** The known bugs that apply to a test, or else to a random run. Asked as each run starts. `known` wins over it. */
  readonly knownFor?: ((test?: TestCase) => readonly FindingPattern[]) | undefined;
  /** The build of the simulator that makes the runs, such as one with a planted bug. Default: this one. */
  readonly build?: Build | undefined;
  /** With a planted bug: a build without that bug, with which the search for a cause compares. */
  readonly unplanted?: Build | undefined;
}

export interface RunStarter {
  readonly setup: RunnerSetup;
  /** A runner that differs in `changes`. An option that is undefined there is turned off. */
  with(changes: RunnerSetup): RunStarter;
  /** Starts a run, which the caller advances. `options` win over the runner's, even if they are undefined. */
  start(test: TestCase, options?: RunOptions): TestRun;
  /** Counts the work of a run from now on, and aborts the run if that exceeds `most`. */
  meter(run: TestRun, most: number): Meter;
}
