// Shows the progress of a shrinker on this thread, and stops it at Ctrl-C.

import { BUDGET_RUNS } from '../../../../fuzz/index.ts';
import { counted } from '../../../../sim/view/index.ts';
import type { ShrinkWatcher } from '../../../bugs/failures/shrinking.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import type { ProgressDisplay } from '../../../system/common/progress.ts';

export function createShrinkWatcher(
  host: CommandHost,
  progress: ProgressDisplay,
  budgetRuns = BUDGET_RUNS,
): ShrinkWatcher {
  return {
    isStopped: () => host.interrupted.aborted,
    advanced: ({ phase, runs, statements }) =>
      progress.update(runs / budgetRuns, () => {
        return `${phase}: ${counted(statements, 'statement')} after ${counted(runs, 'run')}`;
      }),
  };
}
