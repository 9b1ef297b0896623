// The worker threads of all commands. Whitewater's own tests replace them with stand-ins that run
// on the calling thread.

import { CHILD_EXIT_GRACE_MS } from '../../../system/adapter/grace.ts';
import { loadEngine, type Engine } from '../../../engine/load.ts';
import { UsageError } from '../../../system/common/exit.ts';
import { OWN_PROCESS } from '../../../system/common/own-process.ts';
import type { EngineOptions } from '../../../system/runs/engine.ts';
import {
  type TaskOutcome,
  THREAD_SILENCE_TIMEOUT_MS,
  type ThreadHeartbeat,
  WorkerPool,
  threadEntryUrl,
  type ThreadWorkload,
} from '../../../system/workers/index.ts';
import { makeKnownBugExampleTask, repeatBatchTask, runBatchTask } from './batch.ts';
import { usefulJobs } from './useful-jobs.ts';
import { findInjectionPointsTask } from './survey-task.ts';
import { attemptTask } from './attempt.ts';
import { onceTask } from './once.ts';
import { shrinkScenarioTask } from './shrink.ts';

/**
 * The tasks that a worker thread can run, by name. A task that is stopped early returns null,
 * except that the shrinking task returns its best result so far.
 */
const WORKER_TASKS = {
  once: onceTask,
  attempt: attemptTask,
  batch: runBatchTask,
  repeat: repeatBatchTask,
  shrink: shrinkScenarioTask,
  example: makeKnownBugExampleTask,
  survey: findInjectionPointsTask,
};

type WorkerTasks = typeof WORKER_TASKS;
export type TaskName = keyof WorkerTasks;
export type TaskArgumentsOf<Name extends TaskName> = Parameters<WorkerTasks[Name]>[1];
export type TaskResultOf<Name extends TaskName> = Awaited<ReturnType<WorkerTasks[Name]>>;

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
export interface Workers extends AsyncDisposable {
  /** Runs a task on the next free worker. Never rejects. */
  ask<Name extends TaskName>(
    task: Name,
    order: TaskArgumentsOf<Name>,
  ): Promise<TaskOutcome<TaskResultOf<Name>>>;
  /** Stops the running tasks, which then answer with null. */
  stop(): void;
}

/** The functions with which a session loads the simulator and starts its workers. */
export interface SessionSetup {
  loadEngine(
    tested: EngineOptions,
    folder: string,
    isStopped?: undefined,
    signal?: AbortSignal,
  ): Promise<Engine>;
  /** Starts the workers, which stop when `signal` aborts. */
  openWorkers(
    jobs: number,
    tested: EngineOptions,
    signal: AbortSignal,
    workload?: ThreadWorkload,
  ): Workers;
  /** Chooses how many threads to use, at most `--jobs`. Without it, `--jobs` threads are used. */
  readonly usefulJobs?: typeof usefulJobs;
}

export const THREADED_SETUP: SessionSetup = {
  loadEngine,
  usefulJobs,
  openWorkers(jobs, tested, signal, workload = 'long') {
    const pool = new WorkerPool<TaskRequest | WarmUpRequest, never>({
      ...threadPoolOptionsFor(tested),
      jobs,
      workload,
    });
    signal.addEventListener('abort', () => pool.stop(), { once: true });
    if (tested.adapter !== undefined) void pool.run({ tested });
    return workersFromPool(pool, tested);
  },
};

/** The pool options for the threads of a session. */
export function threadPoolOptionsFor({ adapter, adapterTimeout = 0 }: EngineOptions) {
  // Wait longer than the adapter's timeout and its retry before a thread counts as hung, so that a
  // slow adapter is reported as the adapter's timeout.
  const patienceMs = Math.max(THREAD_SILENCE_TIMEOUT_MS, adapterTimeout * 3000);
  // Double the adapter's grace period, because a stopped thread must first notice that it should
  // end its adapter.
  const graceMs = adapter === undefined ? 0 : 2 * CHILD_EXIT_GRACE_MS;
  return { worker: threadEntryUrl('session-worker', import.meta.url), patienceMs, graceMs };
}

/**
 * Wraps a pool as `Workers`. All users of one pool must test the same implementation, but they can
 * have different known bugs.
 */
export function workersFromPool(
  pool: Pick<WorkerPool<TaskRequest, never>, 'run' | 'stop' | 'close'>,
  tested: EngineOptions,
): Workers {
  return {
    async ask(task, order) {
      const outcome = await pool.run({ task, order, tested });
      // Such an error of the service belongs to no run, so it ends the command.
      const error = outcome.kind === 'lost' && UsageError.fromOtherThread(outcome.error);
      const { abort } = OWN_PROCESS;
      return error && abort ? new Promise(() => abort(error)) : outcome;
    },
    stop: () => pool.stop(),
    [Symbol.asyncDispose]: () => pool.close(),
  };
}

/**
 * A single worker thread that starts on its first task. It serves commands whose runs are made
 * elsewhere, by shards or a queue's workers.
 */
export function createLazyWorker(
  setup: SessionSetup,
  tested: EngineOptions,
  signal: AbortSignal,
): Workers {
  let workers: Workers | undefined;
  return {
    ask: (task, order) => (workers ??= setup.openWorkers(1, tested, signal)).ask(task, order),
    stop: () => workers?.stop(),
    [Symbol.asyncDispose]: async () => workers?.[Symbol.asyncDispose](),
  };
}

/** Runs a task on the calling thread. */
export function doTask(
  engine: Engine,
  { task, order }: TaskRequest,
  heartbeat: ThreadHeartbeat,
): unknown {
  // The cast is safe, because the type of `Workers.ask` pairs each task with its own arguments.
  const work = WORKER_TASKS[task] as (
    engine: Engine,
    order: unknown,
    heartbeat: ThreadHeartbeat,
  ) => unknown;
  return work(engine, order, heartbeat);
}
