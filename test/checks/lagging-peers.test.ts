// What the final check says about a read-only peer that it does not wait for must be true.

import { expect, it } from 'vitest';
import { LED } from './bugs.ts';
import { runCase } from './case.ts';

it.each([
  [
    'a removed node',
    'attach 3 to 2; tick 20; remove 2; tick 20',
    'unfit-source',
    'n3 copies from n2, which is not a running member, although it knows n0 and n1',
  ],
  [
    'a stopped node, and that knows no member',
    'wipe 2; attach 3 to 2',
    'no-source',
    'n3 copies from n2, which does not run',
  ],
  [
    'a peer whose own source is gone',
    'wipe 2; attach 4 to 2; attach 3 to 4',
    'no-source',
    'n3 copies from n4, which copies from n2, which does not run',
  ],
])('the report names the source of a peer that copies from %s', (_, lines, reason, detail) => {
  const { verdict, gaps } = runCase({ given: `${LED}; ${lines}; tick 20` });
  expect(verdict).toBe('passed');
  expect(gaps).toMatchObject([{ code: `read-only-peers/${reason}`, detail }]);
});

it('a peer that a member feeds is checked', () => {
  const { verdict, gaps = [] } = runCase({ given: `${LED}; attach 3 to 2; tick 20` });
  expect(verdict).toBe('passed');
  expect(gaps).toEqual([]);
});
