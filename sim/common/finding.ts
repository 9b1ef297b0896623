// What a failure is, apart from the nodes, numbers and words of one run. Known findings are matched by this.

import type { Violation } from './violation.ts';

/** How much a finding matters. An application would notice `harm`; a `rule` is a step of Raft's safety argument; an `expectation` is what a feature or a test promises. */
export type Level = 'harm' | 'rule' | 'expectation';

/** The same for all runs that fail in the same way. */
export interface Finding {
  /** The id of a property, or `statement` if a line of a test failed. */
  readonly property: string;
  /** Which rule of the property broke, or the text of the line. Empty if the check does not say. */
  readonly rule: string;
  /** The circumstances, sorted. */
  readonly facts: readonly string[];
  /** What else may have caused it, sorted. A known case names those that its defect needs. Signatures leave them out. */
  readonly details?: readonly string[];
  /** For a panic: the library's function in which it happened, if the adapter says so. */
  readonly site?: string;
  /** The known rules and expectations that broke earlier in the run, each as `ruleName` writes it. */
  readonly after: readonly string[];
}

/** The findings that count as one that is known. */
export interface FindingPattern extends Finding {
  /** Facts that make no difference. */
  readonly ignoring?: readonly string[];
  /** The place of its entry in a list of known findings. */
  readonly entry?: number;
  /** That of the list, from 2 on. Then the rules in `after` count only if the same entry has accepted them. */
  readonly version?: 2;
}

/** The first time in a run that a known rule or expectation broke. The run went on. */
export interface Tolerated extends Finding {
  readonly tick: number;
  readonly message: string;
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

/** Whether the rule and all facts are the same, the finding has the pattern's details, and what must come first did. */
export function matchesFinding(pattern: FindingPattern, finding: Finding): boolean {
  if (pattern.property !== finding.property || pattern.rule !== finding.rule) return false;
  const covers = ({ facts }: Finding, other: Finding): boolean =>
    other.facts.every((fact) => facts.includes(fact) || pattern.ignoring?.includes(fact));
  return (
    ((covers(pattern, finding) && covers(finding, pattern)) || isSamePanic(pattern, finding)) &&
    (pattern.details ?? []).every((detail) => finding.details?.includes(detail)) &&
    pattern.after.every((name) => finding.after.includes(name))
  );
}

/** A panic's message can have random words. One function can also have several panics, so half of the words must stay. */
function isSamePanic(one: Finding, other: Finding): boolean {
  if (one.site === undefined || one.site !== other.site) return false;
  const [ours, theirs] = [one, other].map(({ facts }) => facts.join(' ').split(' '));
  const changed = ours.filter((word) => !theirs.includes(word)).length;
  return changed <= Math.max(1, ours.length / 2);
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

/**
 * The one definition of "the same bug": the rule and its facts. The fact of a panic is its message, which can differ in
 * each run, so its function takes that place if it is known.
 */
export function bugKeyOf(finding: Finding): string {
  const { site } = finding;
  return findingName(site === undefined ? finding : { ...finding, facts: [`in ${site}`] });
}

/** The rule with its facts and details. */
export function detailedName(finding: Finding): string {
  return findingName({ ...finding, facts: [...finding.facts, ...(finding.details ?? [])] });
}

/** What an implementation said as it crashed, as a fact: the first line, without numbers and addresses. */
export function crashFacts(said: string): string[] {
  const [line] = said.trim().split('\n', 1);
  const words = line
    .slice(0, 1_000)
    .replace(/\b0x[\da-f]+\b|\b(?=[a-f]*\d)[\da-f]+\b|\d+/gi, 'N')
    .replace(/\bN(?:,? N\b)+/g, 'N');
  return words === '' ? [] : [words.slice(0, 200).trim()];
}
