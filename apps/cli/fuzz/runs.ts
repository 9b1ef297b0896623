// Hands out the runs of a fuzz session in ranges. They come back in any order, but are counted in the order of their
// numbers. So the progress is always that of runs 0 to N, and an interruption loses only what was under way.

import type { ShrinkAnswer } from '../../system/failures/triage.ts';
import type { Range, ShrinkOrder, Summary, Totals } from './schemas.ts';
import { isLast } from './summary.ts';

/** Milliseconds between two looks at the time limit, for a runner that may not answer for long. */
const LOOK_MS = 100;

/** Where the runs of a fuzz session are made: on threads, in shards, or by the workers of a queue. */
export interface Runner {
  /** How many ranges may be under way now. */
  readonly width: number;
  /** How many of the runs that are left make the next range, from 1. */
  sizeOf(left: Range, counted: Totals): number;
  /** Null if it was interrupted or withdrawn. */
  make(range: Range): Promise<Summary | null>;
  /** The smallest scenario for the plan of run `index`. */
  shrink(order: ShrinkOrder, index: number): Promise<ShrinkAnswer>;
  /** Ends all that is under way, because the fuzz session cannot go on. */
  stop(): void;
  /** Takes back the ranges that are under way. Without it, they are waited for. */
  withdraw?(): void;
  /** Some words for the progress bar. */
  readonly state?: string;
  /** How long the runs and the shrinking took, if they were made before this command. */
  readonly milliseconds?: number;
}

/** What is to be done. */
export interface RunsOptions {
  readonly runner: Runner;
  /** The runs that are left. */
  readonly range: Range;
  readonly bail: boolean;
  /** What is counted so far. */
  readonly totals: () => Totals;
  /** Whether no further range is to begin. */
  readonly isOver: () => boolean;
  readonly signal: AbortSignal;
}

/**
 * Calls `count` with one summary after another, in the order of their runs. Errors: what `count` and the runner throw;
 * nothing is under way any more then.
 */
export async function makeRuns(
  { runner, range, bail, totals, isOver, signal }: RunsOptions,
  count: (summary: Summary) => void,
): Promise<void> {
  const failure = new AbortController();
  const waiting = new Map<number, Summary>();
  let [next, given, limit] = [range.from, range.from, range.to];
  let underWay = 0;
  let wake = (): void => undefined;

  const take = async (part: Range): Promise<void> => {
    const made = await runner.make(part);
    if (failure.signal.aborted) return;
    // Nothing behind a gap can be counted.
    if (made === null) limit = Math.min(limit, part.from);
    else waiting.set(part.from, made);
    for (let summary = waiting.get(next); summary && next < limit; summary = waiting.get(next)) {
      waiting.delete(next);
      next += summary.totals.runs;
      if (isLast(summary, bail)) limit = next;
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

  const timer = runner.withdraw && setInterval(() => isOver() && runner.withdraw?.(), LOOK_MS);
  for (;;) {
    while (mayBegin() && !isOver()) begin();
    if (underWay === 0) break;
    await new Promise<void>((resolve) => (wake = resolve));
  }
  clearInterval(timer);
  failure.signal.throwIfAborted();
}
