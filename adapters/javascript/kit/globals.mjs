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

/** Node takes a longer delay for 1 ms. */
const DELAY_MAX = 2 ** 31 - 1;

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
    const either = (...rest) => {
      if (current === undefined) return real.apply(owner, rest);
      current.activity += 1;
      return simulated(current, ...rest);
    };
    for (const key of Reflect.ownKeys(real)) Reflect.set(either, key, real[key]);
    Reflect.set(owner, name, either);
  }
}

// These come first, because `promisify` finds them on the functions below.
replace([promises], 'setTimeout', (node, delay, value, options) =>
  wait(node, options?.signal, (go) => timers.setTimeout(go, delay, value)),
);
replace([promises], 'setImmediate', (node, value, options) =>
  wait(node, node.choices && options?.signal, (go) => timers.setImmediate(go, value)),
);
replace([promises], 'setInterval', async function* (node, delay, value, options) {
  let beats = 0;
  /** @type {((value?: unknown) => void) | undefined} */
  let wake;
  const timer = timers.setInterval(() => wake?.((beats += 1)), delay);
  try {
    for (; ; beats--) {
      if (beats === 0) await wait(node, options?.signal, (go) => (wake = go));
      yield value;
      if (options?.signal?.aborted) timers.clearInterval(timer);
    }
  } finally {
    timers.clearInterval(timer);
  }
});
replace([promises.scheduler], 'wait', (_, delay, options) =>
  promises.setTimeout(delay, undefined, options),
);
replace([promises.scheduler], 'yield', () => promises.setImmediate());
for (const kind of ['Timeout', 'Interval']) {
  replace([globalThis, timers], `set${kind}`, ({ clock, choices }, callback, delay, ...values) => {
    const asked = Math.max(1, Math.trunc(clock.delays[delay] ?? delay) || 1);
    const whole = choices && asked > DELAY_MAX ? 1 : asked;
    clock.onSet?.(whole);
    /** @type {Timer} */
    const timer = new Timer(
      clock,
      () => callback.apply(choices && timer, values),
      whole,
      kind === 'Interval',
    );
    return timer;
  });
}
replace([globalThis, timers], 'setImmediate', ({ clock }, callback, ...values) => {
  return new Timer(clock, () => callback(...values), 0, false);
});
for (const name of ['clearTimeout', 'clearInterval', 'clearImmediate']) {
  replace([globalThis, timers], name, ({ clock, choices }, timer) => {
    if (choices && timer instanceof Timer) timer.close();
    else clock.timers.delete(Number(timer));
  });
}
replace([globalThis.AbortSignal], 'timeout', (node, delay) => {
  const controller = new globalThis.AbortController();
  // Most signals expire long after their request has ended, and an error for each would be costly.
  const error = () => new globalThis.DOMException('The operation timed out', 'TimeoutError');
  timers.setTimeout(() => controller.abort((node.timedOut ??= error())), delay);
  return controller.signal;
});

replace([Date], 'now', ({ clock }) => clock.origin + Math.floor(clock.now));
globalThis.Date = new Proxy(Date, {
  apply: (real) => new real(real.now()).toString(),
  construct: (real, values, target) =>
    Reflect.construct(real, values.length === 0 ? [real.now()] : values, target),
});
const { timeOrigin } = performance;
Object.defineProperty(performance, 'timeOrigin', {
  get: () => current?.clock.origin ?? timeOrigin,
  configurable: true,
});
const { prototype: formats } = Intl.DateTimeFormat;
const { format, formatToParts } = Object.getOwnPropertyDescriptors(formats);
Object.defineProperty(formats, 'format', {
  get() {
    return (date = Date.now()) => format.get?.call(this)(date);
  },
});
formats.formatToParts = function (date = Date.now()) {
  return formatToParts.value?.call(this, date) ?? [];
};
const { Now, Instant } = Reflect.get(globalThis, 'Temporal');
replace([Now], 'instant', () => Instant.fromEpochMilliseconds(Date.now()));
replace([Now], 'zonedDateTimeISO', (_, zone) =>
  Now.instant().toZonedDateTimeISO(zone ?? Now.timeZoneId()),
);
for (const kind of ['DateTime', 'Date', 'Time'])
  replace([Now], `plain${kind}ISO`, (_, zone) => Now.zonedDateTimeISO(zone)[`toPlain${kind}`]());
replace([process], 'uptime', ({ clock }) => clock.now / 1000);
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
  const callback = typeof bounds.at(-1) === 'function' ? bounds.pop() : undefined;
  const [least, above] = bounds.length === 1 ? [0, ...bounds] : bounds;
  const value = least + Math.floor(random() * (above - least));
  return callback === undefined ? value : process.nextTick(callback, undefined, value);
});
replace([crypto, globalThis.crypto], 'randomUUID', () => {
  const digits = fill(Buffer.alloc(15)).toString('hex');
  return digits.replace(/(.{8})(.{4})(.{3})(.{3})/, '$1-$2-4$3-8$4-');
});
if ('randomUUIDv7' in crypto) {
  replace([crypto], 'randomUUIDv7', () => {
    const digits =
      Date.now().toString(16).padStart(12, '0') + fill(Buffer.alloc(9)).toString('hex');
    return digits.replace(/(.{8})(.{4})(.{3})(.{3})/, '$1-$2-7$3-8$4-');
  });
}
syncBuiltinESMExports();

/**
 * A promise of `timers/promises`.
 * @param {Surroundings} node
 * @param {AbortSignal | undefined} signal
 * @param {(go: (value?: unknown) => void) => unknown} begin
 */
function wait({ choices }, signal, begin) {
  return new Promise((resolve, reject) => {
    const abort = () => {
      const error = new Error('The operation was aborted', { cause: signal?.reason });
      reject(
        choices ? Object.assign(error, { name: 'AbortError', code: 'ABORT_ERR' }) : error.cause,
      );
    };
    if (signal?.aborted) return abort();
    signal?.addEventListener('abort', abort, { once: true });
    begin((value) => {
      signal?.removeEventListener('abort', abort);
      resolve(value);
    });
  });
}

/**
 * @template {ArrayBufferView} View
 * @param {View} array
 */
function fill(array, offset = 0, size = array.byteLength - offset) {
  const bytes = new Uint8Array(array.buffer, array.byteOffset + offset, size);
  for (let at = 0; at < size; at++) bytes[at] = Math.random() * 256;
  return array;
}
