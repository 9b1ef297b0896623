// `--check-determinism`: runs a test twice, and finds the first event at which the runs differ.

import { type TestCase, type TestResult, isSameRun } from '../../../../dsl/index.ts';
import { endpointName, type TraceEvent } from '../../../../sim/index.ts';
import type { Engine } from '../../../engine/load.ts';
import type { RunSettings } from '../../../system/runs/engine.ts';
import { executeTest } from '../../../system/runs/execute.ts';
import type { RunDivergence } from '../report/reporter.ts';
import type { ComparableRunResult, RunTestInIsolation } from './second-run.ts';

export interface DeterminismCheck {
  readonly engine: Engine;
  readonly secondRun: RunTestInIsolation;
  readonly settings: RunSettings;
  readonly signal: AbortSignal;
}

/**
 * Runs the test a second time. Returns how that run differs from `first`, or undefined if it does
 * not.
 */
export async function checkDeterminism(
  test: TestCase,
  first: TestResult,
  check: DeterminismCheck,
): Promise<RunDivergence | undefined> {
  const { secondRun, settings, signal } = check;
  const second = await secondRun(test, { ...settings, trace: false }, signal);
  if (second === undefined) return undefined;
  // A fresh thread fails as the first run did, if the state that changes the result is per process.
  if (haveSameResult(first, second) && first.failure?.secondRun === undefined) return undefined;
  const traced = { ...settings, trace: true, runsOnce: true };
  const firstTraced = await executeTest(check.engine, test, traced, signal);
  const secondTraced = await secondRun(test, traced, signal);
  return describeRunDivergence(
    { ...first, trace: comparableEventsOf(firstTraced) },
    { ...second, trace: comparableEventsOf(secondTraced ?? second) },
  );
}

function comparableEventsOf({ trace, failure }: ComparableRunResult): readonly TraceEvent[] {
  // Ignore the library's log lines: they may hold real times and addresses, and do not affect the
  // run.
  return (trace ?? failure?.events ?? []).filter(({ said }) => said === undefined);
}

function haveSameResult(first: ComparableRunResult, second: ComparableRunResult): boolean {
  return isSameRun(first, second) && first.ticks === second.ticks;
}

/** Describes how two runs differ: by their first different events, or else by their results. */
export function describeRunDivergence(
  first: ComparableRunResult,
  second: ComparableRunResult,
): RunDivergence {
  const [events, others] = [comparableEventsOf(first), comparableEventsOf(second)];
  const longer = events.length > others.length ? events : others;
  const event = longer.find((_, at) => eventText(events[at]) !== eventText(others[at]));
  if (event === undefined) {
    const summary = (run: ComparableRunResult): string =>
      `${run.verdict} after ${run.ticks} ticks, hash ${run.hash}`;
    return {
      message: 'two runs with one seed differ, though their traces are alike',
      first: summary(first),
      second: summary(second),
    };
  }
  const at = longer.indexOf(event);
  const place = `tick ${event.tick}, ${endpointName(event.node)}, event #${event.i}`;
  return {
    message: `two runs with one seed differ, first at ${place}`,
    first: eventText(events[at]),
    second: eventText(others[at]),
  };
}

function eventText(event: TraceEvent | undefined): string {
  if (event === undefined) return 'has ended';
  return `tick ${event.tick}, ${endpointName(event.node)}: ${event.kind}: ${event.text}`;
}
