// A thread that talks to an adapter through ordinary pipes, while the simulator's thread blocks.
// See pipes.ts. It is plain JavaScript, so that it starts without a TypeScript loader.

import { spawn } from 'node:child_process';
import { workerData } from 'node:worker_threads';

const [POSTED_COUNT_INDEX, UNREAD_BYTES_INDEX] = [0, 1];

/** @type {{ guardWords: string[], cells: Int32Array, port: import('node:worker_threads').MessagePort, unreadMax: number }} */
const { guardWords, cells, port, unreadMax } = workerData;

const guardStderrTarget = process.env.WHITEWATER_DEBUGGER === '1' ? 2 : 'ignore';
const guardProcess = spawn(process.execPath, guardWords, {
  stdio: ['pipe', 'pipe', guardStderrTarget, 'pipe'],
});
const [lifeline, output, , input] = /** @type {import('node:stream').Duplex[]} */ (
  guardProcess.stdio
);

// Ignore errors of the pipes, because the last line from guard.js says why a pipe broke.
for (const stream of [lifeline, output, input]) stream.on('error', () => undefined);
guardProcess.on('error', () => postOutputToSimulator(null));
output.on('close', () => postOutputToSimulator(null));
output.on('data', (/** @type {Uint8Array} */ piece) => {
  if (Atomics.add(cells, UNREAD_BYTES_INDEX, piece.length) + piece.length > unreadMax)
    output.pause();
  postOutputToSimulator(piece);
});

port.on('message', (/** @type {Uint8Array | 'resume' | 'end' | 'kill'} */ order) => {
  if (order === 'resume') output.resume();
  else if (order === 'end') input.end();
  else if (order === 'kill') lifeline.write('kill');
  else input.write(order);
});
port.on('close', () => [lifeline, output, input].forEach((stream) => stream.destroy()));

/** @param {Uint8Array | null} piece */
function postOutputToSimulator(piece) {
  port.postMessage(piece);
  Atomics.add(cells, POSTED_COUNT_INDEX, 1);
  Atomics.notify(cells, POSTED_COUNT_INDEX);
}
