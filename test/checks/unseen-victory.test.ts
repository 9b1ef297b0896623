// If a pending write hid an election win, its quorum is checked against the configuration at that time, not a later one.

import { expect, it } from 'vitest';
import { outcomeOf } from './case.ts';
import { eachTick } from './exemptions/elections/edits.ts';
import { runTrial } from './exemptions/trial.ts';

/** n0 gets only the vote of n1, and crashes. n2 stays in that term, and names n0 after the change. */
async function outcomesOf(size: number, change: string): Promise<string[]> {
  const results = await runTrial({
    design: 'resumes',
    edits: [
      ['switches.ts', "['changes',", "['exact-leader', 'changes',"],
      eachTick('if (node.id === 2 && node.now === 60) node.leader = 0;'),
    ],
    lines: [
      `cluster of ${size} with preVote off, checkQuorum off, electionTimeout 100..200`,
      'no convergence',
      `drop all vote-response from ${size === 3 ? '2' : '{2 3}'} to 0`,
      'campaign 0; tick; isolate 2; disk 0 slow 5; tick 2; crash 0; disk 0 works; restart 0',
      `campaign 1; tick 10; ${change} through 1; tick 50`,
    ].join('; '),
  });
  return results.map(outcomeOf);
}

it('an unobserved election win with two of three votes stays valid after a fourth voter joins', async () => {
  expect(await outcomesOf(3, 'add 3')).toEqual(['passed', 'passed']);
});

it('a claimed election win with two of four votes stays invalid after a voter leaves', async () => {
  expect(await outcomesOf(4, 'remove 2')).toEqual(['leader-never-elected', 'leader-never-elected']);
});
