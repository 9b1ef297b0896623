// What a thread does for the suite: a test with the further runs that its result calls for, or the scenario of a known bug.

import { dependsOnSuiteLeniency, type TestCase, type TestResult } from '../../../dsl/index.ts';
import { acceptingPatternsOf, type FindingPattern, findingsOf } from '../../../sim/index.ts';
import { engineOf, type Modules } from '../../system/engine-loader.ts';
import { executeTest, explainTest } from '../../system/execute.ts';
import { runScenario, type ScenarioRun } from '../../system/known/scenarios.ts';
import { withOptions } from '../../system/with-options.ts';
import type { Heartbeat } from '../../system/workers/index.ts';
import { finishReruns } from '../run/strict.ts';
import { fromPlain, type PlainTest } from './plain-test.ts';

/** All that a run depends on, besides what is tested. Plain data. */
export interface SuiteOrder extends Pick<TestCase, 'suite'> {
  readonly test: PlainTest;
  readonly seed: string;
  /** The known bugs that count in this test. */
  readonly known: readonly FindingPattern[] | undefined;
  /** Whether to search for the cause of a failure that is not known, and whether to make the reruns of `--strict`. */
  readonly explains: boolean;
  readonly isStrict: boolean;
  readonly coverage: boolean;
}

export interface SuiteAnswer {
  readonly result: TestResult;
  /** The result with its cause, or after those reruns. */
  readonly examined?: TestResult | undefined;
}

/** Null if it was stopped. */
export async function suiteTest(
  modules: Modules,
  order: SuiteOrder,
  heartbeat: Heartbeat,
): Promise<SuiteAnswer | null> {
  const { seed, known, explains, isStrict, coverage } = order;
  const test = { ...fromPlain(order.test), suite: order.suite };
  const engine = engineOf(known === undefined ? modules : withOptions(modules, () => ({ known })));
  const { signal, progress } = listenTo(heartbeat);
  const settings = { seed, trace: false, staysInModel: order.suite !== undefined, coverage };
  const result = await executeTest(engine, test, settings, signal, { progress });
  let examined: TestResult | undefined;
  if (explains && isNewFailure(result, known))
    examined = await explainTest(engine, searchedFor(test, result), result, signal, {
      update: progress,
    });
  else if (isStrict && result.verdict === 'passed') {
    const reruns = engine.strictResult(test, testsBeside(modules, test), result);
    examined = await finishReruns(reruns, signal, progress);
  }
  return signal.aborted ? null : { result, examined };
}

/** A `ScenarioRun` as plain data. */
export interface ScenarioOrder {
  readonly test: PlainTest;
  readonly options: ScenarioRun['options'];
}

/** Null if it was stopped. */
export async function listedScenario(
  modules: Modules,
  order: ScenarioOrder,
  heartbeat: Heartbeat,
): Promise<TestResult | null> {
  const test = fromPlain(order.test);
  const { signal, progress } = listenTo(heartbeat);
  const result = await runScenario(modules, { test, options: order.options }, signal, { progress });
  return signal.aborted ? null : result;
}

function listenTo(heartbeat: Heartbeat): { signal: AbortSignal; progress: () => void } {
  const stopping = new AbortController();
  const progress = (): void => {
    heartbeat.beat();
    if (heartbeat.isStopped) stopping.abort();
  };
  progress();
  return { signal: stopping.signal, progress };
}

/** The search for a cause learns from the lines that fail in changed tests. */
export function searchedFor(test: TestCase, result: TestResult): TestCase {
  return dependsOnSuiteLeniency(result) ? test : { ...test, suite: undefined };
}

function isNewFailure(result: TestResult, known: SuiteOrder['known'] = []): boolean {
  if (result.failure?.finding === undefined) return result.failure !== undefined;
  return acceptingPatternsOf(known, findingsOf(result)).at(-1)?.length === 0;
}

function testsBeside(modules: Modules, { file, sources }: TestCase): readonly TestCase[] {
  const files = { read: (path: string) => sources.get(path) };
  return modules.parseFile(file, sources.get(file) ?? '', files).tests;
}
