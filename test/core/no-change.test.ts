import { expect, it } from 'vitest';
import { LED } from '../checks/bugs.ts';
import { outcomeOf, runCase } from '../checks/case.ts';

it('a leader owes `no-change` as soon as a quorum has confirmed that it leads', () => {
  const sound = {
    given: `edition 1.1; ${LED}`,
    lines: 'allow error no-change: add 1 through 0; tick 100',
  };
  expect(outcomeOf(runCase(sound))).toBe('passed');
  const bug = { readIndex: () => ({ ok: true }) as const };
  expect(outcomeOf(runCase({ ...sound, bug }))).toBe('unanswered-change');
});
