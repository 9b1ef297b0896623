// A sole voter may change the members before its first commit. Becoming one gives no such right.

import { expect, test } from 'vitest';
import { appendVoters, onTick } from './bugs.ts';
import { outcomeOf, runCase } from './case.ts';

test('a leader must commit in its term before it removes the only other voter', () => {
  const given = 'cluster of 2 with jointConsensus off, noOp off; elect 0; tick 5';
  const bug = onTick(0, (node, out) => appendVoters(node, out, [0]));
  expect(outcomeOf(runCase({ given, bug }))).toBe('no-commit-in-term');
});
