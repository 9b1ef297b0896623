// A victory that a write has hidden is judged by the voters of its time, not by those of a later change.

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

it('accepts two of three votes after a fourth voter has joined', async () => {
  expect(await outcomesOf(3, 'add 3')).toEqual(['passed', 'passed']);
});

it('rejects two of four votes after a voter has left', async () => {
  expect(await outcomesOf(4, 'remove 2')).toEqual(['leader-never-elected', 'leader-never-elected']);
});
