// Whose bug a neighbour of an entry's scenario shows. Such a run is further from the scenario than one with one more fault,
// and can meet any bug, listed or not. So a failure counts only if it is more like this entry than like any other.

import type { TestResult } from '../../../dsl/index.ts';
import { detailedName, type Finding, isPanic, matchesFinding } from '../../../sim/index.ts';
import type { Likeness } from '../failures/neighbours.ts';
import { attributionsIn, isAmbiguous } from './bearing.ts';
import { findingsOf, type KnownPattern } from './match.ts';

/** A violation of these leaves the nodes as they would be without it. */
const ONLY_READS: readonly string[] = ['confirmed-reads'];

/** `isEdit`: whether the run is an edited scenario of the entry, and not a random run. */
export function likenessOf(
  entry: number,
  patterns: readonly KnownPattern[],
  result: TestResult,
  isEdit: boolean,
): Likeness {
  const attributions = attributionsIn(patterns, result);
  if (isAmbiguous(entry, attributions)) return 'other-bug';
  for (const { finding, entries } of attributions) {
    const name = detailedName(finding);
    if (entries.length === 0)
      return isNearest(entry, patterns, finding)
        ? { doubt: `it fails by ${name}, which is unlisted and most like this bug` }
        : 'other-bug';
    if (entries.includes(entry)) {
      if (entries.length === 1)
        return isCommonStall(entry, patterns, finding)
          ? { doubt: `it fails by ${name}, and another entry lists a similar stall` }
          : 'shows';
      const hasDoubt = isEdit && hasNothingOwn(entry, patterns, finding);
      return hasDoubt
        ? { doubt: `it fails by ${name}, which another entry lists too` }
        : 'other-bug';
    }
    if (!ONLY_READS.includes(finding.property)) return 'other-bug';
  }
  return attributions.length === findingsOf(result).length ? 'silent' : 'other-bug';
}

/**
 * Whether a finding is a stall that shares a fact with a stall of another entry. The facts of a
 * stall are only symptoms, so a bug that is listed with some of them can cause them all.
 */
function isCommonStall(
  entry: number,
  patterns: readonly KnownPattern[],
  finding: Finding,
): boolean {
  const isAlike = (one: KnownPattern): boolean =>
    one.property === finding.property && one.facts.some((fact) => finding.facts.includes(fact));
  return (
    finding.property === 'convergence' &&
    patterns.some((one) => one.entry !== entry && isAlike(one))
  );
}

/** Whether other entries have the very cases that accept a finding. No run could then count against this entry alone. */
function hasNothingOwn(
  entry: number,
  patterns: readonly KnownPattern[],
  finding: Finding,
): boolean {
  const fitting = patterns.filter((one) => matchesFinding(one, finding));
  const keyOf = ({ details = [], after }: KnownPattern): string => [...details, ...after].join();
  const others = fitting.filter((one) => one.entry !== entry).map(keyOf);
  return fitting.every((one) => one.entry !== entry || others.includes(keyOf(one)));
}

/** Whether a case of this entry differs less from a finding than any case of another. */
function isNearest(entry: number, patterns: readonly KnownPattern[], finding: Finding): boolean {
  const least = (isOwn: boolean): number =>
    Math.min(
      ...patterns
        .filter((one) => (one.entry === entry) === isOwn)
        .map((one) => distance(one, finding)),
    );
  return least(true) < least(false);
}

/** The rule, facts and circumstances that a case would have to change. Infinite if they have too little in common. */
function distance(one: KnownPattern, finding: Finding): number {
  if (one.property !== finding.property) return Infinity;
  if (isPanic(finding)) {
    const isAlike = one.facts[0] === finding.facts[0] || (one.site ?? null) === finding.site;
    if (!isAlike) return Infinity;
  }
  const lacking = (wanted: readonly string[], had: readonly string[] = []): number =>
    wanted.filter((name) => !had.includes(name) && one.ignoring?.includes(name) !== true).length;
  const sharesFact = one.facts.some((fact) => finding.facts.includes(fact));
  if (one.rule !== finding.rule && !sharesFact) return Infinity;
  return (
    Number(one.rule !== finding.rule) +
    lacking(one.facts, finding.facts) +
    lacking(finding.facts, one.facts) +
    lacking(one.details ?? [], finding.details) +
    lacking(one.after, finding.after)
  );
}
