// The list of all rules and their exemptions, with lookups by code.

import type { Level } from '../common/findings/finding.ts';
import type { Implementation } from '../common/declared/implementation.ts';
import { type PropertyId, propertyOf } from '../common/findings/properties.ts';
import { EVIDENCE_KINDS, type EvidenceKind } from '../common/findings/strictness.ts';
import type { Violation } from '../common/findings/violation.ts';
import { adapterRule } from './adapter-rules.ts';
import { whyNeedsAreUnmet, type RuleRequirement } from './design.ts';
import type { Rule } from './rule.ts';
import * as declared from './rules/index.ts';
import type { Exemption } from './waivers.ts';
import { type AdapterReport, ADAPTER_REPORTS } from '../common/declared/model.ts';
import { stageSkipReason } from '../common/declared/stage.ts';
import { topicOfRule } from './stages.ts';

type DeclaredRule = (typeof declared)[keyof typeof declared];
type ExemptionIdsOf<One> = One extends Rule
  ? `${One['code']}/${keyof One['exemptions'] & string}`
  : never;

export type RuleCode = DeclaredRule['code'];

/** Names an exemption as `rule/exemption`, such as `no-quorum/wiped-disk`. */
export type ExemptionId = ExemptionIdsOf<DeclaredRule>;

/** All rules, in the order of `rules/index.ts`. */
export const RULES: readonly Rule<RuleCode>[] = Object.values<Rule<RuleCode>>(declared).sort(
  (one, other) => one.place - other.place,
);

/** All exemptions, by `ExemptionId`, in the order of their rules. */
export const EXEMPTIONS: ReadonlyMap<string, Exemption> = new Map(
  RULES.flatMap(({ code, exemptions }) =>
    Object.entries<Exemption>(exemptions).map(([name, one]) => [`${code}/${name}`, one] as const),
  ),
);

const RULES_BY_CODE = new Map<string, Rule>(RULES.map((rule) => [rule.code, rule]));

/** The rule with this code, which may be adapter-defined. Undefined if there is none. */
export function findRule(code = ''): Rule | undefined {
  return RULES_BY_CODE.get(code) ?? adapterRule(code);
}

/**
 * A violation's kind of evidence. Without a declared rule, as when a user's program reports the violation, it
 * is `outcome`, which always fails a run.
 */
export function evidenceOf(violation: Pick<Violation, 'rule' | 'evidence'>): EvidenceKind {
  return violation.evidence ?? findRule(violation.rule)?.evidence ?? 'outcome';
}

/** Whether a warning is about safety. `evidence` is that of its violation, which may differ from the rule's. */
export function guardsSafety(rule: Rule, evidence: EvidenceKind, hasLeases: boolean): boolean {
  return [rule.evidence, evidence].includes('act') || (rule.guardsLeases === true && hasLeases);
}

/** Why a rule cannot be waived; undefined if it can. */
export function waiverProblem(code: string): string | undefined {
  const rule = findRule(code);
  if (rule === undefined) return `there is no rule \`${code}\``;
  if (rule.evidence !== 'outcome' || rule.isWaivable === true) return undefined;
  return `\`${code}\` is an outcome, which users of the cluster see, so it cannot be waived`;
}

/** The error message for an invalid `failOn` option. Undefined if the value is valid or absent. */
export function failOnProblem(value: unknown): string | undefined {
  if (value === undefined || EVIDENCE_KINDS.includes(value as EvidenceKind)) return undefined;
  return `failOn must be outcome, act or convention (got ${JSON.stringify(value)})`;
}

/** The severity of a violation: its rule's level, or by default that of the property. */
export function levelOf(id: PropertyId, code = ''): Level {
  return findRule(code)?.level ?? propertyOf(id).level;
}

export function needsOf({ property, needs = [] }: Rule): readonly RuleRequirement[] {
  return [...propertyOf(property).needs, ...needs];
}

/** Why a rule is off on an implementation; undefined if it is on. */
export function reasonRuleIsOff(rule: Rule, about: Implementation): string | undefined {
  const later = stageSkipReason(about, topicOfRule(rule));
  return later?.reason ?? whyNeedsAreUnmet([...reportsNeededBy(rule), ...needsOf(rule)], about);
}

/** The reports that an adapter must provide for a rule to be checked. By default, all of them. */
export function reportsNeededBy({ reports = ADAPTER_REPORTS }: Rule): readonly AdapterReport[] {
  return reports;
}
