// Replaces Node's timers, clocks and random numbers by those of the node that is running. While none
// is, they work as usual. This happens on import, because libraries keep the functions that they find.

import { Buffer } from 'node:buffer';
import crypto from 'node:crypto';
import { syncBuiltinESMExports } from 'node:module';
import { performance } from 'node:perf_hooks';
import timers from 'node:timers';
import promises from 'node:timers/promises';
import { Timer } from './clock.mjs';

/** @typedef {import('./node.mjs').Node} Surroundings */

/** The date at which every node starts. */
const START = Date.UTC(2030, 0);

/** @type {Surroundings | undefined} */
let current;

/** Resolves once all promises have run as far as they can. */
export const idle = promises.setImmediate;

/** @param {Surroundings | undefined} node */
export function switchTo(node) {
  current?.program?.leave();
  current = node;
  current?.program?.enter();
}

export const runningNode = () => current;

/**
 * @param {object[]} owners
 * @param {string} name
 * @param {(node: Surroundings, ...rest: any[]) => unknown} simulated
 */
function replace(owners, name, simulated) {
  for (const owner of owners) {
    const real = Reflect.get(owner, name);
    /** @param {unknown[]} rest */
    const either = (...rest) => (current ? simulated(current, ...rest) : real.apply(owner, rest));
    for (const key of Reflect.ownKeys(real)) Reflect.set(either, key, real[key]);
    Reflect.set(owner, name, either);
  }
}

// These come first, because `promisify` finds them on the functions below.
replace([promises], 'setTimeout', (_, delay, value, options) => {
  /** @type {AbortSignal | undefined} */
  const signal = options?.signal;
  return new Promise((resolve, reject) => {
    signal?.throwIfAborted();
    signal?.addEventListener('abort', () => reject(signal.reason), { once: true });
    timers.setTimeout(resolve, delay, value);
  });
});
replace([promises], 'setImmediate', (_, value) => {
  return new Promise((resolve) => timers.setImmediate(resolve, value));
});
for (const kind of ['Timeout', 'Interval']) {
  replace([globalThis, timers], `set${kind}`, ({ clock }, callback, delay, ...values) => {
    const whole = Math.max(1, Math.trunc(clock.delays[delay] ?? delay) || 1);
    return new Timer(clock, () => callback(...values), whole, kind === 'Interval');
  });
}
replace([globalThis, timers], 'setImmediate', ({ clock }, callback, ...values) => {
  return new Timer(clock, () => callback(...values), 0, false);
});
for (const name of ['clearTimeout', 'clearInterval', 'clearImmediate']) {
  replace([globalThis, timers], name, ({ clock }, timer) => clock.timers.delete(Number(timer)));
}
replace([globalThis.AbortSignal], 'timeout', (node, delay) => {
  const controller = new globalThis.AbortController();
  // Most signals expire long after their request has ended, and an error for each would be costly.
  const error = () => new globalThis.DOMException('The operation timed out', 'TimeoutError');
  timers.setTimeout(() => controller.abort((node.timedOut ??= error())), delay);
  return controller.signal;
});

replace([Date], 'now', ({ clock }) => START + Math.floor(clock.now));
globalThis.Date = new Proxy(Date, {
  construct: (real, values, target) =>
    Reflect.construct(real, values.length === 0 ? [real.now()] : values, target),
});
replace([performance], 'now', ({ clock }) => clock.now);
replace([process.hrtime], 'bigint', ({ clock }) => BigInt(Math.round(clock.now * 1e6)));
replace([process], 'hrtime', ({ clock }, [seconds, nanoseconds] = [0, 0]) => {
  const since = Math.round(clock.now * 1e6) - seconds * 1e9 - nanoseconds;
  return [Math.floor(since / 1e9), since % 1e9];
});

replace([Math], 'random', ({ random }) => random());
replace([globalThis.crypto], 'getRandomValues', (_, array) => fill(array));
replace([crypto], 'randomFillSync', (_, array, offset, size) => fill(array, offset, size));
replace([crypto], 'randomBytes', (_, size, callback) => {
  const bytes = fill(Buffer.alloc(size));
  return callback === undefined ? bytes : process.nextTick(callback, null, bytes);
});
replace([crypto], 'randomInt', ({ random }, ...bounds) => {
  const [least, above] = bounds.length === 1 ? [0, ...bounds] : bounds;
  return least + Math.floor(random() * (above - least));
});
replace([crypto, globalThis.crypto], 'randomUUID', () => {
  const digits = fill(Buffer.alloc(15)).toString('hex');
  return digits.replace(/(.{8})(.{4})(.{3})(.{3})/, '$1-$2-4$3-8$4-');
});
syncBuiltinESMExports();

/**
 * @template {ArrayBufferView} View
 * @param {View} array
 */
function fill(array, offset = 0, size = array.byteLength - offset) {
  const bytes = new Uint8Array(array.buffer, array.byteOffset + offset, size);
  for (let at = 0; at < size; at++) bytes[at] = Math.random() * 256;
  return array;
}
