// The list of live workers in Redis. Each worker has a key that expires unless the worker renews
// it, so the clocks of different machines are never compared.

import { type Static, Type } from '@sinclair/typebox';
import { Check } from '@sinclair/typebox/value';
import type { Redis } from 'ioredis';
import { REDIS_KEY_PREFIX } from './connection.ts';

const WORKER_SET_KEY = `${REDIS_KEY_PREFIX}:workers`;

const QueueWorkerInfoSchema = Type.Object({
  /** The worker's machine and process. */
  name: Type.String({ maxLength: 300 }),
  jobs: Type.Integer({ minimum: 1, maximum: 256 }),
  queue: Type.String(),
  /** The implementation that the worker tests, for display. */
  tests: Type.String({ maxLength: 1_000 }),
});

export type QueueWorkerInfo = Static<typeof QueueWorkerInfoSchema>;

const workerKeyOf = (id: string): string => `${WORKER_SET_KEY}:${id}`;

export async function registerWorker(
  redis: Redis,
  id: string,
  card: QueueWorkerInfo,
  milliseconds: number,
): Promise<void> {
  await redis.set(workerKeyOf(id), JSON.stringify(card), 'PX', milliseconds);
  await redis.sadd(WORKER_SET_KEY, id);
}

export async function unregisterWorker(redis: Redis, id: string): Promise<void> {
  await Promise.all([redis.del(workerKeyOf(id)), redis.srem(WORKER_SET_KEY, id)]);
}

/** The workers of all queues, by id. */
export async function readLiveWorkers(redis: Redis): Promise<Map<string, QueueWorkerInfo>> {
  const ids = await redis.smembers(WORKER_SET_KEY);
  const texts = ids.length === 0 ? [] : await redis.mget(ids.map(workerKeyOf));
  const gone = ids.filter((_, at) => texts[at] === null);
  if (gone.length > 0) await redis.srem(WORKER_SET_KEY, gone);
  return new Map(
    ids.flatMap((id, at) => parseWorkerInfo(texts[at]).map((card) => [id, card] as const)),
  );
}

function parseWorkerInfo(text: string | null): QueueWorkerInfo[] {
  try {
    const card: unknown = JSON.parse(text ?? '');
    return Check(QueueWorkerInfoSchema, card) ? [card] : [];
  } catch {
    return [];
  }
}
