// The exemption `slow-messages`, for a node without pre-vote that outruns the elections of a node with it.

import { expect, it } from 'vitest';
import { outcomeOf } from './case.ts';
import { before } from './exemptions/members/parts.ts';
import { runTrial } from './exemptions/trial.ts';

/** Only n2 can win, and it needs the vote of n1, which campaigns every 3 ticks. */
const OUTRUN = [
  'cluster of 3 with electionTimeout 6..12, heartbeat 1',
  'elect 0',
  'crash 1',
  'tick 5',
  'wipe 0',
  'tick 2',
  'set 1.preVote to off',
  'set 1.electionTimeout to 3..3',
  'restart 1',
].join('; ');

it.each([
  { raft: 'the built-in Raft', trial: { given: OUTRUN } },
  { raft: 'a correct library', trial: { design: 'paper', lines: OUTRUN } },
])('lets $raft stall', async ({ trial }) => {
  for (const result of await runTrial(trial)) {
    expect(outcomeOf(result)).toBe('passed');
    expect(result.waived).toContain('no-leader/slow-messages');
  }
});

it('fails a Raft that restarts its election timer when it rejects a vote', async () => {
  const edits = [
    before('election.ts', 'if (!isStale && isFree', 'node.timerStartedAt = node.now;'),
  ];
  for (const result of await runTrial({ design: 'paper', edits, lines: OUTRUN }))
    expect(outcomeOf(result)).toBe('no-leader');
});
