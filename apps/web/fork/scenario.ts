// One run of a scenario's text.

import {
  type FilePort,
  parseFile,
  type RunOptions,
  type TestCase,
  type TestRun,
} from '../../../dsl/index.ts';
import { GeneratingRunner } from '../../../fuzz/index.ts';

/** Everything that decides a run. */
export interface Scenario {
  readonly path: string;
  readonly text: string;
  /** What `use` reads from. */
  readonly files?: FilePort | undefined;
  /** The place of the test in the file, from 0, with `for` lines expanded. */
  readonly test: number;
  readonly seed: string;
}

/** The test of a scenario, or the first error in its text. */
export function testOf({ path, text, files, test }: Scenario): TestCase | string {
  const { tests, diagnostics } = parseFile(path, text, files);
  return tests.at(test) ?? diagnostics.at(0)?.message ?? `the file has no test ${test + 1}`;
}

/** The viewer's runner. A `FuzzRunner` would bring the shrinker into the page, which never uses it. */
export const RUNNER = new GeneratingRunner();

/** Starts a run that keeps its trace. */
export function tracedRun(test: TestCase, seed: string, options: RunOptions): TestRun {
  return RUNNER.start(test, {
    seed,
    trace: true,
    ignoreExpectedViolation: true,
    ...options,
  });
}

/** The number of events in the trace so far. */
export function eventCount(run: TestRun): number {
  return run.scope.world.trace?.count ?? 0;
}
