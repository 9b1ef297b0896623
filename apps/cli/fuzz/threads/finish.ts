// Drives a run on a worker thread, and regularly tells the main thread that it is not hung.

import type { RunningTest } from '../../../system/engine-loader.ts';
import type { ThreadHeartbeat } from '../../../system/workers/index.ts';

/** Ticks between two signs of life that the worker thread gives the main thread. */
const TICKS_PER_HEARTBEAT = 200;

/** Advances a run to its end. Returns false if the thread was asked to stop. */
export function advanceToEnd(
  run: Pick<RunningTest, 'advance'>,
  heartbeat: ThreadHeartbeat,
): boolean {
  do {
    heartbeat.beat();
    if (heartbeat.isStopped) return false;
  } while (!run.advance(TICKS_PER_HEARTBEAT));
  // A stop request may have killed the adapter, so discard the run instead of reporting a failure.
  return !heartbeat.isStopped;
}
