// From the cases of a list to findings, and back.

import {
  type Finding,
  findingName,
  type FindingPattern,
  isRecognizableInAnyTest,
} from '../../../sim/index.ts';
import type { KnownCase, KnownEntry, KnownFile } from './format.ts';
import { presentForms } from './former-lines.ts';
import { type Reference, shippedName } from './scenarios.ts';

/** A case, with the place of its entry. */
export interface Listed {
  readonly one: KnownCase;
  readonly entry: number;
}

export function casesOf({ findings }: KnownFile): Listed[] {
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
 * The findings that a case may stand for, first the one that it names. In version 2, a line does not depend on what broke
 * earlier: the line counts only in its own test anyway, and must stay known when an unrelated defect is fixed.
 */
export function formsOf(one: KnownCase, version: KnownFile['version']): FindingPattern[] {
  const [pattern, scenario] = [patternOf(one), shippedName(one)];
  if (!isOfLine(pattern)) return [pattern];
  if (scenario !== undefined) return presentForms(scenario, pattern);
  return [version === 1 ? pattern : { ...pattern, after: [] }];
}

/** The signatures of an entry that a random run can show. */
export function signaturesOf({ cases }: KnownEntry): string[] {
  return cases.map(patternOf).filter(isRecognizableInAnyTest).map(findingName);
}

export function isOfLine({ property }: Pick<Finding, 'property'>): boolean {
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

/** Makes a case name another finding, apart from its details. */
export function restate(one: KnownCase, { property, rule, facts, after }: Finding): void {
  delete one.facts;
  delete one.after;
  Object.assign(one, fieldsOf({ property, rule, facts, after }));
}

export function referenceOf({ scenario, test, seed, edition }: KnownCase): Reference {
  return { scenario, ...(test && { test }), ...(seed && { seed }), ...(edition && { edition }) };
}

/** Cases with the same key are verified by one run. */
export function runKeyOf({ scenario, test, seed, edition }: Reference): string {
  return JSON.stringify([scenario, test, seed, edition]);
}
