// Which known findings a result shows. When in doubt, a finding is new.

import type { TestResult } from '../../../dsl/index.ts';
import {
  type Finding,
  type FindingPattern,
  findProperty,
  levelOf,
  matchesFinding,
} from '../../../sim/index.ts';

/** A case of the list, ready to be matched. Plain data. */
export interface KnownPattern extends FindingPattern {
  /** The place of its entry in the list. */
  readonly entry: number;
  /** The test that shows it, and the absolute path of its file. */
  readonly test: string;
  readonly path: string;
}

/** What is known about a result. */
export interface Match {
  /** The places of the entries that it shows, each once. */
  readonly entries: readonly number[];
  /** Whether it failed, and in a way that is known. */
  readonly isAccepted: boolean;
}

/** Whether a finding says enough about its cause to be recognised outside its own test. */
export function isSpecific({ property, rule, facts, ignoring = [] }: FindingPattern): boolean {
  const id = findProperty(property)?.id;
  if (id === undefined || rule === '') return false;
  return levelOf(id, rule) !== 'harm' || facts.some((fact) => !ignoring.includes(fact));
}

/** All that a run has found: what it went on past, and what ended it. */
export function findingsOf({ tolerated = [], failure }: TestResult): readonly Finding[] {
  return failure?.finding === undefined ? tolerated : [...tolerated, failure.finding];
}

/** `path` is that of the test's file; a random run has none. */
export function matchOf(
  patterns: readonly KnownPattern[],
  result: TestResult,
  path?: string,
): Match {
  const entriesOf = (finding: Finding): number[] =>
    patterns
      .filter((one) => matchesFinding(one, finding))
      .filter((one) => isSpecific(one) || (one.path === path && one.test === result.test))
      .map(({ entry }) => entry);
  const last = result.failure?.finding;
  return {
    entries: [...new Set(findingsOf(result).flatMap(entriesOf))],
    isAccepted: last !== undefined && entriesOf(last).length > 0,
  };
}
