// Groups failures by bug: two failures belong together if `bugIdOfSymptom` gives the same id for their symptoms.

import {
  type Finding,
  findingName,
  type Level,
  type RunFindings,
  SERVICE_PROPERTY,
} from '../common/findings/finding.ts';
import { panicTemplateOf } from '../common/findings/panic-message.ts';
import { findProperty, OWN_INVARIANT_SOURCE } from '../common/findings/properties.ts';
import type { EvidenceKind } from '../common/findings/strictness.ts';
import { inFormerWords } from './former-words.ts';
import { isRecognizableInAnyTest } from './same-finding.ts';

/** The parts of a test's result that say which bug the test shows. */
export interface RunOutcome extends RunFindings {
  readonly verdict: string;
  readonly failure?: FailureSummary | undefined;
}

interface FailureSummary extends Pick<Symptom, 'level' | 'evidence' | 'finding'> {
  readonly message: string;
  readonly property?: { readonly name: string; readonly source?: string } | undefined;
}

/** The summary of a failure that is kept for grouping after its run is discarded. */
export interface Symptom {
  readonly verdict: string;
  readonly level?: Level | undefined;
  readonly evidence?: EvidenceKind | undefined;
  /** Absent if no rule was violated, as when the adapter did not answer or the run never finished. */
  readonly finding?: Finding | undefined;
  readonly signature: string;
}

/** The runs that show one bug. */
export interface RunsOfOneBug<Run> {
  readonly runs: number;
  /** The run with the lowest index. */
  readonly first: Run;
  readonly smallest: Run;
}

/**
 * Summarizes a failed run. In a fuzz session with a list of known bugs, the signature is the finding's rule and
 * facts, so that each group of failures corresponds to one case of such a list.
 */
export function symptomOf(result: RunOutcome, session: { readonly known?: string } = {}): Symptom {
  const { verdict, failure } = result;
  const { level, evidence, finding, message = verdict } = failure ?? {};
  const isCase =
    session.known !== undefined && finding !== undefined && isRecognizableInAnyTest(finding);
  const signature = isOwnInvariant(failure)
    ? `invariant: ${failure?.property?.name ?? ''}`
    : finding !== undefined && (isCase || finding.property === SERVICE_PROPERTY)
      ? bugNameOf(finding)
      : signatureOf(violatedPropertyOrVerdict(result), message);
  return { verdict, level, evidence, finding, signature };
}

function bugNameOf(finding: Finding): string {
  return finding.property === SERVICE_PROPERTY ? bugKeyOf(finding) : findingName(finding);
}

/** The id of the property that the run violated, or else the run's verdict. */
export function violatedPropertyOrVerdict({ failure, verdict }: RunOutcome): string {
  const property = failure?.property;
  if (isOwnInvariant(failure)) return 'invariant';
  if (failure?.finding?.property === SERVICE_PROPERTY) return SERVICE_PROPERTY;
  return property === undefined ? verdict : (findProperty(property.name)?.id ?? 'assertion');
}

/** The sentence of a user's invariant may differ in each run, so its name stands for the bug. */
function isOwnInvariant(failure: FailureSummary | undefined): boolean {
  return failure?.property?.source === OWN_INVARIANT_SOURCE;
}

/** The id that all failures of one bug share, and no other failure has. */
export function bugIdOfSymptom({ finding, signature }: Symptom): string {
  return finding === undefined ? signature : bugIdOf(finding);
}

/** The name of a bug in files and reports. Unlike with `bugIdOfSymptom`, all panics in one function share a key. */
export function bugKeyOfSymptom({ finding, signature }: Symptom): string {
  return finding === undefined ? signature : bugKeyOf(finding);
}

/**
 * A name for a bug that survives edits of the library: the rule and its facts. A panic's message can differ in
 * each run, so the name has the panic's function instead, if that is known.
 */
export function bugKeyOf(finding: Finding): string {
  const { site } = finding;
  return findingName(site === undefined ? finding : { ...finding, facts: [`in ${site}`] });
}

/** The identity of a bug in one build of a library. Each assertion of a function is another bug. */
export function bugIdOf(finding: Finding): string {
  const { site, line, facts } = finding;
  if (site === undefined) return bugKeyOf(finding);
  return `${bugKeyOf(finding)}: ${line ?? panicTemplateOf(facts.join())}`;
}

/** A failure's message without its nodes, clients, values and numbers. */
export function signatureOf(property: string, message: string): string {
  const words = inFormerWords(message)
    // Drop the prefix "when … recover alone", since that check finds the same bugs as the random run before it.
    .replace(/^when [^,]*(?:, [^,]*)* recovers? alone, /, '')
    .replace(/\{[\d ]*\}(?: to \{[\d ]*\})?(?: with learners? \d+(?:(?:, | and | )\d+)*)?/g, '{N}')
    .replace(/"[^"]*"|\bv\d+x?\b|\bnil\b/g, 'VALUE')
    .replace(/\b([nc])\d+(?:(?:, | and )\1\d+)*/g, '$1N')
    .replace(/\d+(?:,\d{3})*/g, 'N');
  return `${property}: ${words}`;
}

/**
 * Merges the groups with the same name, and sorts them by their first run. The order of the input does not
 * matter, so the result is the same with any number of threads.
 */
export function mergeGroupsByName<One extends RunsOfOneBug<{ readonly index: number }>>(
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

/** Whether the adapter exceeded a limit in wall time, which shows no bug of the Raft. */
export function isTimeout({ verdict, finding }: Pick<Symptom, 'verdict' | 'finding'>): boolean {
  return verdict === 'stalled' && finding === undefined;
}
