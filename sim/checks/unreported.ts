// Finds the rules that a library could break but that cannot be checked through its adapter, and suggests
// what the adapter should report next.

import { type Gap, uncheckableProperties, withServerWording } from '../common/findings/gaps.ts';
import type { Implementation } from '../common/declared/implementation.ts';
import {
  isReported,
  missingReports,
  addableReports,
  type AdapterReport,
  omitsSomeReport,
  withReport,
} from '../common/declared/model.ts';
import { PROPERTIES, type Property } from '../common/findings/properties.ts';
import { reportsNeededBy, RULES, reasonRuleIsOff } from './catalogue.ts';
import { DESIGN_TRAITS, whyNeedsAreUnmet, type RuleRequirement } from './design.ts';
import { stageSkipReason } from '../common/declared/stage.ts';
import { topicOfRule } from './stages.ts';
import type { Rule } from './rule.ts';

/** How many more rules and tests would run if an adapter added one report. */
export interface SuggestedReport {
  readonly report: AdapterReport;
  readonly rules: number;
  /** Of the tests that were skipped, those that would run. Absent for random runs. */
  readonly tests?: number;
}

/**
 * Optional features and design traits. A library that lacks one cannot break the rules about it, so those
 * rules are not listed as "not checked". Any other unmet need is listed.
 */
const OPTIONAL_FEATURES: ReadonlySet<RuleRequirement> = new Set<RuleRequirement>([
  ...(Object.keys(DESIGN_TRAITS) as (keyof typeof DESIGN_TRAITS)[]),
  'pre-vote',
  'check-quorum',
  'changes',
  'explicit-joint',
  'automatic-promotion',
  'reads',
  'read-only-peers',
  'recovery',
  'shutdown',
]);

/** Each pair of a rule and a need without which the rule is listed as "not checked". */
const RULES_WITH_ADAPTER_NEEDS = RULES.flatMap((rule) =>
  (rule.needs ?? []).flatMap((need) => (OPTIONAL_FEATURES.has(need) ? [] : { rule, need })),
);

/**
 * The "not checked" notes for single rules on an implementation. `uncheckedProperties` covers whole
 * properties.
 */
export function uncheckedRules(about: Implementation): readonly Gap[] {
  const single = RULES_WITH_ADAPTER_NEEDS.flatMap(({ rule, need }): Gap[] => {
    // A configuration that never changes needs no report.
    if (need === 'reported-configuration' && !about.can.has('changes')) return [];
    const reason = isInStage(rule, about) ? whyNeedsAreUnmet([need], about) : undefined;
    if (reason === undefined || reportsNeededBy(rule).some((one) => !isReported(about, one)))
      return [];
    const text = `the rule \`${rule.code}\`: ${reason}`;
    return [{ kind: 'unchecked', code: `${rule.code}/needs-${need}`, text }];
  });
  const unreported = unreportedRules(about);
  return unreported === undefined ? single : [unreported, ...single];
}

function isInStage(rule: Rule, about: Implementation): boolean {
  return stageSkipReason(about, topicOfRule(rule)) === undefined;
}

/**
 * One "not checked" note that counts the rules which need a missing report. Undefined if the adapter reports
 * everything.
 */
function unreportedRules(about: Implementation): Gap | undefined {
  if (!omitsSomeReport(about)) return undefined;
  const { length } = RULES.filter(
    (rule) =>
      isInStage(rule, about) && reportsNeededBy(rule).some((one) => !isReported(about, one)),
  );
  const missing = missingReports(about);
  const names = missing.map((report) => `\`${report}\``).join(', ');
  const { code, reason } = withServerWording(about, {
    code: `needs-${missing[0]}`,
    reason: `the adapter’s \`reports\` lack ${names}`,
  });
  return {
    kind: 'unchecked',
    code: `rules/${code}`,
    text: `${length} of ${RULES.length} rules: ${reason}`,
  };
}

/**
 * The properties that are not checked at all, because of a missing capability, missing reports or the stage.
 */
export function uncheckedProperties(about: Implementation): readonly Property[] {
  const lacking = uncheckableProperties(about);
  const isSeen = ({ id }: Property): boolean =>
    RULES.some(
      (rule) =>
        rule.property === id &&
        isInStage(rule, about) &&
        reportsNeededBy(rule).every((one) => isReported(about, one)),
    );
  return PROPERTIES.filter(
    (property) =>
      lacking.includes(property) ||
      ((omitsSomeReport(about) || about.stage !== undefined) && !isSeen(property)),
  );
}

/**
 * The report whose addition would enable the most rules and tests. `tests` counts, by report, the skipped
 * tests that lack only that report.
 */
export function suggestNextReport(
  about: Implementation,
  tests?: Readonly<Partial<Record<AdapterReport, number>>>,
): SuggestedReport | undefined {
  const steps = addableReports(about).map((report): SuggestedReport => {
    const more = withReport(about, report);
    const added = RULES.filter(
      (rule) =>
        reasonRuleIsOff(rule, about) !== undefined && reasonRuleIsOff(rule, more) === undefined,
    );
    return { report, rules: added.length, ...(tests && { tests: tests[report] ?? 0 }) };
  });
  const gainOf = ({ rules, tests = 0 }: SuggestedReport): number => rules + tests;
  return steps.sort((one, other) => gainOf(other) - gainOf(one)).at(0);
}
