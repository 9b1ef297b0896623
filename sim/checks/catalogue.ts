// All rules, and what follows from their declarations.

import type { Level } from '../common/finding.ts';
import type { Implementation } from '../common/implementation.ts';
import { type PropertyId, propertyOf } from '../common/properties.ts';
import { lackOfNeeds, type Need } from './design.ts';
import type { Rule } from './rule.ts';
import * as declared from './rules/index.ts';

export type RuleCode = (typeof declared)[keyof typeof declared]['code'];

/** In the order of their list. */
export const RULES: readonly Rule<RuleCode>[] = Object.values<Rule<RuleCode>>(declared).sort(
  (one, other) => one.place - other.place,
);

/** How much it matters that a rule of a property is broken. */
export function levelOf(id: PropertyId, code = ''): Level {
  return RULES.find((rule) => rule.code === code)?.level ?? propertyOf(id).level;
}

export function needsOf({ property, needs = [] }: Rule): readonly Need[] {
  return [...propertyOf(property).needs, ...needs];
}

/** Why a rule is off on an implementation; undefined if it is on. */
export function whyOff(rule: Rule, about: Implementation): string | undefined {
  return lackOfNeeds(needsOf(rule), about);
}
