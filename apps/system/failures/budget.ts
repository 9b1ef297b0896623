// How much the last steps before "fixed" may run for one bug. Each ends at the first of its two limits.

export interface Budget {
  runs: number;
  ticks: number;
}

/** Tests lower these. */
export const BUDGETS: Record<'faults' | 'edits' | 'related', Budget> = {
  faults: { runs: 300, ticks: 100_000 },
  edits: { runs: 400, ticks: 100_000 },
  related: { runs: 200, ticks: 60_000 },
};
