// The `fuzz` command's side of the Redis queue: adds jobs and waits for their results. A job is
// removed once its result has arrived. Events deliver results at once, and a regular poll finds
// missed results and jobs that Redis has lost.

import type { Job, Queue, QueueEvents } from 'bullmq';
import { counted } from '../../../sim/view/index.ts';
import { UsageError } from '../common/exit.ts';
import {
  RedisConnection,
  isPermanentRedisError,
  REDIS_KEY_PREFIX,
  type QueueOptions,
} from './connection.ts';
import { readLiveWorkers, type QueueWorkerInfo } from './roster.ts';

/** Milliseconds between two polls of Redis for missed results, lost jobs and live workers. */
const QUEUE_POLL_INTERVAL_MS = 1_000;
/**
 * Roughly how many of the queue's events Redis keeps. The limit saves memory, because the events
 * contain the jobs' results.
 */
const QUEUE_EVENTS_KEPT = 1_000;
/**
 * How many finished jobs Redis keeps if no command fetches their results, and for how many seconds.
 */
const UNCOLLECTED_JOB_RETENTION = { count: 10_000, age: 24 * 3_600 };
/** How often Redis may lose one job before the command gives up. */
const JOB_LOSSES_MAX = 5;
const NO_EVICTION_HINT =
  'if it evicts keys, turn that off: redis-cli config set maxmemory-policy noeviction';
/** BullMQ's error message for a job whose workers vanished. */
const BULLMQ_STALLED_MESSAGE = 'job stalled more than allowable limit';

export type JobOutcome =
  | { readonly kind: 'answer'; readonly answer: unknown }
  | { readonly kind: 'refused'; readonly reason: string }
  /** Two workers took the job, and both vanished. */
  | { readonly kind: 'stalled' }
  | { readonly kind: 'withdrawn' };

export interface DispatcherOptions extends QueueOptions {
  /** Called when a worker of this queue joins or leaves, after `workers` was updated. */
  readonly onWorker: (change: 'joined' | 'left', card: QueueWorkerInfo) => void;
  /**
   * Makes the error for jobs that have had no worker for `time`. `others` are the workers of other
   * queues.
   */
  readonly unserved: (time: string, others: readonly QueueWorkerInfo[]) => UsageError;
}

interface PendingJob {
  readonly data: object;
  readonly resolve: (outcome: JobOutcome) => void;
  readonly reject: (error: unknown) => void;
  /** Whether the job was already pending at an earlier poll. */
  isOld: boolean;
  losses: number;
}

export class QueueDispatcher {
  workers = new Map<string, QueueWorkerInfo>();
  private readonly options: DispatcherOptions;
  private readonly connection: RedisConnection;
  private readonly queue: Queue;
  private readonly events: QueueEvents;
  private readonly pending = new Map<string, PendingJob>();
  private readonly removals = new Set<Promise<unknown>>();
  private readonly timer: NodeJS.Timeout;
  private failure: UsageError | undefined;
  private isPolling = false;
  private hasLostJobs = false;
  /**
   * For how long Redis has not answered, and the jobs have had no worker. Both times are added up
   * poll by poll, so that a machine that slept does not give up on waking.
   */
  private silentMs = 0;
  private unservedMs = 0;

  /** Connects to the queue. Errors: a `UsageError` if Redis or its packages cannot be used. */
  static async open(options: DispatcherOptions): Promise<QueueDispatcher> {
    const connection = await RedisConnection.open(options);
    try {
      const key = `${REDIS_KEY_PREFIX}:${options.name}:events`;
      const [last] = await connection.redis.xrevrange(key, '+', '-', 'COUNT', 1);
      return new QueueDispatcher(options, connection, last?.[0] ?? '0-0');
    } catch (error) {
      await connection.close(Promise.resolve());
      throw connection.usageErrorOf(error);
    }
  }

  private constructor(
    options: DispatcherOptions,
    connection: RedisConnection,
    lastEventId: string,
  ) {
    const { Queue, QueueEvents } = connection.bull;
    const common = { connection: connection.redis, prefix: REDIS_KEY_PREFIX };
    const onError = (error: unknown): void => this.failIfRefusal(error);
    this.options = options;
    this.connection = connection;
    this.queue = new Queue(options.name, {
      ...common,
      streams: { events: { maxLen: QUEUE_EVENTS_KEPT } },
      defaultJobOptions: {
        removeOnComplete: UNCOLLECTED_JOB_RETENTION,
        removeOnFail: UNCOLLECTED_JOB_RETENTION,
      },
    }).on('error', onError);
    this.events = new QueueEvents(options.name, { ...common, lastEventId })
      .on('completed', ({ jobId, returnvalue }) => this.end(jobId, answeredJobOutcome(returnvalue)))
      .on('failed', ({ jobId }) => void this.pollJob(jobId).catch(onError))
      .on('duplicated', ({ jobId }) => void this.pollJob(jobId).catch(onError))
      .on('error', onError);
    const pollMs = Math.min(QUEUE_POLL_INTERVAL_MS, options.patienceMs / 10);
    this.timer = setInterval(() => this.watch(pollMs), pollMs);
  }

  /**
   * Submits a job and waits for its outcome. If Redis still has a job with this id, that job is
   * used. Errors: a `UsageError` if Redis or the workers are gone for too long, or Redis refuses
   * the job.
   */
  ask(id: string, data: object): Promise<JobOutcome> {
    if (this.failure !== undefined) return Promise.reject(this.failure);
    return new Promise((resolve, reject) => {
      this.pending.set(id, { data, resolve, reject, isOld: false, losses: 0 });
      this.add(id, data).catch((error: unknown) => this.failIfRefusal(error));
    });
  }

