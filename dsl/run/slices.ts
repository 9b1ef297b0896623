// Advances runs in slices of simulated time. A task yields between slices, and its caller decides when to pause:
// `finished` never does, and the command does so every few milliseconds.

/** Work that advances a few ticks at a time, and returns whether it is done. */
export interface Advancing {
  advance(ticks: number): boolean;
}

/** Work that pauses regularly, so that its caller can show progress or stop. */
export type PausableTask<Result> = Generator<undefined, Result, void>;

/** Few enough ticks that a caller can react at once, even behind a slow adapter. */
export const SLICE_TICKS = 200;
/** The slices of work that nobody watches. */
const UNWATCHED_TICKS = 10_000;

/** Advances a run to its end, and yields after each slice but the last. */
export function* slicesOf(run: Advancing, ticks = SLICE_TICKS): PausableTask<void> {
  while (!run.advance(ticks)) yield;
}

/** Advances a run to its end without a pause, and returns it. */
export function ended<Run extends Advancing>(run: Run): Run {
  finished(slicesOf(run, UNWATCHED_TICKS));
  return run;
}

/** Runs a task that yields to its end. */
export function finished<Result>(task: Generator<unknown, Result, void>): Result {
  for (;;) {
    const { done, value } = task.next();
    if (done === true) return value;
  }
}
