// The worker's side of the Redis queue. BullMQ locks the jobs, and requeues a job whose worker has
// vanished.

import { randomUUID } from 'node:crypto';
import { once, setMaxListeners } from 'node:events';
import type { Job } from 'bullmq';
import {
  RedisConnection,
  isPermanentRedisError,
  REDIS_KEY_PREFIX,
  type QueueOptions,
  REDIS_RETRY_DELAY_MS,
} from './connection.ts';
import { registerWorker, unregisterWorker, type QueueWorkerInfo } from './roster.ts';

/** A worker's result for a job. Null returns the job to the queue. */
export type QueueJobResult = { readonly answer: object } | { readonly refused: string } | null;

export interface ConsumerOptions extends QueueOptions {
  readonly card: Omit<QueueWorkerInfo, 'queue'>;
  /** Ends the worker. */
  readonly signal: AbortSignal;
  /** Called once, when the worker has joined the queue. */
  readonly onReady: () => void;
}

/**
 * Processes jobs until the signal aborts, and survives any outage of Redis. Errors: a `UsageError`
 * if the first connection fails, and whatever `work` throws. In that case, the job goes to another
 * worker.
 */
export async function consumeQueueJobs(
  options: ConsumerOptions,
  work: (data: unknown) => Promise<QueueJobResult>,
): Promise<void> {
  const { name, card, note, patienceMs } = options;
  const connection = await RedisConnection.open(options);
  const { redis, bull } = connection;
  const broken = new AbortController();
  const signal = AbortSignal.any([options.signal, broken.signal]);
  setMaxListeners(0, signal);
  // A dead worker's job returns to the queue within twice the lock's duration, which is well before
  // the `fuzz` command gives up.
  const lockDuration = Math.ceil(patienceMs / 6);
  const id = randomUUID();
  let trouble = '';
  const onError = (error: unknown): void => {
    if (!isPermanentRedisError(error)) return;
    const { message, hint } = connection.usageErrorOf(error);
    if (trouble !== message) note([message, ...hint].join('; '));
    trouble = message;
  };
  const renew = async (): Promise<void> => {
    if (redis.status !== 'ready' || signal.aborted) return;
    await registerWorker(redis, id, { ...card, queue: name }, lockDuration).catch(onError);
  };
  const take = async (job: Job, token?: string): Promise<object> => {
    const done = await resultUnlessAborted(signal, () =>
      work(job.data).catch((error: unknown) => broken.abort(error)),
    );
    // The signal that ends this worker may have ended its adapter first, which is not a failure.
    if (!done || signal.aborted) {
      await job.moveToWait(token).catch(onError);
      throw new bull.WaitingError();
    }
    if ('refused' in done) throw new bull.UnrecoverableError(done.refused);
    return done.answer;
  };
  const worker = new bull.Worker(name, take, {
    ...{
      connection: redis,
      prefix: REDIS_KEY_PREFIX,
      concurrency: card.jobs,
      runRetryDelay: REDIS_RETRY_DELAY_MS,
    },
    ...{ lockDuration, stalledInterval: Math.ceil(lockDuration / 2), maxStalledCount: 1 },
  }).on('error', onError);
  const timer = setInterval(() => void renew(), lockDuration / 3);
  void renew().then(options.onReady);
  if (!signal.aborted) await once(signal, 'abort');
  clearInterval(timer);
  // Without a connection, BullMQ's graceful shutdown would wait for ever.
  const isForced = redis.status !== 'ready';
  await connection.close(
    Promise.all([worker.close(isForced), isForced || unregisterWorker(redis, id)]),
  );
  broken.signal.throwIfAborted();
}

/**
 * Returns the result of `work`, or null as soon as `signal` aborts. It does not wait for the work
 * to wind down, because on a busy machine the connection would close first.
 */
async function resultUnlessAborted<T>(
  signal: AbortSignal,
  work: () => Promise<T>,
): Promise<T | null> {
  if (signal.aborted) return null;
  const ended = new AbortController();
  const aborted = once(signal, 'abort', { signal: ended.signal }).then(() => null);
  return Promise.race([aborted, work()]).finally(() => ended.abort());
}
