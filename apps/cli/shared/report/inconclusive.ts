// Sentences about inconclusive tests: tests of the suite in which a setup statement failed. All
// reporters print the same sentences.

import { isInconclusive, unreachedText } from '../../../../dsl/index.ts';
import { grouped } from '../../../../sim/view/index.ts';
import {
  failedOnlyByKnownBug,
  isFailure,
  type SuiteSummary,
  type TestOutcome,
} from './reporter.ts';

/** Whether a test is inconclusive, and counts neither as a failure nor as a known bug. */
export function countsAsInconclusive(outcome: TestOutcome): boolean {
  return isInconclusive(outcome.result) && !isFailure(outcome) && !failedOnlyByKnownBug(outcome);
}

/** The setup statement that failed, and why. Undefined unless the test is inconclusive. */
export function inconclusiveText({ result }: Pick<TestOutcome, 'result'>): string | undefined {
  return isInconclusive(result) && result.unreached ? unreachedText(result.unreached) : undefined;
}

/**
 * Returns the failure message if over a tenth of the suite's tests that ran are inconclusive, and
 * otherwise undefined.
 */
export function tooManyInconclusiveMessage(suite: SuiteSummary | undefined): string | undefined {
  const count = suite?.inconclusive.length ?? 0;
  const ran = (suite?.topics ?? []).reduce(
    (sum, { passed, failed, known, inconclusive }) => sum + passed + failed + known + inconclusive,
    0,
  );
  if (count * 10 <= ran) return undefined;
  return `the suite fails, because more than a tenth of the tests that ran are inconclusive (${grouped(count)} of ${grouped(ran)})`;
}
