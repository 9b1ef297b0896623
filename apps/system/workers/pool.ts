// The command's side of the pool: threads by a library, and a watch over each order.

import { createRequire } from 'node:module';
import { pathToFileURL } from 'node:url';
import { setFlagsFromString } from 'node:v8';
import type { Piscina } from 'piscina';
import { type Envelope, Heartbeat } from './heartbeat.ts';
import { FLAGS_BY_WORKLOAD, type Workload } from './v8-flags.ts';

/** What a pool is made of. */
export interface PoolOptions {
  /** The file of the threads: its default export is what `serve` made. See `workerFile`. */
  readonly worker: URL;
  /** Threads, from 1. */
  readonly jobs: number;
  /** Milliseconds without a beat after which an order is given up, and its thread ended. */
  readonly patienceMs?: number;
  /** Bytes that the process may grow by while an order gives no beat; see `GROWTH_MAX`, the default. */
  readonly growthMax?: number;
  /** What the threads have to do; `long` by default. It sets V8 for the whole process. */
  readonly workload?: Workload;
  /** Milliseconds that `close` waits at most for open orders, and again for the last order of each thread, `'leave'`. Without it, there is no such order. */
  readonly graceMs?: number;
}

/** What became of an order. */
export type Answered<Answer> =
  | { readonly kind: 'answer'; readonly answer: Answer }
  /** The work threw, or its thread ended under it, or else the `victim`. */
  | { readonly kind: 'lost'; readonly error: Error; readonly victim?: 'process' | 'worker' }
  /** No beat for too long, or while so many megabytes were taken. */
  | { readonly kind: 'stuck'; readonly megabytes: number | null };

export const PATIENCE_MS = 120_000;
/**
 * Bytes. A list that grows in a loop without an end is at the most that a list can be a second or two later, and then
 * the JavaScript engine ends the process, not only the thread.
 */
const GROWTH_MAX = 400 * 2 ** 20;
/** Milliseconds between two looks at a thread: a list grows by less than half of `GROWTH_MAX` in as many. */
const LOOK_MS = 100;

/** Threads that answer orders. Orders and answers are plain data. */
export class WorkerPool<Order, Answer> {
  private readonly threads: Piscina<Envelope<Order | 'leave'>, Answer>;
  private readonly patienceMs: number;
  private readonly growthMax: number;
  private readonly graceMs: number;
  private readonly working = new Map<Heartbeat, Promise<Answer>>();

  constructor(options: PoolOptions) {
    const { worker, jobs, patienceMs = PATIENCE_MS, growthMax = GROWTH_MAX } = options;
    this.patienceMs = patienceMs;
    this.growthMax = growthMax;
    this.graceMs = options.graceMs ?? 0;
    for (const flag of FLAGS_BY_WORKLOAD[options.workload ?? 'long']) setFlagsFromString(flag);
    // The threads import this file too, and do not need the library.
    const library = createRequire(import.meta.url)('piscina') as { Piscina: typeof Piscina };
    this.threads = new library.Piscina({
      filename: worker.href,
      minThreads: 1,
      maxThreads: jobs,
      idleTimeout: Infinity,
      ...threadOptions(worker.href),
    });
  }

  /** Has an order carried out by the next thread that is free. Never rejects. */
  async run(order: Order, patienceMs = this.patienceMs): Promise<Answered<Answer>> {
    const heartbeat = new Heartbeat();
    const first = await this.attempt(order, patienceMs, heartbeat);
    if (first !== 'grown') return first;
    // Memory is the process's: it may have been another thread that took it.
    const again = new Heartbeat();
    if (heartbeat.isStopped) again.stop();
    const second = await this.attempt(order, patienceMs, again);
    if (second !== 'grown') return second;
    return { kind: 'stuck', megabytes: Math.round(this.growthMax / 2 ** 20) };
  }

