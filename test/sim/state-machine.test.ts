// The built-in state machine, as its clients see it.

import { expect, test } from 'vitest';
import { outcomeOf, runCase } from '../checks/case.ts';

test('a deleted key has no value', () => {
  const given = 'cluster of 1; elect 0; client 1 writes x = 1; client 1 reads x expecting 1';
  const lines = 'client 1 deletes x; client 1 reads x expecting nothing';
  expect(outcomeOf(runCase({ given, lines }))).toBe('passed');
});
