// What stands around everything that a world does: failed assertions of the core become a
// violation, and so does a tick that does not end.

import { AssertionFailure, continueAfterFailures } from '../core/index.ts';
import { WORLD } from './common/endpoint.ts';
import { grouped } from './common/grouped.ts';
import type { World } from './world.ts';

/** Leaves a tick in the middle, from wherever it goes in circles. */
export class EndlessTick extends Error {}

/** See `World.guarded`. */
export function guarded<Result>(world: World, run: (world: World) => Result): Result | undefined {
  try {
    return world.isLenient ? runLeniently(world, run) : run(world);
  } catch (error) {
    if (error instanceof EndlessTick) {
      reportEndlessTick(world);
      return undefined;
    }
    if (!(error instanceof AssertionFailure)) throw error;
    world.out.clear();
    world.reportViolation({
      property: 'assertion',
      node: WORLD,
      message: `an assertion of the core fails: ${error.message}`,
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

function reportEndlessTick(world: World): void {
  const most = grouped(world.eventsPerTick);
  const { count } = world.network.wheel;
  world.out.clear();
  world.reportViolation({
    property: 'assertion',
    node: WORLD,
    message: `a tick does not end: tick ${world.now} has more than ${most} events`,
    expected: `at most ${most} events in one tick`,
    observed: `${most} events; messages still in flight: ${grouped(count)}`,
  });
}

/** More messages are in flight than any cluster has a use for. */
export function reportFlood(world: World): void {
  const count = grouped(world.network.wheel.count);
  world.reportViolation({
    property: 'assertion',
    node: WORLD,
    message: `messages multiply without end: ${count} are in flight after tick ${world.now}`,
    expected: 'no message that causes more than one other again and again',
    observed: `${count} messages in flight`,
  });
}

/** Notes a failed assertion that a lenient world does not stop for. */
export function passOver(world: World, sentence: string, observed: unknown): void {
  const text = `${sentence} (got ${String(observed)})`;
  if (world.passedOver.length < 100) world.passedOver.push(text);
  world.remark('note', `passed over: ${text}`);
}
