// The source of a fuzz session: its seeds or variants, in ranges. They are counted in order, so the saved
// progress always covers runs 0 to N, and an interruption loses only the ranges that were not counted yet.

import type { ShrinkReply } from '../../../bugs/failures/triage.ts';
import { type Executor, RunPool, type RunSource } from '../session/pool.ts';
import type {
  RunRange,
  ShrinkTaskRequest,
  RunRangeSummary,
  FuzzTotals,
} from '../session/schemas.ts';
import { endsSession } from './summary.ts';

/** Milliseconds between two checks of the time limit, for an executor that may be slow to answer. */
const TIME_LIMIT_POLL_MS = 100;

/**
 * Makes ranges of a fuzz session's runs: on threads, from shards, or on a queue's workers. The answer is
 * null if the range was interrupted or withdrawn.
 */
export interface RangeExecutor extends Executor<RunRange, RunRangeSummary | null> {
  /** How many of the remaining runs to put into the next range, at least 1. */
  sizeOf(left: RunRange, counted: FuzzTotals): number;
  /** Shrinks the recorded run in `order`. `index` is that run's number in the session. */
  shrink(order: ShrinkTaskRequest, index: number): Promise<ShrinkReply>;
  /** Cancels the ranges of runs in progress. Without this method, the session waits for them. */
  withdraw?(): void;
  /** A status for the progress bar, such as the number of workers. */
  readonly state?: string;
  /** For `merge`: the milliseconds that the slowest shard spent on runs and shrinking. */
  readonly milliseconds?: number;
}

export interface MakeRunsOptions {
  readonly executor: RangeExecutor;
  /** The runs that are left. */
  readonly range: RunRange;
  readonly bail: boolean;
  /** The totals of the runs that are counted so far. */
  readonly totals: () => FuzzTotals;
  /** Whether the time limit has passed, so that no further range of runs may begin. */
  readonly isOver: () => boolean;
  readonly signal: AbortSignal;
}

/**
 * Makes the runs, and calls `count` with the summary of each range, in the order of the runs. If
 * `count` or the executor throws, the error is rethrown after all started work has ended.
 */
export async function makeRuns(
  { executor, range, bail, totals, isOver, signal }: MakeRunsOptions,
  count: (summary: RunRangeSummary) => void,
): Promise<void> {
  let [given, limit] = [range.from, range.to];
  const source: RunSource<RunRange> = () => {
    if (given >= limit || signal.aborted || isOver()) return undefined;
    const from = given;
    given = Math.min(limit, from + executor.sizeOf({ from, to: limit }, totals()));
    return { from, to: given };
  };
  const take = (made: RunRangeSummary | null, { from }: RunRange): void => {
    if (from >= limit) return;
    const next = from + (made?.totals.runs ?? 0);
    // No run after a missing range can count.
    if (made === null || endsSession(made, bail)) limit = next;
    if (made !== null) count(made);
    if (next >= limit) executor.withdraw?.();
  };
  const timer =
    executor.withdraw && setInterval(() => isOver() && executor.withdraw?.(), TIME_LIMIT_POLL_MS);
  await new RunPool(source, executor).inOrder(take).finally(() => clearInterval(timer));
}
