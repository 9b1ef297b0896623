// Servers that BullMQ does not support: one that evicts keys, and a cluster.

import { setTimeout } from 'node:timers/promises';
import type { Redis } from 'ioredis';
import { expect, onTestFinished, test } from 'vitest';
import { RedisAddress } from '../../apps/system/queue/address.ts';
import { consumeQueueJobs } from '../../apps/system/queue/consumer.ts';
import { QueueDispatcher } from '../../apps/system/queue/dispatcher.ts';
import { registerWorker } from '../../apps/system/queue/roster.ts';
import { UsageError } from '../../apps/system/common/exit.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { clientOf, reservedRedis, startedRedis } from './fleet.ts';

const JOB = { question: 1 };
const CARD = { name: 'worker', jobs: 1, tests: '' };
const withoutPort = (text: string): string => text.replace(/127\.0\.0\.1:\d+/g, 'HOST');

/** A command that has one job in the queue `q`. Deleting a key is what eviction does. */
async function waiting() {
  const redis = await startedRedis({ 'maxmemory-policy': 'allkeys-lru' });
  const client = clientOf(redis);
  const notes: string[] = [];
  const options = {
    ...{ address: new RedisAddress(redis.url), name: 'q', patienceMs: 3_000 },
    note: (text: string) => void notes.push(withoutPort(text)),
  };
  const dispatcher = await QueueDispatcher.open({
    ...options,
    onWorker: () => undefined,
    unserved: () => new UsageError('no worker'),
  });
  onTestFinished(() => dispatcher.close());
  const outcome = dispatcher.ask('job', JOB).catch((error: unknown) => error);
  await untilExists(client, 'wait');
  const serve = (work: Parameters<typeof consumeQueueJobs>[1]): void => {
    const stop = new AbortController();
    const ended = consumeQueueJobs(
      { ...options, card: CARD, signal: stop.signal, onReady: () => undefined },
      work,
    );
    onTestFinished(() => {
      stop.abort();
      return ended;
    });
  };
  return { client, notes, outcome, serve };
}

async function untilExists(client: Redis, key: string): Promise<void> {
  while ((await client.exists(`whitewater:q:${key}`)) === 0) await setTimeout(10);
}

test.each(['wait', 'job', 'active'])(
  'a job is done although the key %s is evicted',
  async (key) => {
    const { client, notes, outcome, serve } = await waiting();
    let isEvicted = key !== 'active' && (await client.del(`whitewater:q:${key}`)) === 1;
    serve(async (data) => {
      isEvicted ||= (await client.del(`whitewater:q:${key}`)) === 1;
      return Object.keys(data as object).length === 0 ? { refused: 'empty' } : { answer: { data } };
    });
    expect(await outcome).toEqual({ kind: 'answer', answer: { data: JOB } });
    expect(isEvicted).toBe(true);
    expect(notes).toMatchSnapshot();
  },
);

test('a job that waits and is then refused does not count as lost', async () => {
  const { notes, outcome, serve } = await waiting();
  serve(async () => ({ refused: 'no' }));
  expect([await outcome, notes]).toEqual([{ kind: 'refused', reason: 'no' }, []]);
});

test('a job that is evicted again and again ends the command', async () => {
  const { client, outcome } = await waiting();
  await registerWorker(client, 'idle', { ...CARD, queue: 'q' }, 600_000);
  for (let losses = 0; losses < 5; losses += 1) {
    await untilExists(client, 'wait');
    await client.del('whitewater:q:wait');
  }
  const { message, hint } = (await outcome) as UsageError;
  expect([withoutPort(message), ...hint]).toMatchInlineSnapshot(`
    [
      "Redis at redis://HOST has lost the job job 5 times",
      "if it evicts keys, turn that off: redis-cli config set maxmemory-policy noeviction",
      "then repeat this command, and it continues",
    ]
  `);
});

test('cluster mode is named, with or without slots', async () => {
  // The port of the cluster's bus is 10,000 higher by default, which may not exist.
  const bus = await reservedRedis();
  const redis = await startedRedis({ 'cluster-enabled': 'yes', 'cluster-port': bus.port });
  const client = clientOf(redis);
  const errors = new Set<string>();
  const refuse = async (): Promise<void> => {
    for (const line of [
      `fuzz --queue ${redis.url}`,
      `worker --queue ${redis.url}`,
      `fuzz --queue ${redis.url}/1`,
    ]) {
      const { status, err } = await whitewater(folderWith({}), line.split(' '));
      expect(status).toBe(2);
      errors.add(withoutPort(err).replace('HOST/1', 'HOST'));
    }
  };
  await refuse();
  await client.call('CLUSTER', 'ADDSLOTSRANGE', 0, 16_383);
  while (!(await client.cluster('INFO')).includes('cluster_state:ok')) await setTimeout(50);
  await refuse();
  expect([...errors]).toMatchInlineSnapshot(`
    [
      "whitewater: Redis at redis://HOST runs in cluster mode, which the queue does not support
    hint: use a single server: redis-server --cluster-enabled no --appendonly yes
    ",
    ]
  `);
});
