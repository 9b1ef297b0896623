// The client library, without a cluster.

import { expect, test } from 'vitest';
import { Client, type Outbox } from '../../core/client/index.ts';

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
