// A request that a paused goroutine holds is no contact with the leader.

import { expect, test } from 'vitest';
import { ELECT } from './bugs.ts';
import { outcomeOf } from './case.ts';
import { before } from './exemptions/elections/edits.ts';
import { PAUSES } from './exemptions/elections/timers.ts';
import { runTrial } from './exemptions/trial.ts';

test.each([
  ['node.waits', 30, 'passed'],
  ['node.hasWaited', 2, 'follower-heeds-candidate'],
])(
  'a follower that reads no request while %s, paused for %i ticks: %s',
  async (when, ticks, outcome) => {
    const [result] = await runTrial({
      design: 'paper',
      edits: [
        ...PAUSES,
        before(
          'follower.ts',
          'const { from, serial, previous',
          `if (${when}) return void (node.heardAt = -Infinity);`,
        ),
      ],
      options: { failOn: 'convention' },
      lines: `cluster of 3 with preVote off; ${ELECT}; set 1.leaderTimeout to 60; pause goroutines at "loop/1" on 1 for ${ticks}; tick 15; campaign 2; settle; no convergence`,
    });
    expect(outcomeOf(result)).toBe(outcome);
  },
);
