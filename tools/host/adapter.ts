// The adapter as a program, for `--adapter` and `check-adapter`.

import { createInterface } from 'node:readline';
import type { Call } from '../../sim/protocol/index.ts';
import { createAnswerer } from './answerer.ts';

const answer = createAnswerer();
for await (const line of createInterface({ input: process.stdin })) {
  process.stdout.write(`${JSON.stringify(answer(JSON.parse(line) as Call))}\n`);
}
