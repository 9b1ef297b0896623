// The thread of `npm run false-alarms`.

import { serve } from '../../apps/system/workers/index.ts';
import { oddRun } from './sweep.ts';

export default serve((numbers: readonly number[], heartbeat) =>
  numbers.map((number) => {
    heartbeat.beat();
    return oddRun(number);
  }),
);
