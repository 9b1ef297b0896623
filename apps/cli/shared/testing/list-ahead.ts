// Reruns the scenarios of known bugs in worker threads, to see whether each bug still occurs. The
// suite reruns a bug's scenario when a test hits that bug, and the remaining scenarios at the end.
// Worker threads are faster here than the main thread, because their JIT is already warm.

import type { TestResult } from '../../../../dsl/index.ts';
import type { KnownBugList } from '../../../bugs/known/list.ts';
import type { KnownScenarioRunSpec } from '../../../bugs/known/scenarios.ts';
import { onceOn } from '../session/once.ts';
import { toCloneableTest } from '../session/run-order.ts';
import type { Workers } from '../session/workers.ts';
import { awaitThreadAnswer } from '../session/answer.ts';

export class KnownBugRunsInThreads {
  private readonly workers: Workers;
  private readonly asked = new Map<string, Promise<TestResult | undefined>>();
  /**
   * Lists the known bugs' scenarios that have not been rerun yet. `askRest` sends them to the
   * worker threads, and then sets this field to undefined.
   */
  private openRuns: (() => readonly KnownScenarioRunSpec[]) | undefined;

  constructor(known: KnownBugList, workers: Workers, signal: AbortSignal) {
    this.workers = workers;
    this.openRuns = known.runAhead((run) =>
      // Forget the result once it is used, because the same run may be requested again to see
      // whether a crash recurs.
      awaitThreadAnswer(this.ask(run), signal).finally(() =>
        this.asked.delete(scenarioRunCacheKey(run)),
      ),
    );
  }

  /**
   * Asks the threads, in advance, to run every known bug's scenario that has not been rerun yet.
   */
  askRest(): void {
    for (const run of this.openRuns?.() ?? []) void this.ask(run);
    this.openRuns = undefined;
  }

  private ask(run: KnownScenarioRunSpec): Promise<TestResult | undefined> {
    const key = scenarioRunCacheKey(run);
    const answer = this.asked.get(key) ?? this.order(run);
    this.asked.set(key, answer);
    return answer;
  }

  private async order({ test, options }: KnownScenarioRunSpec): Promise<TestResult | undefined> {
    return (await onceOn(this.workers, { run: { test: toCloneableTest(test) }, options }))?.result;
  }
}

function scenarioRunCacheKey({
  test: { file, index, suite, seed, failOn },
  options,
}: KnownScenarioRunSpec): string {
  return JSON.stringify([file, index, suite, seed, failOn, options]);
}
