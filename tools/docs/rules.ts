// The manual's tables of rules, of what they need, and of waivers.

import { CORE, levelOf, needsOf, PROPERTIES, RULES, rulesOff, WAIVERS } from '../../sim/index.ts';
import { code, list, table } from './table.ts';

export const RULE_TABLES: Readonly<Record<string, () => string>> = {
  rules: () =>
    table(
      ['rule', 'property', 'what must be true', 'source', 'needs', 'waivers'],
      PROPERTIES.flatMap(({ id, name, level }) =>
        RULES.filter(({ property }) => property === id).map((rule) => [
          code(rule.code),
          levelOf(id, rule.code) === level ? name : `${name}, as ${levelOf(id, rule.code)}`,
          rule.says,
          rule.source,
          list(needsOf(rule)),
          list(rule.waivers ?? []),
        ]),
      ),
    ),
  'rules off': () =>
    table(
      ['need', 'rule', 'why it is off on the built-in Raft'],
      RULES.flatMap((rule) => {
        const reason = rulesOff(CORE.about)[rule.code];
        return reason === undefined ? [] : [[code(needsOf(rule)[0]), code(rule.code), reason]];
      }),
    ),
  waivers: () =>
    table(
      ['waiver', 'reason'],
      Object.entries(WAIVERS)
        .filter(([name]) => RULES.some(({ waivers = [] }) => waivers.some((one) => one === name)))
        .map(([name, reason]) => [code(name), reason]),
    ),
};
