// No check raises a false alarm on a legal design. `npm run designs` makes many more runs.

import { expect, test } from 'vitest';
import { createDesign, DESIGNS } from '../../tools/designs/designs.ts';
import { failedConformanceChecks, randomRun } from '../../tools/designs/trial.ts';
import { runText } from './run-text.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

slow.test.each(sampleOf(DESIGNS, 1))('%s passes check-adapter and a random run', (design) => {
  const create = () => createDesign(design);
  expect(failedConformanceChecks(create)).toEqual([]);
  const { verdict, failure } = randomRun(create, `${design}-0`, { ticks: 150 }).result;
  expect(verdict, failure?.message).toBe('passed');
});

test.each([
  [
    'vote-cleared',
    'a node commits its removal while it is added again',
    `isolate 2
    remove 2
    tick until 0.committedConfig is {0 1}
    isolate 1
    reconfigure to {0 1 2}
    tick until 0.config is {0 1 2}
    partition 0 2 | 1
    tick until 2.votedFor is nobody`,
  ],
  [
    'late-refusals',
    'a command is refused whose first attempt was replaced',
    `isolate 0
    client 1 sends a to 0
    tick until 0 has a
    hold all client-request from c1
    elect 1
    heal
    tick until not 0 has a
    tick 60
    elect 0
    tick 5
    isolate 2
    allow error timed-out: transfer leadership to 2
    tick 2
    deliver next client-request from c1 to 0
    tick 40`,
  ],
  [
    'resumes',
    'a response arrives from before the second resumption',
    `crash 0
    restart 0
    tick 20
    elect 1
    elect 0
    tick 5
    hold all append-response to 0
    tick 4
    crash 0
    restart 0
    release
    tick 3
    client 1 reads x from 0
    tick 10`,
  ],
])('the design %s raises no false alarm if %s', (design, _, lines) => {
  const text = `cluster of 3\nelect 0\ntick 5\n${lines}`;
  const { verdict, failure } = runText(() => createDesign(design), text);
  expect(verdict, failure?.message).toBe('passed');
});

test('a wiped first voter that joins again starts no cluster of its own', () => {
  const text =
    'cluster of 1; elect 0; tick 5; add 1; tick until 1.settledConfig is {0 1}; remove 0; tick until 1.state is leader; ' +
    'wipe 0; isolate 0; never 0.state is leader; allow error timed-out: add 0; tick 60; no convergence';
  const { verdict, failure } = runText(
    () => createDesign('sole-voter'),
    text.replaceAll('; ', '\n'),
  );
  expect(verdict, failure?.message).toBe('passed');
});

test('a test is skipped, not failed, if a wiped node leads because an old configuration has its id as the sole voter', () => {
  const text =
    'cluster of 2; set snapshot.every to 10; elect 1; tick 5; remove 0; tick 20; client a b c d e f g h i; tick 40; add 2; tick 20; add 3; tick 20; ' +
    'wipe 1; tick until one leader; add 1; tick 60';
  const { skipped, failure } = runText(
    () => createDesign('sole-voter'),
    text.replaceAll('; ', '\n'),
  );
  expect(skipped?.reason, failure?.message).toMatch(/its id was the sole voter/);
});

test('an unknown design is an error that lists the known ones', () => {
  expect(() => createDesign('rpc+chunk')).toThrowErrorMatchingSnapshot();
});
