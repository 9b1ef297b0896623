// If a shrunk scenario is still too long to read, the session finds and shrinks a shorter run with
// the same bug.

import { secondTryBudget, shorterRunLike } from '../../../../fuzz/index.ts';
import type { Modules } from '../../../system/engine-loader.ts';
import { type Shrunk, shrinkText, type ShrinkWatcher } from '../../../system/failures/shrinking.ts';
import { statementsIn } from '../../../system/failures/statements.ts';
import { replayIdInComments } from '../../../system/other-library.ts';
import type { ShrinkOrder } from '../schemas.ts';

/**
 * If the shrunk scenario `first` is still long, searches for a shorter random run with the same
 * bug, and shrinks that too. Returns the smaller of the two scenarios.
 */
export async function withSecondTry(
  first: Shrunk,
  { text, runs, work }: ShrinkOrder,
  modules: Modules,
  watcher: Omit<ShrinkWatcher, 'advanced'> & { advanced(): void },
): Promise<Shrunk> {
  const statements = statementsIn(first.text);
  const budgetWork = secondTryBudget(statements, work ?? 0);
  const read = modules.readTicket(replayIdInComments(text) ?? '');
  if (budgetWork === 0 || !read.ok || first.unfinished === 'interrupted') return first;
  const { raft } = modules;
  const search = shorterRunLike(
    read.spec,
    (spec) => new modules.RandomRun(spec, { raft }),
    budgetWork,
  );
  let step = search.next();
  for (; step.done !== true; step = search.next()) {
    watcher.advanced();
    if (watcher.isStopped()) return { ...first, unfinished: 'interrupted' };
  }
  const plan = step.value?.planText();
  if (plan === undefined) return first;
  const second = await shrinkText(modules, plan, { budgetRuns: runs, budgetWork }, watcher);
  if (second !== undefined && statementsIn(second.text) < statements) return second;
  return watcher.isStopped() ? { ...first, unfinished: 'interrupted' } : first;
}
