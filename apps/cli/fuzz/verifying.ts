// Threads trust all cases of a list that have not proved stale. Their answer is taken once the cases that it relies on
// are verified, so it is what they would have answered with a verified list.

import type { TestResult } from '../../../dsl/index.ts';
import type { Finding } from '../../../sim/index.ts';
import type { KnownFindings } from '../../system/known/list.ts';
import { findingsOf } from '../../system/known/match.ts';
import type { Batch } from './tasks.ts';
import type { TaskName, Workers } from './workers.ts';

export function verifying(workers: Workers, known: KnownFindings, signal: AbortSignal): Workers {
  return {
    async ask(task, order) {
      for (;;) {
        const { revision } = known;
        const answered = await workers.ask(task, order);
        const findings =
          answered.kind === 'answer' ? reliedOn(task, answered.answer, known) : 'all';
        await (findings === 'all' ? known.verify(signal) : known.verifyFindings(findings, signal));
        if (revision === known.revision) return answered;
      }
    },
    stop: () => workers.stop(),
    close: () => workers.close(),
  };
}

/**
 * A new failure needs all cases, because shrinking and the search for its cause try other runs. With `--bail`, the report
 * then does not depend on which later runs other threads have made.
 */
function reliedOn(
  task: TaskName,
  answer: unknown,
  known: KnownFindings,
): readonly Finding[] | 'all' {
  if (answer !== null && task === 'batch') {
    const { totals, findings = [] } = answer as Batch;
    return totals.failed > 0 ? 'all' : findings;
  }
  if (answer !== null && task === 'test') {
    const result = answer as TestResult;
    return result.failure === undefined || known.match(result).isAccepted
      ? findingsOf(result)
      : 'all';
  }
  return [];
}
