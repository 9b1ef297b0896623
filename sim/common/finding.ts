// What a failure is, apart from the nodes, numbers and words of one run. Known findings are matched by this.

import {
  differInFewWords,
  haveOneTemplate,
  isCommonplace,
  shareHalfTheirWords,
  templateOf,
} from './panic-message.ts';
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
  /** Its line there. Edits move it, so a list of known findings does not store it. */
  readonly line?: number;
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

/** The detail of a finding whose facts name only one of several mistakes that would explain it. */
export const AMBIGUOUS = 'several-mistakes-fit';

/** Whether the rule and all facts are the same, the finding has the pattern's details, and what must come first did. */
export function matchesFinding(pattern: FindingPattern, finding: Finding): boolean {
  if (pattern.property !== finding.property || pattern.rule !== finding.rule) return false;
  const covers = ({ facts }: Finding, other: Finding): boolean =>
    other.facts.every((fact) => facts.includes(fact) || pattern.ignoring?.includes(fact));
  const hasFacts = covers(pattern, finding) && covers(finding, pattern);
  return (
    (hasFacts ? !isPanicElsewhere(pattern, finding) : hasOtherValues(pattern, finding)) &&
    (pattern.details ?? []).every((detail) => finding.details?.includes(detail)) &&
    pattern.after.every((name) => finding.after.includes(name))
  );
}

/** Whether a finding is a crash with a message, which is its only fact. */
export function isPanic({ rule, facts }: Finding): boolean {
  return rule === 'crash' && facts.length === 1;
}

/**
 * Whether two panics with the same message come from different assertions. In different functions,
 * that holds only for a commonplace message, such as none, because a library's own error can
 * surface in several functions.
 */
function isPanicElsewhere(one: Finding, other: Finding): boolean {
  if (!isPanic(one) || one.facts[0] !== other.facts[0]) return false;
  return differ(one.site, other.site) ? isCommonplace(one.facts[0]) : differ(one.line, other.line);
}

/** Whether two panics with different messages come from one assertion. */
function hasOtherValues(one: Finding, other: Finding): boolean {
  if (!isPanic(one) || !isPanic(other)) return false;
  if (differ(one.site, other.site) || differ(one.line, other.line)) return false;
  const [[ours], [theirs]] = [one.facts, other.facts];
  const isOneLine = one.line !== undefined && one.line === other.line;
  return haveOneTemplate(ours, theirs) || (isOneLine && shareHalfTheirWords(ours, theirs));
}

/** Whether the scenario of a listed panic still ends in that, although its function may have moved or have another name. */
export function isOwnPanic(listed: Finding, found: Finding): boolean {
  if (!isPanic(listed) || !isPanic(found)) return false;
  const [[ours], [theirs]] = [listed.facts, found.facts];
  if (differ(listed.site, found.site)) return ours === theirs;
  return haveOneTemplate(ours, theirs) || differInFewWords(ours, theirs);
}

/** Whether both are known, and not the same. */
function differ<Part>(one: Part | undefined, other: Part | undefined): boolean {
  return one !== undefined && other !== undefined && one !== other;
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
 * The name of a bug that outlasts edits: the rule and its facts. The fact of a panic is its message, which can differ in
 * each run, so its function takes that place if it is known.
 */
export function bugKeyOf(finding: Finding): string {
  const { site } = finding;
  return findingName(site === undefined ? finding : { ...finding, facts: [`in ${site}`] });
}

/** The one definition of "the same bug" in one build of a library. Each assertion of a function is another. */
export function bugIdOf(finding: Finding): string {
  const { site, line, facts } = finding;
  if (site === undefined) return bugKeyOf(finding);
  return `${bugKeyOf(finding)}: ${line ?? templateOf(facts.join())}`;
}

/** The rule with its facts and details. */
export function detailedName(finding: Finding): string {
  return findingName({ ...finding, facts: [...finding.facts, ...(finding.details ?? [])] });
}
