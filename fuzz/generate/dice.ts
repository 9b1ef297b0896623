// The generator's random numbers. Each is a hash of the stream's salt, the decision's number and the draw's
// position in that decision. So an extra draw in one decision does not shift the draws of the next.

import { drawBetween, foldText, type Salt, saltOf } from '../../sim/index.ts';

/** Returns the random stream with a given name. Streams are independent of each other. */
export type RandomStreams = (name: string) => Dice;

/**
 * The streams that decide one thing, such as the profile of a run. The names are part of all draws:
 * renaming a stream changes random runs and their hashes.
 */
export function streamsOf(seed: string, purpose: string): RandomStreams {
  const salt = saltOf(seed, purpose);
  return (name) => new Dice(foldText(salt, name));
}

/**
 * A deterministic stream of random draws. Within a decision, the order of the calls determines their values,
 * so that order must not change for a released edition.
 */
export class Dice {
  private readonly salt: Salt;
  private decision = 0;
  private ordinal = 0;

  constructor(salt: Salt) {
    this.salt = salt;
  }

  /** Moves to the first draw of the decision with this number. */
  at(decision: number): this {
    this.decision = decision;
    this.ordinal = 0;
    return this;
  }

  /** A whole number in [min, max]. */
  between(min: number, max: number): number {
    this.ordinal += 1;
    return drawBetween(this.salt, this.decision, this.ordinal, min, max);
  }

  /** True `percent` times in a hundred. Null gives false, and makes no draw. */
  chance(percent: number | null): boolean {
    return percent !== null && this.between(0, 99) < percent;
  }

  /** One item of a list that is not empty. */
  pick<T>(items: readonly T[]): T {
    return items[this.between(0, items.length - 1)];
  }

  /** One item by weight. Weights are whole numbers with a sum of at least 1. */
  weighted<T>(items: readonly (readonly [T, number])[]): T {
    let total = 0;
    for (const item of items) total += item[1];
    let rest = this.between(0, total - 1);
    for (const item of items) {
      rest -= item[1];
      if (rest < 0) return item[0];
    }
    throw new Error('a weighted draw needs a positive weight');
  }

  /** All items, in a random order. */
  shuffled<T>(items: readonly T[]): T[] {
    return items
      .map((item) => ({ item, rank: this.between(0, 1_000_000) }))
      .sort((one, other) => one.rank - other.rank)
      .map(({ item }) => item);
  }

  /** A random subset with at least one item, in the order of the list. */
  some<T>(items: readonly T[]): T[] {
    return this.take(items, this.between(1, Math.max(1, items.length)));
  }

  /** A random subset of `count` items, in the order of the list. */
  take<T>(items: readonly T[], count: number): T[] {
    const left = items.map((_, place) => place);
    for (let taken = 0; taken < count && left.length > 0; taken++) {
      left.splice(this.between(0, left.length - 1), 1);
    }
    return items.filter((_, place) => !left.includes(place));
  }
}

/**
 * A roughly exponential distribution, in sixteenths. Its mean is 11.6 rather than 16, and must stay so,
 * because the runs of released editions depend on these values.
 */
const EXPONENTIAL_SIXTEENTHS = [1, 2, 3, 3, 4, 5, 6, 7, 9, 10, 12, 14, 17, 21, 27, 44];

/** Draws the ticks until the next event: at least 1, and about 0.72 times `scale` on average. */
export function drawExponentialGap(dice: Dice, scale: number): number {
  return gapOf(dice.pick(EXPONENTIAL_SIXTEENTHS), scale);
}

/** The mean of `drawExponentialGap`, rounded to whole ticks. */
export function meanExponentialGap(scale: number): number {
  const sum = EXPONENTIAL_SIXTEENTHS.reduce((ticks, each) => ticks + gapOf(each, scale), 0);
  return Math.round(sum / EXPONENTIAL_SIXTEENTHS.length);
}

function gapOf(sixteenths: number, scale: number): number {
  return Math.max(1, Math.round((scale * sixteenths) / 16));
}
