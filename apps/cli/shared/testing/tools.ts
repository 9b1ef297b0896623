// The dependencies of `run` and `suite`. Whitewater's own tests pass in substitutes.

import type { TestCase } from '../../../../dsl/index.ts';
import type { RaftFactory } from '../../../../sim/index.ts';
import type { TestTargetOptions } from '../../../command-line/index.ts';
import type { Engine } from '../../../engine/load.ts';
import type { CommandHost, CommandOutput } from '../../../system/common/host.ts';
import type { KnownBugList } from '../../../bugs/known/list.ts';
import type { FailurePageWriter } from '../../../system/page/keep.ts';
import type { ProgressDisplay } from '../../../system/common/progress.ts';
import type { Reporter, ShrunkFailure } from '../report/reporter.ts';
import type { LastFailures } from '../suite/last-failures.ts';
import type { RunTestInIsolation } from '../session/second-run.ts';

export interface RunDependencies {
  readonly host: CommandHost;
  readonly engine: Engine;
  readonly reporter: Reporter;
  readonly progress: ProgressDisplay;
  readonly secondRun: RunTestInIsolation;
  /** Shrinks and saves a test that failed with one of the seeds of `--seeds`. */
  readonly shrink?: (test: TestCase, seed: string) => Promise<ShrunkFailure | undefined>;
  /** The implementation behind `--adapter`; undefined for the built-in Raft. */
  readonly raft?: RaftFactory | undefined;
  /**
   * Builds the current command line with other options, for advice such as `--waive`. If this is
   * absent, the search for a common cause of the failures is skipped.
   */
  readonly commandWith?: (tested: TestTargetOptions) => string;
  /** The list of known bugs from `--known`. */
  readonly known?: KnownBugList | undefined;
  /** With `--html`: writes the viewer for a failed test. */
  readonly keepPage?: FailurePageWriter | undefined;
  /** With `--watch` or `suite --bail`: the tests that failed last time, which run first. */
  readonly lastFailures?: LastFailures | undefined;
  /** The open file of `--trace-out`. */
  readonly traceFile?: CommandOutput | undefined;
}
