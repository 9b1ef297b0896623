// Tests of the suite in which a line could not be done. All reporters print the same sentences.

import { isInconclusive, unreachedText } from '../../../dsl/index.ts';
import { grouped } from '../../../sim/view/index.ts';
import { isAccepted, isFailure, type SuiteSummary, type TestOutcome } from './reporter.ts';

/** Whether a test is inconclusive, and does not fail by that. */
export function isUndecided(outcome: TestOutcome): boolean {
  return isInconclusive(outcome.result) && !isFailure(outcome) && !isAccepted(outcome);
}

/** The line that could not be done, and why. Undefined unless the test is inconclusive. */
export function inconclusiveText({ result }: Pick<TestOutcome, 'result'>): string | undefined {
  return isInconclusive(result) && result.unreached ? unreachedText(result.unreached) : undefined;
}

/** Why the suite fails although no test may have. Undefined if enough tests came to a verdict. */
export function tooManyInconclusive(suite: SuiteSummary | undefined): string | undefined {
  const count = suite?.inconclusive.length ?? 0;
  const ran = (suite?.topics ?? []).reduce(
    (sum, { passed, failed, known, inconclusive }) => sum + passed + failed + known + inconclusive,
    0,
  );
  if (count * 10 <= ran) return undefined;
  return `the suite fails, because more than a tenth of the tests that ran are inconclusive (${grouped(count)} of ${grouped(ran)})`;
}
