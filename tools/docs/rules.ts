// The manual's tables of rules, of what they need, and of why a check may not apply.

import {
  EXEMPTION_REASONS,
  EXEMPTIONS,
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
  exemptions: () => table(['exemption', 'rules', 'applies when', 'still checked'], exemptionRows()),
  // The table of exemptions says when each applies.
  excuses: () => `${codes(Object.keys(EXEMPTION_REASONS))}.\n`,
  omissions: () =>
    table(
      ['reason', 'meaning'],
      Object.entries(NOT_CHECKED_REASONS).map(([name, meaning]) => [code(name), meaning]),
    ),
};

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

/** Rules that declare the same exemption share a row. */
function exemptionRows(): Cells[] {
  const all = [...EXEMPTIONS].map(([id, { when, still }]) => {
    const [rule, name] = id.split('/');
    return { rule, name, when, still, key: [name, when, still].join() };
  });
  return [...new Map(all.map((one) => [one.key, one])).values()].map(
    ({ name, when, still, key }) => [
      code(name),
      codes(all.filter((one) => one.key === key).map(({ rule }) => rule)),
      when,
      still,
    ],
  );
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
