// The checks treat these states specially, but must still find bugs in them.

import { expect, test } from 'vitest';
import { step } from '../../core/index.ts';
import { slow } from '../setup/tier.ts';
import { ignores, instead, LED as CORE_LED } from './bugs.ts';
import { outcomeOf, runCase } from './case.ts';
import { before, LED, onInput, paper } from './exemptions/progress/edits.ts';
import { runTrial } from './exemptions/trial.ts';

slow.test('a backlog extends the deadline of the final check only while it shrinks', () => {
  const given = `cluster of 3 with snapshotChunk 1; campaign 0; settle; isolate 2; client 1 writes x = ${'a'.repeat(400)} to 0; settle; compact 0 to 2`;
  const slow = runCase({ given });
  expect(outcomeOf(slow)).toBe('passed');
  expect(slow.ticks).toBeGreaterThan(800);
  expect(outcomeOf(runCase({ given, bug: ignores('snapshot-response') }))).toBe('member-behind');
});

test('a short `maxLeaderTicks` does not exempt a read-only peer that never catches up under a stable leader', () => {
  const given = `${CORE_LED}; set 1.maxLeaderTicks to 2; attach 3 to 2`;
  const bug = instead('fetch-response', (node, response, out) => {
    // The retimed copy of the final check has no `maxLeaderTicks`, and so would recover.
    if (node.options.maxLeaderTicks === 0) step(node, response, out);
  });
  const lines = 'set 3.maxLeaderTicks to 2';
  expect(outcomeOf(runCase({ given, lines }))).toBe('passed');
  expect(outcomeOf(runCase({ given, lines, bug }))).toBe('peer-behind');
});

slow.test.each([
  ['the committed entry', 'node.missed', 'passed'],
  ['an entry of another term', '{ ...node.missed, term: 2 }', 'other-entry-applied'],
  [
    'another command',
    "{ ...node.missed, data: node.missed.data.replace('apple', 'pear') }",
    'other-entry-applied',
  ],
])(
  'applied entries are still checked in a call that also installs a snapshot: %s',
  async (_, entry, outcome) => {
    const trial = paper(
      `${LED}; client 1 sends apple to 0; tick until 2.lastIndex is 2; isolate 2; client 2 sends b to 0; tick 9; compact 0`,
      before(
        'follower.ts',
        'node.snapshot = snapshot;',
        `[node.missed] = node.log.after(1); node.outbox.open.committed = [${entry}];`,
      ),
    );
    expect((await runTrial(trial)).map(outcomeOf)).toEqual([outcome, outcome]);
  },
);

test.each([
  ['answers', 'input = node.held', 'passed'],
  ['drops', '', 'unanswered-read'],
])(
  'a read that a sole voter delays until a second voter joins must still be answered (the leader %s it)',
  async (_, then, outcome) => {
    const trial = paper(
      'cluster of 1 with 1 learner; elect 0; tick 9; set client.retry to 1000; client 1 reads x from 0; tick 5; promote 1; tick 120',
      onInput(`if (input.call === 'read' && node.id === 0 && !node.hasHeld) return void (node.held = node.hasHeld = input);
      if (node.held && node.now > 45) { ${then}; node.held = undefined; }`),
    );
    expect((await runTrial(trial)).map(outcomeOf)).toEqual([outcome, outcome]);
  },
);
