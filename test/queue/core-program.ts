// The core as the program of an adapter. With `faulty`, a node loses its last entry in a restart. With a seed and a
// file, it writes the file when a node starts with that seed, and waits for the test to kill something.

import { writeFileSync } from 'node:fs';
import { createInterface } from 'node:readline';
import type { Call } from '../../sim/protocol/index.ts';
import { answerer } from '../protocol/core-adapter.ts';

const [mode, file] = process.argv.slice(2);
const answer = answerer();
for await (const line of createInterface({ input: process.stdin })) {
  let call = JSON.parse(line) as Call;
  if (call.call === 'start' && mode === 'faulty')
    call = { ...call, commit: 0, entries: call.entries.slice(0, -1) };
  if (call.call === 'start' && mode === String(call.seed)) {
    writeFileSync(file, '');
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0);
  }
  process.stdout.write(`${JSON.stringify(answer(call))}\n`);
}
