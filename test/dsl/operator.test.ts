// Membership changes are carried out in the order of their lines.

import { describe, expect, it } from 'vitest';
import { recordingText, TestRun } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/generate/generator.ts';
import { parse, run } from './helpers.ts';

const textOf = (lines: string): string => `cluster of 5; elect 0; ${lines}`.replaceAll('; ', '\n');
const settled = (voters: string): string => `eventually leader.settledConfig is {${voters}}`;

const REPEATED = `tick until all follow 0; remove 4; tick 2; crash 0; ${settled('0 1 2 3')}; add 4; tick 90; check 4 in voters`;
const ORDERED = [
  `add 5; tick until 5 in voters; remove 0; ${settled('1 2 3 4 5')}`,
  `add 5 as learner; promote 5; transfer leadership to 5; remove 0; tick 40; check 5.state is leader and 0 not in voters`,
  'remove 4; add 4; remove 3; settle; check leader.settledConfig is {0 1 2 4}; tick 5',
  `remove a follower; remove a follower; ${settled('0 3 4')}`,
  `wipe 4; add 5; add 4; remove 1; ${settled('0 2 3 4 5')}`,
  `reconfigure to {0 1 5} staying joint; leave joint; add 6; ${settled('0 1 5 6')}`,
  'add 5; add 6',
  REPEATED,
];

it.each(ORDERED)('membership changes run in the order of their lines: %s', (lines) => {
  expect(run(textOf(lines))).toMatchObject({ verdict: 'passed', notes: [] });
});

it.each([1, 2, 3, 4, 5, 6])(
  'duplicated and retried membership requests do not undo a later change, with seed %i',
  (seed) => {
    const faults = 'duplicate 40%; lose 5%; delay 1..4; duplicate next client-request after 150';
    const lines = `${faults}; remove 4; add 4; demote 3; remove 2; ${settled('0 1 4')}; always 4 in voters; tick 160`;
    expect(run(textOf(lines), { seed: String(seed) }).failure?.observed).toBeUndefined();
  },
);

describe('a membership change that may overlap an earlier one', () => {
  it('is sent under `expect error` once the earlier changes are sent, without waiting for their commit', () => {
    const lines =
      'add 5; add 6; expect error change-in-progress: remove 1; check 5 in voters and 6 not in voters';
    expect(run(textOf(lines)).failure?.observed).toBeUndefined();
  });

  it.each([
    'add 5; expect error change-in-progress: add 6; tick 20; check 6 voters',
    'reconfigure to {0 1 5}; expect error change-in-progress: reconfigure to {0 2 6}',
  ])('ends at the expected rejection, although a new leader has put it off: %s', (lines) => {
    expect(run(textOf(lines)).failure?.observed).toBeUndefined();
  });

  it('does not take its own change for the other one, if an attempt is unanswered', () => {
    const lost = 'drop next client-response; hold append-response for 15';
    const { failure } = run(textOf(`tick 5; ${lost}; expect error change-in-progress: add 5`));
    expect(failure?.observed).toContain('succeeded');
  });

  it('is not retried after a rejection that `allow error` permits', () => {
    const lines =
      'tick 5; add 5; allow error change-in-progress: remove 1; tick 60; check 6 voters';
    expect(run(textOf(lines)).failure?.observed).toBeUndefined();
  });

  it('is neither queued nor retried in a recorded run', () => {
    expect(
      run(`plan\n${textOf('tick 5; add 5; remove 1; tick 60; check 6 voters')}`).failure?.observed,
    ).toBeUndefined();
  });
});

it.each([
  ['add 5 through 0', 'tick until all follow 0', 'tick until all follow 0; add 5 through 0'],
  [
    'expect error no-commit-in-term: add 5',
    'through NODE',
    'expect error no-commit-in-term: add 5 through 0',
  ],
  [
    'after 1 ticks: add 5; expect error change-in-progress: add 6',
    'tick until all follow leader',
    'tick until all follow leader; add 5; expect error change-in-progress: add 6',
  ],
])('`%s` right after an election fails with the hint `%s`', (lines, hint, mended) => {
  expect(run(textOf(lines)).failure?.why.join()).toContain(`\`${hint}\``);
  expect(run(textOf(mended)).verdict).toBe('passed');
});

it.each([
  ['crash 1 2 3; add 5; remove 4; tick 5', 'never sent'],
  ['crash 1 2 3; add 5; remove 4; tick 600', 'never sent'],
  ['reconfigure to {0 1 4} staying joint; remove 4', 'gave up'],
])('`%s` fails at the change that could not begin', (lines, message) => {
  const { failure } = run(textOf(lines));
  expect(failure?.statement).toBe('remove 4');
  expect(failure?.message).toContain(message);
});

it('promoting an isolated learner fails at once with `not-caught-up`', () => {
  const { failure, ticks } = run(textOf('add 5 as learner; isolate 5; promote 5; tick 99'));
  expect(failure?.refusal).toBe('not-caught-up');
  expect(ticks).toBeLessThan(40);
});

it('removing a learner cancels its promotion for good', () => {
  const lines =
    'add 5 then promote; isolate 5; remove 5; tick 15; never 5 in leader.learners; tick 90';
  expect(run(textOf(lines)).failure?.observed).toBeUndefined();
});

it('a failure notes the membership changes that were queued but not yet sent', () => {
  const { notes } = run(textOf('add 5; remove 4; tick; check 4 not in 0.config'));
  expect(notes).toContainEqual(expect.stringContaining('line 4 had not been sent'));
});

it.each([
  ...ORDERED,
  'add 5; after 1 ticks: add 6; allow error change-in-progress: remove 1; tick 30',
  'add 5; add 6; tick 20; run random 60 ticks with reconfigurations',
])('a copy and a recording of `%s` come to the same hash', (lines) => {
  const [test] = parse(textOf(lines)).tests;
  const original = new TestRun(test, { record: true, random: createRandomPort() });
  original.advance(23);
  const copy = original.copy();
  for (const each of [original, copy]) while (!each.advance(500));
  expect(copy.hash).toBe(original.hash);
  expect(run(recordingText(test, original.recording)).hash).toBe(original.hash);
});
