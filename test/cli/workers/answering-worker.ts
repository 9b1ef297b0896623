// A thread for the tests of the worker pool, which runs the order it receives.

import { createThreadTaskHandler } from '../../../apps/system/workers/heartbeat.ts';

export type Order = 'double' | 'throw' | 'exit' | 'hang' | 'grow' | Wait;

/** Continues until it is asked to stop. */
export interface Wait {
  /** A shared number: how often the thread has reported that it is still working. */
  readonly beats: Int32Array<SharedArrayBuffer>;
}

export default createThreadTaskHandler((order: Order, pulse) => {
  if (typeof order === 'object') {
    while (!pulse.isStopped) {
      pulse.beat();
      Atomics.wait(order.beats, 0, Atomics.add(order.beats, 0, 1) + 1, 1);
    }
    return 'stopped';
  }
  if (order === 'throw') throw new RangeError('this order is too much');
  if (order === 'exit') process.exit(7);
  if (order === 'hang') for (;;) continue;
  if (order === 'grow') for (const list: unknown[] = []; ;) list.push(list);
  return order.repeat(2);
});
