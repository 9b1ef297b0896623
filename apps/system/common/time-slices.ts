// Long work in slices of a few milliseconds, so that signals and keys are handled in between.

/** About how many milliseconds work may run before signals and key presses are handled. */
export const TIME_SLICE_MS = 12;

/**
 * Returns a function that runs one time slice of `work`. `work` runs for about the given number of
 * ticks. Both functions return whether the work is done.
 */
export function timeSliced(work: (ticks: number) => boolean): () => boolean {
  let budget = 64;
  return () => {
    const began = performance.now();
    for (;;) {
      const started = performance.now();
      if (work(budget)) return true;
      const ended = performance.now();
      if (ended - started < TIME_SLICE_MS / 2) budget = Math.min(budget * 2, 1 << 20);
      else if (ended - started > TIME_SLICE_MS * 2) budget = Math.max(1, budget >> 1);
      if (ended - began > TIME_SLICE_MS) return false;
    }
  };
}
