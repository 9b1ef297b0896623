// An impossible answer from an adapter fails the run with the field's name, and does not crash the
// simulator.

import { expect, test } from 'vitest';
import { parseAnswerWithCache } from '../../apps/system/adapter/lines.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';

const HELLO = { protocol: 5, name: 'odd', version: '1', can: ['campaign'], options: [] };
const STATUS = { role: 'follower', term: 0, vote: -1, leader: -1, commit: 0 };
const REQUEST = { kind: 'vote-request', to: 3, term: 0, body: 1 };
const CHANGE = { index: 1, term: 0, kind: 'configuration', members: { voters: [0, 2e9] } };
const SNAPSHOT = { index: 1, term: 0, data: '', members: { voters: [0], learners: [3] } };

/** A cluster of three, in which n0 gives this answer. */
function runWith(answer: object, logs = '') {
  const answerTo = ({ call }: Call) =>
    call === 'hello'
      ? HELLO
      : call === 'campaign'
        ? answer
        : call === 'start'
          ? { status: STATUS }
          : {};
  const text = `no convergence\ncluster of 3${logs}\nallow error refused: campaign 0\n`;
  return runTest(parseFile('a.raft', text).tests[0], {
    raft: new Adapter(() => connectionTo(() => answerTo)),
  });
}

test.each([
  ['messages.to', { messages: [REQUEST] }],
  ['messagesAfterWrite.to', { messagesAfterWrite: [{ ...REQUEST, to: 4097 }] }],
  ['status.vote', { status: { ...STATUS, vote: 3 } }],
  ['statusAfterWrite.leader', { statusAfterWrite: { ...STATUS, leader: 3 } }],
  ['write.vote', { write: { vote: 3 } }],
  ['progress.id', { progress: [{ id: 2e9, match: 0, next: 1 }] }],
  ['write.entries.members.voters', { write: { entries: [CHANGE] } }],
  ['committed.members.voters', { committed: [CHANGE] }],
  ['write.snapshot.members.learners', { write: { snapshot: SNAPSHOT } }],
  ['write.taken.members.learners', { write: { taken: SNAPSHOT } }],
  ['status.commit', { status: { ...STATUS, commit: 2 } }],
  ['statusAfterWrite.commit', { statusAfterWrite: { ...STATUS, commit: 9e15 } }],
])(
  'an adapter’s answer with an impossible `%s` is a violation that names the field',
  (field, answer) => {
    const { verdict, failure } = runWith(answer, ' with logs [] [1] [1]');
    expect([verdict, failure?.message.split('`')[1]]).toEqual(['violated', field]);
  },
);

test('an answer may address the highest node id, and report a commit index that only another node’s log reaches', () => {
  const answer = { status: { ...STATUS, term: 1, commit: 1 }, messages: [{ ...REQUEST, to: 2 }] };
  expect(runWith(answer, ' with logs [] [1] [1]').verdict).toBe('passed');
});

test('a huge count of entries in a message does not hang the run', () => {
  const request = { ...REQUEST, kind: 'append-request', to: 1, entries: 9e15 };
  expect(runWith({ messages: [request] }).ticks).toBe(0);
});

test('an answer whose JSON is nested deeper than 1,000 levels is rejected', () => {
  const answerWith = (levels: number) => () => {
    const body = `${'['.repeat(levels - 3)}${']'.repeat(levels - 3)}`;
    const line = `{"messages":[{"kind":"other","to":1,"term":0,"body":${body}}]}`;
    return parseAnswerWithCache(line, { call: 'written', node: 1 });
  };
  expect(answerWith(1000)().messages).toHaveLength(1);
  for (const levels of [1001, 200_000])
    expect(answerWith(levels)).toThrow(expect.objectContaining({ kind: 'unclear' }));
});
