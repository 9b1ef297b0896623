// When a node's asynchronous file calls take effect.
//
// If they let other events in, a call waits for the next tick, or sometimes only for the next message. Then
// all waiting calls run in any order, as in Node's thread pool, and so do the calls that follow from them.
// So `await open(); await write(); await sync()` mostly takes one tick, and not three. But the calls may
// stop once more after any one of them, so that each `await` is a place where a message can arrive. More
// stops would make a server that queues its saves fall behind for ever.

/** @import { Call } from '../messages.mjs' */
/** @import { Node } from '../node.mjs' */

import { Timer } from '../clock.mjs';

const CALLS_PER_STOP = 16;
/** How far into a tick the calls go on. */
const MILLISECONDS = 2;

export class Io {
  /** @type {((value: void) => void)[]} */
  #waiting = [];
  #hasStopped = false;
  #node;

  /** @param {Node} node */
  constructor(node) {
    this.#node = node;
  }

  get interleaves() {
    return this.#node.choices?.interleavesIo === true;
  }

  get isIdle() {
    return this.#waiting.length === 0;
  }

  /**
   * Resolves after all that does not wait for it, so a response can overtake a write.
   * @returns {Promise<void>}
   */
  turn() {
    if (!this.interleaves) return new Promise((go) => setImmediate(go));
    // An adapter expects a server to have read its files when `run` resolves, so a start takes no time.
    if (this.#node.call?.call === 'start') setImmediate(() => this.#runAny());
    return new Promise((go) => this.#waiting.push(go));
  }

  /** @param {Call} call */
  note({ call }) {
    if (this.isIdle) return;
    const { host, atRest, draw } = this.#node;
    if (call === 'tick') this.#goOnAfter(Math.min(MILLISECONDS, host.tickMilliseconds));
    if (call === 'step' && draw(2) === 0) atRest.push(() => this.#goOnAfter(0));
  }

  #runAny() {
    const [go] = this.#waiting.splice(this.#node.draw(this.#waiting.length), 1);
    go();
  }

  /** @param {number} delay */
  #goOnAfter(delay) {
    const { clock, draw } = this.#node;
    const runOne = () => {
      if (this.isIdle) return void (this.#hasStopped = false);
      this.#runAny();
      if (this.#hasStopped || draw(CALLS_PER_STOP) > 0) this.#goOnAfter(0);
      else this.#hasStopped = true;
    };
    new Timer(clock, runOne, delay, false);
  }
}
