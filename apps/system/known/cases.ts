// Converts between the failures that runs show ("findings") and the cases of a list of known bugs.
// An entry of the list is one bug, and each of its cases is one way in which the bug shows, with a
// scenario that shows it.

import {
  type Finding,
  findingName,
  type FindingPattern,
  isRecognizableInAnyTest,
} from '../../../sim/index.ts';
import type { KnownCase, KnownEntry, KnownFile } from './format.ts';
import { currentPatternsOfLine } from './former-lines.ts';
import { type TestReference, shippedName } from './scenarios.ts';

/** One case of a known bug, with the index of that bug's entry in the list of known bugs. */
export interface ListedCase {
  readonly one: KnownCase;
  readonly entry: number;
}

export function casesOf({ findings }: KnownFile): ListedCase[] {
  return findings.flatMap(({ cases }, entry) => cases.map((one) => ({ one, entry })));
}

/** The name of a known bug in reports: its title, or else the reason why it is accepted. */
export function titleOf({ title, reason }: KnownEntry): string {
  return title ?? reason;
}

export function patternOf(one: KnownCase): FindingPattern {
  const { property, rule = '', facts = [], site, line, details, after = [], ignoring = [] } = one;
  const more = { ...(details && { details }), ...(site && { site }), ...(line && { line }) };
  return { property, rule, facts, after, ignoring, ...more };
}

/**
 * Describes the failures that a case of a known bug matches: first as the list has it, then with
 * any newer wording of its failed statement. From format 2 of the list, a failed statement needs no
 * earlier violations to match, so that it stays known when an unrelated bug is fixed.
 */
export function patternsOfCase(one: KnownCase, version: KnownFile['version']): FindingPattern[] {
  const [pattern, scenario] = [patternOf(one), shippedName(one)];
  if (!isFailedStatement(pattern)) return [pattern];
  if (scenario !== undefined) return currentPatternsOfLine(scenario, pattern);
  return [version === 1 ? pattern : { ...pattern, after: [] }];
}

/** The signatures of a known bug that a random run can show. */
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

/** Rewrites a case of a known bug in place, to describe another failure. Its `details` stay. */
export function rewriteCase(one: KnownCase, { property, rule, facts, after }: Finding): void {
  delete one.facts;
  delete one.after;
  Object.assign(one, fieldsOf({ property, rule, facts, after }));
}

export function referenceOf({ scenario, test, seed, edition }: KnownCase): TestReference {
  return { scenario, ...(test && { test }), ...(seed && { seed }), ...(edition && { edition }) };
}

/**
 * A key that is equal for cases with the same test, seed and edition. One run checks all cases with
 * the same key.
 */
export function runKeyOf({ scenario, test, seed, edition }: TestReference): string {
  return JSON.stringify([scenario, test, seed, edition]);
}
