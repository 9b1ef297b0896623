// Hands out the runs of a fuzz session in ranges. Ranges finish in any order, but are counted in
// the order of their indexes. The saved progress therefore always covers runs 0 to N, and an
// interruption loses only the ranges that were not counted yet.

import type { ShrinkReply } from '../../system/failures/triage.ts';
import type { RunRange, ShrinkTaskRequest, RunRangeSummary, FuzzTotals } from './schemas.ts';
import { endsSession } from './summary.ts';

/** Milliseconds between two checks of the time limit, for a runner that may be slow to answer. */
const TIME_LIMIT_POLL_MS = 100;

/** Makes ranges of a fuzz session's runs: on threads, from shards, or on a queue's workers. */
export interface RangeRunner {
  /** How many ranges of runs may be in progress at the same time. */
  readonly width: number;
  /** How many of the remaining runs to put into the next range, at least 1. */
  sizeOf(left: RunRange, counted: FuzzTotals): number;
  /** Makes the runs of a range. Returns null if the range was interrupted or withdrawn. */
  make(range: RunRange): Promise<RunRangeSummary | null>;
  /** Shrinks the recorded run in `order`. `index` is that run's number in the session. */
  shrink(order: ShrinkTaskRequest, index: number): Promise<ShrinkReply>;
  /** Stops all runs and shrinking in progress, because the fuzz session cannot go on. */
  stop(): void;
  /** Cancels the ranges of runs in progress. Without this method, the session waits for them. */
  withdraw?(): void;
  /** A status for the progress bar, such as the number of workers. */
  readonly state?: string;
  /** For `merge`: the milliseconds that the slowest shard spent on runs and shrinking. */
  readonly milliseconds?: number;
}

export interface MakeRunsOptions {
  readonly runner: RangeRunner;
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
 * `count` or the runner throws, the error is rethrown after all started work has ended.
 */
export async function makeRuns(
  { runner, range, bail, totals, isOver, signal }: MakeRunsOptions,
  count: (summary: RunRangeSummary) => void,
): Promise<void> {
  const failure = new AbortController();
  const waiting = new Map<number, RunRangeSummary>();
  let [next, given, limit] = [range.from, range.from, range.to];
  let underWay = 0;
  let wake = (): void => undefined;

  const take = async (part: RunRange): Promise<void> => {
    const made = await runner.make(part);
    if (failure.signal.aborted) return;
    // Runs are counted in order, so no run after a missing range can count.
    if (made === null) limit = Math.min(limit, part.from);
    else waiting.set(part.from, made);
    for (let summary = waiting.get(next); summary && next < limit; summary = waiting.get(next)) {
      waiting.delete(next);
      next += summary.totals.runs;
      if (endsSession(summary, bail)) limit = next;
      count(summary);
    }
    if (next >= limit) runner.withdraw?.();
  };
  const begin = (): void => {
    const from = given;
    given = Math.min(limit, from + runner.sizeOf({ from, to: limit }, totals()));
    underWay += 1;
    void take({ from, to: given })
      .catch((error: unknown) => {
        failure.abort(error);
        runner.stop();
      })
      .finally(() => {
        underWay -= 1;
        wake();
      });
  };
  const mayBegin = (): boolean =>
    underWay < runner.width && given < limit && !signal.aborted && !failure.signal.aborted;

  const timer =
    runner.withdraw && setInterval(() => isOver() && runner.withdraw?.(), TIME_LIMIT_POLL_MS);
  for (;;) {
    while (mayBegin() && !isOver()) begin();
    if (underWay === 0) break;
    await new Promise<void>((resolve) => (wake = resolve));
  }
  clearInterval(timer);
  failure.signal.throwIfAborted();
}
