// The suite ends by verifying the cases of the list that its tests have not met. Threads run their scenarios in advance.

import type { TestResult } from '../../../dsl/index.ts';
import type { KnownFindings } from '../../system/known/list.ts';
import type { ScenarioRun } from '../../system/known/scenarios.ts';
import type { Workers } from '../fuzz/threads/workers.ts';
import { answerOf } from './answer.ts';
import type { ScenarioOrder } from './test-task.ts';

export function verifyAhead(known: KnownFindings, workers: Workers, signal: AbortSignal): void {
  const asked = new Map<string, Promise<TestResult | undefined>>();
  const runs = known.runAhead(async (run) => {
    const key = keyOf(orderOf(run));
    const answer = asked.get(key);
    // The list repeats a run to see whether a crash comes again.
    asked.delete(key);
    return answer && answerOf(answer, signal);
  });
  for (const order of runs.map(orderOf)) {
    if (asked.has(keyOf(order))) continue;
    const answer = workers
      .ask('listedScenario', order)
      .then((answered) =>
        answered.kind === 'answer' ? (answered.answer ?? undefined) : undefined,
      );
    asked.set(keyOf(order), answer);
  }
}

function orderOf({ test, options }: ScenarioRun): ScenarioOrder {
  const { file, sources, index, suite, seed, failOn } = test;
  return { file, sources, index, own: { suite, seed, failOn }, options };
}

function keyOf({ file, index, own, options }: ScenarioOrder): string {
  return JSON.stringify([file, index, own, options]);
}
