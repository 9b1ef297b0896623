// The totals of runs, and how they are added up. The sum does not depend on how the runs were
// grouped, so a fuzz session has the same result on one thread and on many.

import { RANDOM_FAULTS, sumActivity } from '../../../../dsl/index.ts';
import {
  Coverage,
  type CoverageData,
  foldText,
  bugIdOfSymptom,
  grouped,
  isTimeout,
  mergeGroupsByName,
  sumServiceTallies,
} from '../../../../sim/index.ts';
import { distinctInexactPanics } from '../../../bugs/known/inexact.ts';
import { mergeSignatureTallies } from '../../../bugs/known/rates.ts';
import { mergeNotCheckedCounts, sumWaiverCounts } from '../report/account.ts';
import { mergeWarningsByRule } from '../report/warnings.ts';
import type { Bug, FailedRun, FuzzTotals } from './schemas.ts';

/** The most run indexes that are kept for a bug. */
const RUN_INDEXES_PER_BUG_MAX = 20;

export const NO_ACTIVITY = { faults: 0, acknowledgedWrites: 0 };

export const EMPTY_TOTALS: FuzzTotals = {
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

/**
 * One run's contribution to the hash of all runs. The run's index is hashed too, so that two runs
 * cannot swap their hashes unnoticed.
 */
export function digestOfRun(index: number, hash: string): FuzzTotals['digest'] {
  const text = `${index} ${hash}`;
  return [foldText(0x243f6a88, text) >>> 0, foldText(0x13198a2e, text) >>> 0];
}

/** The hash of all runs together, as 16 hexadecimal digits. */
export function sessionHashText({ digest }: FuzzTotals): string {
  return digest.map((half) => half.toString(16).padStart(8, '0')).join('');
}

/** How many runs passed without any violation, known or not. */
export function passedRunCount({ runs, failed, skipped, accepted, continued }: FuzzTotals): number {
  return runs - failed - skipped - accepted - continued;
}

/** Whether the totals have waiver counts for all their runs. Versions before 0.7.0 counted none. */
export function hasWaiverCounts({ runs, waived }: FuzzTotals): boolean {
  return runs === 0 || waived !== undefined;
}

/** Makes a `Bug`, a group of failed runs, that holds only this run. */
export function bugFromFailedRun(run: FailedRun): Bug {
  return { signature: run.signature, key: bugIdOfSymptom(run), runs: 1, first: run, smallest: run };
}

/** The key by which a bug's runs are grouped. The stored sessions of editions before 0.8 have none. */
export function groupKeyOfBug({ key, first }: Pick<Bug, 'key' | 'first'>): string {
  return key ?? bugIdOfSymptom(first);
}

/** Adds up the totals of two groups of runs. */
export function sumTotals(one: FuzzTotals, other: FuzzTotals): FuzzTotals {
  const [a, b] = one.digest;
  const [c, d] = other.digest;
  const seen = { ...one.seen };
  for (const [entry, runs] of Object.entries(other.seen)) seen[entry] = (seen[entry] ?? 0) + runs;
  const warnings = mergeWarningsByRule([...(one.warnings ?? []), ...(other.warnings ?? [])]);
  return {
    runs: one.runs + other.runs,
    ticks: one.ticks + other.ticks,
    failed: one.failed + other.failed,
    skipped: one.skipped + other.skipped,
    accepted: one.accepted + other.accepted,
    continued: one.continued + other.continued,
    ...([one, other].every(({ runs, activity }) => runs === 0 || activity) &&
      one.runs + other.runs > 0 && {
        activity: sumActivity(one.activity ?? NO_ACTIVITY, other.activity),
      }),
    ...((one.service ?? other.service) && {
      service: sumServiceTallies(one.service, other.service),
    }),
    ...((one.appliedWrite ?? other.appliedWrite) && { appliedWrite: true }),
    ...((one.moments ?? other.moments) !== undefined && {
      moments: (one.moments ?? 0) + (other.moments ?? 0),
    }),
    seen,
    ...((one.inexact ?? other.inexact) && {
      inexact: distinctInexactPanics([...(one.inexact ?? []), ...(other.inexact ?? [])]),
    }),
    ...([one, other].every(({ runs, signatures }) => runs === 0 || signatures) &&
      (one.signatures ?? other.signatures) && {
        signatures: mergeSignatureTallies(one.signatures ?? {}, other.signatures ?? {}),
      }),
    gaps: mergeNotCheckedCounts(one.gaps, other.gaps),
    ...([one, other].every(hasWaiverCounts) && {
      waived: sumWaiverCounts(one.waived ?? {}, other.waived ?? {}),
    }),
    ...(warnings.length > 0 && { warnings }),
    digest: [(a + c) >>> 0, (b + d) >>> 0],
    bugs: mergeDuplicateBugs([...one.bugs, ...other.bugs]),
    coverage: mergeCoverageData(one.coverage, other.coverage),
    ...([one, other].every(({ runs, firstReached }) => runs === 0 || firstReached) && {
      firstReached: earliestRunPerCoveragePoint(one.firstReached, other.firstReached),
    }),
    faults: sumFaultCounts(one.faults, other.faults),
  };
}

function mergeDuplicateBugs(bugs: readonly Bug[]): Bug[] {
  const indexes = new Map<string, number[]>();
  for (const bug of bugs)
    indexes.set(groupKeyOfBug(bug), [
      ...(indexes.get(groupKeyOfBug(bug)) ?? []),
      ...runIndexesOfBug(bug),
    ]);
  return mergeGroupsByName(bugs, groupKeyOfBug, (run) => run.statements).map((bug) =>
    bug.runs === 1
      ? bug
      : { ...bug, indexes: lowestRunIndexes(indexes.get(groupKeyOfBug(bug)) ?? []) },
  );
}

/** The indexes of a bug's runs. For a bug with many runs, only the lowest indexes are kept. */
export function runIndexesOfBug({ indexes, first, smallest }: Bug): readonly number[] {
  return indexes ?? lowestRunIndexes([first.index, smallest.index]);
}

export function lowestRunIndexes(indexes: readonly number[]): number[] {
  return [...new Set(indexes)].sort((one, other) => one - other).slice(0, RUN_INDEXES_PER_BUG_MAX);
}

/**
 * Adds up two sets of fault counts. The keys follow the order of `RANDOM_FAULTS`, so that a report
 * does not depend on the order in which ranges of runs were added.
 */
function sumFaultCounts(
  one: FuzzTotals['faults'],
  other: FuzzTotals['faults'],
): FuzzTotals['faults'] {
  const sum: Record<string, number> = {};
  for (const fault of RANDOM_FAULTS) {
    const runs = (one[fault] ?? 0) + (other[fault] ?? 0);
    if (runs > 0) sum[fault] = runs;
  }
  return sum;
}

/**
 * Merges two records of the first run that reached each coverage point, keeping the earlier run.
 */
function earliestRunPerCoveragePoint(
  one: FuzzTotals['firstReached'] = {},
  other: FuzzTotals['firstReached'] = {},
): Record<string, number> {
  const first = { ...one };
  for (const [point, run] of Object.entries(other))
    first[point] = Math.min(first[point] ?? run, run);
  return first;
}

function mergeCoverageData(
  one: CoverageData | null,
  other: CoverageData | null,
): CoverageData | null {
  if (one === null || other === null) return one ?? other;
  const sum = Coverage.fromJSON(one);
  sum.merge(Coverage.fromJSON(other));
  return sum.toJSON();
}

/** How many runs failed because the adapter timed out. They do not count as bugs. */
export function timedOutRunCount({ bugs }: FuzzTotals): number {
  return bugs.reduce((sum, { first, runs }) => sum + (isTimeout(first) ? runs : 0), 0);
}

export function timedOutText(runs: number): string {
  return `${grouped(runs)} without a result because the adapter timed out`;
}
