// Rules that an adapter defines and checks itself. The adapter reports only a violation and the rule's name,
// so the rest of the rule's declaration is derived from that name.

import type { Rule } from './rule.ts';

/** The code of every adapter-defined rule has this prefix, and no code in `rules/` has it. */
const ADAPTER_RULE_PREFIX = 'adapter-';

/**
 * Matches the code of an adapter-defined rule. Such a code is one word in a scenario, and needs no quoting in
 * a command, a replay id or a file name.
 */
export const ADAPTER_RULE_PATTERN = new RegExp(
  `^${ADAPTER_RULE_PREFIX}[a-z0-9](?:[a-z0-9-]{0,58}[a-z0-9])?$`,
);

/** The code for the rule that an adapter calls `name`, or undefined if the name is invalid. */
export function adapterRuleCode(name: string): string | undefined {
  return ADAPTER_RULE_PATTERN.test(ADAPTER_RULE_PREFIX + name)
    ? ADAPTER_RULE_PREFIX + name
    : undefined;
}

/**
 * Builds the declaration of an adapter-defined rule, or returns undefined for any other code. The evidence is
 * `act`, so a violation fails a run by default, and a user can waive the rule.
 */
export function adapterRule(code: string): Rule | undefined {
  if (!ADAPTER_RULE_PATTERN.test(code)) return undefined;
  return {
    property: 'assertion',
    code,
    headline: `Violation of ${code}`,
    evidence: 'act',
    level: 'rule',
    says: `No node reports a violation of \`${code}\`.`,
    source: 'a rule of the adapter',
    reports: [],
    exemptions: {},
    on: {},
    place: Infinity,
  };
}
