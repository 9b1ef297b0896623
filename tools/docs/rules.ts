// The manual's tables of rules, of what they need, and of why a check may not apply.

import {
  EXEMPTION_REASONS,
  levelOf,
  needsOf,
  NOT_CHECKED_REASONS,
  PROPERTIES,
  ADAPTER_REPORTS,
  reportsNeededBy,
  RULES,
} from '../../sim/index.ts';
import { type Cells, code, codes, table } from './table.ts';

type Rule = (typeof RULES)[number];

export const RULE_TABLES: Readonly<Record<string, () => string>> = {
  rules: () =>
    table(
      ['rule', 'what must hold', 'evidence', 'source', 'needs', 'exemptions'],
      PROPERTIES.flatMap(({ id, name, level, statement }) => [
        [
          `**${name}**${id === name.replaceAll(' ', '-') ? '' : ` (${code(id)})`}`,
          level === 'rule' ? `_${statement}_` : `_${statement}_ Level ${code(level)}.`,
          ...['', '', '', ''],
        ],
        ...RULES.filter(({ property }) => property === id).map((rule) => ruleCells(rule, level)),
      ]),
    ),
  excuses: () => reasons(EXEMPTION_REASONS),
  omissions: () => reasons(NOT_CHECKED_REASONS),
};

function reasons(meanings: Readonly<Record<string, string>>): string {
  return table(
    ['reason', 'meaning'],
    Object.entries(meanings).map(([name, meaning]) => [code(name), meaning]),
  );
}

function ruleCells(rule: Rule, levelOfProperty: string): Cells {
  const level = levelOf(rule.property, rule.code);
  return [
    code(rule.code),
    level === levelOfProperty ? rule.says : `${rule.says} Level ${code(level)}.`,
    evidenceText(rule),
    rule.source.replace(/^paper /, ''),
    [...reportText(rule), ...needsOf(rule)].join(', '),
    codes(Object.keys(rule.exemptions)),
  ];
}

function evidenceText({ evidence, isActIf, guardsLeases }: Rule): string {
  if (isActIf !== undefined) return `${evidence}; act if ${isActIf}`;
  return guardsLeases ? `${evidence}‡` : evidence;
}

/** The other reports include `status`, so only the last one is named. */
function reportText(rule: Rule): readonly string[] {
  const reports = reportsNeededBy(rule);
  if (reports.length === ADAPTER_REPORTS.length) return ['all'];
  return reports.length > 1 ? reports.filter((report) => report !== 'status') : reports;
}
