// Runs work on all cores. `WorkerPool` sends tasks ("orders") to threads and returns their answers.
// A thread that dies or hangs loses one task, and never ends the command. `serve` makes a function
// the entry point of such a thread.

export { type Answered, PATIENCE_MS, WorkerPool, workerFile } from './pool.ts';
export { ProcessPool } from './processes.ts';
export { Heartbeat, serve } from './heartbeat.ts';
export type { Workload } from './v8-flags.ts';
