// The time and the timers of one node.

/** What `setTimeout`, `setInterval` and `setImmediate` return. */
export class Timer {
  #isClosed = false;

  /**
   * @param {Clock} clock
   * @param {() => void} callback
   * @param {number} delay
   * @param {boolean} repeats
   */
  constructor(clock, callback, delay, repeats) {
    this.clock = clock;
    this.callback = callback;
    this.delay = delay;
    this.repeats = repeats;
    this.id = clock.timersMade += 1;
    this.due = 0;
    this.refresh();
  }

  refresh() {
    if (this.#isClosed) return this;
    this.due = this.clock.now + this.delay;
    this.clock.timers.set(this.id, this);
    return this;
  }

  close() {
    this.#isClosed = true;
    this.clock.timers.delete(this.id);
    return this;
  }

  ref() {
    return this;
  }

  unref() {
    return this;
  }

  hasRef() {
    return true;
  }

  [Symbol.toPrimitive]() {
    return this.id;
  }
}

export class Clock {
  /** The time of day at which the node started. */
  origin = Date.UTC(2030, 0);
  /** Milliseconds since the node started. */
  now = 0;
  timersMade = 0;
  /** Delays that the adapter replaces. @type {Record<number, number>} */
  delays = {};
  /** @type {Map<number, Timer>} */
  timers = new Map();
  /** Hears the delay of each new timer. @type {((delay: number) => void) | undefined} */
  onSet;
  /** Hears the delay of each timer that fires. @type {((delay: number) => void) | undefined} */
  onFire;

  /**
   * Moves to the first timer that is due by some time, and returns its callback. Without one, it
   * moves to that time.
   * @param {number} end
   */
  next(end) {
    /** @type {Timer | undefined} */
    let first;
    for (const timer of this.timers.values()) {
      if (timer.due <= end && (first === undefined || timer.due < first.due)) first = timer;
    }
    this.now = first?.due ?? end;
    if (first?.repeats) first.refresh();
    else if (first) this.timers.delete(first.id);
    if (first) this.onFire?.(first.delay);
    return first?.callback;
  }
}
