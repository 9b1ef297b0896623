// What a test shows or waits for, and whether it needs a trace or coverage from the beginning.

import { reachableStatements } from '../syntax/each-statement.ts';
import type { TestCase } from '../syntax/test-case.ts';

/** A run whose events are streamed asks after every few ticks. */
const showsTraceByTest = new WeakMap<TestCase, boolean>();

/** Whether any statement that the test can reach is `show trace` or `show request`. */
export function showsTrace(test: TestCase): boolean {
  const shows =
    showsTraceByTest.get(test) ??
    reachableStatements(test.statements, test.define).some(
      ({ action }) => action.kind === 'show' && ['trace', 'request'].includes(action.shown.kind),
    );
  showsTraceByTest.set(test, shows);
  return shows;
}

/** Whether any statement that the test can reach is `run random until covered`. */
export function waitsForCoverage({ statements, define }: TestCase): boolean {
  return reachableStatements(statements, define).some(
    ({ action }) => action.kind === 'runRandom' && action.length.kind === 'covered',
  );
}

/** The lines of a test's `show`s that have golden lines. */
export function goldenShows({ statements }: TestCase): readonly number[] {
  return reachableStatements(statements).flatMap(({ action, span }) =>
    action.kind === 'show' && action.golden.length > 0 ? [span.line] : [],
  );
}

/** Whether a test has an `explore` line. */
export function explores({ statements, define }: TestCase): boolean {
  return reachableStatements(statements, define).some(({ action }) => action.kind === 'explore');
}
