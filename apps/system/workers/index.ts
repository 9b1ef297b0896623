// Runs work on all cores. `WorkerPool` sends tasks ("orders") to threads and returns their answers.
// A thread that dies or hangs loses one task, and never ends the command. `createThreadTaskHandler`
// makes a function the entry point of such a thread.

export { type TaskOutcome, THREAD_SILENCE_TIMEOUT_MS, WorkerPool, threadEntryUrl } from './pool.ts';
export { ProcessPool } from './processes.ts';
export { createThreadTaskHandler, ThreadHeartbeat } from './heartbeat.ts';
export type { ThreadWorkload } from './v8-flags.ts';
