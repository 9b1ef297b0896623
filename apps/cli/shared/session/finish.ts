// Drives a run on a worker thread, and regularly tells the main thread that it is not hung.

import { type Advancing, slicesOf } from '../../../../dsl/index.ts';
import type { ThreadHeartbeat } from '../../../system/workers/index.ts';

/** Advances a run to its end. Returns false if the thread was asked to stop. */
export function advanceToEnd(run: Advancing, heartbeat: ThreadHeartbeat): boolean {
  const slices = slicesOf(run);
  do {
    heartbeat.beat();
    if (heartbeat.isStopped) return false;
  } while (slices.next().done !== true);
  // A stop request may have killed the adapter, so discard the run instead of reporting a failure.
  return !heartbeat.isStopped;
}
