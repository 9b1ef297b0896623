// What a page needs to know about a run. It is kept beside clusters and results, so that results stay plain data.

import type { RunOptions, TestCase, TestResult } from '../dsl/index.ts';
import { nameOf, type TraceEvent } from '../sim/index.ts';
import type { Cluster } from './cluster.ts';
import type { ScenarioResult } from './run-scenario.ts';

/** A run with its text and all its events. */
export interface RunRecord {
  readonly test: Pick<TestCase, 'file' | 'index' | 'sources'>;
  readonly result: TestResult;
  readonly nodes: number;
  readonly events: readonly TraceEvent[];
  /** What was tested, in words. Null for the built-in Raft. */
  readonly implementation: string | null;
}

/** How to get the record of each cluster, and of each result of `runScenario`. */
export const RECORDS = new WeakMap<Cluster | TestResult, () => RunRecord>();

/** The record of a run; of a scenario, that of its first failure, or else of its first test. Errors: throws if it has none. */
export function recordOf(run: Cluster | ScenarioResult | TestResult): RunRecord {
  const isScenario = typeof run === 'object' && 'tests' in run;
  if (isScenario && run.tests.length === 0) throw new Error(run.report);
  const record = RECORDS.get(
    isScenario ? (run.tests.find(({ failure }) => failure) ?? run.tests[0]) : run,
  );
  if (record !== undefined) return record();
  throw new TypeError('a page shows a cluster, or a result of runScenario or runFile');
}

/** `RunRecord.implementation` for the options of a run. */
export function implementationText({
  raft,
  stateMachine,
  service,
}: Pick<RunOptions, 'raft' | 'stateMachine' | 'service'>): string | null {
  const name = raft === undefined ? null : nameOf(raft.about);
  return (stateMachine ?? service) === undefined
    ? name
    : `${name ?? 'Whitewater'} with a custom state machine`;
}
