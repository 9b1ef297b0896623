// What a failed line means in a test of the suite. That test was written without the library in mind, so it fails only at
// a claim, and only with evidence that is strong enough. In all other tests, every line fails.

import {
  fails,
  type Finding,
  type Lack,
  matchesFinding,
  type RuleWarning,
} from '../../../sim/index.ts';
import type { Problem, TestResult, Unreached } from './result.ts';
import type { RunState } from '../run.ts';

/** A line of the test's text. */
type Line = Pick<Unreached, 'file' | 'line' | 'statement'>;

/** Whether a failed line fails its test, skips it, is a warning, or leaves out the lines below it. `lack`: see `Operations`. */
export function consequenceOf(
  { test, world }: RunState,
  { evidence }: Problem,
  finding: Finding | undefined,
  lack: Lack | undefined,
): 'fails' | 'skips' | 'warns' | 'leaves-out' {
  if (test.suite === undefined) return 'fails';
  // It ends its test as it did when it was listed, so that nothing behind it comes up.
  if (finding && test.suite.knownLines.some((known) => matchesFinding(known, finding)))
    return 'fails';
  if (lack !== undefined) return 'skips';
  if (world.failOn === 'convention') return 'fails';
  if (evidence === undefined) return 'leaves-out';
  if (!fails(evidence, world.failOn)) return 'warns';
  // Which entries a node has may rest on a role or term that an earlier claim did not find. An outcome does not.
  return evidence === 'act' && world.warnings.some(isOfClaim) ? 'leaves-out' : 'fails';
}

/** Notes a failed claim, as the world does for a rule: in the trace, and the first of its kind in the result. */
export function warnOfClaim({ world }: RunState, at: Line, problem: Problem): void {
  const { evidence = 'convention' } = problem;
  const rule = evidence === 'convention' ? 'status-claim' : 'log-claim';
  const message = `line ${at.line}, \`${at.statement}\`: ${problem.message} (${problem.observed})`;
  world.remark('note', `warning (${rule}): ${message}`);
  if (world.warnings.some((earlier) => earlier.rule === rule)) return;
  world.warnings = [
    ...world.warnings,
    { property: 'statement', rule, evidence, guardsSafety: false, tick: world.now, message },
  ];
}

/** What a report says about a line that could not be done. */
export function unreachedText({ line, statement, message, observed }: Unreached): string {
  return `line ${line}, \`${statement}\`: ${message}${observed === '' ? '' : ` (${observed})`}`;
}

/** Whether a line could not be done, and nothing else went wrong. With `convention`, the test has failed by that. */
export function isInconclusive({ unreached, verdict }: TestResult): boolean {
  return unreached !== undefined && (verdict === 'skipped' || verdict === 'failed');
}

/** Whether the test would end otherwise outside the suite: at a line that it went past, or was skipped for. */
export function isOnlyOfSuite(result: TestResult): boolean {
  const { unreached, verdict, warnings = [], gaps = [] } = result;
  if (gaps.some(({ code }) => /^test\/(refuses|model)-/.test(code))) return true;
  return warnings.some(isOfClaim) || (unreached !== undefined && verdict !== 'failed');
}

export function isOfClaim({ property }: RuleWarning): boolean {
  return property === 'statement';
}
