// The budgets of the searches that must all pass before a bug is called fixed. Each search ends
// when it reaches its limit of runs or its limit of ticks.

export interface Budget {
  runs: number;
  ticks: number;
}

/** Mutable, so that tests can lower the budgets. */
export const BUDGETS: Record<'faults' | 'edits' | 'related', Budget> = {
  faults: { runs: 300, ticks: 100_000 },
  edits: { runs: 400, ticks: 100_000 },
  related: { runs: 200, ticks: 60_000 },
};
