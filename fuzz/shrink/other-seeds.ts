// Runs a draft with other seeds. A regression test must not depend on lucky draws, because any change of the library moves them.

import { DEFAULT_SEED, type ShrinkDraft } from './draft.ts';
import type { Reproduction, Reproducer } from './reproducer.ts';
import type { PausableRuns } from './search.ts';

/** The results of running one draft with several seeds. */
export interface SeedSample {
  /** The seeds with which the draft does not show the bug. */
  readonly misses: readonly string[];
  /**
   * Whether the draft fails with the default seed and nearly all others, so that its file needs no `seed`
   * line.
   */
  readonly isReliable: boolean;
  /** A seed with which the draft reproduces the original failure exactly. See `Target.standsFor`. */
  readonly faithful: string | undefined;
  /** The most expensive of the runs that showed the bug. */
  readonly costliest: Reproduction | undefined;
}

/** Apart from the default, no user would choose these seeds, so a user's own seeds are an independent test. */
const SAMPLE_SEEDS = [DEFAULT_SEED, ...Array.from({ length: 15 }, (_, at) => `shrink.${at + 1}`)];
/**
 * How many seeds may miss the bug in a reliable draft. With 1 in 16, it most likely fails with 17 or more of
 * 20 new seeds.
 */
const MISSED_SEEDS_MAX = 1;
/** Sampling stops early if this many seeds all show the bug. */
const SEEDS_FOR_EARLY_ACCEPT = 12;
/** The most seeds that `screen` tries. */
const QUICK_CHECK_SEEDS_MAX = 3;

export class SeedSampler {
  private readonly reproducer: Reproducer;
  /**
   * The seeds that most recently missed the bug come first, so an unreliable draft is mostly rejected in one
   * run.
   */
  private order = SAMPLE_SEEDS;
  private readonly missed = new Set<string>();

  constructor(reproducer: Reproducer) {
    this.reproducer = reproducer;
  }

  /**
   * Runs the draft with each seed. Gives up with null if more than `most` seeds miss the bug, if the first
   * `patience` seeds all miss it, or if the budget runs out.
   */
  *sample(
    draft: ShrinkDraft,
    most = Infinity,
    patience = Infinity,
  ): PausableRuns<SeedSample | null> {
    const misses: string[] = [];
    let costliest: Reproduction | undefined;
    const faithful: string[] = [];
    for (const [tried, seed] of this.order.entries()) {
      if (tried >= SEEDS_FOR_EARLY_ACCEPT && misses.length === 0 && faithful.includes(DEFAULT_SEED))
        break;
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
    const isReliable = faithful.includes(DEFAULT_SEED) && misses.length <= MISSED_SEEDS_MAX;
    return { misses, isReliable, faithful: faithful.at(0), costliest };
  }

  /**
   * A quick check: whether the draft shows the bug with a few seeds on which other drafts have recently missed
   * it. Skips the seeds that `reliable`, the best draft's sample, misses too.
   */
  *screen(draft: ShrinkDraft, reliable: SeedSample | null): PausableRuns<boolean> {
    const hard = this.order.filter(
      (seed) => this.missed.has(seed) && reliable?.misses.includes(seed) !== true,
    );
    for (const seed of hard.slice(0, QUICK_CHECK_SEEDS_MAX)) {
      yield null;
      if (this.reproducer.hit({ ...draft, seed }, true) === null) return false;
    }
    return true;
  }

  /** Samples the draft. Null unless it is reliable, and misses the bug with no more seeds than `other`. */
  *asReliable(draft: ShrinkDraft, other: SeedSample | null): PausableRuns<SeedSample | null> {
    const sample = yield* this.sample(draft, other?.misses.length ?? MISSED_SEEDS_MAX);
    return sample?.isReliable === true ? sample : null;
  }
}
