// The task that takes a written test to its verdict and its cause: a test of `run` or `suite`, a saved
// failure, or the second run of `--check-determinism`.

import type { RunOptions, TestCase, TestResult } from '../../../../dsl/index.ts';
import {
  acceptingPatternsOf,
  type FindingPattern,
  findingsOf,
  patternsApplyingIn,
} from '../../../../sim/index.ts';
import type { Engine } from '../../../engine/load.ts';
import { judgeRun } from '../../../engine/verdict.ts';
import type { RunSettings } from '../../../system/runs/engine.ts';
import { executeTest } from '../../../system/runs/execute.ts';
import type { TaskOutcome, ThreadHeartbeat } from '../../../system/workers/index.ts';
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
  if (explains !== true && isStrict !== true) return { result };
  const isAccepted = isKnownFailure(
    result,
    setup.known ?? patternsApplyingIn(engine.patterns ?? []),
  );
  // Only the main thread knows the other seeds and the list's scenarios, so it takes the steps that need those.
  const { result: examined } = await judgeRun(engine, test, result, {
    signal,
    progress,
    known: { isAccepted, isScenario: false },
    untested: 'off',
    keepsSkip: true,
    strict: isStrict ? testsInSameFile(engine, test) : undefined,
    cause: explains,
  });
  const isExamined = result.failure ? explains && !isAccepted : isStrict;
  return { result, examined: isExamined ? examined : undefined };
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

function isKnownFailure(result: TestResult, known: readonly FindingPattern[]): boolean {
  if (result.failure?.finding === undefined) return false;
  return acceptingPatternsOf(known, findingsOf(result)).at(-1)?.length !== 0;
}

function testsInSameFile(engine: Engine, { file, sources }: TestCase): readonly TestCase[] {
  const files = { read: (path: string) => sources.get(path) };
  return engine.parseFile(file, sources.get(file) ?? '', files).tests;
}
