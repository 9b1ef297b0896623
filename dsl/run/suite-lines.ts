// Decides what a failed line means in the suite. A suite test was written without the library in mind, so it
// fails only at an assertion whose evidence is strong enough. In any other test, every failed line fails the
// test.

import {
  isFailingEvidence,
  type Finding,
  type Lack,
  matchesFinding,
  type RuleWarning,
} from '../../sim/index.ts';
import type { Problem, TestResult, Unreached } from '../results/result.ts';
import type { RunState } from '../context/run.ts';

type FailedLine = Pick<Unreached, 'file' | 'line' | 'statement'>;

/**
 * Whether a failed line fails the test, skips it, gives a warning, or leaves out the lines below it. `lack` is
 * set if a legal design explains the failure, as when the library has rejected one of the requests.
 */
export function consequenceOfFailedLine(
  { test, world }: RunState,
  { evidence }: Problem,
  finding: Finding | undefined,
  lack: Lack | undefined,
): 'fails' | 'skips' | 'warns' | 'leaves-out' {
  if (test.suite === undefined) return 'fails';
  // A line that is listed as a known bug still ends the test, so that later lines cannot raise unlisted
  // failures.
  if (finding && test.suite.knownLines.some((known) => matchesFinding(known, finding)))
    return 'fails';
  if (lack !== undefined) return 'skips';
  if (world.failOn === 'convention') return 'fails';
  if (evidence === undefined) return 'leaves-out';
  if (!isFailingEvidence(evidence, world.failOn)) return 'warns';
  // An assertion about logs may depend on an earlier one about roles or terms, which has failed with a
  // warning. A user-visible outcome never does.
  return evidence === 'act' && world.notes.warnings.some(isAssertionWarning)
    ? 'leaves-out'
    : 'fails';
}

/** Records a failed assertion as a warning. The trace gets every one, and the result the first of each kind. */
export function warnOfFailedAssertion({ world }: RunState, at: FailedLine, problem: Problem): void {
  const { evidence = 'convention' } = problem;
  const rule = evidence === 'convention' ? 'status-claim' : 'log-claim';
  const message = `line ${at.line}, \`${at.statement}\`: ${problem.message} (${problem.observed})`;
  world.remark('note', `warning (${rule}): ${message}`);
  if (world.notes.warnings.some((earlier) => earlier.rule === rule)) return;
  world.notes.addWarning({
    property: 'statement',
    rule,
    evidence,
    guardsSafety: false,
    tick: world.now,
    message,
  });
}

/** What a report says about a line that could not be done. */
export function unreachedText({ line, statement, message, observed }: Unreached): string {
  return `line ${line}, \`${statement}\`: ${message}${observed === '' ? '' : ` (${observed})`}`;
}

/**
 * Whether a setup line failed, and nothing else went wrong. Under `fail on convention`, the verdict is then
 * `failed`.
 */
export function isInconclusive({ unreached, verdict }: TestResult): boolean {
  return unreached !== undefined && (verdict === 'skipped' || verdict === 'failed');
}

/**
 * Whether the result depends on the suite's leniency, so that a plain `run` of the test would end differently.
 */
export function dependsOnSuiteLeniency(result: TestResult): boolean {
  const { unreached, verdict, warnings = [], gaps = [] } = result;
  if (gaps.some(({ code }) => /^test\/(refuses-|model-|forwards-|server-snapshot-rpc)/.test(code)))
    return true;
  return warnings.some(isAssertionWarning) || (unreached !== undefined && verdict !== 'failed');
}

export function isAssertionWarning({ property }: RuleWarning): boolean {
  return property === 'statement';
}
