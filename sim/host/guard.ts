// Exception handling around everything that advances a world. A failed assertion of the built-in Raft becomes
// a violation, and so does work that exceeds a bound. An exception that escapes from here ends the run.

import { AssertionFailure, continueAfterFailures } from '../../core/index.ts';
import { BoundReached, reportOverrun } from './bounds.ts';
import { CannotContinue, type Lack, skipReasonOfError } from '../common/findings/gaps.ts';
import { ImplementationFailure, Unsupported } from '../common/declared/implementation.ts';
import type { HostWorld } from './host-world.ts';

const UNFINISHED_CALL: Lack = {
  code: 'unfinished-call',
  reason: 'a call of a node did not finish; enable the property `assertion` to see why',
};

/**
 * Runs `run`, and turns a failed assertion or an exceeded bound into a violation. Returns undefined in that
 * case.
 */
export function guarded<Given extends HostWorld, Result>(
  world: Given,
  run: (world: Given) => Result,
): Result | undefined {
  if (world.breakOff !== null) throw world.breakOff;
  try {
    return world.setup.lenient === true ? runLeniently(world, run) : run(world);
  } catch (error) {
    reportInterruption(world, error);
    return undefined;
  }
}

/**
 * Reports the exception that interrupted a world as a violation.
 * Errors: throws if the exception is of a kind that is no violation.
 */
function reportInterruption(world: HostWorld, error: unknown): void {
  if (error instanceof BoundReached) reportOverrun(world, error.overrun);
  else {
    // All nodes share one output buffer, so the next call would inherit what the interrupted call left there.
    world.out.clear();
    if (error instanceof ImplementationFailure) addFailureContext(world, error);
    if (error instanceof Unsupported)
      world.abort(Object.assign(new CannotContinue(skipReasonOfError(error)), error));
    if (!(error instanceof AssertionFailure)) throw error;
    world.checks.rules.crashed({
      said: error.sentence,
      message: `an assertion of the built-in Raft fails: ${error.message}`,
      expected: error.sentence,
      observed: String(error.observed),
    });
  }
  if (!world.halted && world.setup.needsWholeCalls === true)
    world.abort(new CannotContinue(UNFINISHED_CALL));
}

/**
 * Attaches the earlier known bugs and the facts of the crash to a failure. Existing values stay: the
 * exception may come from a nested copy of the world, which has already described it.
 */
function addFailureContext(world: HostWorld, failure: ImplementationFailure): void {
  const crash = { said: failure.ownWords, message: failure.message, expected: '', observed: '' };
  failure.after ??= world.knownBugs.tolerated;
  failure.details ??= world.checks.rules.firstFailure('crashed', crash).details;
}

function runLeniently<Given extends HostWorld, Result>(
  world: Given,
  run: (world: Given) => Result,
): Result {
  return continueAfterFailures(
    (sentence, observed) => noteFailedAssertion(world, sentence, observed),
    () => run(world),
  );
}

/** Notes a failed assertion that a lenient world does not stop for. */
export function noteFailedAssertion(world: HostWorld, sentence: string, observed: unknown): void {
  const text = `${sentence} (got ${String(observed)})`;
  world.remark('note', `passed over: ${text}`);
}
