// A candidate without pre-vote that cannot win can keep a correct cluster from settling. That excuses no bug.

import { describe, expect, it } from 'vitest';
import { ignores } from './bugs.ts';
import { outcomeOf, runCase } from './case.ts';

const LOST_ADDITION =
  'seed "7118.2621"; cluster of 3 with 1 learner, preVote off, checkQuorum off, noOp off, snapshotChunkSize 8; ' +
  'set network.latency to 1..3; client 1 writes z = v1; tick 1; campaign 0; settle; cut 0 <-> {1 2 3}; ' +
  'reconfigure to {0 2 4} through 0; campaign 1; client 20 writes y = v2 to 1; tick 52; ' +
  'client 4 writes y = v6 to 3; tick 12; compact {1 2 3}';

const CROSSING_REQUESTS =
  'cluster of 4 with electionTimeout 17..17; set 3.preVote to off; campaign 2; settle; isolate 2; ' +
  'drop all append-request; campaign 0 by force; settle; add 4; tick 17';

describe.each([
  {
    name: 'a voter whose addition was lost',
    given: LOST_ADDITION,
    lines: 'tick 0',
    note: /n4 is a voter only in the configuration .* of entry 1/,
  },
  {
    name: 'a rival whose request always crosses the one that follows a pre-vote',
    given: CROSSING_REQUESTS,
    lines: 'check {0 2 3 4} recover alone',
    note: /the election timeouts of n0 and n3, 17\.\.17 and 17\.\.17, vary so little/,
  },
])('$name', ({ given, lines, note }) => {
  it('does not fail the built-in Raft', () => {
    const result = runCase({ given, lines }, 'fast', { plan: true });
    expect(outcomeOf(result)).toBe('passed');
    expect(result.notes.join('\n')).toMatch(note);
  });

  it('does not excuse a Raft that wins no election without it either', () => {
    const result = runCase({ given, lines, bug: ignores('vote-response') }, 'fast', { plan: true });
    expect(outcomeOf(result)).toMatch(/no-leader/);
  });
});
