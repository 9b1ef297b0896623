// A write that a library rejects must have no effect, even if retries and sessions would hide that effect.

import { expect, it } from 'vitest';
import type { RunOptions } from '../../dsl/index.ts';
import { LED } from './bugs.ts';
import { outcomeOf, runCase } from './case.ts';
import { rejectsFirstAttempt } from './cases/clients.ts';

const RULE = 'rejected-write-applied';
const RETRIED = 'client 1 writes x = a; tick 20; client 2 reads x expecting a';

function run(lines: string, options: RunOptions = {}) {
  return runCase({ given: LED, lines, adapter: rejectsFirstAttempt() }, 'adapter', options);
}

it.each([
  ['a retry succeeds', RETRIED],
  [
    'it is overwritten before anybody reads',
    'client 1 writes x = a to 0 without redirects; tick 10; client 2 writes x = b; tick 10',
  ],
])('a rejected write that commits fails although %s', (_, lines) => {
  expect(outcomeOf(run(lines, { failOn: 'outcome' }))).toBe(RULE);
});

it('a rejected write passes if its entry is replaced', () => {
  const lines =
    'isolate 0; client 1 writes x = a to 0 without redirects; tick 3; elect 1; tick 5; heal; tick 20; no convergence';
  expect(outcomeOf(run(lines))).toBe('passed');
});
