// Lists name a failed line by its text. They outlast releases, and the lines of the scenarios that ship do not, so
// `scenarios/former-lines.json` says what became of each line that a release had.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FindingPattern } from '../../../sim/index.ts';
import { packageRoot } from '../version.ts';

/** By scenario, pairs of a former line and its successor. The second of equal lines of a test ends in ` #2`. */
export type FormerLines = Readonly<Partial<Record<string, readonly (readonly [string, string])[]>>>;

let table: FormerLines | undefined;

export function formerLines(): FormerLines {
  const path = join(packageRoot(), 'scenarios', 'former-lines.json');
  return (table ??= JSON.parse(readFileSync(path, 'utf8')) as FormerLines);
}

/**
 * What a listed line of a scenario such as `commit/figure-8.raft` may be today: its successors, or itself. A list does not
 * say which release wrote it. What broke before the line does not count, because a release can report a rule later.
 */
export function presentForms(scenario: string, listed: FindingPattern): FindingPattern[] {
  const isOccurrence = (fact: string): boolean => fact.startsWith('occurrence-');
  const number = listed.facts.find(isOccurrence)?.replace('occurrence-', ' #') ?? '';
  const others = listed.facts.filter((fact) => !isOccurrence(fact));
  const successors = (formerLines()[scenario] ?? [])
    .filter(([former]) => former === `${listed.rule}${number}`)
    .map(([, line]) => {
      const [rule, ...occurrence] = line.split(' #');
      return { ...listed, rule, facts: [...occurrence.map((n) => `occurrence-${n}`), ...others] };
    });
  return [listed, ...successors].map((form) => ({ ...form, after: [] }));
}
