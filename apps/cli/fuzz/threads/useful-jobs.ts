// How many threads make a fuzz session faster. V8 compiles the simulator again for each thread, in the
// background, and that takes as long as some 1,500 runs. If all cores make runs, it delays them.

import { availableParallelism } from 'node:os';
import type { FuzzOptions } from '../options.ts';

/** Runs of the usual length for which a thread pays even without a free core for its compiler. */
const RUNS_PER_THREAD = 2_000;
const USUAL_TICKS = 250;
const USUAL_MILLISECONDS = 5;

type Work = Pick<FuzzOptions, 'jobs' | 'adapter' | 'range' | 'timeMs' | 'overrides'>;

/** At most `jobs`. A short fuzz session on the core leaves half of the cores to the compiler. */
export function usefulJobs(work: Work, cores = availableParallelism()): number {
  const { jobs, adapter } = work;
  if (adapter !== undefined) return jobs;
  return Math.min(jobs, Math.max(1, cores >> 1, payingThreads(work)));
}

/** Whether a fuzz session is so short that V8 should spend less on compiling. */
export function isBrief(work: Work): boolean {
  return payingThreads(work) <= 1;
}

function payingThreads({ jobs, range, timeMs, overrides }: Work): number {
  const byNumber = (range.to - range.from) * Math.max(1, (overrides.ticks ?? 0) / USUAL_TICKS);
  const byTime = (jobs * timeMs) / USUAL_MILLISECONDS;
  return Math.floor(Math.min(byNumber, byTime) / RUNS_PER_THREAD);
}
