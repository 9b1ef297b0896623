// The thread as the server sees it: one job at a time, which can be dropped, and is bounded in time and memory.

import { Worker } from 'node:worker_threads';
import type { Job, Report, ThreadData } from './messages.ts';

const MEGABYTES_MAX = 512;
/** Runs have a budget in steps. This is for what no step bounds, such as one tick of a thousand nodes. */
const JOB_SECONDS_MAX = 30;
/** A thread that does not drop its job within this time is replaced. */
const CANCEL_MS = 500;

/** Hears about a job. It ends with a report that `isDone`, or with `onBreak`. */
export interface Listener {
  onReport(report: Report): void;
  /** `reason` completes "because …". */
  onBreak(reason: string): void;
}

export class Analyst {
  private worker: Worker | undefined;
  private cancelled: Int32Array = new Int32Array(1);
  private listener: Listener | undefined;
  private timer: NodeJS.Timeout | undefined;

  get isBusy(): boolean {
    return this.listener !== undefined;
  }

  /** Starts the thread before it is needed. */
  prepare(): Worker {
    if (this.worker !== undefined) return this.worker;
    this.cancelled = new Int32Array(new SharedArrayBuffer(4));
    const worker = new Worker(process.argv[1], {
      argv: ['lsp'],
      workerData: { cancelled: this.cancelled } satisfies ThreadData,
      resourceLimits: { maxOldGenerationSizeMb: MEGABYTES_MAX },
      // Standard output belongs to the protocol.
      stdout: true,
    });
    const fail = (reason: string): void => {
      if (this.worker === worker) this.replace(reason);
    };
    worker.on('message', (report: Report) => {
      if (this.worker === worker)
        (report.isDone ? this.release() : this.listener)?.onReport(report);
    });
    worker.on('error', ({ code, message }: NodeJS.ErrnoException) =>
      fail(
        code === 'ERR_WORKER_OUT_OF_MEMORY'
          ? `it needs more than ${MEGABYTES_MAX} MB`
          : `Whitewater failed: ${message}`,
      ),
    );
    worker.on('exit', () => fail("Whitewater failed; the editor's log of the server says how"));
    this.worker = worker;
    return worker;
  }

  /** Only while it is not busy. */
  start(job: Job, listener: Listener): void {
    const worker = this.prepare();
    Atomics.store(this.cancelled, 0, 0);
    this.listener = listener;
    this.allow(JOB_SECONDS_MAX * 1_000, `it takes more than ${JOB_SECONDS_MAX} seconds`);
    worker.postMessage(job);
  }

  /** Ends the job soon. */
  cancel(): void {
    if (this.isBusy && Atomics.exchange(this.cancelled, 0, 1) === 0)
      this.allow(CANCEL_MS, 'it was cancelled');
  }

  private allow(milliseconds: number, reason: string): void {
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.replace(reason), milliseconds);
  }

  private replace(reason: string): void {
    void this.worker?.terminate();
    this.worker = undefined;
    this.release()?.onBreak(reason);
  }

  private release(): Listener | undefined {
    const { listener } = this;
    clearTimeout(this.timer);
    this.listener = undefined;
    return listener;
  }
}
