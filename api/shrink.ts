// Shrinks the failure of a cluster, with that cluster's state machine and invariants.

import { parseFile, recordingText, type RunOptions, ended } from '../dsl/index.ts';
import { FuzzRunner } from '../fuzz/index.ts';
import type { RaftFailure } from './failure.ts';

/** The budget of the search, as `Shrinker` counts work. It takes a few seconds. */
const WORK_MAX = 1_000_000;

/**
 * A short scenario that fails as `scenario` does. Errors: throws if `scenario` does not repeat
 * `failure`.
 */
export function shrunkScenario(
  scenario: string,
  options: RunOptions,
  failure: RaftFailure,
): string {
  const {
    stateMachine,
    service,
    workload,
    invariants = [],
    raft,
    version,
    previous,
    deployed,
  } = options;
  const runner = new FuzzRunner({
    stateMachine,
    service,
    workload,
    invariants,
    raft,
    version,
    previous,
    deployed,
  });
  const recording = recordingOf(scenario, options, failure);
  const shrinker = runner.startShrinker(recording, { budgetWork: WORK_MAX });
  if (shrinker.fails) ended(shrinker);
  return shrinker.best.text;
}

/** The statements that the scenario carries out, with each random choice as a line. */
function recordingOf(scenario: string, options: RunOptions, failure: RaftFailure): string {
  const limits = { statements: Number.MAX_SAFE_INTEGER, ticks: Number.MAX_SAFE_INTEGER };
  const { tests } = parseFile('cluster.raft', scenario, undefined, limits);
  for (const test of tests) {
    const run = ended(new FuzzRunner(options).start(test, { trace: false, record: true }));
    const { verdict, failure: again } = run.result();
    if (verdict !== failure.verdict || again?.property?.name !== failure.property) continue;
    return recordingText(test, run.recording);
  }
  throw new Error(
    `the failure cannot be shrunk, because cluster.scenario() does not repeat it: ${failure.failure.message}. A scenario lacks conditions that are functions, earlier failures, and changes to cluster.world, and it checks invariants from the start`,
  );
}
