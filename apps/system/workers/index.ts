// Work on all cores. `WorkerPool` hands orders to threads and gives their answers back; a thread that dies or
// hangs is one lost order, never a lost command. `serve` makes a function the entry of such a thread.

export { type Answered, PATIENCE_MS, WorkerPool, workerFile } from './pool.ts';
export { ProcessPool } from './processes.ts';
export { Heartbeat, serve } from './heartbeat.ts';
export type { Workload } from './v8-flags.ts';
