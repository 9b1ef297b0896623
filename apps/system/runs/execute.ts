// Runs one test on this thread in short slices, between which signals are handled and progress is
// shown.

import type { TestCase, TestResult, Attempt, VerdictTask } from '../../../dsl/index.ts';
import type { TraceEvent } from '../../../sim/index.ts';
import { printable } from '../../../sim/view/index.ts';
import type { RunningTest, RunSettings, BareEngine } from './engine.ts';
import { yieldToEventLoop } from '../common/host.ts';
import { withOtherLibraryNote } from '../common/other-library.ts';
import type { ProgressDisplay } from '../common/progress.ts';
import { TIME_SLICE_MS, timeSliced } from '../common/time-slices.ts';

/** Callbacks that are called between the slices of a run. */
export interface RunListener {
  readonly progress?: (ticks: number) => void;
  /** Called with a failure before the run is repeated to record its trace. */
  readonly failed?: (result: TestResult) => void;
  /**
   * Called with the events of the last slice, which the run then discards. Without this callback,
   * the result keeps all events.
   */
  readonly events?: (events: readonly TraceEvent[], run: RunningTest) => Promise<void>;
}

/**
 * Runs a test to its end, or until `signal` aborts. A failed run is repeated, which confirms the
 * failure, and gives its report the events that led to it.
 */
export async function executeTest(
  engine: BareEngine,
  test: TestCase,
  settings: RunSettings,
  signal: AbortSignal,
  listener: RunListener = {},
): Promise<TestResult> {
  const { runner, implementation } = engine;
  const noted = (result: TestResult) => withOtherLibraryNote(result, test, implementation);
  if (settings.runsOnce === true) {
    const run = runner.start(test, { ...settings, trace: true });
    return noted(await runToVerdict(engine, run, signal, listener));
  }
  const failed = (result: TestResult): void => listener.failed?.(noted(result));
  const attempt = runner.attempt(test, settings);
  return noted(await executeAttempt(engine, attempt, signal, { ...listener, failed }));
}

/** Makes the first run of an attempt and, if that fails, the second. */
export async function executeAttempt(
  engine: BareEngine,
  attempt: Attempt<RunningTest>,
  signal: AbortSignal,
  listener: RunListener = {},
): Promise<TestResult> {
  const first = await runToVerdict(engine, attempt.run, signal, listener);
  const again = attempt.repeat(first);
  if (again === undefined) return attempt.resultOf(first);
  const { events: _events, ...unheard } = listener;
  if (listener.events === undefined) listener.failed?.(first);
  return attempt.resultOf(first, await runToVerdict(engine, again, signal, unheard));
}

/** Like `runToEnd`, but a failure that Ctrl-C has caused by ending the adapter does not count. */
export async function runToVerdict(
  { implementation, service }: BareEngine,
  run: RunningTest,
  signal: AbortSignal,
  listener: RunListener = {},
): Promise<TestResult> {
  const result = await runToEnd(run, signal, listener);
  // A promise that the service has left rejected must be noticed before the run counts as passed.
  if (service !== undefined) await yieldToEventLoop();
  const { failure, ...rest } = result;
  if (failure === undefined || implementation === undefined) return result;
  await readSignals();
  return signal.aborted ? { ...rest, verdict: 'interrupted' } : result;
}

/**
 * Lets a pending Ctrl-C arrive. It also ends the adapter, which must not count as a failure. The
 * first turn of the event loop may end before signals are read.
 */
export async function readSignals(): Promise<void> {
  await yieldToEventLoop();
  await yieldToEventLoop();
}

/** Runs a test once, to its end or until `signal` aborts. */
export async function runToEnd(
  run: RunningTest,
  signal: AbortSignal,
  listener: RunListener,
): Promise<TestResult> {
  const slice = timeSliced((ticks) => run.advance(ticks));
  let hasEnded = false;
  while (!hasEnded && !signal.aborted) {
    hasEnded = slice();
    if (listener.events !== undefined) await listener.events(run.takeEvents(), run);
    listener.progress?.(run.ticks);
    if (!hasEnded) await yieldToEventLoop();
  }
  if (!hasEnded) run.interrupt();
  return run.result();
}

/**
 * Searches for what caused a test's failure, and adds it to the result, unless `signal` aborts
 * first. `progress` is told what share of the search's budget is spent.
 */
export async function withFailureCause(
  engine: BareEngine,
  test: TestCase,
  result: TestResult,
  signal: AbortSignal,
  progress: Pick<ProgressDisplay, 'update'>,
): Promise<TestResult> {
  if (result.failure === undefined || !engine.searchesCause) return result;
  const search = engine.runner.cause(test, result, { budgetWork: engine.causeWork });
  const show = (share = 0): void => progress.update(share, () => searchingText(test));
  return signal.aborted ? result : ((await completed(search, signal, show)) ?? result);
}

export function searchingText({ name }: TestCase): string {
  return `searching for the cause: ${printable(name)}`;
}

/** Runs a task in time slices, and returns its result. Undefined if `signal` aborts after a slice. */
export async function completed<Result>(
  task: VerdictTask<Result>,
  signal: AbortSignal,
  progress?: (share: number | undefined) => void,
): Promise<Result | undefined> {
  let step = task.next();
  while (step.done !== true) {
    progress?.(step.value === undefined ? undefined : step.value / 100);
    await yieldToEventLoop();
    if (signal.aborted) return undefined;
    const pauseAt = performance.now() + TIME_SLICE_MS;
    do step = task.next();
    while (step.done !== true && performance.now() < pauseAt);
  }
  return step.value;
}

/**
 * A command gives up after this many runs in a row in which the adapter did not answer, because
 * each of them waits for the whole timeout.
 */
export const CONSECUTIVE_TIMEOUTS_MAX = 3;
export const REPEATED_TIMEOUTS_MESSAGE = `stopped early, because the adapter did not answer in ${CONSECUTIVE_TIMEOUTS_MAX} runs in a row`;
