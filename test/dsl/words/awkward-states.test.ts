// Conditions on removed or crashed nodes, joint configurations and compacted logs.

import { describe, expect, it } from 'vitest';
import { parse, run } from '../helpers.ts';

const textOf = (lines: string): string =>
  `cluster of 3; elect 0; tick until all follow 0; ${lines}; no convergence`.replaceAll('; ', '\n');
const runIn = (lines: string) => run(textOf(lines));

const REMOVED = 'remove 1; tick until leader.settledConfig is {0 2}';
const FOO = 'client foo; tick until all has applied foo';
const JOINT = 'reconfigure to {0 3 4} staying joint';
const STUCK = 'crash 1 2; remove 2; tick 2';

it.each([
  [`${REMOVED}; crash a follower; check 2.state is down`, 'passed'],
  ['remove 1; crash a follower; check 2.state is down', 'passed'],
  ['demote 1; tick 9; crash a follower; check 2.state is down', 'passed'],
  [`${REMOVED}; check 1 followers`, 'passed'],
  [`${REMOVED}; client foo; eventually followers has foo within 9`, 'passed'],
  ['isolate 3; add 3; check 3 followers', 'failed'],
  [`${JOINT}; tick 20; crash 3 4; client foo; tick 5; check a quorum has foo`, 'failed'],
  [`${JOINT}; crash 3 4; client foo; tick 5; check quorum of all has foo`, 'failed'],
  [`${STUCK}; check 2 not in 0.settledConfig`, 'failed'],
  [`${STUCK}; let $members = 0.settledConfig`, 'failed'],
  ['crash 2; check 2.commitIndex is not 7', 'failed'],
  ['crash 2; check 2.commitIndex not in {7 8}', 'failed'],
  ['crash 1 2; check 1.commitIndex is 2.commitIndex', 'failed'],
  ['crash 0; check not leader.term > 1', 'failed'],
  ['always 2.commitIndex < 9; crash 2; tick', 'passed'],
  [`${FOO}; crash 2; check 2 has not applied foo`, 'failed'],
  [`${FOO}; crash 2; check 2 nodes have applied foo`, 'failed'],
  [`always all.lastApplied <= all.commitIndex; ${FOO}`, 'passed'],
  ['isolate 2; remove 2; tick 9; check all in all.config', 'passed'],
  [`${FOO}; compact 2; check 2 has foo`, 'passed'],
  [`${FOO}; compact 2; crash 2; check 2 has applied foo`, 'passed'],
  [`${FOO}; compact 2; check all.log match and 2.log is 0.log`, 'passed'],
  ['remove 2; tick 9; crash a follower; check 1.state is down', 'passed'],
  [`${REMOVED}; check followers.term is 1`, 'passed'],
  [`${STUCK}; check 0.settledConfig is {} and 2.state is down`, 'passed'],
  ['crash 0; check not leader in {0}', 'passed'],
  ['crash 2; check 2.commitIndex > 0 or 1.commitIndex > 0', 'passed'],
  [`${FOO}; crash 2; check at least 2 nodes have applied foo and 2 has foo`, 'passed'],
  ['isolate 0; client foo; tick 2; crash 0; check no node has committed foo', 'passed'],
  ['isolate 2; client foo; tick 9; check all.lastIndex is all.lastIndex', 'failed'],
  ['always all.commitIndex < 2; client foo; tick 9', 'failed'],
  ['client 1 writes x = 1; tick 9; crash 2; check 2.stateMachine.x is nothing', 'failed'],
  ['isolate 2; client foo; tick 9; compact all; check all.log match', 'failed'],
])('`%s` has %s', (lines, verdict) => expect(runIn(lines).verdict).toBe(verdict));

it('`always` and `never` get a "cannot fail" warning only if their value was unknown throughout', () => {
  const lineNotesOf = (watch: string) => runIn(`crash 2; ${watch}; tick 3`).lineNotes ?? [];
  expect(lineNotesOf('never 2.commitIndex > 5')).toMatchObject([{ kind: 'cannot-fail' }]);
  expect(lineNotesOf('always learners.term is 1')).toMatchObject([{ kind: 'cannot-fail' }]);
  expect(lineNotesOf('never all.commitIndex > 5')).toEqual([]);
  expect(lineNotesOf('never 2.commitIndex > 5; restart 2')).toEqual([]);
});

describe('a failure report', () => {
  it.each(['crash a follower', 'remove a learner', 'check followers.term is 1'])(
    'on `%s` names the members if none has the role',
    (line) => {
      expect(runIn(`${REMOVED}; crash 2; ${line}`).failure?.observed).toContain('n0 and n2');
    },
  );

  it('says when `all` fails only because of a removed node', () => {
    const { failure } = runIn(`${REMOVED}; client foo; tick 9; check all has foo`);
    expect(failure?.why[0]).toContain('`{voters learners}`');
  });

  it('lists a reason only once if several nodes share it', () => {
    const lines = 'client 1 writes x = 1; tick 9; check all.stateMachine.x is 2';
    expect(runIn(lines).failure?.why).toHaveLength(1);
  });
});

const WRITTEN = `${REMOVED}; client foo; tick 9`;

it.each([
  [WRITTEN, 'check all running members have applied foo', ''],
  [WRITTEN, 'check 3 members are up', ''],
  [WRITTEN, 'check logs match', ''],
  [
    'client 1 writes x = 1; client 1 writes x = 2',
    'wait for replication',
    '; check all.stateMachine.x is 2',
  ],
  ['isolate 2; demote 2; tick 9', 'check 2.state is learner', ''],
  [STUCK, 'check leader.voters is {0 1}', ''],
  ['tick', 'never event node-crashed on leader', '; crash 1; tick'],
  ['crash 1', 'check event node-crashed on {1 2}', ''],
])(
  'after `%s`, `%s` is rejected as ambiguous, with two lines with different verdicts',
  (above, line, below) => {
    const [error] = parse(textOf(`${above}; ${line}${below}`)).diagnostics;
    expect(error.severity).toBe('error');
    const offered = [
      ...error.hint!.replaceAll(/`,? (?:and )?then `/g, '; ').matchAll(/`([^`]+)`/g),
    ].map(([, text]) => text);
    const verdicts = offered.map((text) => runIn(`${above}; ${text}${below}`).verdict);
    expect(verdicts.sort()).toEqual(['failed', 'passed']);
  },
);
