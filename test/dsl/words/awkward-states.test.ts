// How edition 1.1 evaluates conditions on removed or crashed nodes, joint configurations and
// compacted logs, and the notes that older editions give where they differ.

import { describe, expect, it } from 'vitest';
import { parse, run } from '../helpers.ts';

const textOf = (edition: string, lines: string): string =>
  `edition ${edition}; cluster of 3; elect 0; tick until all follow 0; ${lines}; no convergence`.replaceAll(
    '; ',
    '\n',
  );
const runIn = (edition: string, lines: string) => run(textOf(edition, lines));
const laterNotes = ({ notes }: { notes: readonly string[] }) =>
  notes.filter((note) => note.includes('in edition 1.1'));

const REMOVED = 'remove 1; tick until leader.settledConfig is {0 2}';
const FOO = 'client foo; tick until all has applied foo';
const JOINT = 'reconfigure to {0 3 4} staying joint';
const STUCK = 'crash 1 2; remove 2; tick 2';

it.each([
  [`${REMOVED}; crash a follower; check 2.state is down`, 'passed', 'among the members'],
  ['remove 1; crash a follower; check 2.state is down', 'passed', 'voters that stay'],
  ['demote 1; tick 9; crash a follower; check 2.state is down', 'passed', 'voters that stay'],
  [`${REMOVED}; check 1 followers`, 'passed', 'among the members'],
  [`${REMOVED}; client foo; eventually followers has foo within 9`, 'passed', 'among the members'],
  ['isolate 3; add 3; check 3 followers', 'failed', 'among the members'],
  [
    `${JOINT}; tick 20; crash 3 4; client foo; tick 5; check a quorum has foo`,
    'failed',
    'each half',
  ],
  [`${JOINT}; crash 3 4; client foo; tick 5; check quorum of all has foo`, 'failed', 'each half'],
  [`${STUCK}; check 2 not in 0.settledConfig`, 'failed', 'unknown'],
  [`${STUCK}; let $members = 0.settledConfig`, 'failed', 'unknown'],
  ['crash 2; check 2.commitIndex is not 7', 'failed', 'unknown'],
  ['crash 2; check 2.commitIndex not in {7 8}', 'failed', 'unknown'],
  ['crash 1 2; check 1.commitIndex is 2.commitIndex', 'failed', 'unknown'],
  ['crash 0; check not leader.term > 1', 'failed', 'unknown'],
  ['always 2.commitIndex < 9; crash 2; tick', 'passed', 'unknown'],
  [`${FOO}; crash 2; check 2 has not applied foo`, 'failed', 'unknown'],
  [`${FOO}; crash 2; check 2 nodes have applied foo`, 'failed', 'unknown'],
  [`always all.lastApplied <= all.commitIndex; ${FOO}`, 'passed', 'node by node'],
  ['isolate 2; remove 2; tick 9; check all in all.config', 'passed', 'node by node'],
  [`${FOO}; compact 2; check 2 has foo`, 'passed', 'snapshot'],
  [`${FOO}; compact 2; crash 2; check 2 has applied foo`, 'passed', 'snapshot'],
  [`${FOO}; compact 2; check all.log match and 2.log is 0.log`, 'passed', 'snapshot'],
])(
  '`%s` has %s in edition 1.1, while 1.0 has the other verdict and a note',
  (lines, verdict, rule) => {
    const [newer, older] = ['1.1', '1.0'].map((edition) => runIn(edition, lines));
    expect(newer.verdict).toBe(verdict);
    expect(laterNotes(newer)).toEqual([]);
    expect(older.verdict).toBe(verdict === 'passed' ? 'failed' : 'passed');
    expect(laterNotes(older)).toEqual([expect.stringContaining(rule)]);
    // Only `doubts` fail a strict run.
    expect(older.doubts?.map(({ kind }) => kind) ?? []).not.toContain('ambiguous');
  },
);

it.each([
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
])('`%s` has %s in every edition, without a note', (lines, verdict) => {
  for (const result of ['0.6', '1.1'].map((edition) => runIn(edition, lines))) {
    expect(result.verdict).toBe(verdict);
    expect(laterNotes(result)).toEqual([]);
  }
});

it('`always` and `never` get a "cannot fail" warning only if their value was unknown throughout', () => {
  const doubtsOf = (watch: string) => runIn('1.1', `crash 2; ${watch}; tick 3`).doubts ?? [];
  expect(doubtsOf('never 2.commitIndex > 5')).toMatchObject([{ kind: 'cannot-fail' }]);
  expect(doubtsOf('always learners.term is 1')).toMatchObject([{ kind: 'cannot-fail' }]);
  expect(doubtsOf('never all.commitIndex > 5')).toEqual([]);
  expect(doubtsOf('never 2.commitIndex > 5; restart 2')).toEqual([]);
});

describe('a failure report', () => {
  it.each(['crash a follower', 'remove a learner', 'check followers.term is 1'])(
    'on `%s` names the members if none has the role',
    (line) => {
      expect(runIn('1.1', `${REMOVED}; crash 2; ${line}`).failure?.observed).toContain('n0 and n2');
    },
  );

  it('says when `all` fails only because of a removed node', () => {
    const { failure } = runIn('1.1', `${REMOVED}; client foo; tick 9; check all has foo`);
    expect(failure?.why[0]).toContain('`{voters learners}`');
  });

  it('lists a reason only once if several nodes share it', () => {
    const lines = 'client 1 writes x = 1; tick 9; check all.stateMachine.x is 2';
    expect(runIn('1.1', lines).failure?.why).toHaveLength(1);
  });
});

const WRITTEN = `${REMOVED}; client foo; tick 9`;

it.each([
  [WRITTEN, 'eventually all members have applied foo within 5', ''],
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
  ['tick', 'never event node-crashed on leader', '; crash 1'],
  ['crash 1', 'check event node-crashed on {1 2}', ''],
])(
  'after `%s`, edition 1.1 rejects `%s` as ambiguous, and suggests two lines with different verdicts',
  (above, line, below) => {
    const [error] = parse(textOf('1.1', `${above}; ${line}${below}`)).diagnostics;
    expect(error.severity).toBe('error');
    const offered = [
      ...error.hint!.replaceAll(/`,? (?:and )?then `/g, '; ').matchAll(/`([^`]+)`/g),
    ].map(([, text]) => text);
    const verdicts = offered.map((text) => runIn('1.1', `${above}; ${text}${below}`).verdict);
    expect(verdicts.sort()).toEqual(['failed', 'passed']);
    const older = parse(textOf('1.0', `${above}; ${line}${below}`));
    expect(older.diagnostics).toMatchObject([{ severity: 'warning' }]);
    expect(older.tests[0].ambiguities).toBeUndefined();
  },
);
