// The task that takes a written test to its verdict and its cause: a test of `run` or `suite`, a saved
// failure, or the second run of `--check-determinism`.

import {
  dependsOnSuiteLeniency,
  type RunOptions,
  type TestCase,
  type TestResult,
} from '../../../../dsl/index.ts';
import {
  acceptingPatternsOf,
  type FindingPattern,
  findingsOf,
  patternsApplyingIn,
} from '../../../../sim/index.ts';
import type { Engine } from '../../../engine/load.ts';
import type { RunSettings } from '../../../system/runs/engine.ts';
import { executeTest, withFailureCause } from '../../../system/runs/execute.ts';
import type { TaskOutcome, ThreadHeartbeat } from '../../../system/workers/index.ts';
import { runStrictReruns } from '../common/strict-reruns.ts';
import { type CloneableTest, fromCloneableTest, toCloneableTest } from './run-order.ts';
import type { Workers } from './workers.ts';

/** How a thread runs a test, as plain data. The thread already knows the Raft under test. */
export interface AttemptOptions extends Pick<Engine, 'causeWork'> {
  readonly settings: Pick<RunSettings, 'seed' | 'trace' | 'staysInModel' | 'coverage' | 'runsOnce'>;
  /** Replaces options of the thread's runner, also in the reruns. */
  readonly setup?: Pick<RunOptions, 'known'> | undefined;
  /** Whether to search for the cause of a failure that is not a known bug. */
  readonly explains?: boolean;
  /** Whether to make the reruns of `--strict` for a test that passes. */
  readonly isStrict?: boolean;
}

export interface AttemptAnswer {
  readonly result: TestResult;
  /** The result after the cause search or the reruns of `--strict`, if either was done. */
  readonly examined?: TestResult | undefined;
}

/** Runs a test on the next free worker. The answer is null if the worker was stopped. */
export function attemptOn(
  workers: Workers,
  test: TestCase,
  options: AttemptOptions,
): Promise<TaskOutcome<AttemptAnswer | null>> {
  return workers.ask('attempt', { ...options, test: toCloneableTest(test) });
}

export async function attemptTask(
  loaded: Engine,
  order: AttemptOptions & { readonly test: CloneableTest },
  heartbeat: ThreadHeartbeat,
): Promise<AttemptAnswer | null> {
  const { settings, setup = {}, causeWork, explains, isStrict } = order;
  const test = fromCloneableTest(order.test);
  const engine = { ...loaded, causeWork, runner: loaded.runner.with(setup) };
  const { signal, progress } = signalAndProgressFromHeartbeat(heartbeat);
  const { trace, ...ended } = await executeTest(engine, test, settings, signal, { progress });
  if (ended.verdict === 'interrupted') return null;
  // The run that confirms a failure has a trace, which is slow to send to another thread.
  const result = settings.trace && trace !== undefined ? { ...ended, trace } : ended;
  if (explains && isNewFailure(result, setup.known ?? patternsApplyingIn(engine.patterns ?? []))) {
    const searched = testForCauseSearch(test, result);
    return {
      result,
      examined: await withFailureCause(engine, searched, result, signal, { update: progress }),
    };
  }
  if (!isStrict || result.verdict !== 'passed') return { result };
  const reruns = engine.runner.strict(test, testsInSameFile(engine, test), result);
  return { result, examined: await runStrictReruns(reruns, signal, progress) };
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

function isNewFailure(result: TestResult, known: readonly FindingPattern[]): boolean {
  if (result.failure?.finding === undefined) return result.failure !== undefined;
  return acceptingPatternsOf(known, findingsOf(result)).at(-1)?.length === 0;
}

function testsInSameFile(engine: Engine, { file, sources }: TestCase): readonly TestCase[] {
  const files = { read: (path: string) => sources.get(path) };
  return engine.parseFile(file, sources.get(file) ?? '', files).tests;
}
