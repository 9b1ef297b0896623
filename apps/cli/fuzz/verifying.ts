// Wraps workers so that a known bug's scenario is rerun ("verified") only once a result depends on
// it. Until then, threads assume that the bug is not fixed. A thread's answer is accepted only
// after the known bugs that it matched are verified, so it equals the answer with a fully verified
// list.

import {
  type Finding,
  findingsOf,
  isPanic,
  type KnownPattern,
  matchesFinding,
} from '../../../sim/index.ts';
import type { KnownBugList } from '../../bugs/known/list.ts';
import type { AttemptAnswer } from '../shared/session/attempt.ts';
import type { RunBatchResult } from '../shared/session/batch.ts';
import type { TaskName, Workers } from '../shared/session/workers.ts';
import type { InjectionPointSearchResult } from '../shared/session/survey-task.ts';

export function withKnownBugVerification(
  workers: Workers,
  known: KnownBugList,
  signal: AbortSignal,
): Workers {
  return {
    ...workers,
    async ask(task, order) {
      for (;;) {
        const { revision } = known;
        const trusted = [...known.patterns];
        const answered = await workers.ask(task, order);
        const findings =
          answered.kind === 'answer' ? findingsToVerify(task, answered.answer, known) : 'all';
        await (findings === 'all' ? known.verify(signal) : known.verifyFindings(findings, signal));
        const found = answered.kind === 'answer' ? findingsInTaskResult(task, answered.answer) : [];
        if (revision === known.revision && acceptSamePanics(trusted, known.patterns, found))
          return answered;
      }
    },
  };
}

function findingsInTaskResult(task: TaskName, answer: unknown): readonly Finding[] {
  if (answer === null) return [];
  if (task === 'survey') return (answer as InjectionPointSearchResult).findings;
  if (task === 'batch') return (answer as RunBatchResult).findings ?? [];
  return task === 'attempt' ? findingsOf((answer as AttemptAnswer).result) : [];
}

/**
 * Whether the known bugs accept the same panics among `found` before and after their scenarios were
 * rerun. Rerunning the scenario of a known panic adds the panic's source line to the known bug,
 * which seldom changes which panics match.
 */
function acceptSamePanics(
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
 * Returns the violations in a thread's answer whose known bugs must be confirmed, by rerunning
 * their scenarios, before the answer is accepted. Returns `all` for a new failure, because
 * shrinking and the search for the cause try other runs, which may match any known bug. This also
 * keeps the report of `--bail` independent of the later runs that other threads have made.
 */
function findingsToVerify(
  task: TaskName,
  answer: unknown,
  known: KnownBugList,
): readonly Finding[] | 'all' {
  if (answer !== null && task === 'batch') {
    const { totals, findings = [] } = answer as RunBatchResult;
    return totals.failed > 0 ? 'all' : findings;
  }
  if (task === 'survey') return findingsInTaskResult(task, answer);
  if (answer !== null && task === 'attempt') {
    const { result } = answer as AttemptAnswer;
    return result.failure === undefined || known.match(result).isAccepted
      ? findingsOf(result)
      : 'all';
  }
  return [];
}
