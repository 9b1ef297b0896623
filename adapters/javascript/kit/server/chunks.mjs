// How a body reaches its reader. It travels as one message, and is split only at the receiver.

import { Buffer } from 'node:buffer';
import { runningNode } from '../globals.mjs';

/** @param {string} body One character for each byte. */
export function chunksOf(body) {
  const node = runningNode();
  const chunks = [];
  let rest = Buffer.from(body, 'latin1');
  while (node?.choices?.splitsStreams && rest.length > 1 && node.draw(3) === 0) {
    const size = 1 + node.draw(rest.length - 1);
    chunks.push(rest.subarray(0, size));
    rest = rest.subarray(size);
  }
  return rest.length === 0 ? [] : [...chunks, rest];
}

/**
 * Pushes the first chunk at once, and each other one when the reader has had its turn.
 * @param {import('node:stream').Readable} stream
 * @param {Buffer[]} chunks
 */
export function feed(stream, [first, ...rest]) {
  if (first !== undefined) stream.push(first);
  if (rest.length === 0) stream.push(null);
  else setImmediate(() => stream.destroyed || feed(stream, rest));
}
