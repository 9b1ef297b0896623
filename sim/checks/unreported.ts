// Finds the rules that a library could break but that cannot be checked through its adapter, and suggests
// what the adapter should report next.

import { type Gap, uncheckedOn, wordedFor } from '../common/findings/gaps.ts';
import type { Implementation } from '../common/declared/implementation.ts';
import {
  isReported,
  missingReports,
  nextSteps,
  type Report,
  reportsLess,
  withReport,
} from '../common/declared/model.ts';
import { PROPERTIES, type Property } from '../common/findings/properties.ts';
import { reportsOf, RULES, whyOff } from './catalogue.ts';
import { DESIGNS, lackOfNeeds, type Need } from './design.ts';
import { stageLack } from '../common/declared/stage.ts';
import { topicOfRule } from './stages.ts';
import type { Rule } from './rule.ts';

/** How many more rules and tests would run if an adapter added one report. */
export interface NextStep {
  readonly report: Report;
  readonly rules: number;
  /** Of the tests that were skipped, those that would run. Absent for random runs. */
  readonly tests?: number;
}

/**
 * Optional features and design traits. A library that lacks one cannot break the rules about it, so those
 * rules are not listed as "not checked". Any other unmet need is listed.
 */
const SUBJECTS: ReadonlySet<Need> = new Set<Need>([
  ...(Object.keys(DESIGNS) as (keyof typeof DESIGNS)[]),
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
const CONDITIONAL = RULES.flatMap((rule) =>
  (rule.needs ?? []).flatMap((need) => (SUBJECTS.has(need) ? [] : { rule, need })),
);

/**
 * The "not checked" notes for single rules on an implementation. `uncheckedProperties` covers whole
 * properties.
 */
export function uncheckedRules(about: Implementation): readonly Gap[] {
  const single = CONDITIONAL.flatMap(({ rule, need }): Gap[] => {
    const reason = isInStage(rule, about) ? lackOfNeeds([need], about) : undefined;
    if (reason === undefined || reportsOf(rule).some((one) => !isReported(about, one))) return [];
    const text = `the rule \`${rule.code}\`: ${reason}`;
    return [{ kind: 'unchecked', code: `${rule.code}/needs-${need}`, text }];
  });
  const unreported = unreportedRules(about);
  return unreported === undefined ? single : [unreported, ...single];
}

function isInStage(rule: Rule, about: Implementation): boolean {
  return stageLack(about, topicOfRule(rule)) === undefined;
}

/**
 * One "not checked" note that counts the rules which need a missing report. Undefined if the adapter reports
 * everything.
 */
function unreportedRules(about: Implementation): Gap | undefined {
  if (!reportsLess(about)) return undefined;
  const { length } = RULES.filter(
    (rule) => isInStage(rule, about) && reportsOf(rule).some((one) => !isReported(about, one)),
  );
  const missing = missingReports(about);
  const names = missing.map((report) => `\`${report}\``).join(', ');
  const { code, reason } = wordedFor(about, {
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
  const lacking = uncheckedOn(about);
  const isSeen = ({ id }: Property): boolean =>
    RULES.some(
      (rule) =>
        rule.property === id &&
        isInStage(rule, about) &&
        reportsOf(rule).every((one) => isReported(about, one)),
    );
  return PROPERTIES.filter(
    (property) =>
      lacking.includes(property) ||
      ((reportsLess(about) || about.stage !== undefined) && !isSeen(property)),
  );
}

/**
 * The report whose addition would enable the most rules and tests. `tests` counts, by report, the skipped
 * tests that lack only that report.
 */
export function nextStepOf(
  about: Implementation,
  tests?: Readonly<Partial<Record<Report, number>>>,
): NextStep | undefined {
  const steps = nextSteps(about).map((report): NextStep => {
    const more = withReport(about, report);
    const added = RULES.filter(
      (rule) => whyOff(rule, about) !== undefined && whyOff(rule, more) === undefined,
    );
    return { report, rules: added.length, ...(tests && { tests: tests[report] ?? 0 }) };
  });
  const gainOf = ({ rules, tests = 0 }: NextStep): number => rules + tests;
  return steps.sort((one, other) => gainOf(other) - gainOf(one)).at(0);
}
