// The threads of a fuzz session. Tests bring their own workers, which need no threads.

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

/** A task with its order, and what is tested. Plain data. */
export interface TaskRequest {
  readonly task: TaskName;
  readonly order: unknown;
  readonly tested: EngineOptions;
}

/** Only has a thread load the engine and start its adapter, as every task does first. */
export type Prepare = Pick<TaskRequest, 'tested'>;

/** Threads, or what stands for them. */
export interface Workers {
  /** Has a task done by the next worker that is free. Never rejects. */
  ask<Name extends TaskName>(task: Name, order: OrderOf<Name>): Promise<Answered<AnswerOf<Name>>>;
  /** Ends what they are doing: it is answered with null. */
  stop(): void;
  close(): Promise<void>;
}

/** How a fuzz session gets the engine under test, and workers that use it. */
export interface Setup {
  loadModules(
    tested: EngineOptions,
    folder: string,
    isStopped?: undefined,
    signal?: AbortSignal,
  ): Promise<Modules>;
  /** The workers stop when the signal comes. */
  openWorkers(
    jobs: number,
    tested: EngineOptions,
    signal: AbortSignal,
    workload?: Workload,
  ): Workers;
  /** How many of the jobs are to make runs. Without it, all. */
  readonly usefulJobs?: typeof usefulJobs;
}

export const THREADS: Setup = {
  loadModules,
  usefulJobs,
  openWorkers(jobs, tested, signal, workload = 'long') {
    const pool = new WorkerPool<TaskRequest | Prepare, never>({
      ...threadsFor(tested),
      jobs,
      workload,
    });
    signal.addEventListener('abort', () => pool.stop(), { once: true });
    if (tested.adapter !== undefined) void pool.run({ tested });
    return workersOn(pool, tested);
  },
};

/** What a pool needs to do tasks. */
export function threadsFor({ adapter, adapterTimeout = 0 }: EngineOptions) {
  // An adapter that does not answer is given up first, after its second chance.
  const patienceMs = Math.max(PATIENCE_MS, adapterTimeout * 3000);
  // A thread must first notice that it is to end its adapter.
  const graceMs = adapter === undefined ? 0 : 2 * GRACE_MS;
  return { worker: workerFile('fuzz-worker', import.meta.url), patienceMs, graceMs };
}

/** All workers on one pool must test the same, but they can have different known bugs. */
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

/** One worker that starts when it is first asked, for a command whose runs are made elsewhere. */
export function spareWorker(setup: Setup, tested: EngineOptions, signal: AbortSignal): Workers {
  let workers: Workers | undefined;
  return {
    ask: (task, order) => (workers ??= setup.openWorkers(1, tested, signal)).ask(task, order),
    stop: () => workers?.stop(),
    close: async () => workers?.close(),
  };
}

/** Does a task on the thread that calls. */
export function doTask(
  modules: Modules,
  { task, order }: TaskRequest,
  heartbeat: Heartbeat,
): unknown {
  // `Workers.ask` makes sure that task and order belong together.
  const work = TASKS[task] as (modules: Modules, order: unknown, heartbeat: Heartbeat) => unknown;
  return work(modules, order, heartbeat);
}
