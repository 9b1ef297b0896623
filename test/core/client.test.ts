// The client library, without a cluster.

import { expect, test } from 'vitest';
import {
  type Ask,
  Client,
  type MemberChange,
  type Outbox,
  type Refusal,
} from '../../core/client/index.ts';
import { configurationOf } from '../../core/index.ts';

test('attempts that are superseded together are repeated once', () => {
  const client = new Client(1);
  const patience = { timeout: 100, retry: 5, pause: 2 };
  const out: Outbox = { requests: [], ended: [] };
  client.submit({ ask: { kind: 'command', command: 'a' }, to: 0, redirects: true }, 0);
  for (const now of [0, 5, 10]) client.advance(now, [0], patience, out);
  const attempts = out.requests.splice(0);
  for (const { request } of attempts) {
    client.receive(0, request, { ok: false, reason: 'superseded' }, 12, [0], patience, out);
  }
  expect([attempts.length, out.requests.length]).toEqual([3, 1]);
});

test.each<[MemberChange, 'redirected' | 'unanswered', string | undefined]>([
  [{ kind: 'remove', node: 9 }, 'redirected', 'error'],
  [{ kind: 'remove', node: 9 }, 'unanswered', 'ok'],
  [{ kind: 'promote', node: 1 }, 'unanswered', 'ok'],
  [{ kind: 'promote', node: 9 }, 'unanswered', 'error'],
  [{ kind: 'demote', node: 9 }, 'unanswered', 'error'],
  [{ kind: 'replace', node: 9, by: 8 }, 'unanswered', 'error'],
  [{ kind: 'add-then-promote', node: 2 }, 'unanswered', undefined],
])('`no-change` for %j, whose first attempt was %s, gives %s', (change, first, status) => {
  const client = new Client(1);
  const out: Outbox = { requests: [], ended: [] };
  const rest = [[0, 1], { timeout: 100, retry: 5, pause: 2 }, out] as const;
  client.submit({ ask: { kind: 'change', change }, to: 0, redirects: true }, 0);
  client.advance(0, ...rest);
  const [{ request }] = out.requests;
  if (first === 'unanswered') client.advance(5, ...rest);
  else client.receive(0, request, { ok: false, reason: 'not-leader', leader: 1 }, 5, ...rest);
  const configuration = configurationOf([0, 1], [2], [2]);
  client.receive(1, request, { ok: false, reason: 'no-change', configuration }, 6, ...rest);
  expect(out.ended.at(0)?.outcome.status).toBe(status);
});

const PROMOTE: Ask = { kind: 'change', change: { kind: 'promote', node: 3 } };

test.each<[Ask, Refusal, string | undefined]>([
  [
    PROMOTE,
    { ok: false, reason: 'not-caught-up', learner: 3, matchIndex: 0, lastIndex: 2 },
    undefined,
  ],
  [PROMOTE, { ok: false, reason: 'change-in-progress', index: 2 }, undefined],
  [{ kind: 'transfer', target: 1 }, { ok: false, reason: 'leads-already' }, 'ok'],
])('%j ends with the error %j only if no other attempt may have acted', (ask, refusal, status) => {
  const statusAfter = (silence: number): string | undefined => {
    const client = new Client(1);
    const out: Outbox = { requests: [], ended: [] };
    const rest = [[0], { timeout: 100, retry: 5, pause: 2 }, out] as const;
    client.submit({ ask, to: 0, redirects: true }, 0);
    for (const now of [0, silence]) client.advance(now, ...rest);
    if (out.ended.splice(0).length > 0) client.retry(silence);
    client.advance(silence, ...rest);
    client.receive(0, out.requests[0].request, refusal, silence, ...rest);
    return out.ended.at(0)?.outcome.status;
  };
  expect([0, 5, 100].map(statusAfter)).toEqual(['error', status, status]);
});

test('a client tries every node, in whatever order they are listed', () => {
  const client = new Client(1);
  const out: Outbox = { requests: [], ended: [] };
  client.submit({ ask: PROMOTE, to: null, redirects: true }, 0);
  for (const now of [0, 5, 10])
    client.advance(now, [2, 0, 1], { timeout: 100, retry: 5, pause: 2 }, out);
  expect(out.requests.map(({ to }) => to)).toEqual([2, 0, 1]);
});

test('a retry that waited behind another request is still in doubt', () => {
  const client = new Client(1);
  const out: Outbox = { requests: [], ended: [] };
  const rest = [[0], { timeout: 10, retry: 5, pause: 2, isUncopied: true }, out] as const;
  for (const now of [0, 10]) {
    client.submit({ ask: { kind: 'command', command: 'a' }, to: 0, redirects: false }, now);
    client.advance(now, ...rest);
  }
  client.retry(10);
  for (const sequence of [2, 1])
    client.receive(
      0,
      { client: 1, sequence },
      { ok: false, reason: 'not-leader', leader: -1 },
      11,
      ...rest,
    );
  client.advance(20, ...rest);
  expect(out.ended.map(({ outcome }) => outcome.status)).toEqual(['unknown', 'error', 'unknown']);
});

test('the outcome of a retried request is that of the retry', () => {
  const client = new Client(1);
  const out: Outbox = { requests: [], ended: [] };
  const rest = [[0], { timeout: 10, retry: 5, pause: 2 }, out] as const;
  const ask: Ask = { kind: 'transfer', target: 0 };
  const sequence = client.submit({ ask, to: 0, redirects: true }, 0);
  for (const now of [0, 10]) client.advance(now, ...rest);
  expect(client.outcomeOf(sequence)?.outcome.status).toBe('unknown');
  client.retry(10);
  client.advance(10, ...rest);
  client.receive(0, { client: 1, sequence }, { ok: false, reason: 'leads-already' }, 11, ...rest);
  expect(client.outcomeOf(sequence)?.outcome.status).toBe('ok');
});

test('a client and its copy keep only the latest outcomes', () => {
  let client = new Client(1);
  const out: Outbox = { requests: [], ended: [] };
  for (let now = 0; now <= 1200; now++) {
    if (now === 1100) client = client.copy();
    client.submit({ ask: PROMOTE, to: 0, redirects: true }, now);
    client.advance(now, [0], { timeout: 1, retry: 5, pause: 2 }, out);
  }
  expect(out.ended).toHaveLength(1200);
  expect(client.ended).toEqual(out.ended.slice(200));
});

test.each([
  [{ kind: 'command', command: 'a' }, { reason: 'not-leader', leader: -1 }, 'unknown'],
  [
    { kind: 'command', command: 'a' },
    { reason: 'refused', why: 'too long', isFinal: true },
    'error',
  ],
  [{ kind: 'read', query: 'a', manner: 'index' }, { reason: 'not-leader', leader: -1 }, 'error'],
] as const)('%j without redirects, rejected with %j, ends as %s', (ask, refusal, status) => {
  const client = new Client(1);
  const out: Outbox = { requests: [], ended: [] };
  const rest = [[0], { timeout: 10, retry: 5, pause: 2 }, out] as const;
  client.submit({ ask, to: 0, redirects: false }, 0);
  client.advance(0, ...rest);
  client.receive(0, { client: 1, sequence: 1 }, { ok: false, ...refusal }, 1, ...rest);
  expect(out.ended).toMatchObject([{ outcome: { status, reason: refusal.reason } }]);
});
