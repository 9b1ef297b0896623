// Which failures are one bug, and which run stands for it.

import type { TestResult, Verdict } from '../../../dsl/index.ts';
import {
  bugIdOf,
  bugKeyOf,
  type EvidenceKind,
  type Finding,
  type Level,
} from '../../../sim/index.ts';
import { signatureIn } from './signature.ts';

/** What is kept of a failure without its run. */
export interface Symptom {
  readonly verdict: Verdict;
  readonly level?: Level | undefined;
  readonly evidence?: EvidenceKind | undefined;
  /** Absent if no rule broke: the adapter did not answer, or the run did not come back. */
  readonly finding?: Finding | undefined;
  readonly signature: string;
}

/** The runs that show one bug. */
export interface Group<Run> {
  readonly runs: number;
  /** The one with the lowest index. */
  readonly first: Run;
  readonly smallest: Run;
}

/** `session` is the fuzz session whose list of known bugs decides the signature. */
export function symptomOf(result: TestResult, session: { readonly known?: string } = {}): Symptom {
  const { level, evidence, finding } = result.failure ?? {};
  const signature = signatureIn(session, result);
  return { verdict: result.verdict, level, evidence, finding, signature };
}

/** The same for all failures of one bug, and only for those. */
export function idOf({ finding, signature }: Symptom): string {
  return finding === undefined ? signature : bugIdOf(finding);
}

/** What files and reports call a bug. It outlasts edits of the library, so the panics of one function share it. */
export function keyOf({ finding, signature }: Symptom): string {
  return finding === undefined ? signature : bugKeyOf(finding);
}

/**
 * Joins the groups that have one name, in the order of their first runs. The result does not depend on the order of the
 * groups, so it is the same on one thread and on many.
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
