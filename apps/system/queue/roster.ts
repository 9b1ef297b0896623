// The list of live workers in Redis. Each worker has a key that expires unless the worker renews
// it, so the clocks of different machines are never compared.

import { type Static, Type } from '@sinclair/typebox';
import { Check } from '@sinclair/typebox/value';
import type { Redis } from 'ioredis';
import { PREFIX } from './connection.ts';

const ROSTER = `${PREFIX}:workers`;

const WorkerCardSchema = Type.Object({
  /** The worker's machine and process. */
  name: Type.String({ maxLength: 300 }),
  jobs: Type.Integer({ minimum: 1, maximum: 256 }),
  queue: Type.String(),
  /** The implementation that the worker tests, for display. */
  tests: Type.String({ maxLength: 1_000 }),
});

export type WorkerCard = Static<typeof WorkerCardSchema>;

const keyOf = (id: string): string => `${ROSTER}:${id}`;

export async function enrol(
  redis: Redis,
  id: string,
  card: WorkerCard,
  milliseconds: number,
): Promise<void> {
  await redis.set(keyOf(id), JSON.stringify(card), 'PX', milliseconds);
  await redis.sadd(ROSTER, id);
}

export async function leave(redis: Redis, id: string): Promise<void> {
  await Promise.all([redis.del(keyOf(id)), redis.srem(ROSTER, id)]);
}

/** The workers of all queues, by id. */
export async function readRoster(redis: Redis): Promise<Map<string, WorkerCard>> {
  const ids = await redis.smembers(ROSTER);
  const texts = ids.length === 0 ? [] : await redis.mget(ids.map(keyOf));
  const gone = ids.filter((_, at) => texts[at] === null);
  if (gone.length > 0) await redis.srem(ROSTER, gone);
  return new Map(ids.flatMap((id, at) => cardsIn(texts[at]).map((card) => [id, card] as const)));
}

function cardsIn(text: string | null): WorkerCard[] {
  try {
    const card: unknown = JSON.parse(text ?? '');
    return Check(WorkerCardSchema, card) ? [card] : [];
  } catch {
    return [];
  }
}
