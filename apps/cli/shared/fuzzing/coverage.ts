// Whether a fuzz session reached every coverage point, fault and operation that it should have.

import { RANDOM_FAULTS, type RandomFault } from '../../../../dsl/index.ts';
import { canDoFault, isDrawnInEdition, isInFaultModel } from '../../../../fuzz/index.ts';
import {
  CORE,
  Coverage,
  NEWEST_EDITION,
  type SuggestedReport,
  asOfEdition,
  suggestNextReport,
  type RuleCounts,
  ruleCoverage,
  type RuleCoverage,
  rulesOff,
  type RuleWaiver,
  type SituationId,
  reachableCoveragePoints,
} from '../../../../sim/index.ts';
import { grouped } from '../../../../sim/view/index.ts';
import type { FuzzSession, FuzzTotals } from '../session/schemas.ts';
import { hasWaiverCounts } from '../session/totals.ts';

/** A fuzz session with at least this many runs must reach every coverage point and fault. */
const FULL_COVERAGE_RUNS_MIN = 1_000;

/** The coverage points, faults and operations that a fuzz session never reached. */
export interface MissingCoverage {
  readonly missing: readonly SituationId[];
  /** Faults and operations that were never carried out. */
  readonly missingFaults: readonly RandomFault[];
  /**
   * Why the missing coverage is acceptable, as a phrase such as "below 1,000 runs". Null if the
   * missing coverage fails the fuzz session.
   */
  readonly reason: string | null;
}

/** The coverage points that an implementation can reach, and the faults that it supports. */
export interface ReachableCoverage {
  readonly situations: readonly SituationId[];
  readonly faults: readonly RandomFault[];
  /** The rules that are off for this implementation. Absent in shards of 0.6.0. */
  readonly rulesOff?: RuleCounts['off'] | undefined;
  /** The adapter's waivers, if it has any. */
  readonly waivers?: readonly RuleWaiver[] | undefined;
  /**
   * The kind of node state that the adapter should report next, so that more rules can be checked.
   */
  readonly nextStep?: SuggestedReport | undefined;
}

export function reachableCoverageOf(
  about = CORE.about,
  edition = NEWEST_EDITION,
): ReachableCoverage {
  const nextStep = suggestNextReport(about);
  return {
    situations: reachableCoveragePoints(about),
    faults: RANDOM_FAULTS.filter(
      (fault) =>
        canDoFault(about, fault, edition) && isInFaultModel(asOfEdition(about, edition), fault),
    ),
    rulesOff: rulesOff(about),
    ...((about.waivers?.length ?? 0) > 0 && { waivers: about.waivers }),
    ...(nextStep && { nextStep }),
  };
}

/**
 * For each rule, whether it was checked, waived or off. Undefined if some runs were made by a
 * version of Whitewater that did not count waivers.
 */
export function ruleCoverageIn(
  totals: FuzzTotals,
  { rulesOff: off }: ReachableCoverage,
): readonly RuleCoverage[] | undefined {
  const { runs, skipped, waived = {}, gaps } = totals;
  if (off === undefined || !hasWaiverCounts(totals)) return undefined;
  return ruleCoverage({ runs: runs - skipped, off, waived, gaps });
}

/**
 * Finds the coverage points, faults and operations that a fuzz session has not reached. A session
 * must reach all that its implementation supports, provided that the session uses the profile
 * `everything`, has enough runs, and has no restricting option and no planted bug.
 */
export function missingCoverageIn(
  session: FuzzSession,
  totals: FuzzTotals,
  reach = reachableCoverageOf(),
): MissingCoverage {
  const { coverage, faults, runs } = totals;
  return {
    missing:
      coverage === null
        ? []
        : Coverage.fromJSON(coverage)
            .missing()
            .filter((id) => reach.situations.includes(id)),
    missingFaults: reach.faults.filter(
      (fault) => faults[fault] === undefined && isDrawnInEdition(session.edition, fault),
    ),
    reason: whyCoverageMayBeMissing(session, runs),
  };
}

/** Whether any coverage point, fault or operation was never reached. */
export function isCoverageMissing({ missing, missingFaults }: MissingCoverage): boolean {
  return missing.length + missingFaults.length > 0;
}

function whyCoverageMayBeMissing(
  { profile, overrides, bug }: FuzzSession,
  runs: number,
): string | null {
  const [option] = Object.keys(overrides);
  if (profile !== 'everything') return `with the profile ${profile}`;
  if (option !== undefined) return `with --${option}, which keeps runs from some of it`;
  if (bug !== null) return 'with a planted bug, which may keep runs from some of it';
  return runs < FULL_COVERAGE_RUNS_MIN ? `below ${grouped(FULL_COVERAGE_RUNS_MIN)} runs` : null;
}
