// What stands around everything that a world does: failed assertions of the core become a
// violation, and so does work that does not end. A world can also go on past what is known.

import { AssertionFailure, continueAfterFailures } from '../core/index.ts';
import { BoundReached } from './bounds.ts';
import { WORLD } from './common/endpoint.ts';
import { crashFacts, findingOf, matchesFinding } from './common/finding.ts';
import { levelOf, propertyOf } from './common/properties.ts';
import type { Violation } from './common/violation.ts';
import type { World } from './world.ts';

/** See `World.guarded`. */
export function guarded<Result>(world: World, run: (world: World) => Result): Result | undefined {
  try {
    return world.isLenient ? runLeniently(world, run) : run(world);
  } catch (error) {
    if (error instanceof BoundReached) return void error.report(world);
    if (!(error instanceof AssertionFailure)) throw error;
    world.out.clear();
    world.reportViolation({
      property: 'assertion',
      rule: 'crash',
      facts: crashFacts(error.sentence),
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

/** Notes a failed assertion that a lenient world does not stop for. */
export function passOver(world: World, sentence: string, observed: unknown): void {
  const text = `${sentence} (got ${String(observed)})`;
  if (world.passedOver.length < 100) world.passedOver.push(text);
  world.remark('note', `passed over: ${text}`);
}

/** Whether the world goes on past a violation, because it is known. Notes the first of each kind. */
export function tolerates(world: World, violation: Violation): boolean {
  const { setup, tolerated } = world;
  const { name } = propertyOf(violation.property);
  const level = levelOf(violation.property, violation.rule);
  if (setup.known === undefined || level === 'harm' || world.halted) return false;
  const finding = findingOf(violation, tolerated);
  if (tolerated.some((earlier) => matchesFinding(earlier, finding))) return true;
  if (!setup.known.some((pattern) => matchesFinding(pattern, finding))) return false;
  const { tick, message } = violation;
  world.tolerated = [...tolerated, { ...finding, tick, message }];
  world.remark('note', `known violation of ${name}: ${message}`);
  return true;
}
