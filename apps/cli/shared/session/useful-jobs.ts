// Chooses how many threads make a fuzz session faster. V8 compiles the simulator again for each
// thread, in the background, which takes as long as some 1,500 runs. If all cores are making runs,
// that compilation delays them.

import { availableParallelism } from 'node:os';
import type { Overrides } from '../../../../fuzz/index.ts';
import type { RunRange } from './schemas.ts';

/**
 * How many runs of average length it takes for one more thread to pay off, even if no core is free
 * for V8's background compilation.
 */
const RUNS_TO_JUSTIFY_THREAD = 2_000;
const TYPICAL_RUN_TICKS = 250;
const TYPICAL_RUN_MS = 5;

interface SessionSize {
  readonly jobs: number;
  readonly adapter?: string | undefined;
  readonly range: RunRange;
  readonly timeMs: number;
  readonly overrides: Overrides;
}

/**
 * The number of threads to use, at most `jobs`. A short session on the built-in Raft leaves half of
 * the cores free for V8's background compilation.
 */
export function usefulJobs(work: SessionSize, cores = availableParallelism()): number {
  const { jobs, adapter } = work;
  if (adapter !== undefined) return jobs;
  return Math.min(jobs, Math.max(1, cores >> 1, worthwhileThreadCount(work)));
}

/** Whether a fuzz session is so short that V8 should spend less on compiling. */
export function isBriefSession(work: SessionSize): boolean {
  return worthwhileThreadCount(work) <= 1;
}

function worthwhileThreadCount({ jobs, range, timeMs, overrides }: SessionSize): number {
  const byNumber =
    (range.to - range.from) * Math.max(1, (overrides.ticks ?? 0) / TYPICAL_RUN_TICKS);
  const byTime = (jobs * timeMs) / TYPICAL_RUN_MS;
  return Math.floor(Math.min(byNumber, byTime) / RUNS_TO_JUSTIFY_THREAD);
}