  /** Withdraws all pending jobs. A worker still finishes a job that it has begun. */
  withdraw(): void {
    for (const id of [...this.pending.keys()]) this.end(id, { kind: 'withdrawn' });
  }

  async close(): Promise<void> {
    clearInterval(this.timer);
    this.withdraw();
    const last = [...this.removals, this.events.close(), this.queue.waitUntilReady()];
    await this.connection.close(Promise.allSettled(last).then(() => this.queue.close()));
  }

  /**
   * Refreshes `workers` from the list of live workers in Redis. Returns the workers of other
   * queues.
   */
  async readWorkers(): Promise<QueueWorkerInfo[]> {
    const { name, onWorker } = this.options;
    const all = [...(await readLiveWorkers(this.connection.redis))];
    const before = this.workers;
    this.workers = new Map(all.filter(([, { queue }]) => queue === name));
    for (const [id, card] of before) if (!this.workers.has(id)) onWorker('left', card);
    for (const [id, card] of this.workers) if (!before.has(id)) onWorker('joined', card);
    return all.map(([, card]) => card).filter(({ queue }) => queue !== name);
  }

  private async add(id: string, data: object): Promise<void> {
    await this.queue.add(REDIS_KEY_PREFIX, data, { jobId: id });
  }

  private end(id: string, outcome: JobOutcome): void {
    const job = this.pending.get(id);
    if (job === undefined) return;
    this.pending.delete(id);
    const removal = this.queue.remove(id).catch(() => undefined);
    this.removals.add(removal);
    void removal.then(() => this.removals.delete(removal));
    job.resolve(outcome);
  }

  private watch(pollMs: number): void {
    const { patienceMs } = this.options;
    this.silentMs += pollMs;
    if (this.silentMs >= patienceMs) this.fail(this.connection.silence(formatTimeout(patienceMs)));
    if (this.isPolling || this.failure !== undefined) return;
    this.isPolling = true;
    void this.poll(pollMs)
      .catch((error: unknown) => this.failIfRefusal(error))
      .finally(() => (this.isPolling = false));
  }

  private async poll(pollMs: number): Promise<void> {
    const { patienceMs, unserved } = this.options;
    await this.connection.probe();
    const others = await this.readWorkers();
    this.silentMs = 0;
    const isUnserved = this.workers.size === 0 && this.pending.size > 0;
    this.unservedMs = isUnserved ? this.unservedMs + pollMs : 0;
    if (this.unservedMs >= patienceMs)
      return this.fail(unserved(formatTimeout(patienceMs), others));
    const old = [...this.pending].filter(([, { isOld }]) => isOld);
    for (const job of this.pending.values()) job.isOld = true;
    await Promise.all(old.map(([id]) => this.pollJob(id)));
  }

  private async pollJob(id: string): Promise<void> {
    if (!this.pending.has(id)) return;
    const job = await this.queue.getJob(id);
    if (job === undefined || (await isPartlyEvictedJob(job))) return this.addAgain(id);
    if (!job.finishedOn) return;
    this.end(
      id,
      job.failedReason ? failedJobOutcome(job.failedReason) : answeredJobOutcome(job.returnvalue),
    );
  }

  private async addAgain(id: string): Promise<void> {
    // A job cannot be removed while a worker holds its lock, so it waits for a later poll.
    if (!this.pending.has(id) || (await this.queue.remove(id)) === 0) return;
    const job = this.pending.get(id);
    if (job === undefined) return;
    const { address, note } = this.options;
    const lost = `Redis at ${address.shown} has lost`;
    job.losses += 1;
    if (job.losses >= JOB_LOSSES_MAX) {
      return this.fail(
        new UsageError(`${lost} the job ${id} ${job.losses} times`, NO_EVICTION_HINT),
      );
    }
    if (!this.hasLostJobs) note(`${lost} jobs, which are added again; ${NO_EVICTION_HINT}`);
    this.hasLostJobs = true;
    await this.add(id, job.data);
  }

  /** Fails if Redis has refused a command. Any other error is left to the next poll. */
  private failIfRefusal(error: unknown): void {
    if (isPermanentRedisError(error)) this.fail(this.connection.usageErrorOf(error));
  }

  /** Rejects all pending jobs. They stay in Redis, so that a repeated command can pick them up. */
  private fail({ message, hint }: UsageError): void {
    this.failure ??= new UsageError(message, ...hint, 'then repeat this command, and it continues');
    for (const { reject } of this.pending.values()) reject(this.failure);
    this.pending.clear();
  }
}

/**
 * Whether Redis has evicted half of a job. A job is a record plus an id in a list, and Redis evicts
 * key by key. A record that no list names is never taken. A worker that takes an id without a
 * record creates an empty record, which has no name.
 */
async function isPartlyEvictedJob(job: Job): Promise<boolean> {
  if (job.name !== REDIS_KEY_PREFIX) return true;
  return !job.finishedOn && (await job.getState()) === 'unknown';
}

function answeredJobOutcome(answer: unknown): JobOutcome {
  return { kind: 'answer', answer };
}

function failedJobOutcome(reason: string): JobOutcome {
  return reason === BULLMQ_STALLED_MESSAGE ? { kind: 'stalled' } : { kind: 'refused', reason };
}

function formatTimeout(milliseconds: number): string {
  return milliseconds === 60_000 ? 'a minute' : counted(milliseconds / 1_000, 'second');
}