  private async attempt(
    order: Order,
    patienceMs: number,
    heartbeat: Heartbeat,
  ): Promise<Answered<Answer> | 'grown'> {
    const ending = new AbortController();
    let why: 'stuck' | 'grown' | null = null;
    const giveUp = (reason: 'stuck' | 'grown'): void => {
      why ??= reason;
      ending.abort();
    };
    const watching = watch(heartbeat, patienceMs, this.growthMax, giveUp);
    try {
      const envelope = { order, cells: heartbeat.cells };
      const answer = this.threads.run(envelope, { signal: ending.signal });
      this.working.set(heartbeat, answer);
      return { kind: 'answer', answer: await answer };
    } catch (error) {
      if (why !== null) return why === 'grown' ? 'grown' : { kind: 'stuck', megabytes: null };
      return { kind: 'lost', error: error instanceof Error ? error : new Error(String(error)) };
    } finally {
      clearInterval(watching);
      this.working.delete(heartbeat);
    }
  }

  /** Asks all threads to answer soon with what they have. */
  stop(): void {
    for (const heartbeat of this.working.keys()) heartbeat.stop();
  }

  /** Ends all threads, whatever they do once their grace is over. */
  async close(): Promise<void> {
    const { threads, graceMs } = this;
    if (graceMs > 0) {
      this.stop();
      await settledWithin(graceMs, [...this.working.values()]);
      // Each idle thread takes one, because all are handed out before any is answered.
      const leaving = threads.threads.map(() =>
        threads.run({ order: 'leave', cells: new Heartbeat().cells }),
      );
      await settledWithin(graceMs, leaving);
    }
    await threads.destroy();
  }
}

/** Waits for some promises, but no longer than so many milliseconds. */
export async function settledWithin(
  ms: number,
  promises: readonly Promise<unknown>[],
): Promise<void> {
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise((resolve) => (timer = setTimeout(resolve, ms)));
  await Promise.race([Promise.allSettled(promises), late]);
  clearTimeout(timer);
}

/** Gives up on a thread that gives no beat for so long, or while the process grows by more than so many bytes. */
function watch(
  heartbeat: Heartbeat,
  patienceMs: number,
  growthMax: number,
  giveUp: (reason: 'stuck' | 'grown') => void,
): NodeJS.Timeout {
  const lookMs = Math.min(LOOK_MS, patienceMs / 10);
  let [beats, silentMs, least] = [0, 0, 0];
  const look = (): void => {
    const bytes = process.memoryUsage.rss();
    // Without a beat it still waits for a thread.
    const isSilent = heartbeat.beats > 0 && heartbeat.beats === beats;
    beats = heartbeat.beats;
    silentMs = isSilent ? silentMs + lookMs : 0;
    least = isSilent ? Math.min(least, bytes) : bytes;
    if (silentMs >= patienceMs) giveUp('stuck');
    else if (bytes - least > growthMax) giveUp('grown');
  };
  return setInterval(look, lookMs);
}

/** The file of a thread: in the compiled command all files lie in one folder; sources end in `.ts`. */
export function workerFile(name: string, from: string): URL {
  return new URL(`./${name}.${from.endsWith('.ts') ? 'ts' : 'js'}`, from);
}

/** What a thread needs to run a file: `.ts` files need a loader. */
export function threadOptions(file: string): { execArgv?: string[] } {
  return file.endsWith('.ts') ? { execArgv: ['--import', loaderOfSources()] } : {};
}

/**
 * Runs .ts files in threads: a tool of the repository, not of the installed package. It must be
 * registered inside each thread; imported there, it waits for the main thread.
 */
function loaderOfSources(): string {
  const { resolve } = createRequire(import.meta.url);
  // Beside its file for `require`, which is what is found from here, lies the one for `import`.
  const tool = new URL('index.mjs', pathToFileURL(resolve('tsx/esm/api')));
  const code = `import { register } from ${JSON.stringify(tool.href)}; register();`;
  return `data:text/javascript,${encodeURIComponent(code)}`;
}
