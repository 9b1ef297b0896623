// The suite's setup asks for nothing that a slow but correct Raft cannot do.

import { expect, test } from 'vitest';
import { unreachedStateNotes } from '../../apps/cli/shared/suite/score.ts';
import { parseFile } from '../../dsl/index.ts';
import { createDesign } from '../../tools/designs/designs.ts';
import { failureLine, inSuite, runSuite, suiteTests } from '../../tools/designs/suite.ts';
import { SENDS_ON_HEARTBEATS } from './slow-leader.ts';
import { edited } from './planted.ts';

test.each([
  ['one-by-one', 'stale-entry-behind-a-batch'],
  ['one-by-one', 'remove-then-re-add'],
  ['lockstep', 'figure-8-with-a-backlog'],
  ['lockstep', 'append-of-an-old-leader'],
])(
  'the design %s passes the scenario %s even if it sends entries only with heartbeats',
  async (design, name) => {
    const create = await edited(design, [SENDS_ON_HEARTBEATS]);
    const [result] = runSuite(create, suiteTests(new RegExp(`/${name}.raft`)), '3');
    expect(failureLine(result) ?? result.verdict).toBe('passed');
  },
);

test('a torn write that cannot be set up fails a user’s test, but is only listed as not checked in the suite', () => {
  const [own] = suiteTests(/two-changes-in-a-torn-write/);
  const [ofUser, ofSuite] = runSuite(() => createDesign('one-by-one'), [own, inSuite(own)]);
  expect(ofUser.verdict).toBe('failed');
  expect(ofSuite.verdict).toBe('passed');
  expect(ofSuite.gaps?.map(({ code }) => code)).toContain('state/no-such-write');
});

test.each([
  ['hold pre-vote-request', ['`hold pre-vote-request` changed nothing: it caught no message']],
  ['hold pre-vote-request  # keep: for other designs', []],
  ['hold vote-request for 2', []],
])('without pre-vote, a test of the suite with `%s` misses these aims: %j', (line, aims) => {
  const { tests } = parseFile('a.raft', `cluster of 3\n${line}\ntime out 0\ntick 5\n`);
  const [ofUser, ofSuite] = runSuite(() => createDesign('hobby'), [tests[0], inSuite(tests[0])]);
  expect(ofSuite.verdict).toBe('passed');
  expect(unreachedStateNotes(ofSuite)).toEqual(aims);
  expect(unreachedStateNotes(ofUser)).toEqual([]);
});
