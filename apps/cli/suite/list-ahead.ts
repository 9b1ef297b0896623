// The suite verifies a case of the list when a test meets it, and the other cases at its end. Threads run
// those scenarios too, because they have compiled the simulator, and the command has not.

import type { TestResult } from '../../../dsl/index.ts';
import type { KnownFindings } from '../../system/known/list.ts';
import type { ScenarioRun } from '../../system/known/scenarios.ts';
import type { Workers } from '../fuzz/threads/workers.ts';
import { answerOf } from './answer.ts';
import { toPlain } from './plain-test.ts';

export class ListAhead {
  private readonly workers: Workers;
  private readonly asked = new Map<string, Promise<TestResult | undefined>>();
  /** Undefined once those runs are asked for. */
  private openRuns: (() => readonly ScenarioRun[]) | undefined;

  constructor(known: KnownFindings, workers: Workers, signal: AbortSignal) {
    this.workers = workers;
    this.openRuns = known.runAhead((run) =>
      // The list repeats a run to see whether a crash comes again.
      answerOf(this.ask(run), signal).finally(() => this.asked.delete(keyOf(run))),
    );
  }

  /** Has the scenarios of the cases that are not verified yet run in advance. */
  askRest(): void {
    for (const run of this.openRuns?.() ?? []) void this.ask(run);
    this.openRuns = undefined;
  }

  private ask(run: ScenarioRun): Promise<TestResult | undefined> {
    const key = keyOf(run);
    const answer = this.asked.get(key) ?? this.order(run);
    this.asked.set(key, answer);
    return answer;
  }

  private async order({ test, options }: ScenarioRun): Promise<TestResult | undefined> {
    const answered = await this.workers.ask('listedScenario', { test: toPlain(test), options });
    return answered.kind === 'answer' ? (answered.answer ?? undefined) : undefined;
  }
}

function keyOf({ test: { file, index, suite, seed, failOn }, options }: ScenarioRun): string {
  return JSON.stringify([file, index, suite, seed, failOn, options]);
}
