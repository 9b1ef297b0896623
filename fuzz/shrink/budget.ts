// Divides the shrinking budget of a fuzz session among its bugs. Work is in the units of `Meter`.

import { type Implementation, isServer } from '../../sim/index.ts';

/**
 * The estimated work of fuzzing: for the final checks of each passed run, and for each tick. Measured on
 * etcd's raft, raft-rs and hashicorp/raft.
 */
const WORK_PER_PASSED_RUN = 3_000;
const WORK_PER_FUZZED_TICK = 17;
/**
 * The shrinking budget, as a percentage of the work spent on fuzzing. Easy bugs leave most of their share
 * unused, and the search for causes needs some work too.
 */
const SHRINK_BUDGET_PERCENT = 72;
/** Even a short session gets this much work for each of its first `BUGS_WITH_GUARANTEED_WORK` bugs, enough for a typical one. */
const GUARANTEED_WORK_PER_BUG = 600_000;
/** Work on a server takes dozens of times as long. */
const GUARANTEED_WORK_PER_BUG_OF_SERVER = 150_000;
const BUGS_WITH_GUARANTEED_WORK = 4;
/** The smallest useful budget. If the total cannot give every bug this much, the later bugs are not shrunk. */
const WORK_PER_BUG_MIN = 100_000;
/** Caps the run length by which budgets are weighted, so that one huge run does not starve the others. */
const WEIGHTED_RUN_LENGTH_MAX = 60;
/**
 * Properties that are expensive to reproduce: each hit restarts the adapter, livelocks, or waits out a
 * deadline.
 */
const COSTLY_PROPERTIES = ['assertion', 'convergence'];
const COSTLY_FACTOR = 2;

/** A scenario with more lines is too long to read. */
export const READABLE_LINES_MAX = 22;

/** The work that a fuzz session allows for finding the cause of one bug in a library. */
export const CAUSE_SEARCH_BUDGET = 120_000;

/** The smallest failed run of a bug. */
interface SmallestFailedRun {
  readonly ticks: number;
  readonly statements: number;
  readonly finding?: { readonly property: string } | undefined;
}

/**
 * Returns each bug's `budgetWork`, or 0 if it is not to be shrunk. `bugs` has the worst first. The
 * total depends on the work spent on fuzzing, and does not keep growing with the number of bugs.
 */
export function allotShrinkBudgets(
  search: { readonly runs: number; readonly failed: number; readonly ticks: number },
  bugs: readonly SmallestFailedRun[],
  about?: Implementation,
): number[] {
  const guaranteed =
    about && isServer(about) ? GUARANTEED_WORK_PER_BUG_OF_SERVER : GUARANTEED_WORK_PER_BUG;
  const searched =
    (search.runs - search.failed) * WORK_PER_PASSED_RUN + search.ticks * WORK_PER_FUZZED_TICK;
  const total = Math.max(
    Math.floor((searched * SHRINK_BUDGET_PERCENT) / 100),
    guaranteed * Math.min(bugs.length, BUGS_WITH_GUARANTEED_WORK),
  );
  const weights = bugs.slice(0, Math.floor(total / WORK_PER_BUG_MIN)).map(weightOf);
  const sum = weights.reduce((one, other) => one + other, 0);
  const rest = total - WORK_PER_BUG_MIN * weights.length;
  return bugs.map((_, at) =>
    at < weights.length ? WORK_PER_BUG_MIN + Math.floor((rest * weights[at]) / sum) : 0,
  );
}

/** The estimated work of one random run. */
export function workOfRandomRun(ticks: number): number {
  return WORK_PER_PASSED_RUN + ticks * WORK_PER_FUZZED_TICK;
}

/**
 * For a bug that `work` has shrunk to so many statements: the work for shrinking a shorter run
 * instead. 0 if the scenario is readable, if many bugs share the budget, or on a server.
 */
export function secondTryBudget(statements: number, work: number, about?: Implementation): number {
  if (about && isServer(about)) return 0;
  if (statements <= READABLE_LINES_MAX || 2 * work < GUARANTEED_WORK_PER_BUG) return 0;
  return Math.min(work, GUARANTEED_WORK_PER_BUG);
}

/** A bug's relative share of the budget. A longer run needs more candidates, and each takes longer. */
function weightOf({ ticks, statements, finding }: SmallestFailedRun): number {
  const size = 5 + Math.min(statements + Math.floor(ticks / 20), WEIGHTED_RUN_LENGTH_MAX);
  return size * (COSTLY_PROPERTIES.includes(finding?.property ?? '') ? COSTLY_FACTOR : 1);
}
