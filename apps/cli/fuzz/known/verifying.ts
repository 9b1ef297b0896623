// Threads trust all cases of a list that have not proved stale. Their answer is taken once the cases that it relies on
// are verified, so it is what they would have answered with a verified list.

import type { TestResult } from '../../../../dsl/index.ts';
import {
  type Finding,
  findingsOf,
  isPanic,
  type KnownPattern,
  matchesFinding,
} from '../../../../sim/index.ts';
import type { KnownFindings } from '../../../system/known/list.ts';
import type { Batch } from '../threads/tasks.ts';
import type { TaskName, Workers } from '../threads/workers.ts';
import type { Surveyed } from '../variants/survey-task.ts';

export function verifying(workers: Workers, known: KnownFindings, signal: AbortSignal): Workers {
  return {
    async ask(task, order) {
      for (;;) {
        const { revision } = known;
        const trusted = [...known.patterns];
        const answered = await workers.ask(task, order);
        const findings =
          answered.kind === 'answer' ? reliedOn(task, answered.answer, known) : 'all';
        await (findings === 'all' ? known.verify(signal) : known.verifyFindings(findings, signal));
        const found = answered.kind === 'answer' ? foundIn(task, answered.answer) : [];
        if (revision === known.revision && agreeOnPanics(trusted, known.patterns, found))
          return answered;
      }
    },
    stop: () => workers.stop(),
    close: () => workers.close(),
  };
}

function foundIn(task: TaskName, answer: unknown): readonly Finding[] {
  if (answer === null) return [];
  if (task === 'survey') return (answer as Surveyed).findings;
  if (task === 'batch') return (answer as Batch).findings ?? [];
  return task === 'test' ? findingsOf(answer as TestResult) : [];
}

/**
 * Whether two sets of patterns accept the same panics among `found`. Rerunning the scenario of a
 * listed panic gives its pattern a line, which seldom changes what the pattern accepts.
 */
function agreeOnPanics(
  before: readonly KnownPattern[],
  after: readonly KnownPattern[],
  found: readonly Finding[],
): boolean {
  const verdictsOf = (patterns: readonly KnownPattern[]): string =>
    JSON.stringify(
      found
        .filter(isPanic)
        .map((panic) =>
          patterns
            .filter((one) => matchesFinding(one, panic))
            .map(({ entry, facts, site }) => [entry, facts, site ?? panic.site]),
        ),
    );
  return verdictsOf(before) === verdictsOf(after);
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
  if (task === 'survey') return foundIn(task, answer);
  if (answer !== null && task === 'test') {
    const result = answer as TestResult;
    return result.failure === undefined || known.match(result).isAccepted
      ? findingsOf(result)
      : 'all';
  }
  return [];
}
