// The second run of `--check-determinism`: in a new thread, which has nothing in memory that the first one left.

import type { TestResult } from '../../../dsl/index.ts';
import type { RunSettings } from '../../system/engine-loader.ts';
import type { TestOrder } from '../fuzz/threads/tasks.ts';

/** What runs are compared by. */
export type ComparedRun = Pick<TestResult, 'hash' | 'verdict' | 'ticks' | 'trace' | 'failure'>;

/** Runs a test elsewhere. Returns undefined if it is interrupted. */
export type SecondRun = (
  order: Pick<TestOrder, 'path' | 'sources' | 'index' | 'suite'>,
  settings: RunSettings,
  signal: AbortSignal,
) => Promise<ComparedRun | undefined>;

/** Rejects if the thread fails. */
export const runInFreshThread: SecondRun = async (order, { seed, trace, tested = {} }, signal) => {
  const { THREADS } = await import('../fuzz/threads/workers.ts');
  if (signal.aborted) return undefined;
  const workers = THREADS.openWorkers(1, tested, signal);
  try {
    const answered = await workers.ask('test', { ...order, seed, trace });
    if (answered.kind === 'answer') return answered.answer ?? undefined;
    throw answered.kind === 'lost' ? answered.error : new Error('the second run hangs');
  } finally {
    await workers.close();
  }
};
