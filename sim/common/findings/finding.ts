// A finding identifies a failure without the nodes, numbers and wording of one run. sim/same-bug/ compares
// findings.

import type { Violation } from './violation.ts';

/**
 * The severity of a finding. `harm` is a user-visible failure, `rule` is a violated invariant of Raft's safety
 * argument, and `expectation` is an unmet promise of a feature or a test.
 */
export type Level = 'harm' | 'rule' | 'expectation';

/**
 * The identity of a failure. All runs that fail in the same way must give the same finding, so its codes name
 * no nodes, indexes or ticks, and its lists are sorted. Lists of known bugs store these codes, so they never
 * change.
 */
export interface Finding {
  /** The id of a property, `statement` if a line of a test failed, or `service` for a bug of a service. */
  readonly property: string;
  /** Which rule of the property broke, or the text of the line. Empty if the check does not say. */
  readonly rule: string;
  /** Sorted codes for the circumstances that tell causes apart, such as `told-to-campaign`. */
  readonly facts: readonly string[];
  /**
   * Sorted codes for further circumstances that may have caused the failure. A known bug can require some of
   * them. Unlike `facts`, they are not part of the signature.
   */
  readonly details?: readonly string[];
  /** For a panic: the library's function in which it happened, if the adapter says so. */
  readonly site?: string;
  /** The panic's line. Edits move lines, so a list of known bugs stores none. */
  readonly line?: number;
  /** The known bugs that showed earlier in the run, each as its `ruleName`. */
  readonly after: readonly string[];
}

/** The `property` of a bug in the user's service. */
export const SERVICE_PROPERTY = 'service';

/** A pattern that matches the findings of a known bug. */
export interface FindingPattern extends Finding {
  /** Facts that are ignored when a finding is matched against the pattern. */
  readonly ignoring?: readonly string[];
  /** The index of the pattern's entry in its list of known bugs. */
  readonly entry?: number;
  /**
   * The list's format version; absent for version 1. From version 2 on, a rule in `after` matches only if the
   * same entry accepted that earlier violation.
   */
  readonly version?: 2;
}

/** The first occurrence in a run of a violation that the list of known bugs accepts. The run continued. */
export interface Tolerated extends Finding {
  readonly tick: number;
  readonly message: string;
}

/** The part of a test's result that has its findings. */
export interface RunFindings {
  readonly tolerated?: readonly Finding[] | undefined;
  readonly failure?: { readonly finding?: Finding | undefined } | undefined;
}

/** All findings of a run: the accepted known bugs, then the failure that ended the run. */
export function findingsOf({ tolerated = [], failure }: RunFindings): readonly Finding[] {
  return failure?.finding === undefined ? tolerated : [...tolerated, failure.finding];
}

/** Builds the finding for a violation. `earlier` has the known bugs that the run has already met. */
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

/** The code in `details` that says: several bugs could explain this finding, and its facts name only one. */
export const AMBIGUOUS_CAUSE_DETAIL = 'several-mistakes-fit';

/** Whether a finding is a crash with a message, which is its only fact. */
export function isPanic({ rule, facts }: Finding): boolean {
  return rule === 'crash' && facts.length === 1;
}

/** The finding's property and rule, such as `durable-promises/vote-not-durable`. */
export function ruleName({ property, rule }: Finding): string {
  return rule === '' ? property : `${property}/${rule}`;
}

/** Formats a finding as `property/rule (fact, fact)`, without the violations that preceded it. */
export function findingName(finding: Finding): string {
  const { facts } = finding;
  return `${ruleName(finding)}${facts.length === 0 ? '' : ` (${facts.join(', ')})`}`;
}

/** Like `findingName`, but also lists the finding's details. */
export function findingNameWithDetails(finding: Finding): string {
  return findingName({ ...finding, facts: [...finding.facts, ...(finding.details ?? [])] });
}
