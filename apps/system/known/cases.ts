// Converts between findings and the cases of a list of known bugs. An entry of the list is one bug,
// and each of its cases is one way in which the bug shows, with a scenario that shows it.

import {
  type Finding,
  findingName,
  type FindingPattern,
  isRecognizableInAnyTest,
} from '../../../sim/index.ts';
import type { KnownCase, KnownEntry, KnownFile } from './format.ts';
import { currentPatternsOfLine } from './former-lines.ts';
import { type TestReference, shippedName } from './scenarios.ts';

/** A case, with the index of its entry in the list. */
export interface ListedCase {
  readonly one: KnownCase;
  readonly entry: number;
}

export function casesOf({ findings }: KnownFile): ListedCase[] {
  return findings.flatMap(({ cases }, entry) => cases.map((one) => ({ one, entry })));
}

/** What reports call an entry. */
export function titleOf({ title, reason }: KnownEntry): string {
  return title ?? reason;
}

export function patternOf(one: KnownCase): FindingPattern {
  const { property, rule = '', facts = [], site, line, details, after = [], ignoring = [] } = one;
  const more = { ...(details && { details }), ...(site && { site }), ...(line && { line }) };
  return { property, rule, facts, after, ignoring, ...more };
}

/**
 * The failures that a case of a known bug matches, as patterns, with the listed one first. From
 * format 2 of the list, a failed statement does not depend on earlier violations: it applies only
 * in its own test anyway, and must stay known when an unrelated bug is fixed.
 */
export function patternsOfCase(one: KnownCase, version: KnownFile['version']): FindingPattern[] {
  const [pattern, scenario] = [patternOf(one), shippedName(one)];
  if (!isFailedStatement(pattern)) return [pattern];
  if (scenario !== undefined) return currentPatternsOfLine(scenario, pattern);
  return [version === 1 ? pattern : { ...pattern, after: [] }];
}

/** The signatures of an entry that a random run can show. */
export function signaturesOf({ cases }: KnownEntry): string[] {
  return cases.map(patternOf).filter(isRecognizableInAnyTest).map(findingName);
}

export function isFailedStatement({ property }: Pick<Finding, 'property'>): boolean {
  return property === 'statement';
}

export function fieldsOf(finding: Finding): Omit<KnownCase, 'scenario'> {
  const { property, rule, facts, site, line, details, after } = finding;
  return {
    property,
    ...(rule !== '' && { rule }),
    ...(facts.length > 0 && { facts: [...facts] }),
    ...(site && { site }),
    ...(line && { line }),
    ...(details && { details: [...details] }),
    ...(after.length > 0 && { after: [...after] }),
  };
}

/** Rewrites a case in place to describe another finding. The case keeps its `details`. */
export function rewriteCase(one: KnownCase, { property, rule, facts, after }: Finding): void {
  delete one.facts;
  delete one.after;
  Object.assign(one, fieldsOf({ property, rule, facts, after }));
}

export function referenceOf({ scenario, test, seed, edition }: KnownCase): TestReference {
  return { scenario, ...(test && { test }), ...(seed && { seed }), ...(edition && { edition }) };
}

/** A key that is equal for cases with the same test, seed and edition. One run checks them all. */
export function runKeyOf({ scenario, test, seed, edition }: TestReference): string {
  return JSON.stringify([scenario, test, seed, edition]);
}
