// Hunts every bug with every seed, several at a time.

import type { BugCollection, UnusableBug, Target } from './bugs.ts';
import { type Row, rowOf } from './rows.ts';
import { type Trial, type TrialOptions, tryBug } from './trial.ts';
import type { Workers } from './workers.ts';

export interface HuntOptions extends TrialOptions {
  /** Hunts for each bug. */
  readonly seeds: number;
  readonly seed: string;
  /** Hunts at a time. */
  readonly jobs: number;
}

/** Receives results as they come. */
export interface HuntListener {
  /** `current`: ids of the bugs that are being hunted. */
  progress(done: number, total: number, current: readonly string[]): void;
  row(row: Row): void;
  unusableBug(unusableBug: UnusableBug): void;
}

/** All results, sorted by id. */
export interface Results {
  readonly rows: readonly Row[];
  readonly unusableBugs: readonly UnusableBug[];
}

/** Hunts all bugs. If `interrupted`, rows contain the hunts that were finished. */
export async function huntAll(
  collection: BugCollection,
  workers: Workers,
  options: HuntOptions,
  listener: HuntListener,
  interrupted: AbortSignal,
): Promise<Results> {
  const rows: Row[] = [];
  const unusableBugs = [...collection.unusableBugs];
  const current: string[] = [];
  const finished = new Map<Target, Trial[]>(collection.targets.map((target) => [target, []]));
  const open = collection.targets.flatMap((target) =>
    Array.from({ length: options.seeds }, (_, hunt) => ({
      target,
      seed: `${options.seed}.${hunt + 1}`,
    })),
  );
  const total = open.length;
  let done = 0;

  const report = (target: Target, trials: readonly Trial[]): void => {
    finished.delete(target);
    const inOrder = [...trials].sort((a, b) => huntOf(a) - huntOf(b));
    const row = rowOf(target, inOrder);
    rows.push(row);
    listener.row(row);
  };
  const hunt = async (target: Target, seed: string): Promise<void> => {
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
  const work = async (): Promise<void> => {
    for (let next = open.shift(); next !== undefined; next = open.shift()) {
      if (interrupted.aborted) return;
      if (finished.has(next.target)) await hunt(next.target, next.seed);
      done += 1;
    }
  };

  await Promise.all(Array.from({ length: options.jobs }, work));
  for (const [target, trials] of finished) if (trials.length > 0) report(target, trials);
  return { rows: rows.sort(byId), unusableBugs: unusableBugs.sort(byId) };
}

/** The number at the end of the hunt's seed. */
function huntOf({ seed }: Trial): number {
  return Number(seed.slice(seed.lastIndexOf('.') + 1));
}

function byId(a: { readonly id: string }, b: { readonly id: string }): number {
  return a.id < b.id ? -1 : 1;
}
