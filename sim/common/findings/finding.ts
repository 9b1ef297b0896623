// What a failure is, apart from the nodes, numbers and words of one run. sim/same-bug/ compares findings.

import type { Violation } from './violation.ts';

/** How much a finding matters. An application would notice `harm`; a `rule` is a step of Raft's safety argument; an `expectation` is what a feature or a test promises. */
export type Level = 'harm' | 'rule' | 'expectation';

/** A finding is the same for all runs that fail in the same way. */
export interface Finding {
  /** The id of a property, or `statement` if a line of a test failed. */
  readonly property: string;
  /** Which rule of the property broke, or the text of the line. Empty if the check does not say. */
  readonly rule: string;
  /** The circumstances, sorted. */
  readonly facts: readonly string[];
  /** What else may have caused the failure, sorted. A known case names those that its defect needs. Signatures leave them out. */
  readonly details?: readonly string[];
  /** For a panic: the library's function in which it happened, if the adapter says so. */
  readonly site?: string;
  /** The panic's line. Edits move lines, so a list of known bugs stores none. */
  readonly line?: number;
  /** The known rules and expectations that broke earlier in the run, each as `ruleName` writes it. */
  readonly after: readonly string[];
}

/** The findings that count as one that is known. */
export interface FindingPattern extends Finding {
  /** Facts that make no difference. */
  readonly ignoring?: readonly string[];
  /** The place of the pattern's entry in a list of known findings. */
  readonly entry?: number;
  /** The version of the list, from 2 on. Then the rules in `after` count only if the same entry has accepted them. */
  readonly version?: 2;
}

/** The first time in a run that a known rule or expectation broke. The run went on. */
export interface Tolerated extends Finding {
  readonly tick: number;
  readonly message: string;
}

/** The part of a test's result that has its findings. */
export interface RunFindings {
  readonly tolerated?: readonly Finding[] | undefined;
  readonly failure?: { readonly finding?: Finding | undefined } | undefined;
}

/** All that a run has found: what it went on past, and what ended it. */
export function findingsOf({ tolerated = [], failure }: RunFindings): readonly Finding[] {
  return failure?.finding === undefined ? tolerated : [...tolerated, failure.finding];
}

/** The finding of a violation, in a run that has gone on past `earlier` ones. */
export function findingOf(
  {
    property,
    rule = '',
    facts = [],
    details = [],
  }: Pick<Finding, 'property'> & Pick<Violation, 'rule' | 'facts' | 'details'>,
  earlier: readonly Finding[],
): Finding {
  const sorted = (codes: readonly string[]): string[] => [...new Set(codes)].sort();
  const after = sorted(earlier.map(ruleName));
  return {
    property,
    rule,
    facts: sorted(facts),
    ...(details.length > 0 && { details: sorted(details) }),
    after,
  };
}

/** The detail of a finding whose facts name only one of several mistakes that would explain it. */
export const AMBIGUOUS = 'several-mistakes-fit';

/** Whether a finding is a crash with a message, which is its only fact. */
export function isPanic({ rule, facts }: Finding): boolean {
  return rule === 'crash' && facts.length === 1;
}

/** `durable-promises/vote-not-durable`. */
export function ruleName({ property, rule }: Finding): string {
  return rule === '' ? property : `${property}/${rule}`;
}

/** The rule with its facts, whatever came before. */
export function findingName(finding: Finding): string {
  const { facts } = finding;
  return `${ruleName(finding)}${facts.length === 0 ? '' : ` (${facts.join(', ')})`}`;
}

/** The rule with its facts and details. */
export function detailedName(finding: Finding): string {
  return findingName({ ...finding, facts: [...finding.facts, ...(finding.details ?? [])] });
}
