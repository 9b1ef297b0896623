// Calls from standard input, and answers to standard output.

/** @import { Call } from './messages.mjs' */

import { Buffer } from 'node:buffer';
import { readSync, writeSync } from 'node:fs';
import { StringDecoder } from 'node:string_decoder';

/**
 * Runs an adapter as a program, until its input ends. What the library prints goes to standard error.
 * @param {(call: Call) => unknown} adapter Returns the answer, or a promise of it.
 */
export async function serve(adapter) {
  Object.defineProperty(process, 'stdout', { get: () => process.stderr });
  console.log = console.info = console.debug = console.error;
  const buffer = new Uint8Array(2 ** 16);
  const decoder = new StringDecoder('utf8');
  let rest = '';
  for (let size; (size = patiently(() => readSync(0, buffer))) > 0;) {
    const lines = decoder.write(buffer.subarray(0, size)).split('\n');
    lines[0] = rest + lines[0];
    rest = lines.pop() ?? '';
    // Several calls may come at once. Their answers go back together.
    let answers = '';
    for (const line of lines) {
      const answer = adapter(JSON.parse(line));
      answers += `${JSON.stringify(answer instanceof Promise ? await answer : answer)}\n`;
    }
    write(answers);
  }
  process.exit();
}

/** @param {string} text */
function write(text) {
  const bytes = Buffer.from(text);
  for (let done = 0; done < bytes.length;) done += patiently(() => writeSync(1, bytes, done));
}

/**
 * A pipe stops blocking if a library touches `process.stdin` or `process.stdout` as it is loaded.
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
