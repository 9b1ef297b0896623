// A list of known bugs names a failed statement by its text. Lists outlive releases, but a release
// may reword the bundled scenarios. `scenarios/former-lines.json` therefore maps each statement's
// old text to its new text.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { FindingPattern } from '../../../sim/index.ts';
import { packageRoot } from '../../system/common/version.ts';

/**
 * For each bundled scenario, the reworded statements as pairs of old and new text. If a test has
 * two equal statements, the second has the suffix ` #2`.
 */
export type RewordedStatements = Readonly<
  Partial<Record<string, readonly (readonly [string, string])[]>>
>;

let cachedRewordedStatements: RewordedStatements | undefined;

export function loadRewordedStatements(): RewordedStatements {
  const path = join(packageRoot(), 'scenarios', 'former-lines.json');
  return (cachedRewordedStatements ??= JSON.parse(
    readFileSync(path, 'utf8'),
  ) as RewordedStatements);
}

/**
 * The failures that a known bug matches if it names a failed statement of a bundled scenario: the
 * statement as listed, and its later rewordings, since a list does not say which release wrote it.
 * Earlier violations are ignored, because a newer release may report a rule later.
 */
export function patternsOfRewordedStatement(
  scenario: string,
  listed: FindingPattern,
): FindingPattern[] {
  const isOccurrence = (fact: string): boolean => fact.startsWith('occurrence-');
  const number = listed.facts.find(isOccurrence)?.replace('occurrence-', ' #') ?? '';
  const others = listed.facts.filter((fact) => !isOccurrence(fact));
  const successors = (loadRewordedStatements()[scenario] ?? [])
    .filter(([former]) => former === `${listed.rule}${number}`)
    .map(([, line]) => {
      const [rule, ...occurrence] = line.split(' #');
      return { ...listed, rule, facts: [...occurrence.map((n) => `occurrence-${n}`), ...others] };
    });
  return [listed, ...successors].map((form) => ({ ...form, after: [] }));
}
