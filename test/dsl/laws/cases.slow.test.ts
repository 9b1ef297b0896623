// Examples of each law of conditions.

import { expect, it } from 'vitest';
import { TestRun } from '../../../dsl/index.ts';
import { parse, run } from '../helpers.ts';

function textOf(lines: string): string {
  const [first, ...rest] = lines.split('; ');
  const start = first.startsWith('cluster') ? [first] : ['cluster of 3', 'elect 0', first];
  return [...start, ...rest].join('\n');
}

const runIn = (lines: string) => run(textOf(lines));

const STALE =
  'cluster of 3 with checkQuorum off; elect 0; isolate 0; tick until leader in {1 2}; remove 0; ' +
  'tick until the operator is done';
const DEPOSED = 'cluster of 3 with preVote off; elect 0; isolate 2; tick until 2.term > 5; heal';
const LEARNER = 'tick 9; isolate 2; add 3 as learner; tick until the operator is done';

it.each([
  ['always leader is 0; crash 1 2; tick 20', 'failed'],
  ['tick 9; always leader hears a quorum; crash 0; tick', 'failed'],
  ['tick 9; always 1 follows leader; crash 0; tick', 'failed'],
  ['tick 9; always 1.leader is leader; crash 0; tick', 'failed'],
  ['never not leader is 0; crash 0; tick', 'failed'],
  ['tick 9; always 0.settledConfig is {0 1 2}; crash 1 2; add 3; tick 5', 'failed'],
  ['crash 1 2; remove 2; tick 2; check not 0.settledConfig is {0 1 2}', 'passed'],
  ['isolate 2; always not {1 2} has foo; client foo; tick 9', 'failed'],
  [
    'never client 1 is answered; client 1 sends a; client 1 sends b; tick 6; crash 0 1; tick 9',
    'failed',
  ],
  [`${STALE}; check exactly one leader`, 'failed'],
  [`${STALE}; check 2 leaders`, 'passed'],
  [`${LEARNER}; check all agree on the configuration`, 'failed'],
  [`${LEARNER}; check 2.config is not 0.config`, 'passed'],
  [`${DEPOSED}; eventually event stepped-down on 0`, 'passed'],
  [`${DEPOSED}; never event stepped-down; tick 50`, 'failed'],
  ['transfer leadership to 1; remove leader; tick 60; check 1 in voters', 'failed'],
  ['remove leader; remove leader; tick until the operator is done; check 1 voter', 'passed'],
])('`%s` has %s', (lines, verdict) => expect(runIn(lines).verdict).toBe(verdict));

