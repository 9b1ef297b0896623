// The thread of `npm run false-alarms`.

import { createThreadTaskHandler } from '../../apps/system/workers/index.ts';
import { oddRun } from './sweep.ts';

export default createThreadTaskHandler((numbers: readonly number[], heartbeat) =>
  numbers.map((number) => {
    heartbeat.beat();
    return oddRun(number);
  }),
);
