// What a node prints. All of it goes to standard error at once, where it outlasts a crash. In a traced
// run, it also goes into the node's `log`.

/** @import { Output } from './messages.mjs' */

import { Buffer } from 'node:buffer';
import { write } from './pipes.mjs';

/** Of what a node prints in one call, the end is kept. */
const LENGTH_MAX = 2 ** 16;

/** What the running node has printed; undefined if nobody will read it. @type {string | undefined} */
let printed;

// Whitewater sets this for the programs that it starts. A library may print as it is loaded.
let isLoading = process.env.WHITEWATER_PRINTED !== undefined;
for (const name of isLoading ? /** @type {const} */ (['log', 'info', 'debug']) : []) {
  const usual = console[name];
  console[name] = (...data) => (isLoading ? console.error : usual)(...data);
}

/**
 * Stops diverting standard output. Called at `hello`, because a program that does not use `serve`
 * writes its answers there.
 */
export function endLoading() {
  isLoading = false;
}

/** Keeps standard output free for answers. */
export function takeOverPrinting() {
  Object.defineProperty(process, 'stdout', { get: () => process.stderr, configurable: true });
  console.log = console.info = console.debug = console.error;
  /** @type {(chunk: string | Uint8Array, ...rest: unknown[]) => boolean} */
  process.stderr.write = (chunk, ...rest) => {
    write(2, chunk);
    if (printed !== undefined) printed += typeof chunk === 'string' ? chunk : Buffer.from(chunk);
    if (printed !== undefined && printed.length > 2 * LENGTH_MAX) printed = endOf(printed);
    const done = rest.at(-1);
    if (typeof done === 'function') done(null);
    return true;
  };
}

/**
 * A node begins a call.
 * @param {boolean | undefined} isVerbose
 */
export function listen(isVerbose) {
  printed = isVerbose ? '' : undefined;
}

/**
 * Adds what was printed since `listen`.
 * @param {Output} output
 * @returns {Output}
 */
export function withPrinted(output) {
  const text = printed;
  printed = undefined;
  if (!text?.trim()) return output;
  const lines = endOf(text).split('\n');
  return { ...output, log: [...(output.log ?? []), ...lines.filter((line) => line.trim())] };
}

/** @param {string} text */
function endOf(text) {
  if (text.length <= LENGTH_MAX) return text;
  return `(the start of a long output is left out)\n${text.slice(-LENGTH_MAX)}`;
}
