import { beforeAll } from 'vitest';
import { RECHECK_BUDGETS } from '../../../apps/bugs/failures/budget.ts';

/** Shortens the search before "fixed", for a file whose defects no added fault can bring back. */
export function withFewFaults(): void {
  beforeAll(() => {
    const { runs } = RECHECK_BUDGETS.faults;
    RECHECK_BUDGETS.faults.runs = 3;
    return () => void (RECHECK_BUDGETS.faults.runs = runs);
  });
}
