// `run --strict`, in small pieces, so that signals are heard and progress is seen.

import type { TestResult } from '../../../dsl/index.ts';
import { breathe } from '../../system/host.ts';
import { inSlices } from '../../system/time-slices.ts';

/** Makes the reruns of a strict run. Returns undefined if the signal stopped them. */
export async function finishReruns(
  reruns: Generator<undefined, TestResult>,
  signal: AbortSignal,
  progress: () => void,
): Promise<TestResult | undefined> {
  let result: TestResult | undefined;
  const slice = inSlices((steps) => {
    for (let step = 0; step < steps && result === undefined; step += 1)
      result = reruns.next().value;
    return result !== undefined;
  });
  while (!signal.aborted && !slice()) {
    progress();
    await breathe();
  }
  return result;
}
