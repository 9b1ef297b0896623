// Runs one test on this thread in short slices, between which signals are handled and progress is
// shown.

import { type TestCase, type TestResult, TRACED_TICKS_MAX } from '../../dsl/index.ts';
import type { TraceEvent } from '../../sim/index.ts';
import { grouped, printable } from '../../sim/view/index.ts';
import type { Engine, RunningTest, RunSettings } from './engine-loader.ts';
import { yieldToEventLoop } from './host.ts';
import { withOtherLibraryNote } from './other-library.ts';
import type { ProgressDisplay } from './progress.ts';
import { timeSliced } from './time-slices.ts';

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
 * Runs a test to its end, or until `signal` aborts. A failed run without a trace is repeated with
 * tracing on, so that its report can show what led to the failure.
 */
export async function executeTest(
  engine: Engine,
  test: TestCase,
  settings: RunSettings,
  signal: AbortSignal,
  listener: RunListener = {},
): Promise<TestResult> {
  const runOnce = async (trace: boolean): Promise<TestResult> => {
    const ran = await runToEnd(engine.start(test, { ...settings, trace }), signal, listener);
    const result = withOtherLibraryNote(ran, test, engine.implementation);
    const { failure, ...rest } = result;
    if (failure === undefined || engine.implementation === undefined) return result;
    // Ctrl-C also ends the adapter, which is not a failure. Yield twice, because the first turn of
    // the event loop may end before signals are read.
    await yieldToEventLoop();
    await yieldToEventLoop();
    return signal.aborted ? { ...rest, verdict: 'interrupted' } : result;
  };
  if (settings.runsOnce === true) return runOnce(true);
  const result = await runOnce(settings.trace);
  const { failure } = result;
  const hasEvents = settings.trace || failure === undefined || failure.events.length > 0;
  if (hasEvents || result.verdict === 'interrupted') return result;
  if (result.ticks > TRACED_TICKS_MAX) {
    const most = grouped(TRACED_TICKS_MAX);
    const note = `no events are shown: the run has more than ${most} ticks; --trace shows them all`;
    return { ...result, notes: [...result.notes, note] };
  }
  listener.failed?.(result);
  const again = await runOnce(true);
  return again.verdict === 'interrupted' ? result : again;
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
  engine: Engine,
  test: TestCase,
  result: TestResult,
  signal: AbortSignal,
  progress: Pick<ProgressDisplay, 'update'>,
): Promise<TestResult> {
  if (result.failure === undefined || engine.findCause === undefined) return result;
  const search = engine.findCause(test, result);
  while (!signal.aborted) {
    const { done, value } = search.next();
    if (done === true) return value;
    progress.update(value / 100, () => `searching for the cause: ${printable(test.name)}`);
    await yieldToEventLoop();
  }
  return result;
}

/**
 * A command gives up after this many runs in a row in which the adapter did not answer, because
 * each of them waits for the whole timeout.
 */
export const CONSECUTIVE_TIMEOUTS_MAX = 3;
export const REPEATED_TIMEOUTS_MESSAGE = `stopped early, because the adapter did not answer in ${CONSECUTIVE_TIMEOUTS_MAX} runs in a row`;

/** Whether a run ended because the implementation did not answer. */
export function isAdapterTimeout({ verdict, failure }: TestResult): boolean {
  return verdict === 'stalled' && failure !== undefined && failure.property === undefined;
}
