// How much work the failures of a session get. Work is what `Meter` counts.

/**
 * What a search costs: the final checks of a run, which a failed one mostly skips, and a tick. Measured on etcd's raft,
 * raft-rs and hashicorp/raft.
 */
const RUN_WORK = 3_000;
const TICK_WORK = 17;
/** The share of that for shrinking. Easy bugs leave most of theirs unused, and the search for causes needs some. */
const SESSION_PERCENT = 72;
/** A short session gets this for each of its first few bugs, which is enough for the usual one. */
const BUG_FLOOR = 600_000;
const FLOOR_BUGS = 4;
/** With less, a bug is left as it is, and the earlier ones get its share. */
const BUG_MIN = 100_000;
/** Longer runs get no more, so that a hopeless one does not starve the others. */
const STATEMENTS_MAX = 60;
/** A candidate that shows one of these restarts the adapter, goes in circles, or waits for the whole deadline. */
const COSTLY = ['assertion', 'convergence'];
const COSTLY_FACTOR = 2;

/** The `budgetWork` of the search for the cause of a bug behind an adapter, in a session. */
export const CAUSE_WORK = 120_000;

/** The smallest failed run of a bug. */
interface Failed {
  readonly ticks: number;
  readonly statements: number;
  readonly finding?: { readonly property: string } | undefined;
}

/**
 * The `budgetWork` of each bug of a session; 0 for one that is not to be shrunk. `bugs` are in the order of their first
 * runs. The sum is bounded by the search, however many bugs there are.
 */
export function allotWork(
  search: { readonly runs: number; readonly failed: number; readonly ticks: number },
  bugs: readonly Failed[],
): number[] {
  const searched = (search.runs - search.failed) * RUN_WORK + search.ticks * TICK_WORK;
  const total = Math.max(
    Math.floor((searched * SESSION_PERCENT) / 100),
    BUG_FLOOR * Math.min(bugs.length, FLOOR_BUGS),
  );
  const weights = bugs.slice(0, Math.floor(total / BUG_MIN)).map(weightOf);
  const sum = weights.reduce((one, other) => one + other, 0);
  const rest = total - BUG_MIN * weights.length;
  return bugs.map((_, at) =>
    at < weights.length ? BUG_MIN + Math.floor((rest * weights[at]) / sum) : 0,
  );
}

/** A longer run needs more candidates, and each takes longer. */
function weightOf({ ticks, statements, finding }: Failed): number {
  const size = 5 + Math.min(statements + Math.floor(ticks / 20), STATEMENTS_MAX);
  return size * (COSTLY.includes(finding?.property ?? '') ? COSTLY_FACTOR : 1);
}
