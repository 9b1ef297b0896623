// Shuffles the due deliveries and the nodes' timers in each tick, so that no node always goes first.

import { type Salt, saltOf, shuffle } from './random.ts';

/**
 * The random orders of deliveries and timers. Each depends only on the seed and the tick, so there is no state
 * to copy.
 */
export class Shuffle {
  readonly deliveries: Salt;
  private readonly timers: Salt;
  /** A buffer that `orderOfTimers` reuses in each tick. */
  private readonly order: number[] = [];

  constructor(seed: string) {
    this.deliveries = saltOf(seed, 'order/deliveries');
    this.timers = saltOf(seed, 'order/timers');
  }

  /** This tick's permutation of 0 to `count - 1`. The next call overwrites the returned array. */
  orderOfTimers(count: number, tick: number): readonly number[] {
    const { order } = this;
    order.length = count;
    for (let place = 0; place < count; place++) order[place] = place;
    shuffle(order, this.timers, tick);
    return order;
  }
}