it.each([
  'cluster of 3; always leader.term < 5; elect 0; tick 3',
  'cluster of 3; isolate 2; always leader is not 2; tick 100',
  'always leader.term < 5; crash 0; tick 100',
  'never old-leader not in leader; tick 50',
  'always no leader or leader is 0; crash 1 2; tick 100',
  'isolate 2; always candidates in {1}; crash 0; heal; time out 1; set 2.leaderTimeout to 99; tick 60',
  'crash 0 1; never leader is 2; tick 100',
  'crash 1 2; never 3 in voters; allow error timed-out: add 3; tick 30',
  'never 1.state is leader; client foo; settle',
  'tick 9; never 1.state is candidate; tick 1 3 times; settle',
  'crash 2; always 2.state is down and 2 in voters; never event node-started on 2; tick 9',
  'crash 2; never 2.state is leader; tick 9; restart 2; tick 9',
  'tick 9; wipe 2; never 2.state is leader; restart 2; tick 9',
  'client a; tick 9; crash 1 2; client b; never client is answered; tick 50',
  'never 3 in learners; add 3; tick until the operator is done',
  'remove a follower; remove a follower; tick until the operator is done; check 1 voter',
  'client a; tick 9; wipe 2; add 2; tick until the operator is done; check 2 in voters',
  'transfer leadership to 1; tick until the operator is done; check 1.state is leader',
])('`%s` passes without a note about a watch', (lines) => {
  const { verdict, notes } = runIn(lines);
  expect([verdict, notes.filter((note) => /`(?:always|never)/.test(note))]).toEqual(['passed', []]);
});

it.each([
  ['always 2.commitIndex < 2; tick; crash 2; client foo; tick 50', 'unknown in 50 of its 51 ticks'],
  ['always leader.term < 2; crash 1 2; tick 100', 'unknown in'],
  ['always 2.commitIndex > 9 or 0.state is leader; tick 50; crash 2 0; tick 5', 'unknown in 5 of'],
  ['always 0.state is leader; allow error timed-out: remove 0; tick', 'ended before'],
  ['never leader is not 0; crash 1 2; tick 100', 'unknown in'],
  ['always 0.state is leader; tick; crash 1 2', 'no tick follows line 5'],
  ['always 0.state is leader; remove 0; tick', 'the test ended before `remove n0` did'],
  ['never 1 has committed foo; client foo; tick', '`foo` was on its way'],
  ['never client 2 got not-leader; client 1 sends foo; tick 9', 'client 2 made no request'],
  ['always 1.term is 1 or learners.term > 0; tick 9', '`learners` never matched a node'],
  ['crash 2; never 2.state is leader; crash 0; tick 50', 'n2 was down all the time'],
  ['crash 2; never event elected on {1 2}; tick 9', 'n2 was down all the time'],
  ['crash 2; always leader is not 2; tick 9', 'n2 was down all the time'],
  ['never 3.state is leader; tick 9; at tick 99: add 3 # keep: too late', 'n3 was absent'],
  ['crash 0; tick 100; never event elected; settle', 'no node changed during `settle`'],
  ['always no learner has foo; client foo; tick 9', '`learners` never matched a node'],
])('`%s` gets a note, which fails a strict run', (lines, reason) => {
  expect(runIn(lines).lineNotes?.map(({ message }) => message)).toEqual([
    expect.stringContaining(reason),
  ]);
  const kept = lines.replace(/(?:always|never) [^;]*/, '$& # keep: on purpose');
  expect(runIn(kept).notes).toEqual([]);
});

it.each([
  'transfer leadership to 1; check 0.state is leader',
  'client 1 sends foo to 0; crash 2; check 0 has not committed foo',
  'client 1 writes x = 1; check stateMachine.x is nothing',
  'remove 2; check 3 voters',
])('`%s` gets a note on its check, which fails a strict run', (lines) => {
  expect(runIn(`${lines}; tick 50`).lineNotes).toMatchObject([
    {
      statement: lines.split('; ').at(-1),
      message: expect.stringContaining('too early') as string,
    },
  ]);
  expect(runIn(`${lines} # keep: the state before; tick 50`).notes).toEqual([]);
});

it.each([
  'client foo; tick; check 0 has not committed foo',
  'isolate 2; client foo; settle; check 2 has not foo',
  'client a; tick 9; client b; check 0 has a and 0.state is leader',
])('`%s` gets no note on its check', (lines) => {
  expect(runIn(`${lines}; tick 9`)).toMatchObject({ verdict: 'passed', notes: [] });
});

const TWO_LEADERS = 'cluster of 3 with checkQuorum off; elect 0; isolate 0; tick until 2 leaders';

it.each([
  [`${TWO_LEADERS}; check one leader`, '`one leader` leaves out n0'],
  [`${TWO_LEADERS}; never leader is 0; tick 9`, '`leader` leaves out n0'],
  ['isolate 2; client foo; tick 60; check followers have foo', 'leaves out n2, which is a pre-'],
  [
    'client 1 writes x = 1; tick 9; isolate 2; client 1 writes x = 2; tick 6; crash 0 1; check stateMachine.x is 1',
    'read n2',
  ],
  ['crash followers; client foo; eventually followers have foo', '`followers` was only n0'],
  ['client foo; tick 9; isolate 2; client foo; tick 9; check all has foo', '2 were sent'],
  [
    'isolate 2; client 1 writes x = 1; client 1 writes x = 2; tick 12; never 2.stateMachine.x is 1; heal; tick 60',
    'missed a value that n2 applied',
  ],
])('`%s` passes with a note, which does not fail a strict run', (lines, reason) => {
  const { verdict, notes, lineNotes } = runIn(lines);
  expect([verdict, notes, lineNotes]).toEqual([
    'passed',
    [expect.stringContaining(reason)],
    undefined,
  ]);
});

it.each([
  `${TWO_LEADERS}; check leader in {1 2}`,
  'crash 2; client foo; tick 9; check followers have foo',
  'add 3; tick 30; tick until the operator is done',
])('`%s` passes without a note', (lines) => {
  expect(runIn(lines)).toMatchObject({ verdict: 'passed', notes: [] });
});

it('a watch of the state that its role implies cannot fail', () => {
  const { lineNotes } = runIn('always leader.state is leader; crash 0; tick 100');
  expect(lineNotes?.map(({ message }) => message)).toEqual([
    expect.stringContaining('selects only'),
  ]);
});

it('a queued change may name a role that no node has yet', () => {
  const lines =
    'add 3 as learner; promote a learner; tick until the operator is done; check 4 voters';
  expect(runIn(lines)).toMatchObject({ verdict: 'passed', notes: [] });
});

it('a queued change fails at its line if no node gets its role', () => {
  const { failure } = runIn('add 3; promote a learner');
  expect(failure).toMatchObject({
    statement: 'promote a learner',
    message: 'this was never sent, because no node had its role',
  });
});

it('a copy of a run looks up a queued role in its own cluster', () => {
  const [test] = parse(textOf('transfer leadership to 1; remove leader; tick 60')).tests;
  const original = new TestRun(test);
  while (original.statements < 4) original.advance(1);
  const copy = original.copy();
  for (const each of [copy, original]) while (!each.advance(100));
  expect(copy.result()).toEqual(original.result());
});

it('a failure keeps the note on a wait that was over at once', () => {
  const { verdict, notes } = runIn(
    'client a; tick 9; wipe 2; add 2; eventually leader.settledConfig is {0 1 2}; check 2 has a',
  );
  expect(verdict).toBe('failed');
  expect(notes).toEqual([expect.stringMatching(/already true.*until the operator is done/)]);
});

it.each([
  ['always leader is 0; crash 0', 'write `always no leader or leader is 0`'],
  [
    'client a b; tick 9; crash 2; corrupt 2 entry 2; restart 2; eventually event checksum-mismatch on 2 within 9',
    'write `check 2.state is corrupt`',
  ],
])('`%s` fails, and says what to write', (lines, hint) => {
  expect(runIn(lines).failure?.why).toContainEqual(expect.stringContaining(hint));
});
