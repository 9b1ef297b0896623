// The thread of `npm run false-alarms`.

import { serve } from '../../apps/system/workers/index.ts';
import { oddRun } from './sweep.ts';

export default serve((numbers: readonly number[], pulse) =>
  numbers.map((number) => {
    pulse.beat();
    return oddRun(number);
  }),
);
