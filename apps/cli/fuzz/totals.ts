// What runs come to, and how that adds up. Adding does not depend on how the runs were grouped, so a fuzz session has the
// same result on one thread and on many.

import { RANDOM_FAULTS, type RandomFault, type Verdict } from '../../../dsl/index.ts';
import {
  Coverage,
  type CoverageData,
  type Finding,
  foldText,
  type Level,
} from '../../../sim/index.ts';
import { type CountedGap, joinedGaps } from '../report/account.ts';

/** A run that failed. */
export interface FailedRun {
  readonly index: number;
  readonly ticket: string;
  readonly verdict: Verdict;
  /** Id of the property that was violated, or the verdict when none was. */
  readonly property: string;
  /** See `Failure`. Absent in progress that version 0.5.0 saved. */
  readonly level?: Level | undefined;
  readonly finding?: Finding | undefined;
  /** What went wrong, in one sentence. */
  readonly message: string;
  /** The same for runs that fail by the same bug. */
  readonly signature: string;
  readonly ticks: number;
  readonly hash: string;
  /** Statements of its plan. */
  readonly statements: number;
  /** Everything it did, as a scenario; null when its thread died. */
  readonly plan: string | null;
}

/** Runs that fail by what looks like one bug. */
export interface Bug {
  readonly signature: string;
  readonly runs: number;
  /** The one with the lowest index, without its plan. */
  readonly first: FailedRun;
  /** The one with the shortest plan. */
  readonly smallest: FailedRun;
}

/** What some runs came to. Plain data. */
export interface Totals {
  readonly runs: number;
  readonly ticks: number;
  readonly failed: number;
  /** Runs that the implementation cannot make. */
  readonly skipped: number;
  /** Runs that ended with a known finding. They are not among those that failed. */
  readonly accepted: number;
  /** Runs that broke a known rule or expectation, and then passed. They did not hold. */
  readonly continued: number;
  /** By entry of the known findings: the runs that showed it. */
  readonly seen: Readonly<Record<string, number>>;
  readonly gaps: readonly CountedGap[];
  /** A hash over the hashes of all runs. */
  readonly digest: readonly [number, number];
  readonly bugs: readonly Bug[];
  /** Null unless it is counted. */
  readonly coverage: CoverageData | null;
  /** In how many runs each fault and operation was carried out. */
  readonly faults: Readonly<Partial<Record<RandomFault, number>>>;
}

export const NOTHING: Totals = {
  runs: 0,
  ticks: 0,
  failed: 0,
  skipped: 0,
  accepted: 0,
  continued: 0,
  seen: {},
  gaps: [],
  digest: [0, 0],
  bugs: [],
  coverage: null,
  faults: {},
};

/** What one run adds to the digest. Its index counts, so that two runs cannot swap their hashes unnoticed. */
export function digestOf(index: number, hash: string): Totals['digest'] {
  const text = `${index} ${hash}`;
  return [foldText(0x243f6a88, text) >>> 0, foldText(0x13198a2e, text) >>> 0];
}

/** The hash of all runs together, as 16 hexadecimal digits. */
export function hashText({ digest }: Totals): string {
  return digest.map((half) => half.toString(16).padStart(8, '0')).join('');
}

/** Runs that were made, and broke nothing. */
export function heldIn({ runs, failed, skipped, accepted, continued }: Totals): number {
  return runs - failed - skipped - accepted - continued;
}

/** The totals of two groups of runs. */
export function sumOf(one: Totals, other: Totals): Totals {
  const [a, b] = one.digest;
  const [c, d] = other.digest;
  const faults = RANDOM_FAULTS.map((fault) => {
    return [fault, (one.faults[fault] ?? 0) + (other.faults[fault] ?? 0)] as const;
  });
  const seen = { ...one.seen };
  for (const [entry, runs] of Object.entries(other.seen)) seen[entry] = (seen[entry] ?? 0) + runs;
  return {
    runs: one.runs + other.runs,
    ticks: one.ticks + other.ticks,
    failed: one.failed + other.failed,
    skipped: one.skipped + other.skipped,
    accepted: one.accepted + other.accepted,
    continued: one.continued + other.continued,
    seen,
    gaps: joinedGaps(one.gaps, other.gaps),
    digest: [(a + c) >>> 0, (b + d) >>> 0],
    bugs: joinedBugs([...one.bugs, ...other.bugs]),
    coverage: joinedCoverage(one.coverage, other.coverage),
    faults: Object.fromEntries(faults.filter(([, runs]) => runs > 0)),
  };
}

/** Each signature once, in the order of the runs that showed it first. */
function joinedBugs(bugs: readonly Bug[]): Bug[] {
  const joined = new Map<string, Bug>();
  for (const bug of bugs) {
    const { signature, runs } = bug;
    const other = joined.get(signature) ?? { ...bug, runs: 0 };
    joined.set(signature, {
      signature,
      runs: other.runs + runs,
      first: bug.first.index < other.first.index ? bug.first : other.first,
      smallest: isSmaller(bug.smallest, other.smallest) ? bug.smallest : other.smallest,
    });
  }
  return [...joined.values()].sort((a, b) => a.first.index - b.first.index);
}

/** The shorter plan, then the earlier run. */
function isSmaller(one: FailedRun, other: FailedRun): boolean {
  if (one.statements !== other.statements) return one.statements < other.statements;
  return one.index < other.index;
}

function joinedCoverage(one: CoverageData | null, other: CoverageData | null): CoverageData | null {
  if (one === null || other === null) return one ?? other;
  const sum = Coverage.fromJSON(one);
  sum.merge(Coverage.fromJSON(other));
  return sum.toJSON();
}
