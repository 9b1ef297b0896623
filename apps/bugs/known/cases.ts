// Converts between the failures that runs show ("findings") and the cases of a list of known bugs.
// An entry of the list is one bug, and each of its cases is one way in which the bug shows, with a
// scenario that shows it.

import { patternsOfRewordedStatement } from '../../../dsl/migrations/index.ts';
import {
  type Finding,
  findingName,
  type FindingPattern,
  isRecognizableInAnyTest,
} from '../../../sim/index.ts';
import type { KnownBugCase, KnownBugEntry, KnownBugListFile } from './format.ts';
import { loadRewordedStatements } from './former-lines.ts';
import { type KnownCaseTestReference, bundledScenarioOfCase } from './scenarios.ts';

/** One case of a known bug, with the index of that bug's entry in the list of known bugs. */
export interface KnownCaseWithEntry {
  readonly one: KnownBugCase;
  readonly entry: number;
}

export function allKnownCasesOf({ findings }: KnownBugListFile): KnownCaseWithEntry[] {
  return findings.flatMap(({ cases }, entry) => cases.map((one) => ({ one, entry })));
}

/** The name of a known bug in reports: its title, or else the reason why it is accepted. */
export function knownBugTitleOf({ title, reason }: KnownBugEntry): string {
  return title ?? reason;
}

export function failurePatternOfCase(one: KnownBugCase): FindingPattern {
  const { property, rule = '', facts = [], site, line, details, after = [], ignoring = [] } = one;
  const more = { ...(details && { details }), ...(site && { site }), ...(line && { line }) };
  return { property, rule, facts, after, ignoring, ...more };
}

/**
 * Describes the failures that a case of a known bug matches: first as the list has it, then with
 * any newer wording of its failed statement. From format 2 of the list, a failed statement needs no
 * earlier violations to match, so that it stays known when an unrelated bug is fixed.
 */
export function currentPatternsOfCase(
  one: KnownBugCase,
  version: KnownBugListFile['version'],
): FindingPattern[] {
  const [pattern, scenario] = [failurePatternOfCase(one), bundledScenarioOfCase(one)];
  if (!isFailedStatement(pattern)) return [pattern];
  if (scenario !== undefined)
    return patternsOfRewordedStatement(pattern, loadRewordedStatements()[scenario]);
  return [version === 1 ? pattern : { ...pattern, after: [] }];
}

/** The signatures of a known bug that a random run can show. */
export function signaturesOfKnownBug({ cases }: KnownBugEntry): string[] {
  return cases.map(failurePatternOfCase).filter(isRecognizableInAnyTest).map(findingName);
}

export function isFailedStatement({ property }: Pick<Finding, 'property'>): boolean {
  return property === 'statement';
}

export function caseFieldsOfFinding(finding: Finding): Omit<KnownBugCase, 'scenario'> {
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
export function rewriteKnownCase(
  one: KnownBugCase,
  { property, rule, facts, after }: Finding,
): void {
  delete one.facts;
  delete one.after;
  Object.assign(one, caseFieldsOfFinding({ property, rule, facts, after }));
}

export function testReferenceOf({
  scenario,
  test,
  seed,
  edition,
}: KnownBugCase): KnownCaseTestReference {
  return { scenario, ...(test && { test }), ...(seed && { seed }), ...(edition && { edition }) };
}

/**
 * A key that is equal for cases with the same test, seed and edition. One run checks all cases with
 * the same key.
 */
export function scenarioRunKeyOf({
  scenario,
  test,
  seed,
  edition,
}: KnownCaseTestReference): string {
  return JSON.stringify([scenario, test, seed, edition]);
}
