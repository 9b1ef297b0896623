// What runs scenarios for a command: the runner for the Raft under test, and the parser with the project's defaults.

import { resolve } from 'node:path';
import type { TestResult } from '../../../dsl/index.ts';
import type { Implementation, KnownPattern, RaftFactory, TraceEvent } from '../../../sim/index.ts';
import { pickTargetOptions, type TestTargetOptions } from '../../command-line/index.ts';
import type * as Dsl from '../../../dsl/index.ts';
import type { FuzzRunner } from '../../../fuzz/index.ts';

/** Which Raft a command tests, and how. It is plain data, so it can be sent to a worker thread. */
export interface EngineOptions extends TestTargetOptions {
  /** False with `--no-cause`, which turns off the search for a failure's cause. */
  readonly cause?: boolean | undefined;
  /** Whether a debugger may pause the adapter. */
  readonly debugger?: true | undefined;
  /**
   * The files of `--stderr-out`, for the adapter's standard error, and of `--calls-out`, for the
   * protocol calls of a run.
   */
  readonly stderrOut?: string | undefined;
  readonly callsOut?: string | undefined;
  /**
   * Whether this thread may be pinned to one CPU core with its adapter. By default, true except on
   * the main thread, because the threads that it starts would inherit the pinning.
   */
  readonly sharesCore?: boolean;
  readonly updateKnown?: boolean | undefined;
  /**
   * If true, a known bug's scenario is rerun, to check that the bug is not fixed, only when a
   * result matches that bug. Otherwise the scenarios of all known bugs are rerun at the start.
   */
  readonly verifiesLater?: boolean | undefined;
  /**
   * For a worker thread: the known bugs that apply, so that the thread need not read the list of
   * known bugs again.
   */
  readonly patterns?: readonly KnownPattern[] | undefined;
}

/**
 * The options from which a thread loads the same Raft as its command, whose current folder is `folder`.
 * They name no list of known bugs, because threads get its patterns instead.
 */
export function engineOptionsForThreads(options: EngineOptions, folder: string): EngineOptions {
  const { bug, cause } = options;
  return {
    ...pickTargetOptions(options),
    known: undefined,
    bug: bug && resolve(folder, bug),
    cause,
  };
}

/** Options of one run. */
export interface RunSettings {
  /** The seed for tests without a `seed` line. */
  readonly seed: string;
  readonly trace: boolean;
  /** Whether to make only one run, which keeps a trace. No second run confirms its failure. */
  readonly runsOnce?: boolean | undefined;
  /** Whether to skip a test whose faults or cluster size are outside the library's fault model. */
  readonly staysInModel?: boolean | undefined;
  /** Whether to record which coverage points the run reaches. */
  readonly coverage?: boolean;
  /**
   * The options with which each worker thread loads its own copy of the simulator and the adapter.
   */
  readonly tested?: EngineOptions | undefined;
}

/** A test in progress, which the caller advances step by step. `TestRun` in dsl/ implements it. */
export interface RunningTest {
  /** Advances the test by at most about `ticks` ticks. Returns true once the test has ended. */
  advance(ticks: number): boolean;
  readonly ticks: number;
  /** The seed of the run's random choices. */
  readonly seed: string;
  /** The number of nodes in the cluster, including those that have not started. */
  readonly nodes: number;
  /**
   * Returns the events since the last call, which the run may then discard. Empty without a trace.
   */
  takeEvents(): readonly TraceEvent[];
  interrupt(): void;
  result(): TestResult;
}

/** Parses, formats and runs scenarios against one Raft implementation. */
export interface BareEngine extends Pick<
  typeof Dsl,
  'parseFile' | 'renderDiagnostic' | 'formatSource'
> {
  /** Makes every run, with the command's Raft, strictness and known bugs. */
  readonly runner: FuzzRunner;
  /** The Raft behind `--adapter`, and what it declares. Absent for the built-in Raft. */
  readonly raft?: RaftFactory | undefined;
  readonly implementation?: Implementation | undefined;
  /** The name of the project's service, which `runner` puts on the nodes. */
  readonly service?: string | undefined;
  /** The name of the planted bug, which is that of its folder. */
  readonly plantedBug?: string;
  /** False with `--no-cause`, which turns off the search for a failure's cause. */
  readonly searchesCause: boolean;
  /** Overrides the budget of simulated work that the search for a failure's cause may use. */
  readonly causeWork?: number | undefined;
  /** With `--known`: the signatures of the known bugs that apply. */
  readonly patterns?: readonly KnownPattern[];
}
