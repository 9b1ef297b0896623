// The server's handle on the analysis thread. It runs one job at a time, which can be cancelled and
// is limited in time and memory.

import { Worker } from 'node:worker_threads';
import type { AnalysisJob, AnalysisMessage, AnalysisThreadData } from './messages.ts';

const MAX_ANALYSIS_HEAP_MB = 512;
/**
 * The time limit for analysing one document. Runs have a limit on steps, but one step can be slow,
 * such as a tick of a thousand nodes.
 */
const ANALYSIS_TIMEOUT_SECONDS = 30;
/** A thread that does not stop within this time after a cancellation is replaced. */
const CANCEL_TIMEOUT_MS = 500;

/**
 * The callbacks for the analysis of one document. The analysis ends either with a message that has
 * `isDone`, or with a call of `onBreak`.
 */
export interface AnalysisListener {
  onReport(report: AnalysisMessage): void;
  /** Called if the thread died or was replaced. `reason` completes the phrase "because …". */
  onBreak(reason: string): void;
}

export class AnalysisThread {
  private worker: Worker | undefined;
  private cancelled: Int32Array = new Int32Array(1);
  private listener: AnalysisListener | undefined;
  private timer: NodeJS.Timeout | undefined;

  get isBusy(): boolean {
    return this.listener !== undefined;
  }

  /**
   * Returns the analysis thread, and starts it if needed. Call it early to hide the start-up time.
   */
  prepare(): Worker {
    if (this.worker !== undefined) return this.worker;
    this.cancelled = new Int32Array(new SharedArrayBuffer(4));
    const worker = new Worker(process.argv[1], {
      argv: ['lsp'],
      workerData: { cancelled: this.cancelled } satisfies AnalysisThreadData,
      resourceLimits: { maxOldGenerationSizeMb: MAX_ANALYSIS_HEAP_MB },
      // Keep the thread's output away from the process's stdout, which carries the LSP messages.
      stdout: true,
    });
    const fail = (reason: string): void => {
      if (this.worker === worker) this.replace(reason);
    };
    worker.on('message', (report: AnalysisMessage) => {
      if (this.worker === worker)
        (report.isDone ? this.release() : this.listener)?.onReport(report);
    });
    worker.on('error', ({ code, message }: NodeJS.ErrnoException) =>
      fail(
        code === 'ERR_WORKER_OUT_OF_MEMORY'
          ? `it needs more than ${MAX_ANALYSIS_HEAP_MB} MB`
          : `Whitewater failed: ${message}`,
      ),
    );
    worker.on('exit', () => fail("Whitewater failed; the editor's log of the server says how"));
    this.worker = worker;
    return worker;
  }

  /** Starts a job. Call it only while `isBusy` is false. */
  start(job: AnalysisJob, listener: AnalysisListener): void {
    const worker = this.prepare();
    Atomics.store(this.cancelled, 0, 0);
    this.listener = listener;
    this.setDeadline(
      ANALYSIS_TIMEOUT_SECONDS * 1_000,
      `it takes more than ${ANALYSIS_TIMEOUT_SECONDS} seconds`,
    );
    worker.postMessage(job);
  }

  /**
   * Asks the thread to stop its job, and replaces the thread if it does not within
   * `CANCEL_TIMEOUT_MS`.
   */
  cancel(): void {
    if (this.isBusy && Atomics.exchange(this.cancelled, 0, 1) === 0)
      this.setDeadline(CANCEL_TIMEOUT_MS, 'it was cancelled');
  }

  private setDeadline(milliseconds: number, reason: string): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.replace(reason), milliseconds);
  }

  private replace(reason: string): void {
    void this.worker?.terminate();
    this.worker = undefined;
    this.release()?.onBreak(reason);
  }

  private release(): AnalysisListener | undefined {
    const { listener } = this;
    clearTimeout(this.timer);
    this.listener = undefined;
    return listener;
  }
}
