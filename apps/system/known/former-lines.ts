// A list of known bugs names a failed statement by its text. Lists outlive releases, but a release
// may reword the bundled scenarios. `scenarios/former-lines.json` therefore maps each released line
// to its successor.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FindingPattern } from '../../../sim/index.ts';
import { packageRoot } from '../version.ts';

/**
 * By scenario, pairs of a former line and its successor. If a test has two equal lines, the second
 * is written with the suffix ` #2`.
 */
export type FormerLines = Readonly<Partial<Record<string, readonly (readonly [string, string])[]>>>;

let cachedFormerLines: FormerLines | undefined;

export function formerLines(): FormerLines {
  const path = join(packageRoot(), 'scenarios', 'former-lines.json');
  return (cachedFormerLines ??= JSON.parse(readFileSync(path, 'utf8')) as FormerLines);
}

/**
 * The patterns that a listed line of a bundled scenario, such as `commit/figure-8.raft`, may match
 * today: the line itself and its successors, since a list does not say which release wrote it.
 * Earlier violations are ignored, because a newer release may report a rule later.
 */
export function currentPatternsOfLine(scenario: string, listed: FindingPattern): FindingPattern[] {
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
