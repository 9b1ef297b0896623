// The wait of `eventually` and `tick until`, whose timeout fails the test.

import type { Condition } from '../conditions/condition.ts';
import { snapshotEventCounts } from '../conditions/evaluate.ts';
import { whyReasonUntold } from '../conditions/untold-reasons.ts';
import type { Run, Wait } from '../context/run.ts';
import type { Operand } from '../syntax/ast.ts';
import { untilTrue } from './waits.ts';

/** Like `untilTrue`, but a timeout is `undecided` if an event may have had the awaited reason. */
export function untilRequired(condition: Condition, within: Operand | null, run: Run): Wait {
  const wait = untilTrue(condition, within, run);
  if (run.world.raft.library === undefined) return wait;
  const marks = snapshotEventCounts(condition, run.world);
  const { variables } = run.place;
  return (world, notes) => {
    const answer = wait(world, notes);
    if (typeof answer === 'string') return answer;
    const undecided = whyReasonUntold(condition, { world, variables }, 'eventually', marks);
    return undecided === undefined ? answer : { ...answer, undecided };
  };
}
