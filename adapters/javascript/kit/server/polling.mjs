// Notices a timer that is so short and so frequent that it makes the simulation slow.

import { placeOf } from './running.mjs';

/** @import { Output } from '../messages.mjs' */

/** A length of timer is reported once it has fired so often in a node, in all and in an average tick. */
const TIMERS_MIN = 500;
const PER_TICK_MIN = 5;

export class Polling {
  /** By delay. @type {Map<number, number>} */
  #counts = new Map();
  /** By delay: how often it was set, and by which line. @type {Map<number, [number, string]>} */
  #setters = new Map();
  /** The answer's `slow`. @type {string | undefined} */
  #warning;
  #isSent = false;

  /**
   * @param {import('../clock.mjs').Clock} clock
   * @param {number} tick In milliseconds.
   */
  constructor(clock, tick) {
    clock.onSet = (delay) => {
      if (delay > tick) return;
      const [count, place] = this.#setters.get(delay) ?? [0, ''];
      // A stack is costly, so only the first, second, fourth, eighth… timer of a length takes one.
      this.#setters.set(delay, [count + 1, (count & (count + 1)) === 0 ? placeOf() : place]);
    };
    clock.onFire = (delay) => {
      const isReplaced = Object.values(clock.delays).includes(delay);
      if (this.#warning !== undefined || delay === 0 || delay > tick || isReplaced) return;
      const count = (this.#counts.get(delay) ?? 0) + 1;
      this.#counts.set(delay, count);
      if (count <= Math.max(TIMERS_MIN, (PER_TICK_MIN * clock.now) / tick)) return;
      const longer = Math.ceil(Math.max(tick, PER_TICK_MIN * delay));
      const [, place = 'it'] = this.#setters.get(delay) ?? [];
      this.#warning =
        `${place} polls with a timer of ${delay} ms, ` +
        `more than ${PER_TICK_MIN} times per tick and node; ` +
        `lengthen it with \`delays: { ${delay}: ${longer} }\` in the adapter's \`connect\``;
    };
  }

  /**
   * It waits for other output, so that it adds no answer to the run.
   * @param {Output[]} parts
   */
  addTo(parts) {
    if (this.#warning === undefined || this.#isSent) return;
    const part = parts.find(({ messages }) => messages?.length);
    if (part !== undefined) Object.assign(part, { slow: this.#warning });
    this.#isSent = part !== undefined;
  }
}
