// The connection to Redis, and an error message for each way in which it fails. BullMQ and ioredis
// are loaded only here.

import { setTimeout } from 'node:timers/promises';
import type * as Bull from 'bullmq';
import type { Redis } from 'ioredis';
import { UsageError } from '../common/exit.ts';
import { type RedisAddress, QUEUE_ENV_VARIABLE } from './address.ts';

/** The prefix of all Redis keys. */
export const REDIS_KEY_PREFIX = 'whitewater';
/** Milliseconds to wait for the first answer, between reconnects, and for a clean shutdown. */
const REDIS_CONNECT_TIMEOUT_MS = 10_000;
export const REDIS_RETRY_DELAY_MS = 250;
const REDIS_CLOSE_TIMEOUT_MS = 3_000;

/** The queue to use, and how long to wait for Redis or for workers. */
export interface QueueOptions {
  readonly address: RedisAddress;
  readonly name: string;
  readonly patienceMs: number;
  /** Called with a notice for the user that needs no action yet, such as a lost connection. */
  readonly note: (text: string) => void;
}

/**
 * A connection to Redis. After its first success it reconnects until it is closed, and Redis
 * commands wait meanwhile.
 */
export class RedisConnection {
  readonly bull: typeof Bull;
  readonly redis: Redis;
  private readonly options: QueueOptions;
  private state: 'new' | 'up' | 'down' | 'closed' = 'new';
  /** The last connection error, until the connection is up again. */
  private error: Error | undefined;

  /** Connects to Redis. Errors: a `UsageError` if packages are missing, or Redis is unusable. */
  static async open(options: QueueOptions): Promise<RedisConnection> {
    const connection = new RedisConnection(options, ...(await loadQueuePackages()));
    const { redis } = connection;
    const limit = Math.min(REDIS_CONNECT_TIMEOUT_MS, options.patienceMs);
    const ready = redis.connect().then(async () => {
      // Select the database explicitly, because ioredis silently stays in database 0 if its own
      // attempt fails.
      await redis.select(options.address.options().db ?? 0);
      await connection.probe();
      // Use two keys in one command, to detect Redis Cluster now. It rejects such commands, and
      // BullMQ's scripts need them.
      await redis.exists(`${REDIS_KEY_PREFIX}:probe`, `${REDIS_KEY_PREFIX}:workers`);
    });
    try {
      if (!(await resolvesWithin(ready, limit))) throw new Error('it does not answer');
    } catch (error) {
      const mistake = connection.usageErrorOf(connection.error ?? error);
      await connection.close(Promise.resolve());
      throw mistake;
    }
    connection.state = 'up';
    return connection;
  }

  private constructor(options: QueueOptions, bull: typeof Bull, Client: typeof Redis) {
    const { address, note } = options;
    this.options = options;
    this.bull = bull;
    this.redis = new Client({
      ...address.options(),
      lazyConnect: true,
      maxRetriesPerRequest: null,
      disconnectTimeout: REDIS_RETRY_DELAY_MS,
      // BullMQ copies these options for its own connections, so those also stop reconnecting once
      // this connection is closed.
      retryStrategy: () =>
        this.state === 'up' || this.state === 'down' ? REDIS_RETRY_DELAY_MS : null,
    });
    this.redis.on('error', (error: Error) => (this.error = error));
    this.redis.on('close', () => {
      if (this.state !== 'up') return;
      this.state = 'down';
      note(`lost the connection to Redis at ${address.shown}; trying again`);
    });
    this.redis.on('ready', () => {
      this.error = undefined;
      if (this.state !== 'down') return;
      this.state = 'up';
      note(`Redis at ${address.shown} is back`);
    });
  }

  /** Writes a key, to check that Redis still accepts writes. */
  async probe(): Promise<void> {
    await this.redis.set(`${REDIS_KEY_PREFIX}:probe`, '', 'EX', 60);
  }

  /** The error for a Redis that has not answered. `words` is the duration as text. */
  silence(words: string): UsageError {
    const why = this.error === undefined ? '' : ` (${this.error.message})`;
    return this.usageErrorOf(new Error(`it has not answered for ${words}${why}`));
  }

  usageErrorOf(error: unknown): UsageError {
    const { address } = this.options;
    const { message, code = '' } = error as NodeJS.ErrnoException;
    const redis = `Redis at ${address.shown}`;
    const text = address.masked(message);
    if (/WRONGPASS|NOAUTH|invalid password/.test(message)) {
      return new UsageError(
        `${redis} ${address.options().password === undefined ? 'needs a password' : 'refuses the password'}`,
        `put the URL into the variable ${QUEUE_ENV_VARIABLE}, as redis://:PASSWORD@HOST, and type --queue without a value`,
      );
    }
    if (/\bOOM\b/.test(message)) {
      return new UsageError(
        `${redis} is full`,
        'delete other data there, or raise its limit: redis-cli config set maxmemory 1gb',
      );
    }
    if (/\b(CLUSTERDOWN|CROSSSLOT)\b|^(MOVED|ASK) |in cluster mode/.test(message)) {
      return new UsageError(
        `${redis} runs in cluster mode, which the queue does not support`,
        'use a single server: redis-server --cluster-enabled no --appendonly yes',
      );
    }
    if (/CERT|SELF_SIGNED|UNABLE_TO_VERIFY/.test(code)) {
      return new UsageError(
        `cannot trust the certificate of ${redis}: ${text}`,
        'it must be for this host; to trust your own authority, set NODE_EXTRA_CA_CERTS to the file of its certificate',
      );
    }
    if (isPermanentRedisError(error)) {
      return new UsageError(
        `${redis} refuses a command: ${text}`,
        `the queue needs Redis 6.2 or newer that takes writes and scripts for the keys ${REDIS_KEY_PREFIX}:*`,
      );
    }
    return new UsageError(
      `cannot reach ${redis}: ${text || code}`,
      'start it with redis-server --appendonly yes, or check the URL: rediss:// is with TLS, and redis:// without',
    );
  }

  /** Waits for the promise `last`, and disconnects. The wait is limited: Redis may be gone. */
  async close(last: Promise<unknown>): Promise<void> {
    this.state = 'closed';
    await resolvesWithin(last, REDIS_CLOSE_TIMEOUT_MS).catch(() => undefined);
    this.redis.disconnect();
  }
}

/** Whether Redis has answered with an error that waiting does not cure. */
export function isPermanentRedisError(error: unknown): boolean {
  const { name, message } = error as Error;
  return name === 'ReplyError' && !/^(LOADING|BUSY|TRYAGAIN)\b/.test(message);
}

async function resolvesWithin(work: Promise<unknown>, milliseconds: number): Promise<boolean> {
  const timer = new AbortController();
  const late = setTimeout(milliseconds, false, { signal: timer.signal });
  return Promise.race([work.then(() => true), late]).finally(() => timer.abort());
}

async function loadQueuePackages(): Promise<[typeof Bull, typeof Redis]> {
  try {
    return [await import('bullmq'), (await import('ioredis')).Redis];
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'ERR_MODULE_NOT_FOUND') throw error;
    throw new UsageError(
      'a queue needs the packages bullmq and ioredis, which are not installed',
      'install them beside Whitewater: npm install --save-dev bullmq@6 ioredis@6',
    );
  }
}
