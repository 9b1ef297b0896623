// Only the nodes that a forced campaign reaches count as having lost contact with their leader.
// fixtures/legal/etcd-3.7.0/pre-vote-after-a-forced-campaign.raft has the legal case.

import { expect, test } from 'vitest';
import { missends } from './bugs.ts';
import { outcomeOf, runCase } from './case.ts';

test('after a forced campaign in a minority, no node may win a pre-vote against the leader', () => {
  const result = runCase(
    {
      given: 'cluster of 7; elect 0; tick 5; partition {0 1 2 3 4} {5 6}',
      lines: 'campaign 5 by force; settle; campaign 2; settle',
      bug: missends('pre-vote-response', { granted: true, term: 2 }),
    },
    'fast',
  );
  expect(outcomeOf(result)).toBe('pre-votes-against-leader');
});
