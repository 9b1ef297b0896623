// Whether a run that did not show a bug is evidence that the bug is gone.

import { type TestResult, unreachedText } from '../../../dsl/index.ts';
import {
  findingNameWithDetails,
  type EvidenceKind,
  isFailingEvidence,
  type Finding,
  findRule,
  type Implementation,
  ADAPTER_REPORTS,
  type Strictness,
  reasonRuleIsOff as whyRuleIsOff,
} from '../../../sim/index.ts';

export type RuleId = Pick<Finding, 'property' | 'rule'>;

/**
 * The settings that decide which rules can fail a run. `failOn` and `waive` come from the command
 * line, or else from the scenario.
 */
export interface RuleSettings extends Strictness {
  /** The library under test. Absent for the built-in Raft. */
  readonly implementation?: Implementation | undefined;
}

/** Why a run that did not reproduce a bug is still no evidence that the bug is fixed. */
export interface RecheckObstacle {
  readonly reason: string;
  /**
   * `no-answer`: the run gave no usable result, as after a timeout, and other seeds would do no
   * better. `ended-early`: this run did not get far enough, but another seed may. `not-silent`: the
   * bug's rule was violated, but with another signature or only as a warning.
   */
  readonly kind: 'no-answer' | 'ended-early' | 'not-silent';
}

/** The final check ends with these properties, in this order, after all other rules have run. */
const LAST_CHECKED_PROPERTIES: readonly string[] = ['convergence', 'linearizability'];

/** Why a rule cannot fail a run; undefined if it can. */
export function whyRuleCannotFail(id: RuleId, checks: RuleSettings): string | undefined {
  const [{ rule: code }, { implementation, waive = [] }] = [id, checks];
  const rule = findRule(code);
  if (rule === undefined) return undefined;
  const lack = implementation && whyRuleIsOff(rule, implementation);
  if (lack !== undefined) return `the rule \`${code}\` is off: ${lack}`;
  if (waive.includes(code) || implementation?.waivers?.some((one) => one.rule === code))
    return `the rule \`${code}\` is waived`;
  if (!ruleOnlyWarns(id, checks)) return undefined;
  return `the rule \`${code}\` only warns with --fail-on ${effectiveFailOn(checks)}`;
}

export function ruleOnlyWarns({ rule }: RuleId, checks: RuleSettings): boolean {
  return !isFailingEvidence(findRule(rule)?.evidence ?? 'outcome', effectiveFailOn(checks));
}

function effectiveFailOn({ failOn, implementation }: RuleSettings): EvidenceKind {
  return failOn ?? implementation?.failOn ?? 'convention';
}

/** Why a run is no evidence of a fix. Undefined if it got far enough without violating the rule. */
export function whyRunProvesNoFix(result: TestResult, id: RuleId): RecheckObstacle | undefined {
  const noAnswer = whyRunGivesNoVerdict(result);
  if (noAnswer !== undefined) return { kind: 'no-answer', reason: noAnswer };
  const noise = howRuleIsStillViolated(result, id);
  if (noise !== undefined) return { kind: 'not-silent', reason: noise };
  const early = whyRunEndedTooEarly(result, id);
  return early === undefined ? undefined : { kind: 'ended-early', reason: early };
}

/** Whether the adapter was killed from outside, which shows as a violation that names no rule. */
export function wasAdapterKilled({ verdict, failure }: TestResult): boolean {
  return verdict === 'violated' && failure?.finding === undefined;
}

/** Whether the adapter's process ended without a crash message, so that it may have been killed. */
function isCrashWithoutMessage({ failure }: TestResult): boolean {
  return failure?.finding?.rule === 'crash' && failure.finding.facts.length === 0;
}

export function whyRunGivesNoVerdict(result: TestResult): string | undefined {
  const { verdict, failure, skipped, gaps = [] } = result;
  if (verdict === 'interrupted') return 'the command was interrupted';
  if (skipped !== undefined) return `it is skipped: ${skipped.reason}`;
  if (failure !== undefined && (failure.finding === undefined || isCrashWithoutMessage(result)))
    return failure.message;
  const unreported = gaps.find(({ code }) =>
    ADAPTER_REPORTS.some((report) => code === `statements/needs-${report}`),
  );
  return unreported && `it skips ${unreported.text}`;
}

function howRuleIsStillViolated(
  result: TestResult,
  { property, rule }: RuleId,
): string | undefined {
  const { failure, warnings = [], waived = [] } = result;
  // For a failed statement of the test, compare properties, because the `rule` of its warning names
  // only the kind of assertion.
  const warning = warnings.find((one) =>
    property === 'statement' ? one.property === property : one.rule === rule,
  );
  if (warning !== undefined) return `it now only warns: ${warning.message}`;
  if (waived.includes(`${rule}/by-user`) || waived.includes(`${rule}/by-adapter`))
    return `the rule \`${rule}\` is waived`;
  // All panics have the rule `crash`, so another panic does not suggest that this bug remains.
  if (rule === 'crash') return undefined;
  // Only the failure that ended the run matters. A violation that the run continued past belongs to
  // another, known bug.
  const { finding } = failure ?? {};
  const alike = finding?.property === property && finding.rule === rule ? finding : undefined;
  return alike && `it now shows ${findingNameWithDetails(alike)}`;
}

function whyRunEndedTooEarly(result: TestResult, { property }: RuleId): string | undefined {
  const { failure, unreached, gaps = [] } = result;
  if (failure?.finding !== undefined) {
    const isLater =
      LAST_CHECKED_PROPERTIES.indexOf(failure.finding.property) >
      LAST_CHECKED_PROPERTIES.indexOf(property);
    const isPast = failure.inFinalCheck === true && (isLater || property === 'statement');
    if (!isPast) return `it now fails by ${findingNameWithDetails(failure.finding)}`;
  }
  if (unreached !== undefined) return `it is inconclusive: ${unreachedText(unreached)}`;
  const gap = gaps.find(
    ({ kind, code }) => kind === 'unchecked' && code.startsWith(`${property}/`),
  );
  return gap && `it does not check ${gap.text}`;
}
