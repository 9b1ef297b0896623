// Vitest passes a run whose tests were all skipped. But then no Raft was tested, so the run must fail.

import type { Reporter } from 'vitest/node';
import { EXIT_STATUS } from '../../apps/system/common/exit.ts';
// Adds the result of a scenario to the type of a task.
import type {} from './runtime.ts';

/** A reporter that fails the run if it has scenarios, and Whitewater has skipped them all. */
export const failsIfNothingRan: Reporter = {
  onTestRunEnd(modules, _errors, reason) {
    const verdicts = modules
      .flatMap(({ children }) => [...children.allTests()])
      .flatMap((test) => test.meta().whitewater?.verdict ?? []);
    if (reason !== 'passed' || verdicts.length === 0) return;
    if (verdicts.some((verdict) => verdict !== 'skipped')) return;
    console.error(
      'whitewater: every scenario was skipped, so nothing was tested\nhint: `--reporter verbose` says why',
    );
    process.exitCode = EXIT_STATUS.usage;
  },
};
