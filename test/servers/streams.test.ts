// Messages on bare streams get their names, and replies find their requests.

import { expect, test } from 'vitest';
import type { ServerHello } from '../../sim/protocol/schema/server.ts';
import { describeRequest, describeResponse } from '../../sim/protocol/server/rpcs.ts';
import { StreamRpcs } from '../../sim/protocol/server/streams.ts';

const VOTE = { term: 3, lastLogIndex: 2, lastLogTerm: 1 };

function serverWith(vote: object, append: object = {}): ServerHello {
  const rpcs = { vote: { name: 'vote', ...vote }, append: { name: 'append', ...append } };
  return { reads: 'log', functions: [], ids: [], rpcs };
}

function framed(content: unknown, connection = 'a', position = 0, response = false) {
  return { id: connection, name: '', fields: JSON.stringify(content), position, response };
}

function requestOf(name: string, content: unknown) {
  const server = serverWith({ name });
  return describeRequest(new StreamRpcs(server).identify(framed(content), 1).rpc, server);
}

test.each([
  ['RequestVote', { type: 'request_vote', ...VOTE }],
  ['vote', { msg_type: 'vote', from: 1, payload: VOTE }],
  ['vote', { Type: 'vote', Payload: JSON.stringify(VOTE) }],
  ['vote', { Type: 'vote', Payload: btoa(JSON.stringify(VOTE)) }],
  ['vote', { src: 'n1', body: { type: 'vote', ...VOTE } }],
  ['Vote', { method: 'Raft.Vote', params: [VOTE], id: 0 }],
  ['vote', { from: 1, vote: VOTE, append: null }],
  ['vote', ['vote', VOTE]],
  ['type=0', { type: 0, data: VOTE }],
  ['type=vote&lastLogTerm=*', { type: 'vote', ...VOTE }],
  ['lastLogTerm=*', VOTE],
])('"%s" names %j', (name, content) => {
  expect(requestOf(name, content)).toEqual({ kind: 'vote-request', term: 3, index: 2, logTerm: 1 });
});

test.each([
  ['vote', { type: 'pre_vote', ...VOTE }],
  ['vote', { type: 'forward', key: 'vote', entry: { op: 'vote' } }],
  ['vote', { type: 'status', vote: VOTE }],
  ['vote', { term: 3, vote: true }],
  ['type=0', { type: 10, ...VOTE }],
])('"%s" does not name %j', (name, content) => {
  expect(requestOf(name, content)).toBeUndefined();
});

function append(prevLogIndex: number, count: number, more: object = {}) {
  const entries = Array.from({ length: count }, () => ({}));
  return {
    type: 'append',
    term: 2,
    prevLogIndex,
    prevLogTerm: 1,
    leaderCommit: 0,
    entries,
    ...more,
  };
}

/** n0 writes `requests` to one connection, which `arrive` in this order. What do n1's `replies` say? */
function exchange(
  server: ServerHello,
  requests: object[],
  replies: object[],
  arrive = [...requests.keys()],
) {
  const [leader, follower] = [new StreamRpcs(server), new StreamRpcs(server)];
  const sent = requests.map((content, at) => leader.identify(framed(content, 'a', at), 1));
  for (const at of arrive) follower.receive(0, sent[at].place!);
  const connection = server.rpcs?.append?.reply === undefined ? 'a' : 'b';
  return replies.map((content, at) => {
    const { rpc } = follower.identify(framed(content, connection, at, connection === 'a'), 0);
    const asked = sent.find((one) => one.rpc.id === rpc.id)?.rpc;
    const request = asked && describeRequest(asked, server);
    const response = request && describeResponse(rpc, request, 2, server);
    return response && `${response.refused ? 'rejects' : 'has'} ${response.index ?? 0}`;
  });
}

const CALLS = serverWith({});
const OK = { term: 2, success: true };

test('replies on the connection answer its requests in turn, with or without a name', () => {
  const requests = [append(0, 1), { type: 'forward' }, append(0, 2), append(0, 3), append(0, 4)];
  const replies = [OK, OK, { error: 'busy' }, { ...OK, type: 'append' }, OK];
  expect(exchange(CALLS, requests, replies)).toEqual([
    'has 1',
    undefined,
    undefined,
    'has 3',
    'has 4',
  ]);
});

test('a greeting takes no reply, unless it gets one of its own', () => {
  const requests = [{ type: 'hello' }, append(0, 1), append(1, 1)];
  expect(exchange(CALLS, requests, [OK, OK])).toEqual(['has 1', 'has 2']);
  expect(exchange(CALLS, requests, [{ type: 'welcome' }, OK])).toEqual([undefined, 'has 1']);
});

test('an id ties a reply to its request', () => {
  const requests = [append(0, 1, { msg_id: 1 }), append(0, 5, { msg_id: 2 })];
  const replies = [
    { ...OK, msg_id: 1, in_reply_to: 2 },
    { ...OK, msg_id: 2, in_reply_to: 1 },
  ];
  expect(exchange(CALLS, requests, replies)).toEqual(['has 5', 'has 1']);
});

test('a duplicate does not count, and no request overtakes another', () => {
  const requests = [append(0, 1), append(1, 1), append(2, 1), append(3, 1)];
  expect(exchange(CALLS, requests, [OK, OK, OK], [1, 0, 0, 1, 3])).toEqual([
    'has 1',
    'has 2',
    undefined,
  ]);
});

test('the server reads nothing behind a late message, or after a loss', () => {
  const streams = new StreamRpcs(CALLS);
  const isUnread = (position: number) => streams.receive(0, { connection: 'a', position });
  expect([1, 0, 1, 2].map(isUnread)).toEqual([true, false, false, false]);
  streams.lose({ connection: 'a', position: 0 });
  expect(isUnread(3)).toBe(true);
});

test('a reply that fits several requests claims the least', () => {
  const server = serverWith({ reply: 'voted' }, { reply: 'appended' });
  const requests = [append(0, 1, { term: 1 }), append(9, 1), append(3, 1)];
  const replies = [OK, { ...OK, success: false }, { ...OK, success: false }];
  const named = replies.map((reply) => ({ type: 'appended', ...reply }));
  expect(exchange(server, requests, named)).toEqual(['has 4', 'rejects 0', 'rejects 9']);
});

test('a match index says what a reply acknowledges', () => {
  const server = serverWith({ reply: 'voted' }, { reply: 'appended', matchIndex: 'next-1' });
  const replies = [8, 2].map((next) => ({ type: 'appended', ...OK, next }));
  expect(exchange(server, [append(0, 1), append(0, 7)], replies)).toEqual(['has 7', 'has 1']);
});

test('a shared reply is for a snapshot only if it confirms its index', () => {
  const rpcs = {
    append: { name: 'append', reply: 'ack', matchIndex: 'match' },
    snapshot: { name: 'snapshot', reply: 'ack' },
  };
  const snapshot = { type: 'snapshot', term: 2, lastIncludedIndex: 6, lastIncludedTerm: 2 };
  const ack = (success: boolean, match: number) => ({ type: 'ack', term: 2, success, match });
  const replies = [ack(false, 7), ack(true, 3), { ...ack(true, 8), term: 4 }, ack(true, 6)];
  expect(exchange({ ...CALLS, rpcs }, [append(7, 0), snapshot], replies)).toEqual([
    'rejects 7',
    undefined,
    undefined,
    'has 6',
  ]);
});
