// Like `WorkerPool`, but each thread has a process of its own. A task that ends its whole process,
// for example by using all memory, is then lost without disturbing other tasks.

import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import {
  type TaskOutcome,
  type PoolOptions,
  waitUntilSettledOrTimeout,
  threadEntryUrl,
} from './pool.ts';

/** A message to a child process. */
export type PoolProcessMessage<Order> = { readonly order: Order } | 'stop';

/**
 * A pool of child processes that run one task each at a time. It starts another process whenever
 * all are busy, so the caller's concurrency sets their number.
 */
export class ProcessPool<Order, Answer> implements AsyncDisposable {
  private readonly words: readonly string[];
  private readonly graceMs: number;
  private readonly all = new Set<ChildProcess>();
  private idle: ChildProcess[] = [];
  private isStopped = false;

  constructor({
    worker,
    patienceMs,
    graceMs,
  }: Required<Pick<PoolOptions, 'worker' | 'patienceMs' | 'graceMs'>>) {
    this.words = [worker.href, String(patienceMs), String(graceMs)];
    this.graceMs = graceMs;
  }

  /** Runs a task in an idle process. Never rejects. */
  async run(order: Order): Promise<TaskOutcome<Answer>> {
    const first = await this.attempt(order);
    // Try again, because something other than the task may have ended the process.
    return first.kind === 'lost' && first.victim === 'process' ? this.attempt(order) : first;
  }

  /**
   * Asks all processes to end their tasks early, and to return their partial results. Later tasks
   * are reported as lost.
   */
  stop(): void {
    this.isStopped = true;
    for (const child of this.all) sendToChildProcess(child, 'stop');
  }

  /** Ends all processes, and kills those that outlast the grace period. */
  async close(): Promise<void> {
    this.isStopped = true;
    const exits = [...this.all].map((child) => once(child, 'exit'));
    for (const child of this.all) if (child.connected) child.disconnect();
    await waitUntilSettledOrTimeout(2 * this.graceMs, exits);
    for (const child of this.all) child.kill('SIGKILL');
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.close();
  }

  private attempt(order: Order): Promise<TaskOutcome<Answer>> {
    if (this.isStopped) return Promise.resolve({ kind: 'lost', error: new Error('stopped') });
    const child = this.idle.pop() ?? this.start();
    return new Promise((resolve) => {
      const end = (answered: TaskOutcome<Answer>): void => {
        child.off('message', onAnswer).off('exit', onExit).off('error', onError);
        resolve(answered);
      };
      const onAnswer = (answered: unknown): void => {
        this.idle.push(child);
        end(answered as TaskOutcome<Answer>);
      };
      const onError = (error: Error): void => end({ kind: 'lost', error, victim: 'process' });
      const onExit = (code: number | null, signal: string | null): void =>
        onError(new Error(signal === null ? `exit status ${String(code)}` : `signal ${signal}`));
      child.on('message', onAnswer).on('exit', onExit).on('error', onError);
      sendToChildProcess(child, { order });
    });
  }

  private start(): ChildProcess {
    const file = threadEntryUrl('pool-process', import.meta.url);
    const child = fork(file, this.words, {
      execArgv: [],
      serialization: 'advanced',
      stdio: ['ignore', 'ignore', 'inherit', 'ipc'],
    });
    const forget = (): void => {
      this.all.delete(child);
      this.idle = this.idle.filter((other) => other !== child);
    };
    this.all.add(child);
    return child.on('exit', forget).on('error', forget);
  }
}

/**
 * Sends a message to a child process. Errors are ignored, because a process that cannot be reached
 * is about to report its exit.
 */
function sendToChildProcess(child: ChildProcess, request: PoolProcessMessage<unknown>): void {
  if (child.connected) child.send(request, () => undefined);
}
