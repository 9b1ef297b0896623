// What the shrinker is given. The engine comes from the caller, because it may have a bug planted
// in it.

import type * as Dsl from '../../dsl/index.ts';
import type { FilePort } from '../../dsl/index.ts';
import type { FindingPattern, PropertyId, RaftFactory, Strictness } from '../../sim/index.ts';

/** The exports of `dsl/index.ts` that the shrinker uses. They may come from a build with a planted bug. */
export type Engine = Pick<typeof Dsl, 'parseFile' | 'printStatements' | 'TestRun'>;

/** How a test is shrunk. */
export interface ShrinkOptions extends Strictness {
  /**
   * The property that the test violates, itself or by violating a related one. The result may
   * violate either of the two. Without this option, the result shows the same bug as the test.
   */
  readonly property?: PropertyId;
  /** The seed of a test without a `seed` line. Default '1'. */
  readonly seed?: string;
  /** Record failed assertions of the built-in Raft, but continue the run. */
  readonly lenient?: boolean;
  /** What `use` lines of the test read from. */
  readonly files?: FilePort;
  /** The index of the test in its file, from 0. */
  readonly test?: number;
  /** The implementation that runs the test, if not the built-in Raft. */
  readonly raft?: RaftFactory | undefined;
  /** Known bugs to accept, so that a run continues past them. */
  readonly known?: readonly FindingPattern[] | undefined;
  /** The name of the bug that is planted in the engine, for the result's comment. */
  readonly plantedBug?: string | undefined;
  /** An engine without the planted bug. A candidate counts only if it passes there. */
  readonly clean?: Engine;
  /** How many runs to spend at most. If they do not suffice, the result may not be minimal. */
  readonly budgetRuns?: number;
  /**
   * How much work to spend at most, as `progress.work` counts it. The search is then frugal: it tries no random changes,
   * and gives up early on a candidate that takes longer than the smallest test so far. Default: no bound.
   */
  readonly budgetWork?: number | undefined;
  /** Add `expect violation of …` to the result, so that it passes while the bug exists. */
  readonly expect?: boolean;
  /** @internal Makes the runs. Default: a runner for the engine, without options. */
  readonly runner?: Dsl.Runner;
}

/** The default of `budgetRuns`. */
export const BUDGET_RUNS = 30_000;
