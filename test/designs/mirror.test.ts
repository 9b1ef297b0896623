// The host, and the simulator's mirror of a library's state, fill in what the library leaves out. That must hide no bug.

import { describe, expect, test } from 'vitest';
import { outcomeOf } from '../checks/case.ts';
import { atTick, bootstraps, stopping } from '../checks/exemptions/protocol.ts';
import { runTrial, type Trial } from '../checks/exemptions/trial.ts';
import { slow } from '../setup/tier.ts';
import { changing, type Habit, libraryWith } from './habits.ts';

/**
 * The outcome of a trial. If the written test and the recorded run differ, it has both outcomes.
 */
async function endOf(trial: Trial): Promise<string> {
  return [...new Set((await runTrial(trial)).map(outcomeOf))].join();
}

slow.describe('a bootstrap node whose disk was wiped', () => {
  const edits = [bootstraps(0)];

  test('must join the existing cluster, and fails if it bootstraps a new one', async () => {
    const lines =
      'cluster of 3; elect 1; client 1 writes x = 1; tick until client 1 is answered; wipe 0; restart 0; add 0; tick 60; ' +
      'client 2 reads x from 0 expecting 1';
    expect(await endOf({ design: 'sole-voter', lines })).toBe('passed');
    expect(await endOf({ design: 'sole-voter', lines, edits })).toBe('position-reused');
  });

  test.each(['first-entry', 'first-entry+sole-voter'])(
    'fails if it bootstraps its original one-node cluster again, in the design %s',
    async (design) => {
      const lines =
        'cluster of 1; tick 40; add 1; tick 20; add 2; tick 20; wipe 0; tick until one leader; tick 5; ' +
        'cut {1 2} -> 0; add 0; tick 80; client 1 sends a to 0; tick 5';
      expect(await endOf({ design, lines, edits })).toBe('position-reused');
    },
  );
});

slow.test('a removed node must not stop once it is being added again', async () => {
  const removed =
    'no convergence; cluster of 3 with checkQuorum off; elect 0; tick 5; remove 2; tick 10';
  const library = stopping(2, () => atTick(40));
  expect(await endOf({ library, lines: `${removed}; tick 30` })).toBe('passed');
  const lines = `${removed}; cut {1 2} -> 0; add 2; tick 30`;
  expect(await endOf({ library, lines })).toBe('crash');
});

describe('a snapshot', () => {
  const lines =
    'fail on convention; no convergence; cluster of 3; elect 0; client a b; tick 20; compact 2; tick';
  const endWith = (habit: Habit) => endOf({ library: () => libraryWith([habit]), lines });

  test('does not hide that the commit index falls below the snapshot’s index', async () => {
    const forgetsCommit = changing((output, { call }) => {
      if (call === 'compact')
        output.status = { role: 'follower', term: 1, vote: 0, leader: 0, commit: 0 };
    });
    expect(await endWith(forgetsCommit)).toBe('commit-falls');
  });

  test('hides no conflicting entry in the compacted part of the log', async () => {
    const writes = (term: number) =>
      changing((output, { call }) => {
        if (call === 'compact') output.write = { entries: [{ index: 1, term, kind: 'no-op' }] };
      });
    expect(await endWith(writes(1))).toBe('passed');
    expect(await endWith(writes(2))).toBe('covered-entry-replaced');
  });
});

slow.test(
  'a stale read of one key is found even if another key’s history cannot be checked',
  async () => {
    const readsAtOnce = changing((output, call) => {
      if (call.call === 'read') output.reads = [{ request: call.request, index: 1 }];
    });
    const lines =
      'fail on outcome; no convergence; cluster of 3 with checkQuorum off; elect 0; client 3 writes y = 1; client 3 appends 2 to y; tick 20; ' +
      'cut 0 <-> {1 2}; tick 5 timeouts; client 1 writes x = 1 to 1; tick until client 1 is answered; client 2 reads x from 0; tick 5';
    expect(await endOf({ library: () => libraryWith([]), lines })).toBe('passed');
    expect(await endOf({ library: () => libraryWith([readsAtOnce]), lines })).toBe('stale-read');
  },
);
