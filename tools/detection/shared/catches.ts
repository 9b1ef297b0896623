// Decides whether the scenario that a bug has recorded still catches it. Nothing here starts a process.

import type { TestResult } from '../../../dsl/index.ts';
import { type Finding, ruleName } from '../../../sim/index.ts';

export type Outcome = Pick<TestResult, 'verdict' | 'skipped'> & {
  readonly failure?: { readonly finding?: Finding; readonly message: string };
  /** Whether the library's list of known bugs accepts the failure. */
  readonly isAccepted: boolean;
};

/** What a catch records: `PROPERTY/RULE`, or `statement` for any line of the test. */
export function caughtRule(finding: Finding): string {
  return finding.property === 'statement' ? finding.property : ruleName(finding);
}

/**
 * Why a catch is lost, if it is. Another rule than the recorded one is a loss too: a later rule or a line of the test
 * would hide that the first has become blind.
 */
export function lossOf(rule: string, withBug: Outcome, without: Outcome): string | undefined {
  if (without.verdict !== 'passed') return `without the bug, it ${outcomeText(without)}`;
  if (withBug.isAccepted)
    return `with the bug, the list of known bugs accepts that it ${outcomeText(withBug)}`;
  const finding = withBug.failure?.finding;
  if (finding !== undefined && caughtRule(finding) === rule) return undefined;
  return `with the bug, it must fail by ${rule}, but ${outcomeText(withBug)}`;
}

function outcomeText({ verdict, failure, skipped }: Outcome): string {
  if (verdict === 'passed') return 'passes';
  if (failure?.finding) return `fails by ${caughtRule(failure.finding)}: ${failure.message}`;
  const reason = failure?.message ?? skipped?.reason;
  return `has the verdict ${verdict}${reason === undefined ? '' : `: ${reason}`}`;
}
