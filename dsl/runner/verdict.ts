// What a finished run means. Every command, vitest, the API, the viewer and the editor ask this one
// function, and only say which of its steps their manual gives them.

import { type CauseBudget, findCause } from '../cause/search.ts';
import { skippedIfAssumed } from '../needs/assumed-configuration.ts';
import { failedIfSkipUnexplained } from '../needs/unexplained-skip.ts';
import type { TestResult, UntestedLine } from '../results/result.ts';
import type { RunStarter } from '../run/run-starter.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { strictResult } from './strict/strict.ts';
import { failedOn, untestedWithEveryValue } from './untested-verdict.ts';

/** Without any of these, a test fails if it cannot have tested its claim, or if its skip is unexplained. */
export interface VerdictSteps {
  /** What the list of known bugs says: whether it accepts the run's failure, and names the test as a bug's scenario. */
  readonly known?: { readonly isAccepted: boolean; readonly isScenario: boolean } | undefined;
  /** Gets the lines that tested nothing, and returns those that fail the test. `off` looks for none. */
  readonly untested?: ((lines: readonly UntestedLine[]) => readonly UntestedLine[]) | 'off';
  /** Whether a skipped test stays so, although no stage or `needs` line explains it. */
  readonly keepsSkip?: boolean | undefined;
  /** For `--strict`: all tests of the file. */
  readonly strict?: readonly TestCase[] | undefined;
  /** For `--strict`: what the reruns of this very result gave, if another thread has made them. */
  readonly strictAhead?: ((result: TestResult) => TestResult | undefined) | undefined;
  /** Whether to search for a failure's cause. A caller that shows the failure first says `later`. */
  readonly cause?: CauseBudget | 'later' | undefined;
}

export interface Judgement {
  readonly result: TestResult;
  /** Whether `--strict` has examined the test, so that only a strict run repeats this result. */
  readonly isStrict?: true;
  /** With `cause: 'later'`: whether `Runner.cause` is due for the result. */
  readonly awaitsCause?: true;
}

/** A step pauses regularly. The search for a cause then yields how many percent of its budget it has spent. */
export type VerdictTask<Result = Judgement> = Generator<number | undefined, Result, void>;

/**
 * Takes a finished run to its verdict. `reruns` has the options of that run. The `fail on` of a saved failure
 * decides where its run ends, so the parser has given it to the test already.
 */
export function* verdictOf(
  test: TestCase,
  ran: TestResult,
  reruns: RunStarter,
  { known, untested, keepsSkip, strict, strictAhead, cause }: VerdictSteps,
): VerdictTask {
  if (ran.failure !== undefined) {
    if (known?.isAccepted === true || cause === undefined) return { result: ran };
    if (cause === 'later') return { result: ran, awaitsCause: true };
    return { result: yield* findCause(test, ran, reruns, cause) };
  }
  let result = skippedIfAssumed(ran, test.isSaved === true || known?.isScenario === true);
  if (keepsSkip !== true) result = failedIfSkipUnexplained(test, result);
  if (untested !== 'off' && known?.isScenario !== true) {
    const lines = yield* untestedWithEveryValue(test, result, reruns);
    result = failedOn(untested?.(lines) ?? lines, test, result);
  }
  if (strict === undefined || result.verdict !== 'passed') return { result };
  result = strictAhead?.(result) ?? (yield* strictResult(test, strict, result, reruns));
  return { result, isStrict: true };
}
