// The command's side of the thread pool. Piscina manages the threads, and a watchdog supervises
// each task ("order").

import { createRequire } from 'node:module';
import { setFlagsFromString } from 'node:v8';
import type { Piscina } from 'piscina';
import { type ThreadTaskMessage, ThreadHeartbeat } from './heartbeat.ts';
import { V8_FLAGS_BY_WORKLOAD, type ThreadWorkload } from './v8-flags.ts';

export interface PoolOptions {
  /** The threads' entry file, whose default export is made by `serve`. See `threadEntryUrl`. */
  readonly worker: URL;
  /** The maximum number of threads, which is at least 1. */
  readonly jobs: number;
  /** Milliseconds without a sign of life after which a task is abandoned and its thread ended. */
  readonly patienceMs?: number;
  /**
   * Bytes by which the process may grow while a task gives no sign of life. Beyond that, the task
   * is aborted.
   */
  readonly growthMax?: number;
  /** The kind of work, `long` by default. It selects V8 flags for the whole process. */
  readonly workload?: ThreadWorkload;
  /**
   * The most milliseconds that `close` waits for running tasks, and again for the final `'leave'`
   * task that lets each thread clean up. Without a grace period, `'leave'` is not sent.
   */
  readonly graceMs?: number;
}

/** The outcome of a task. */
export type TaskOutcome<Answer> =
  | { readonly kind: 'answer'; readonly answer: Answer }
  /** The task threw, or its thread died. `victim` is set if a process or queue worker died. */
  | { readonly kind: 'lost'; readonly error: Error; readonly victim?: 'process' | 'worker' }
  /** The thread gave no sign of life for too long, or while the process grew by `megabytes`. */
  | { readonly kind: 'stuck'; readonly megabytes: number | null };

export const THREAD_SILENCE_TIMEOUT_MS = 120_000;
/**
 * By default, a task that gives no sign of life is aborted once the process has grown by this many
 * bytes. An array that grows in an endless loop reaches its maximum length a second or two later,
 * and V8 then ends the whole process, not only the thread.
 */
const MEMORY_GROWTH_BYTES_MAX = 400 * 2 ** 20;
/**
 * Milliseconds between two checks of a thread. In that time, an array in an endless loop grows by
 * less than half of `MEMORY_GROWTH_BYTES_MAX`, so the task is aborted before V8 ends the process.
 */
const WATCHDOG_POLL_MS = 100;
/** Milliseconds in one call of the user's code, after which the task is tried again. */
const CALL_PATIENCE_MS = 300;

/** A pool of threads that run tasks. Tasks (`Order`) and results (`Answer`) are plain data. */
export class WorkerPool<Order, Answer> implements AsyncDisposable {
  private readonly threads: Piscina<ThreadTaskMessage<Order | 'leave'>, Answer>;
  private readonly patienceMs: number;
  private readonly growthMax: number;
  private readonly graceMs: number;
  private readonly working = new Map<ThreadHeartbeat, Promise<Answer>>();

  constructor(options: PoolOptions) {
    const {
      worker,
      jobs,
      patienceMs = THREAD_SILENCE_TIMEOUT_MS,
      growthMax = MEMORY_GROWTH_BYTES_MAX,
    } = options;
    this.patienceMs = patienceMs;
    this.growthMax = growthMax;
    this.graceMs = options.graceMs ?? 0;
    for (const flag of V8_FLAGS_BY_WORKLOAD[options.workload ?? 'long']) setFlagsFromString(flag);
    // Load Piscina late, because the threads import this file too and do not need it.
    const library = createRequire(import.meta.url)('piscina') as { Piscina: typeof Piscina };
    this.threads = new library.Piscina({
      filename: worker.href,
      minThreads: 1,
      maxThreads: jobs,
      idleTimeout: Infinity,
    });
  }

  /** Runs a task on the next free thread. Never rejects. */
  async run(order: Order, patienceMs = this.patienceMs): Promise<TaskOutcome<Answer>> {
    const heartbeat = new ThreadHeartbeat();
    const first = await this.attempt(order, patienceMs, heartbeat);
    if (first !== 'suspect') return first;
    // Try again. Memory is measured for the whole process, so another thread may be to blame for
    // growth. And in a second try, the thread limits the calls of the user's code itself.
    const again = new ThreadHeartbeat();
    again.limitCalls();
    if (heartbeat.isStopped) again.stop();
    const second = await this.attempt(order, patienceMs, again);
    if (second !== 'suspect') return second;
    return { kind: 'stuck', megabytes: Math.round(this.growthMax / 2 ** 20) };
  }

