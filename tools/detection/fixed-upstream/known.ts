// The known bugs that apply to both versions of a pair.

import { existsSync, readFileSync } from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { FIELD_SINCE_VERSION } from '../../../dsl/migrations/index.ts';
import type { Finding } from '../../../sim/index.ts';
import { LIBRARIES } from './libraries.ts';
import type { Bug } from './list.ts';

type Case = Partial<Finding> & { readonly ignoring?: readonly string[]; readonly scenario: string };

/**
 * The shipped list of the fixed or the newest version, which has no entry for a fixed bug, as JSON for any version and folder.
 * It gets version 1 of the format, whose cases match in any test: an old library shows the same defect in other tests.
 * It loses the cases with these `symptoms`, because a defect without a fix may be the bug, or look like it.
 */
export function knownFindingsFor(
  { library, before, after = before }: Bug,
  root: string,
  symptoms: readonly string[] = [],
): string {
  const pathOf = (version: string): string =>
    join(root, `adapters/known/${library}-${version}.json`);
  const path = existsSync(pathOf(after)) ? pathOf(after) : pathOf(LIBRARIES[library].newest);
  const list = JSON.parse(readFileSync(path, 'utf8'), (key, value: unknown) => {
    if (Object.hasOwn(FIELD_SINCE_VERSION, key)) return undefined;
    const isPath = key === 'scenario' && typeof value === 'string';
    return isPath && !value.startsWith('whitewater:') ? resolve(dirname(path), value) : value;
  }) as { implementation: { name: string }; findings: { cases: Case[] }[] };
  const isOther = (one: Case): boolean => !symptoms.some((symptom) => isCaseOf(one, symptom));
  const findings = list.findings
    .map((entry) => ({ ...entry, cases: entry.cases.filter(isOther) }))
    .filter(({ cases }) => cases.length > 0);
  const implementation = { name: list.implementation.name };
  return JSON.stringify({ ...list, version: 1, implementation, findings });
}

/** Whether a case matches a symptom, such as `convergence/no-write (leader-refuses, log-is-committed)` or a file of the suite. */
function isCaseOf(
  { property, rule, facts = [], ignoring = [], scenario }: Case,
  symptom: string,
): boolean {
  if (property === 'statement') return scenario === `whitewater:scenarios/${symptom}`;
  const [name, ...shown] = symptom.split(/ \(|, |\)$/).filter((part) => part !== '');
  const rest = shown.filter((fact) => !ignoring.includes(fact));
  return name === `${String(property)}/${String(rule)}` && rest.join() === facts.join();
}
