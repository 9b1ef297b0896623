// The worker threads of a fuzz session. Whitewater's own tests replace them with stand-ins that run
// on the calling thread.

import { GRACE_MS } from '../../../system/adapter/grace.ts';
import { type EngineOptions, loadModules, type Modules } from '../../../system/engine-loader.ts';
import {
  type Answered,
  PATIENCE_MS,
  type Heartbeat,
  WorkerPool,
  workerFile,
  type Workload,
} from '../../../system/workers/index.ts';
import { TASKS } from './tasks.ts';
import { usefulJobs } from './useful-jobs.ts';

type Tasks = typeof TASKS;
export type TaskName = keyof Tasks;
export type OrderOf<Name extends TaskName> = Parameters<Tasks[Name]>[1];
export type AnswerOf<Name extends TaskName> = Awaited<ReturnType<Tasks[Name]>>;

/**
 * The message that asks a worker thread to run a task: the task's name, its arguments (`order`),
 * and the options that select the Raft under test.
 */
export interface TaskRequest {
  readonly task: TaskName;
  readonly order: unknown;
  readonly tested: EngineOptions;
}

/** A request that only makes a thread load the engine and start its adapter ahead of its tasks. */
export type WarmUpRequest = Pick<TaskRequest, 'tested'>;

/** A pool of threads, or a test's stand-in for one. */
export interface Workers {
  /** Runs a task on the next free worker. Never rejects. */
  ask<Name extends TaskName>(task: Name, order: OrderOf<Name>): Promise<Answered<AnswerOf<Name>>>;
  /** Stops the running tasks, which then answer with null. */
  stop(): void;
  close(): Promise<void>;
}

/** The functions with which a fuzz session loads the simulator and starts its workers. */
export interface FuzzSetup {
  loadModules(
    tested: EngineOptions,
    folder: string,
    isStopped?: undefined,
    signal?: AbortSignal,
  ): Promise<Modules>;
  /** Starts the workers, which stop when `signal` aborts. */
  openWorkers(
    jobs: number,
    tested: EngineOptions,
    signal: AbortSignal,
    workload?: Workload,
  ): Workers;
  /** Chooses how many threads to use, at most `--jobs`. Without it, `--jobs` threads are used. */
  readonly usefulJobs?: typeof usefulJobs;
}

export const THREADS: FuzzSetup = {
  loadModules,
  usefulJobs,
  openWorkers(jobs, tested, signal, workload = 'long') {
    const pool = new WorkerPool<TaskRequest | WarmUpRequest, never>({
      ...threadsFor(tested),
      jobs,
      workload,
    });
    signal.addEventListener('abort', () => pool.stop(), { once: true });
    if (tested.adapter !== undefined) void pool.run({ tested });
    return workersOn(pool, tested);
  },
};

/** The pool options for the threads of a fuzz session. */
export function threadsFor({ adapter, adapterTimeout = 0 }: EngineOptions) {
  // Wait longer than the adapter's timeout and its retry before a thread counts as hung, so that a
  // slow adapter is reported as the adapter's timeout.
  const patienceMs = Math.max(PATIENCE_MS, adapterTimeout * 3000);
  // Double the adapter's grace period, because a stopped thread must first notice that it should
  // end its adapter.
  const graceMs = adapter === undefined ? 0 : 2 * GRACE_MS;
  return { worker: workerFile('fuzz-worker', import.meta.url), patienceMs, graceMs };
}

/**
 * Wraps a pool as `Workers`. All users of one pool must test the same implementation, but they can
 * have different known bugs.
 */
export function workersOn(
  pool: Pick<WorkerPool<TaskRequest, never>, 'run' | 'stop' | 'close'>,
  tested: EngineOptions,
): Workers {
  return {
    ask: (task, order) => pool.run({ task, order, tested }),
    stop: () => pool.stop(),
    close: () => pool.close(),
  };
}

/**
 * A single worker thread that starts on its first task. It serves commands whose runs are made
 * elsewhere, by shards or a queue's workers.
 */
export function spareWorker(setup: FuzzSetup, tested: EngineOptions, signal: AbortSignal): Workers {
  let workers: Workers | undefined;
  return {
    ask: (task, order) => (workers ??= setup.openWorkers(1, tested, signal)).ask(task, order),
    stop: () => workers?.stop(),
    close: async () => workers?.close(),
  };
}

/** Runs a task on the calling thread. */
export function doTask(
  modules: Modules,
  { task, order }: TaskRequest,
  heartbeat: Heartbeat,
): unknown {
  // The cast is safe, because the type of `Workers.ask` pairs each task with its own arguments.
  const work = TASKS[task] as (modules: Modules, order: unknown, heartbeat: Heartbeat) => unknown;
  return work(modules, order, heartbeat);
}
