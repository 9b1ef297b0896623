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

/** `failOn` and `waive` are those of the command, or else of the scenario. */
export interface Checks extends Strictness {
  /** Absent for the built-in Raft. */
  readonly implementation?: Implementation | undefined;
}

/** Why a run says nothing about a bug. */
export interface Obstacle {
  readonly reason: string;
  /**
   * `no-answer`: other seeds would do no better. `ended-early`: this run did not get far enough, but another may.
   * `not-silent`: the rule broke, though not as it does in this bug.
   */
  readonly kind: 'no-answer' | 'ended-early' | 'not-silent';
}

/** The final check ends with these, in this order. All other rules have had their chance by then. */
const LAST_CHECKS: readonly string[] = ['convergence', 'linearizability'];

/** Why a rule cannot fail a run; undefined if it can. */
export function whyOff(id: RuleId, checks: Checks): string | undefined {
  const [{ rule: code }, { implementation, waive = [] }] = [id, checks];
  const rule = findRule(code);
  if (rule === undefined) return undefined;
  const lack = implementation && whyRuleIsOff(rule, implementation);
  if (lack !== undefined) return `the rule \`${code}\` is off: ${lack}`;
  if (waive.includes(code) || implementation?.waivers?.some((one) => one.rule === code))
    return `the rule \`${code}\` is waived`;
  if (!onlyWarns(id, checks)) return undefined;
  return `the rule \`${code}\` only warns with --fail-on ${failOnOf(checks)}`;
}

export function onlyWarns({ rule }: RuleId, checks: Checks): boolean {
  return !isFailingEvidence(findRule(rule)?.evidence ?? 'outcome', failOnOf(checks));
}

function failOnOf({ failOn, implementation }: Checks): EvidenceKind {
  return failOn ?? implementation?.failOn ?? 'convention';
}

/** Undefined if the run got far enough, and the rule was silent. */
export function obstacleIn(result: TestResult, id: RuleId): Obstacle | undefined {
  const noAnswer = whyNoAnswer(result);
  if (noAnswer !== undefined) return { kind: 'no-answer', reason: noAnswer };
  const noise = whyNotSilent(result, id);
  if (noise !== undefined) return { kind: 'not-silent', reason: noise };
  const early = whyUnfinished(result, id);
  return early === undefined ? undefined : { kind: 'ended-early', reason: early };
}

/** Whether the adapter was ended from outside, which is a crash without a finding. */
export function isKilled({ verdict, failure }: TestResult): boolean {
  return verdict === 'violated' && failure?.finding === undefined;
}

/** Whether the adapter's process ended without a word of the library, so that it may have been killed. */
function isWordlessCrash({ failure }: TestResult): boolean {
  return failure?.finding?.rule === 'crash' && failure.finding.facts.length === 0;
}

export function whyNoAnswer(result: TestResult): string | undefined {
  const { verdict, failure, skipped, gaps = [] } = result;
  if (verdict === 'interrupted') return 'the command was interrupted';
  if (skipped !== undefined) return `it is skipped: ${skipped.reason}`;
  if (failure !== undefined && (failure.finding === undefined || isWordlessCrash(result)))
    return failure.message;
  const unreported = gaps.find(({ code }) =>
    ADAPTER_REPORTS.some((report) => code === `statements/needs-${report}`),
  );
  return unreported && `it skips ${unreported.text}`;
}

function whyNotSilent(result: TestResult, { property, rule }: RuleId): string | undefined {
  const { failure, warnings = [], waived = [] } = result;
  // A line that only warns is named after its kind of claim.
  const warning = warnings.find((one) =>
    property === 'statement' ? one.property === property : one.rule === rule,
  );
  if (warning !== undefined) return `it now only warns: ${warning.message}`;
  if (waived.includes(`${rule}/by-user`) || waived.includes(`${rule}/by-adapter`))
    return `the rule \`${rule}\` is waived`;
  // All panics share one rule.
  if (rule === 'crash') return undefined;
  // What a run goes on past is another bug, which is known and ends no run.
  const { finding } = failure ?? {};
  const alike = finding?.property === property && finding.rule === rule ? finding : undefined;
  return alike && `it now shows ${findingNameWithDetails(alike)}`;
}

function whyUnfinished(result: TestResult, { property }: RuleId): string | undefined {
  const { failure, unreached, gaps = [] } = result;
  if (failure?.finding !== undefined) {
    const isLater = LAST_CHECKS.indexOf(failure.finding.property) > LAST_CHECKS.indexOf(property);
    const isPast = failure.inFinalCheck === true && (isLater || property === 'statement');
    if (!isPast) return `it now fails by ${findingNameWithDetails(failure.finding)}`;
  }
  if (unreached !== undefined) return `it is inconclusive: ${unreachedText(unreached)}`;
  const gap = gaps.find(
    ({ kind, code }) => kind === 'unchecked' && code.startsWith(`${property}/`),
  );
  return gap && `it does not check ${gap.text}`;
}
