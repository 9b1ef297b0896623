// The task that shrinks a failure.

import { secondTryBudget, shorterRunLike, readReplayId } from '../../../../fuzz/index.ts';
import type { Engine } from '../../../engine/load.ts';
import {
  type ShrunkScenario,
  shrinkScenarioText,
  type ShrinkWatcher,
} from '../../../bugs/failures/shrinking.ts';
import { withScenarioFooter } from '../../../bugs/failures/remarks.ts';
import { countStatements } from '../../../bugs/failures/statements.ts';
import type { ShrinkReply } from '../../../bugs/failures/triage.ts';
import { replayIdInComments } from '../../../../dsl/migrations/index.ts';
import type { ThreadHeartbeat } from '../../../system/workers/index.ts';
import type { ShrinkTaskRequest } from './schemas.ts';

/** Shrinks a failing scenario. If the task is stopped, it returns the smallest scenario so far. */
export async function shrinkScenarioTask(
  engine: Engine,
  order: ShrinkTaskRequest,
  heartbeat: ThreadHeartbeat,
): Promise<ShrinkReply> {
  const { text, runs, work } = order;
  if (work === 0 || heartbeat.isStopped) return { text: null };
  const budget = { budgetRuns: runs, ...(work !== undefined && { budgetWork: work }) };
  const watcher = { isStopped: () => heartbeat.isStopped, advanced: () => heartbeat.beat() };
  const first = await shrinkScenarioText(engine, text, budget, watcher);
  if (first !== undefined) {
    const shrunk = await retryShrinkWithShorterRun(first, order, engine, watcher);
    return { text: withScenarioFooter(shrunk.text, shrunk), problem: shrunk.problem };
  }
  const problem = 'it was not shrunk, because its recorded run did not fail when it was repeated';
  return { text: null, ...(!watcher.isStopped() && { problem }) };
}

/**
 * If the shrunk scenario `first` is still long, searches for a shorter random run with the same
 * bug, and shrinks that too. Returns the smaller of the two scenarios.
 */
export async function retryShrinkWithShorterRun(
  first: ShrunkScenario,
  { text, runs, work }: ShrinkTaskRequest,
  engine: Engine,
  watcher: Omit<ShrinkWatcher, 'advanced'> & { advanced(): void },
): Promise<ShrunkScenario> {
  const statements = countStatements(first.text);
  const budgetWork = secondTryBudget(statements, work ?? 0, engine.implementation);
  const read = readReplayId(replayIdInComments(text) ?? '');
  if (budgetWork === 0 || !read.ok || first.unfinished === 'interrupted') return first;
  const search = shorterRunLike(
    read.spec,
    (spec, options) => engine.runner.startRandom(spec, options),
    budgetWork,
  );
  let step = search.next();
  for (; step.done !== true; step = search.next()) {
    watcher.advanced();
    if (watcher.isStopped()) return { ...first, unfinished: 'interrupted' };
  }
  const plan = step.value?.planText();
  if (plan === undefined) return first;
  const second = await shrinkScenarioText(engine, plan, { budgetRuns: runs, budgetWork }, watcher);
  if (second !== undefined && countStatements(second.text) < statements) return second;
  return watcher.isStopped() ? { ...first, unfinished: 'interrupted' } : first;
}
