// What `run` and `suite` work with. Tests bring their own.

import type { TestCase } from '../../../dsl/index.ts';
import type { RaftFactory } from '../../../sim/index.ts';
import type { TestTargetOptions } from '../../../sim/view/index.ts';
import type { Engine } from '../../system/engine-loader.ts';
import type { Host, Output } from '../../system/host.ts';
import type { KnownFindings } from '../../system/known/list.ts';
import type { KeepPage } from '../../system/page/keep.ts';
import type { Progress } from '../../system/progress.ts';
import type { Reporter, ShrunkFailure } from '../report/reporter.ts';
import type { LastFailures } from './last-failures.ts';
import type { SecondRun } from './second-run.ts';

export interface RunTools {
  readonly host: Host;
  readonly engine: Engine;
  readonly reporter: Reporter;
  readonly progress: Progress;
  readonly secondRun: SecondRun;
  /** Shrinks what `--seeds` finds. */
  readonly shrink?: (test: TestCase, seed: string) => Promise<ShrunkFailure | undefined>;
  /** With `--adapter`. */
  readonly raft?: RaftFactory | undefined;
  /** This command with other options. Without it, no common cause is looked for. */
  readonly commandWith?: (tested: TestTargetOptions) => string;
  /** With `--known`. */
  readonly known?: KnownFindings | undefined;
  /** With `--html`. */
  readonly keepPage?: KeepPage | undefined;
  /** With `--watch`, and with `suite --bail`. */
  readonly lastFailures?: LastFailures | undefined;
  /** Where `--trace-out` goes. */
  readonly traceFile?: Output | undefined;
}
