// Reads and writes that block.

import { Buffer } from 'node:buffer';
import fs from 'node:fs';

// The kit for servers replaces these later.
const { readSync, writeSync } = fs;

/**
 * Reads from standard input. Returns the number of bytes, or 0 at its end.
 * @param {Uint8Array} buffer
 */
export function read(buffer) {
  return patiently(() => readSync(0, buffer));
}

/**
 * @param {number} descriptor
 * @param {string | Uint8Array} text
 */
export function write(descriptor, text) {
  const bytes = Buffer.from(text);
  for (let done = 0; done < bytes.length;)
    done += patiently(() => writeSync(descriptor, bytes, done));
}

/**
 * A pipe stops blocking once `process.stdin`, `process.stdout` or `process.stderr` is touched.
 * @param {() => number} transfer
 */
function patiently(transfer) {
  for (;;) {
    try {
      return transfer();
    } catch (error) {
      if (/** @type {NodeJS.ErrnoException} */ (error).code !== 'EAGAIN') throw error;
      Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 0.05);
    }
  }
}