  private async attempt(
    order: Order,
    patienceMs: number,
    heartbeat: ThreadHeartbeat,
  ): Promise<TaskOutcome<Answer> | 'suspect'> {
    const ending = new AbortController();
    let why: 'stuck' | 'suspect' | null = null;
    const giveUp = (reason: 'stuck' | 'suspect'): void => {
      why ??= reason;
      ending.abort();
    };
    const watching = startWatchdog(heartbeat, patienceMs, this.growthMax, giveUp);
    try {
      const envelope = { order, cells: heartbeat.cells };
      const answer = this.threads.run(envelope, { signal: ending.signal });
      this.working.set(heartbeat, answer);
      return { kind: 'answer', answer: await answer };
    } catch (error) {
      if (why !== null) return why === 'suspect' ? 'suspect' : { kind: 'stuck', megabytes: null };
      return { kind: 'lost', error: error instanceof Error ? error : new Error(String(error)) };
    } finally {
      clearInterval(watching);
      this.working.delete(heartbeat);
    }
  }

  /** Asks all threads to end their tasks early, and to return their partial results. */
  stop(): void {
    for (const heartbeat of this.working.keys()) heartbeat.stop();
  }

  /** Terminates all threads, including those that are still busy after the grace period. */
  async close(): Promise<void> {
    const { threads, graceMs } = this;
    if (graceMs > 0) {
      this.stop();
      await waitUntilSettledOrTimeout(graceMs, [...this.working.values()]);
      // Send one `leave` task per thread, to make it clean up. No thread gets two, because all are
      // sent before any is answered.
      const leaving = threads.threads.map(() =>
        threads.run({ order: 'leave', cells: new ThreadHeartbeat().cells }),
      );
      await waitUntilSettledOrTimeout(graceMs, leaving);
    }
    await threads.destroy();
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }
}

/** Waits until all promises have settled, or for `ms` milliseconds at most. */
export async function waitUntilSettledOrTimeout(
  ms: number,
  promises: readonly Promise<unknown>[],
): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise((resolve) => (timer = setTimeout(resolve, ms)));
  await Promise.race([Promise.allSettled(promises), late]);
  clearTimeout(timer);
}

/**
 * Calls `giveUp` if a thread gives no sign of life for `patienceMs`, or none while the process
 * grows by more than `growthMax` bytes, or if it stays in one call of the user's code.
 */
function startWatchdog(
  heartbeat: ThreadHeartbeat,
  patienceMs: number,
  growthMax: number,
  giveUp: (reason: 'stuck' | 'suspect') => void,
): NodeJS.Timeout {
  const pollMs = Math.min(WATCHDOG_POLL_MS, patienceMs / 10);
  let [beats, silentMs, least] = [0, 0, 0];
  let call: number | undefined;
  let callMs = 0;
  const poll = (): void => {
    const bytes = process.memoryUsage.rss();
    // A task that has given no sign of life yet is still waiting for a free thread.
    const isSilent = heartbeat.beats > 0 && heartbeat.beats === beats;
    beats = heartbeat.beats;
    silentMs = isSilent ? silentMs + pollMs : 0;
    least = isSilent ? Math.min(least, bytes) : bytes;
    callMs = call !== undefined && heartbeat.call === call ? callMs + pollMs : 0;
    call = heartbeat.call;
    if (silentMs >= patienceMs) giveUp('stuck');
    else if (call !== undefined && heartbeat.limitsCalls) least = bytes;
    else if (bytes - least > growthMax || callMs >= CALL_PATIENCE_MS) giveUp('suspect');
  };
  return setInterval(poll, pollMs);
}

/**
 * The URL of a thread's entry file beside `from`. It ends in `.ts` when running from the sources,
 * and in `.js` in the compiled command, whose files all lie in one folder.
 */
export function threadEntryUrl(name: string, from: string): URL {
  return new URL(`./${name}.${from.endsWith('.ts') ? 'ts' : 'js'}`, from);
}
