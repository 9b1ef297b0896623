// `run --strict` reruns a passed test with lines left out, and a line that tested nothing needs the runs
// with other `for` values. This file makes such runs in short time slices, so that signals are handled and
// progress is shown.

import { yieldToEventLoop } from '../../../system/common/host.ts';
import { timeSliced } from '../../../system/common/time-slices.ts';

/** Makes the reruns of a test, and returns their result. Returns undefined if the signal stopped them. */
export async function runStrictReruns<Result>(
  reruns: Generator<undefined, Result>,
  signal: AbortSignal,
  progress: () => void,
): Promise<Result | undefined> {
  let result: Result | undefined;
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
