// Draws of the generator, derived from a stream, a decision and an ordinal. How much one decision
// draws does not change what the next one draws.

import { drawBetween, foldText, type Salt, saltOf } from '../../sim/index.ts';

/** Dice by the name of their stream. Each stream is independent of the others. */
export type Streams = (name: string) => Dice;

/**
 * The streams that decide one thing, such as the profile of a run. The names are part of all draws:
 * renaming a stream changes random runs and their hashes.
 */
export function streamsOf(seed: string, purpose: string): Streams {
  const salt = saltOf(seed, purpose);
  return (name) => new Dice(foldText(salt, name));
}

/** The dice of one stream. */
export class Dice {
  private readonly salt: Salt;
  private decision = 0;
  private ordinal = 0;

  constructor(salt: Salt) {
    this.salt = salt;
  }

  /** Begins another decision. */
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

  /** At least one item, in the order of the list. */
  some<T>(items: readonly T[]): T[] {
    return this.take(items, this.between(1, Math.max(1, items.length)));
  }

  /** `count` items, in the order of the list. */
  take<T>(items: readonly T[], count: number): T[] {
    const left = items.map((_, place) => place);
    for (let taken = 0; taken < count && left.length > 0; taken++) {
      left.splice(this.between(0, left.length - 1), 1);
    }
    return items.filter((_, place) => !left.includes(place));
  }
}

/** An exponential distribution: -ln(u) for evenly spaced u, in sixteenths of the mean. */
const EXPONENTIAL_SIXTEENTHS = [1, 2, 3, 3, 4, 5, 6, 7, 9, 10, 12, 14, 17, 21, 27, 44];

/** Ticks until the next event, when events are `mean` ticks apart on average: at least 1. */
export function gapAround(dice: Dice, mean: number): number {
  return Math.max(1, Math.round((mean * dice.pick(EXPONENTIAL_SIXTEENTHS)) / 16));
}
