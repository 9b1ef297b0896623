// How much work the failures of a session get for shrinking. Work is what `Meter` counts.

/** What a search is taken to have cost, for each run and for each of its ticks. */
const RUN_WORK = 2_000;
const TICK_WORK = 15;
/** The share of that for shrinking. The search for causes needs some of the same time. */
const SESSION_PERCENT = 60;
/** A short session gets this for each of its first few bugs, which is enough for the usual one. */
const BUG_FLOOR = 600_000;
const FLOOR_BUGS = 4;
/** With less, a bug is left as it is, and the earlier ones get its share. */
const BUG_MIN = 100_000;

/** The `budgetWork` of a finding of `lab`, which comes to a few seconds. */
export const LAB_WORK = 700_000;

/**
 * The `budgetWork` of each bug of a session; 0 for one that is not to be shrunk. `bugs` are in the order of their first
 * runs, each with the size of its smallest failed run. The sum is bounded by the search, however many bugs there are.
 */
export function allotWork(
  search: { readonly runs: number; readonly ticks: number },
  bugs: readonly { readonly ticks: number; readonly statements: number }[],
): number[] {
  const searched = search.runs * RUN_WORK + search.ticks * TICK_WORK;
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

/** A longer run needs more candidates, and each takes longer, but it must not starve the others. */
function weightOf({ ticks, statements }: { ticks: number; statements: number }): number {
  return 100 + Math.min(statements, 200) + Math.floor(Math.min(ticks, 2_000) / 10);
}
