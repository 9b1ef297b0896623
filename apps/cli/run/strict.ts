// `run --strict` reruns a passed test with lines left out. This file does that in short time
// slices, so that signals are handled and progress is shown.

import type { TestResult } from '../../../dsl/index.ts';
import { yieldToEventLoop } from '../../system/host.ts';
import { timeSliced } from '../../system/time-slices.ts';

/**
 * Reruns a test with lines left out, as `--strict` asks, and returns the result. Returns undefined
 * if the signal stopped the reruns.
 */
export async function runStrictReruns(
  reruns: Generator<undefined, TestResult>,
  signal: AbortSignal,
  progress: () => void,
): Promise<TestResult | undefined> {
  let result: TestResult | undefined;
  const slice = timeSliced((steps) => {
    for (let step = 0; step < steps && result === undefined; step += 1)
      result = reruns.next().value;
    return result !== undefined;
  });
  while (!signal.aborted && !slice()) {
    progress();
    await yieldToEventLoop();
  }
  return result;
}
