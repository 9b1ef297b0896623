import { beforeAll } from 'vitest';
import { BUDGETS } from '../../../apps/system/failures/budget.ts';

/** Shortens the search before "fixed", for a file whose defects no added fault can bring back. */
export function withFewFaults(): void {
  beforeAll(() => {
    const { runs } = BUDGETS.faults;
    BUDGETS.faults.runs = 3;
    return () => void (BUDGETS.faults.runs = runs);
  });
}
