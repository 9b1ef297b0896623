// A condition that has read a configuration which Whitewater assumed says nothing about the Raft under test. The
// run goes on, so that it still shows any failure, but it cannot pass.

import {
  CAPABILITIES,
  type Implementation,
  skipGap,
  withDeclarationHint,
  withServerWording,
} from '../../sim/index.ts';
import type { StatementRemark } from '../results/note.ts';
import type { TestResult } from '../results/result.ts';
import type { TestCase } from '../syntax/test-case.ts';

const NEED = 'reported-configuration';

export function lackOfAssumption(
  { place, remark }: StatementRemark,
  test: TestCase,
  about: Implementation,
): NonNullable<TestResult['assumed']> {
  const lack = { code: `needs-${NEED}`, reason: `it cannot ${CAPABILITIES[NEED]}` };
  const { code, reason } = withServerWording(about, lack);
  return {
    code,
    reason: `${reason}, and the line ${remark.message}`,
    general: reason,
    line: place.file === test.file ? place.statement.span.line : test.line,
  };
}

/** Skips a run that has passed by an assumption. The claim of a stored failure is its bug, so its verdict stays. */
export function skippedIfAssumed(ran: TestResult, isStoredFailure: boolean): TestResult {
  const { assumed, ...result } = ran;
  if (assumed === undefined) return ran;
  if (isStoredFailure || result.tolerated !== undefined) return result;
  const { untested: _untested, lineNotes: _lineNotes, gaps = [], ...rest } = result;
  return {
    ...rest,
    verdict: 'skipped',
    skipped: { reason: withDeclarationHint(assumed.reason, assumed.code), line: assumed.line },
    gaps: [...gaps, skipGap('test', assumed)],
  };
}
