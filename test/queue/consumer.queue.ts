// The worker's side of a queue, without the threads that make runs.

import { Queue } from 'bullmq';
import { expect, test } from 'vitest';
import { RedisAddress } from '../../apps/system/queue/address.ts';
import { REDIS_KEY_PREFIX } from '../../apps/system/queue/connection.ts';
import { consumeQueueJobs } from '../../apps/system/queue/consumer.ts';
import { clientOf, startedRedis } from './fleet.ts';

test('a worker that is stopped returns a job whose work does not end', async () => {
  const redis = await startedRedis();
  const queue = new Queue('stuck', { connection: clientOf(redis), prefix: REDIS_KEY_PREFIX });
  await queue.add('job', {});
  const stop = new AbortController();
  const options = {
    ...{ address: new RedisAddress(redis.url), name: queue.name, patienceMs: 600_000 },
    ...{ card: { name: 'a', jobs: 1, tests: 'nothing' }, signal: stop.signal },
    ...{ note: () => undefined, onReady: () => undefined },
  };
  await consumeQueueJobs(options, () => {
    stop.abort();
    return new Promise(() => undefined);
  });
  expect([await queue.getActiveCount(), await queue.getWaitingCount()]).toEqual([0, 1]);
  await queue.close();
});
