// Searches for every bug with every seed, several at a time.

import { inLanes } from '../shared/lanes.ts';
import type { BugCollection, UnusableBug, Target } from './bugs.ts';
import { type Row, rowOf } from './rows.ts';
import { type Trial, type TrialOptions, tryBug } from './trial.ts';
import type { Workers } from './workers.ts';

export interface SearchOptions extends TrialOptions {
  /** Searches for each bug. */
  readonly seeds: number;
  readonly seed: string;
  /** Searches at a time. */
  readonly jobs: number;
}

/** Receives results as they come. */
export interface SearchListener {
  /** `current`: ids of the bugs that are being searched for. */
  progress(done: number, total: number, current: readonly string[]): void;
  row(row: Row): void;
  unusableBug(unusableBug: UnusableBug): void;
}

/** All results, sorted by id. */
export interface Results {
  readonly rows: readonly Row[];
  readonly unusableBugs: readonly UnusableBug[];
}

/** Searches for all bugs. If `interrupted`, rows contain the searches that were finished. */
export async function searchAll(
  collection: BugCollection,
  workers: Workers,
  options: SearchOptions,
  listener: SearchListener,
  interrupted: AbortSignal,
): Promise<Results> {
  const rows: Row[] = [];
  const unusableBugs = [...collection.unusableBugs];
  const current: string[] = [];
  const finished = new Map<Target, Trial[]>(collection.targets.map((target) => [target, []]));
  const open = collection.targets.flatMap((target) =>
    Array.from({ length: options.seeds }, (_, index) => ({
      target,
      seed: `${options.seed}.${index + 1}`,
    })),
  );
  const total = open.length;
  let done = 0;

  const report = (target: Target, trials: readonly Trial[]): void => {
    finished.delete(target);
    const inOrder = [...trials].sort((a, b) => searchNumberOf(a) - searchNumberOf(b));
    const row = rowOf(target, inOrder);
    rows.push(row);
    listener.row(row);
  };
  const search = async (target: Target, seed: string): Promise<void> => {
    const { id } = target.bug;
    current.push(id);
    listener.progress(done, total, [...new Set(current)]);
    const tried = await tryBug(target, seed, workers, options, interrupted);
    current.splice(current.indexOf(id), 1);
    const trials = finished.get(target);
    if (tried === undefined || trials === undefined) return;
    if ('unplantable' in tried) {
      const unusableBug = { id, problem: tried.unplantable };
      finished.delete(target);
      unusableBugs.push(unusableBug);
      listener.unusableBug(unusableBug);
      return;
    }
    trials.push(tried);
    if (trials.length === options.seeds) report(target, trials);
  };

  await inLanes(open, options.jobs, async ({ target, seed }) => {
    if (interrupted.aborted) return;
    if (finished.has(target)) await search(target, seed);
    done += 1;
  });
  for (const [target, trials] of finished) if (trials.length > 0) report(target, trials);
  return { rows: rows.sort(byId), unusableBugs: unusableBugs.sort(byId) };
}

/** The number at the end of the search's seed. */
function searchNumberOf({ seed }: Trial): number {
  return Number(seed.slice(seed.lastIndexOf('.') + 1));
}

function byId(a: { readonly id: string }, b: { readonly id: string }): number {
  return a.id < b.id ? -1 : 1;
}
