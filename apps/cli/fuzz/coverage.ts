// Whether a fuzz session came across everything it should have.

import { RANDOM_FAULTS, type RandomFault } from '../../../dsl/index.ts';
import { canDoFault, isDrawnInEdition, isInFaultModel } from '../../../fuzz/index.ts';
import {
  CORE,
  Coverage,
  EDITIONS,
  NEWEST_EDITION,
  type SuggestedReport,
  suggestNextReport,
  type RuleCounts,
  ruleCoverage,
  type RuleCoverage,
  rulesOff,
  type RuleWaiver,
  type SituationId,
  reachableCoveragePoints,
} from '../../../sim/index.ts';
import { grouped } from '../../../sim/view/index.ts';
import type { FuzzSession, Totals } from './schemas.ts';
import { countsWaivers } from './totals.ts';

/** Runs from which on a fuzz session must have seen everything. */
const COVERAGE_RUNS_MIN = 1_000;

/** What a fuzz session did not come across. */
export interface MissingCoverage {
  readonly missing: readonly SituationId[];
  /** Faults and operations that were never carried out. */
  readonly missingFaults: readonly RandomFault[];
  /** Why that is no failure, to be read after "not a failure"; null when it is one. */
  readonly reason: string | null;
}

/** What an implementation can show and do. */
export interface Reach {
  readonly situations: readonly SituationId[];
  readonly faults: readonly RandomFault[];
  /** Shards of 0.6.0 do not say. */
  readonly rulesOff?: RuleCounts['off'] | undefined;
  /** The adapter's, if it has any. */
  readonly waivers?: readonly RuleWaiver[] | undefined;
  /** If the adapter does not report everything. */
  readonly nextStep?: SuggestedReport | undefined;
}

export function reachOf(about = CORE.about, edition = NEWEST_EDITION): Reach {
  const nextStep = suggestNextReport(about);
  return {
    situations: reachableCoveragePoints(about),
    faults: RANDOM_FAULTS.filter(
      (fault) => canDoFault(about, fault, EDITIONS[edition]) && isInFaultModel(about, fault),
    ),
    rulesOff: rulesOff(about),
    ...((about.waivers?.length ?? 0) > 0 && { waivers: about.waivers }),
    ...(nextStep && { nextStep }),
  };
}

/** Undefined if a version that counted no waivers made some of the runs. */
export function rulesIn(
  totals: Totals,
  { rulesOff: off }: Reach,
): readonly RuleCoverage[] | undefined {
  const { runs, skipped, waived = {}, gaps } = totals;
  if (off === undefined || !countsWaivers(totals)) return undefined;
  return ruleCoverage({ runs: runs - skipped, off, waived, gaps });
}

/**
 * A fuzz session must see all situations, faults and operations that its implementation can show, if it uses the profile
 * `everything`, no option restricts its runs, and there are enough of them.
 * A planted bug may make some of it impossible.
 */
export function missingIn(
  session: FuzzSession,
  totals: Totals,
  reach = reachOf(),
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
      (fault) => faults[fault] === undefined && isDrawnInEdition(EDITIONS[session.edition], fault),
    ),
    reason: reasonOf(session, runs),
  };
}

/** Whether anything never came up. */
export function isMissing({ missing, missingFaults }: MissingCoverage): boolean {
  return missing.length + missingFaults.length > 0;
}

function reasonOf({ profile, overrides, bug }: FuzzSession, runs: number): string | null {
  const [option] = Object.keys(overrides);
  if (profile !== 'everything') return `with the profile ${profile}`;
  if (option !== undefined) return `with --${option}, which keeps runs from some of it`;
  if (bug !== null) return 'with a planted bug, which may keep runs from some of it';
  return runs < COVERAGE_RUNS_MIN ? `below ${grouped(COVERAGE_RUNS_MIN)} runs` : null;
}
