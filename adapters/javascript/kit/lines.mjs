// Calls from standard input, and answers to standard output.

/** @import { Call } from './messages.mjs' */

import { StringDecoder } from 'node:string_decoder';
import { read, write } from './pipes.mjs';
import { takeOverPrinting } from './printed.mjs';

/**
 * Runs an adapter as a program, until its input ends.
 * @param {(call: Call) => unknown} adapter Returns the answer, or a promise of it.
 */
export async function serve(adapter) {
  takeOverPrinting();
  const buffer = new Uint8Array(2 ** 16);
  const decoder = new StringDecoder('utf8');
  let rest = '';
  for (let size; (size = read(buffer)) > 0;) {
    const lines = decoder.write(buffer.subarray(0, size)).split('\n');
    lines[0] = rest + lines[0];
    rest = lines.pop() ?? '';
    // Several calls may come at once. Their answers go back together.
    let answers = '';
    for (const line of lines) {
      const answer = adapter(JSON.parse(line));
      answers += `${JSON.stringify(answer instanceof Promise ? await answer : answer)}\n`;
    }
    write(1, answers);
  }
  process.exit();
}
