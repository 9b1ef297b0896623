// How a judge searches for bugs. It first makes each of its trials with all bugs off, and notes which would
// have made a difference. Then it repeats only those trials with a bug on, until one fails.

import type { Attempt, Failure, Judge } from '../planting-go/judge.ts';
import { inLanes } from '../shared/lanes.ts';

export const JUDGE_NAMES = ['suite', 'runs', 'tests'] as const;
export type JudgeName = (typeof JUDGE_NAMES)[number];

/** What each trial comes to without a bug. */
export type Baseline = readonly (Attempt & { readonly trial: string })[];

export interface Verdict {
  /** In how many trials the bug makes a difference, of those that pass without it. */
  readonly strikes: number;
  readonly found: { trial: string; property: string; message: string } | null;
}

export function surveyOf(judge: Judge, trials = judge.trials): Promise<Baseline> {
  return inLanes(trials, judge.width, async (trial) => {
    const first = await judge.attempt(trial);
    // A test with real timers may fail by chance.
    const isDoubtful = first.failure?.isKnown === false;
    return { trial, ...(isDoubtful ? await judge.attempt(trial) : first) };
  });
}

/**
 * A trial finds a bug if it fails again and again with the bug, and passes without it in between.
 * A known bug never counts, nor does a kind of failure that the library shows without the bug.
 */
export async function search(judge: Judge, baseline: Baseline, bug: string): Promise<Verdict> {
  const ownFailures = new Set(baseline.map(({ failure }) => failure?.signature));
  const isNew = (failure: Failure | undefined): failure is Failure =>
    failure !== undefined && !failure.isKnown && !ownFailures.has(failure.signature);
  const trials = baseline
    .filter(({ failure, struck }) => failure === undefined && struck.includes(bug))
    .sort((a, b) => (a.cost ?? 0) - (b.cost ?? 0));
  const failsAgain = async (trial: string): Promise<boolean> => {
    for (let round = 0; round < judge.repeats; round += 1) {
      if ((await judge.attempt(trial)).failure !== undefined) return false;
      if (!isNew((await judge.attempt(trial, bug)).failure)) return false;
    }
    return true;
  };
  for (const { trial } of trials) {
    const { failure } = await judge.attempt(trial, bug);
    if (!isNew(failure) || !(await failsAgain(trial))) continue;
    const { property, message } = failure;
    return { strikes: trials.length, found: { trial, property, message } };
  }
  return { strikes: trials.length, found: null };
}
