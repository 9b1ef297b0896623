// A design as a program, for `--adapter` and `check-adapter`. Its arguments name the design.

import { createInterface } from 'node:readline';
import type { Call } from '../../sim/protocol/index.ts';
import { createDesign } from './designs.ts';

try {
  const answer = createDesign(process.argv.slice(2).join('+') || 'paper');
  for await (const line of createInterface({ input: process.stdin })) {
    process.stdout.write(`${JSON.stringify(answer(JSON.parse(line) as Call))}\n`);
  }
} catch (error) {
  if (!(error instanceof RangeError)) throw error;
  process.stderr.write(`${error.message}\n`);
  process.exitCode = 2;
}
