// Before a bug is called fixed, three searches try to reproduce it: with an added fault, with
// changed scenarios, and with random runs. Each search ends at its limit of runs or of ticks.

export interface RecheckBudget {
  runs: number;
  ticks: number;
}

/**
 * The limits of the searches that try to reproduce a bug before it is called fixed. They are
 * mutable, so that tests can lower them.
 */
export const RECHECK_BUDGETS: Record<'faults' | 'edits' | 'related', RecheckBudget> = {
  faults: { runs: 300, ticks: 100_000 },
  edits: { runs: 400, ticks: 100_000 },
  related: { runs: 200, ticks: 60_000 },
};
