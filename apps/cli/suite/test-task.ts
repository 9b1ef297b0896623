// The suite's tasks for a worker thread: run a test, with its cause search or `--strict` reruns, or
// run the scenario of a known bug.

import { dependsOnSuiteLeniency, type TestCase, type TestResult } from '../../../dsl/index.ts';
import { acceptingPatternsOf, type FindingPattern, findingsOf } from '../../../sim/index.ts';
import type { Engine } from '../../system/engine-loader.ts';
import { executeTest, withFailureCause } from '../../system/execute.ts';
import { runKnownBugScenario, type KnownScenarioRunSpec } from '../../system/known/scenarios.ts';
import type { ThreadHeartbeat } from '../../system/workers/index.ts';
import { runStrictReruns } from '../run/strict.ts';
import { fromCloneableTest, type CloneableTest } from './plain-test.ts';

/**
 * A request to run one test in a thread, as plain data. The thread already knows the
 * implementation.
 */
export interface TestRunRequest extends Pick<TestCase, 'suite'> {
  readonly test: CloneableTest;
  readonly seed: string;
  /** The known bugs that apply to this test. */
  readonly known: readonly FindingPattern[] | undefined;
  /**
   * `explains` asks for the cause of a failure that is not a known bug. `isStrict` asks for the
   * reruns of `--strict`.
   */
  readonly explains: boolean;
  readonly isStrict: boolean;
  readonly coverage: boolean;
}

export interface TestRunResponse {
  readonly result: TestResult;
  /** The result after the cause search or the reruns of `--strict`, if either was done. */
  readonly examined?: TestResult | undefined;
}

/** Runs one test in a worker thread. Resolves to null if the thread was stopped. */
export async function suiteTest(
  loaded: Engine,
  order: TestRunRequest,
  heartbeat: ThreadHeartbeat,
): Promise<TestRunResponse | null> {
  const { seed, known, explains, isStrict, coverage } = order;
  const test = { ...fromCloneableTest(order.test), suite: order.suite };
  const engine =
    known === undefined ? loaded : { ...loaded, runner: loaded.runner.with({ known }) };
  const { signal, progress } = signalAndProgressFromHeartbeat(heartbeat);
  const settings = { seed, trace: false, staysInModel: order.suite !== undefined, coverage };
  const result = await executeTest(engine, test, settings, signal, { progress });
  let examined: TestResult | undefined;
  if (explains && isNewFailure(result, known))
    examined = await withFailureCause(engine, testForCauseSearch(test, result), result, signal, {
      update: progress,
    });
  else if (isStrict && result.verdict === 'passed') {
    const reruns = engine.runner.strict(test, testsInSameFile(engine, test), result);
    examined = await runStrictReruns(reruns, signal, progress);
  }
  return signal.aborted ? null : { result, examined };
}

/** A `KnownScenarioRunSpec` as plain data. */
export interface ScenarioRunRequest {
  readonly test: CloneableTest;
  readonly options: KnownScenarioRunSpec['options'];
}

/**
 * Runs the scenario of a known bug in a worker thread. Resolves to null if the thread was stopped.
 */
export async function listedScenario(
  engine: Engine,
  order: ScenarioRunRequest,
  heartbeat: ThreadHeartbeat,
): Promise<TestResult | null> {
  const test = fromCloneableTest(order.test);
  const { signal, progress } = signalAndProgressFromHeartbeat(heartbeat);
  const result = await runKnownBugScenario(engine, { test, options: order.options }, signal, {
    progress,
  });
  return signal.aborted ? null : result;
}

function signalAndProgressFromHeartbeat(heartbeat: ThreadHeartbeat): {
  signal: AbortSignal;
  progress: () => void;
} {
  const stopping = new AbortController();
  const progress = (): void => {
    heartbeat.beat();
    if (heartbeat.isStopped) stopping.abort();
  };
  progress();
  return { signal: stopping.signal, progress };
}

/**
 * Returns the test to use in the search for a failure's cause. In the suite, some failed statements
 * do not end a test. The returned test ends at them, unless `result` depends on continuing, because
 * the search needs to see which statements fail in modified copies of the test.
 */
export function testForCauseSearch(test: TestCase, result: TestResult): TestCase {
  return dependsOnSuiteLeniency(result) ? test : { ...test, suite: undefined };
}

function isNewFailure(result: TestResult, known: TestRunRequest['known'] = []): boolean {
  if (result.failure?.finding === undefined) return result.failure !== undefined;
  return acceptingPatternsOf(known, findingsOf(result)).at(-1)?.length === 0;
}

function testsInSameFile(engine: Engine, { file, sources }: TestCase): readonly TestCase[] {
  const files = { read: (path: string) => sources.get(path) };
  return engine.parseFile(file, sources.get(file) ?? '', files).tests;
}
