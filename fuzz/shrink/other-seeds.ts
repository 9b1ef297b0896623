// Runs a draft with other seeds. A regression test must not depend on lucky draws, because any change of the library moves them.

import { DEFAULT_SEED, type Draft } from './draft.ts';
import type { Hit, Reproducer } from './reproducer.ts';
import type { Steps } from './search.ts';

/** What the seeds make of a draft. */
export interface Sample {
  /** The seeds with which the draft does not show the bug. */
  readonly misses: readonly string[];
  /** Whether the file needs no `seed` line. */
  readonly isReliable: boolean;
  /** A seed with which the draft can stand for the original run. */
  readonly faithful: string | undefined;
  /** The hit that took the most work. */
  readonly costliest: Hit | undefined;
}

/** Nobody types these seeds, so the seeds that a user tries are new to the scenario. */
const SEEDS = [DEFAULT_SEED, ...Array.from({ length: 15 }, (_, at) => `shrink.${at + 1}`)];
/** With one miss in 16, a scenario most likely fails with 17 or more of 20 new seeds. */
const MISSES_MAX = 1;
/** So many seeds without a miss make a draft reliable too. */
const FLAWLESS = 12;
/** The most seeds of a quick check. */
const SCREEN_MAX = 3;

export class OtherSeeds {
  private readonly reproducer: Reproducer;
  /** The seeds that have missed last come first, so that an unreliable draft mostly costs one run. */
  private order = SEEDS;
  private readonly missed = new Set<string>();

  constructor(reproducer: Reproducer) {
    this.reproducer = reproducer;
  }

  /** Null if more than `most` seeds miss, if the first `patience` all do, or if the budget ends. */
  *sample(draft: Draft, most = Infinity, patience = Infinity): Steps<Sample | null> {
    const misses: string[] = [];
    let costliest: Hit | undefined;
    const faithful: string[] = [];
    for (const [tried, seed] of this.order.entries()) {
      if (tried >= FLAWLESS && misses.length === 0 && faithful.includes(DEFAULT_SEED)) break;
      yield null;
      const hit = this.reproducer.hit({ ...draft, seed }, true);
      if (hit === null && this.reproducer.isSpent) return null;
      if (hit?.isFaithful === true) faithful.push(seed);
      if (hit !== null) {
        if (hit.work > (costliest?.work ?? 0)) costliest = hit;
        continue;
      }
      misses.push(seed);
      this.missed.add(seed);
      this.order = [seed, ...this.order.filter((other) => other !== seed)];
      if (misses.length > most || (costliest === undefined && misses.length >= patience))
        return null;
    }
    const isReliable = faithful.includes(DEFAULT_SEED) && misses.length <= MISSES_MAX;
    return { misses, isReliable, faithful: faithful.at(0), costliest };
  }

  /** Whether a draft suits the seeds that others have missed last, as far as a reliable one did. */
  *screen(draft: Draft, reliable: Sample | null): Steps<boolean> {
    const hard = this.order.filter(
      (seed) => this.missed.has(seed) && reliable?.misses.includes(seed) !== true,
    );
    for (const seed of hard.slice(0, SCREEN_MAX)) {
      yield null;
      if (this.reproducer.hit({ ...draft, seed }, true) === null) return false;
    }
    return true;
  }

  /** Null unless a draft is reliable, and misses no more seeds than another one did. */
  *asReliable(draft: Draft, other: Sample | null): Steps<Sample | null> {
    const sample = yield* this.sample(draft, other?.misses.length ?? MISSES_MAX);
    return sample?.isReliable === true ? sample : null;
  }
}
