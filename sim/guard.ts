// What stands around everything that a world does: failed assertions of the core become a
// violation, and so does work that does not end.

import { AssertionFailure, continueAfterFailures } from '../core/index.ts';
import { BoundReached, reportOverrun } from './bounds.ts';
import type { World } from './world.ts';

/** See `World.guarded`. */
export function guarded<Result>(world: World, run: (world: World) => Result): Result | undefined {
  try {
    return world.isLenient ? runLeniently(world, run) : run(world);
  } catch (error) {
    if (error instanceof BoundReached) return void reportOverrun(world, error.overrun);
    if (!(error instanceof AssertionFailure)) throw error;
    world.out.clear();
    world.checks.rules.crashed({
      said: error.sentence,
      message: `an assertion of the built-in Raft fails: ${error.message}`,
      expected: error.sentence,
      observed: String(error.observed),
    });
    return undefined;
  }
}

function runLeniently<Result>(world: World, run: (world: World) => Result): Result {
  return continueAfterFailures(
    (sentence, observed) => passOver(world, sentence, observed),
    () => run(world),
  );
}

/** Notes a failed assertion that a lenient world does not stop for. */
export function passOver(world: World, sentence: string, observed: unknown): void {
  const text = `${sentence} (got ${String(observed)})`;
  if (world.passedOver.length < 100) world.passedOver.push(text);
  world.remark('note', `passed over: ${text}`);
}
