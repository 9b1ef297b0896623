// If a shrunk scenario is still too long to read, the session finds and shrinks a shorter run with
// the same bug.

import { secondTryBudget, shorterRunLike, readTicket } from '../../../fuzz/index.ts';
import type { Engine } from '../../system/engine-loader.ts';
import {
  type ShrunkScenario,
  shrinkScenarioText,
  type ShrinkWatcher,
} from '../../system/failures/shrinking.ts';
import { countStatements } from '../../system/failures/statements.ts';
import { replayIdInComments } from '../../system/other-library.ts';
import type { ShrinkTaskRequest } from '../fuzz/schemas.ts';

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
  const budgetWork = secondTryBudget(statements, work ?? 0);
  const read = readTicket(replayIdInComments(text) ?? '');
  if (budgetWork === 0 || !read.ok || first.unfinished === 'interrupted') return first;
  const search = shorterRunLike(read.spec, (spec) => engine.runner.startRandom(spec), budgetWork);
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
