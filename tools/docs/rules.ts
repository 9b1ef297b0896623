// The manual's tables of rules, of what they need, and of waivers.

import {
  levelOf,
  needsOf,
  PROPERTIES,
  REPORTS,
  reportsOf,
  RULES,
  WAIVERS,
} from '../../sim/index.ts';
import { DESIGNS } from '../../sim/checks/design.ts';
import { code, list, table } from './table.ts';

function evidenceText({ evidence, guardsSafety = false }: (typeof RULES)[number]): string {
  if (guardsSafety === false) return evidence;
  return `${evidence}, guards ${guardsSafety === true ? 'safety' : 'leases'}`;
}

export const RULE_TABLES: Readonly<Record<string, () => string>> = {
  rules: () =>
    table(
      [
        'rule',
        'property',
        'evidence',
        'what must be true',
        'source',
        'reports',
        'needs',
        'waivers',
      ],
      PROPERTIES.flatMap(({ id, name, level }) =>
        RULES.filter(({ property }) => property === id).map((rule) => [
          code(rule.code),
          levelOf(id, rule.code) === level ? name : `${name}, as ${levelOf(id, rule.code)}`,
          evidenceText(rule),
          rule.says,
          rule.source,
          reportsOf(rule).length === REPORTS.length ? 'all' : list(reportsOf(rule)),
          list(needsOf(rule)),
          list(rule.waivers ?? []),
        ]),
      ),
    ),
  designs: () =>
    table(
      ['need', 'why the rule is off without it'],
      Object.entries(DESIGNS).map(([name, { otherwise }]) => [code(name), otherwise]),
    ),
  waivers: () =>
    table(
      ['waiver', 'reason'],
      Object.entries(WAIVERS)
        .filter(([name]) => RULES.some(({ waivers = [] }) => waivers.some((one) => one === name)))
        .map(([name, reason]) => [code(name), reason]),
    ),
};
