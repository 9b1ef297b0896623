// The second run of `--check-determinism`. It uses a new thread, so that no state of the first run
// can affect it.

import type { TestCase, TestResult } from '../../../../dsl/index.ts';
import type { RunSettings } from '../../../system/runs/engine.ts';
import { attemptOn } from './attempt.ts';

/** The fields of a result by which two runs are compared. */
export type ComparableRunResult = Pick<
  TestResult,
  'hash' | 'verdict' | 'ticks' | 'trace' | 'failure'
>;

/** Runs a test in isolation from its first run. Resolves to undefined if it is interrupted. */
export type RunTestInIsolation = (
  test: TestCase,
  settings: RunSettings,
  signal: AbortSignal,
) => Promise<ComparableRunResult | undefined>;

/** Runs a test in a new worker thread. Rejects if the thread fails or hangs. */
export const runInFreshThread: RunTestInIsolation = async (
  test,
  { seed, trace, staysInModel, runsOnce, tested = {} },
  signal,
) => {
  const { THREADED_SETUP } = await import('./workers.ts');
  if (signal.aborted) return undefined;
  await using workers = THREADED_SETUP.openWorkers(1, tested, signal);
  const answered = await attemptOn(workers, test, {
    settings: { seed, trace, staysInModel, runsOnce },
  });
  if (answered.kind === 'answer') return answered.answer?.result;
  throw answered.kind === 'lost' ? answered.error : new Error('the second run hangs');
};
