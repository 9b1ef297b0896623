// Only the nodes that a later term reaches count as having lost contact with their leader.
// fixtures/legal/etcd-3.7.0/pre-vote-after-a-forced-campaign.raft has the legal case of a forced campaign.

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

/**
 * The removed n0 campaigns without a pre-vote, and only n2, which has no check-quorum, adopts its term. The next
 * response of n2 deposes the leader n1. In the same tick, n3 asks for pre-votes.
 */
const deposedAmong = (voters: number) => ({
  given: `cluster of ${voters + 1}; set 0.preVote to off; set 2.checkQuorum to off; elect 1; isolate 0; remove 0; tick 5; heal`,
  lines: 'campaign 0; settle; client 1 sends a to 1; settle; campaign 3; settle; assert 3.term > 1',
});

test('a leader that a response has deposed may grant a pre-vote in the same tick', () => {
  expect(outcomeOf(runCase(deposedAmong(5)))).toBe('passed');
});

test('if its followers are a quorum without it, no node may win that pre-vote', () => {
  const bug = missends('pre-vote-response', { granted: true, term: 2 });
  expect(outcomeOf(runCase({ ...deposedAmong(7), bug }))).toBe('pre-votes-against-leader');
});
