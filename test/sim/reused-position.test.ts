// The host matches a client's command with its entry by index and term, which a faulty Raft can use twice.

import { expect, test } from 'vitest';
import { afterEachCall, append, LED, truncateLast } from '../checks/bugs.ts';
import { type Case, outcomeOf, runCase } from '../checks/case.ts';

const REPLACES_ITS_ENTRY: Case = {
  given: `${LED}; no convergence; isolate 0; client 1 sends a to 0; tick 1`,
  lines:
    'tick 2; heal; tick until 0.commitIndex is 2; tick 2; check 0.term is 1; check client 1 is waiting',
  bug: afterEachCall((node, out) => {
    if (node.id !== 0 || node.log.entryAt(2)?.request.client !== 1) return;
    truncateLast(node, out);
    append(node, out, { kind: 'command', command: 'b' });
  }),
};

test.each(['fast', 'general'] as const)(
  'on the %s path, a client does not get the result of another entry with the same index and term',
  (path) => {
    const off = ['leader-append-only', 'log-matching'] as const;
    expect(outcomeOf(runCase({ ...REPLACES_ITS_ENTRY, off }, path))).toBe('passed');
  },
);

test('a leader that reuses an index and term for another entry violates `position-reused`', () => {
  const result = runCase({ ...REPLACES_ITS_ENTRY, off: ['leader-append-only'] }, 'fast');
  expect(outcomeOf(result)).toBe('position-reused');
});
