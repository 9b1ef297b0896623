// A run on a thread, which must give signs of life.

import type { RunningTest } from '../../../system/engine-loader.ts';
import type { Heartbeat } from '../../../system/workers/index.ts';

/** Ticks between two signs of life. */
const SLICE_TICKS = 200;

/** Runs to the end. False when it was stopped before. */
export function finish(run: Pick<RunningTest, 'advance'>, heartbeat: Heartbeat): boolean {
  do {
    heartbeat.beat();
    if (heartbeat.isStopped) return false;
  } while (!run.advance(SLICE_TICKS));
  // Stopping may have ended the adapter, which is no finding.
  return !heartbeat.isStopped;
}
