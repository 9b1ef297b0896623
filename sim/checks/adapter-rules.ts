// The rules that an adapter adds. It only reports their violations, so all else follows from a rule's name.

import type { Rule } from './rule.ts';

/** No code in `rules/` begins like this. */
const PREFIX = 'adapter-';

/** The code of such a rule. It is one word in a scenario, and safe in a command, a replay id and a file name. */
export const ADAPTER_RULE = new RegExp(`^${PREFIX}[a-z0-9](?:[a-z0-9-]{0,58}[a-z0-9])?$`);

/** Undefined if a rule cannot have this name. */
export function adapterRuleCode(name: string): string | undefined {
  return ADAPTER_RULE.test(PREFIX + name) ? PREFIX + name : undefined;
}

/** Undefined if this is not the code of such a rule. As an `act`, it fails by default, and can be waived. */
export function adapterRule(code: string): Rule | undefined {
  if (!ADAPTER_RULE.test(code)) return undefined;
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
