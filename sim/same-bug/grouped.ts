// Which failures are grouped: those whose symptoms have the same `idOf`.

import {
  type Finding,
  findingName,
  type Level,
  type RunFindings,
} from '../common/findings/finding.ts';
import { templateOf } from '../common/findings/panic-message.ts';
import { findProperty } from '../common/findings/properties.ts';
import type { EvidenceKind } from '../common/findings/strictness.ts';
import { inFormerWords } from './former-words.ts';
import { isSpecific } from './same-finding.ts';

/** The parts of a test's result that say which bug the test shows. */
export interface RunOutcome extends RunFindings {
  readonly verdict: string;
  readonly failure?: Failed | undefined;
}

interface Failed extends Pick<Symptom, 'level' | 'evidence' | 'finding'> {
  readonly message: string;
  readonly property?: { readonly name: string } | undefined;
}

/** What is kept of a failure without its run. */
export interface Symptom {
  readonly verdict: string;
  readonly level?: Level | undefined;
  readonly evidence?: EvidenceKind | undefined;
  /** Absent if no rule broke: the adapter did not answer, or the run did not come back. */
  readonly finding?: Finding | undefined;
  readonly signature: string;
}

/** The runs that show one bug. */
export interface Group<Run> {
  readonly runs: number;
  /** The run with the lowest index. */
  readonly first: Run;
  readonly smallest: Run;
}

/** In a session with a list of known bugs, signatures differ as the list's cases do, so that each group is one case. */
export function symptomOf(result: RunOutcome, session: { readonly known?: string } = {}): Symptom {
  const { verdict, failure } = result;
  const { level, evidence, finding, message = verdict } = failure ?? {};
  const isCase = session.known !== undefined && finding !== undefined && isSpecific(finding);
  const signature = isCase ? findingName(finding) : signatureOf(brokenBy(result), message);
  return { verdict, level, evidence, finding, signature };
}

/** Id of the property that broke; the verdict when none did. */
export function brokenBy({ failure, verdict }: RunOutcome): string {
  const property = failure?.property;
  return property === undefined ? verdict : (findProperty(property.name)?.id ?? 'assertion');
}

/** The id that all failures of one bug share, and no other failure has. */
export function idOf({ finding, signature }: Symptom): string {
  return finding === undefined ? signature : bugIdOf(finding);
}

/** What files and reports call a bug. The panics of one function share a key. */
export function keyOf({ finding, signature }: Symptom): string {
  return finding === undefined ? signature : bugKeyOf(finding);
}

/**
 * The name of a bug that outlasts edits: the rule and its facts. The fact of a panic is its message, which can differ in
 * each run, so the panic's function replaces the message where the function is known.
 */
export function bugKeyOf(finding: Finding): string {
  const { site } = finding;
  return findingName(site === undefined ? finding : { ...finding, facts: [`in ${site}`] });
}

/** The identity of a bug in one build of a library. Each assertion of a function is another bug. */
export function bugIdOf(finding: Finding): string {
  const { site, line, facts } = finding;
  if (site === undefined) return bugKeyOf(finding);
  return `${bugKeyOf(finding)}: ${line ?? templateOf(facts.join())}`;
}

/** A failure's message without its nodes, clients, values and numbers. Sessions before edition 0.8 are grouped by this text. */
export function signatureOf(property: string, message: string): string {
  const words = inFormerWords(message)
    // The check of an isolated quorum finds the same bugs as the random run before it.
    .replace(/^when [^,]*(?:, [^,]*)* recovers? alone, /, '')
    .replace(/\{[\d ]*\}(?: to \{[\d ]*\})?(?: with learners? \d+(?:(?:, | and | )\d+)*)?/g, '{N}')
    .replace(/"[^"]*"|\bv\d+x?\b|\bnil\b/g, 'VALUE')
    .replace(/\b([nc])\d+(?:(?:, | and )\1\d+)*/g, '$1N')
    .replace(/\d+(?:,\d{3})*/g, 'N');
  return `${property}: ${words}`;
}

/**
 * Joins the groups that have one name, in the order of their first runs. The result does not depend on the order of the
 * groups, so the result is the same on one thread and on many.
 */
export function joinedGroups<One extends Group<{ readonly index: number }>>(
  groups: readonly One[],
  nameOf: (group: One) => string,
  sizeOf: (run: One['smallest']) => number,
): One[] {
  const isSmaller = (one: One['smallest'], other: One['smallest']): boolean =>
    (sizeOf(one) - sizeOf(other) || one.index - other.index) < 0;
  const joined = new Map<string, One>();
  for (const group of groups.toSorted((one, other) => one.first.index - other.first.index)) {
    const earlier = joined.get(nameOf(group)) ?? { ...group, runs: 0 };
    const { smallest } = isSmaller(group.smallest, earlier.smallest) ? group : earlier;
    joined.set(nameOf(group), { ...earlier, runs: earlier.runs + group.runs, smallest });
  }
  return [...joined.values()];
}
