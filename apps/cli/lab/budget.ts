// Divides the shrinking budget among the bugs that `lab` reports. The total is what a single bug
// would get in an equally long fuzz session. The total does not grow with the number of bugs,
// because one mistake of a student can show as many bugs.

import { allotShrinkBudgets } from '../../../fuzz/index.ts';
import { countStatements } from '../../bugs/failures/statements.ts';
import type { FindingExamples } from './found.ts';

/** The runs and ticks that `lab` spent searching for bugs, and how many of the runs failed. */
export type SearchTotals = Parameters<typeof allotShrinkBudgets>[0];

/**
 * Each bug is guaranteed this fraction of its share of the shrinking budget, even if shrinking the
 * earlier bugs has used up the rest.
 */
const GUARANTEED_BUDGET_FRACTION = 1 / 4;

/**
 * The work that `lab` may spend on shrinking. Bugs are shrunk in the order of the report, and each
 * leaves its unused share to the later ones.
 */
export class ShrinkBudget {
  /** The share of the budget for each bug whose shrinking has not begun. */
  private readonly shares: Map<FindingExamples, number>;
  private share = 0;
  private left: number;

  constructor(searched: SearchTotals, found: readonly FindingExamples[]) {
    const runs = found.map(({ examples: [{ text, result, observation }] }) => ({
      ticks: result.ticks,
      statements: countStatements(text),
      finding: observation.symptom.finding,
    }));
    const shares = allotShrinkBudgets(searched, runs);
    const scale = sumOf(allotShrinkBudgets(searched, runs.slice(0, 1))) / sumOf(shares);
    this.shares = new Map(found.map((one, at) => [one, Math.floor(shares[at] * scale)]));
    this.left = this.laterShares;
  }

  /** Starts the shrinking of the bug `found`, and returns its share of the remaining budget. */
  begin(found: FindingExamples): number {
    this.share = this.shares.get(found) ?? 0;
    this.shares.delete(found);
    if (this.share === 0) return 0;
    const part = Math.floor((this.left * this.share) / (this.share + this.laterShares));
    return Math.max(part, this.reserve);
  }

  /** The shrinking work that the current bug gets even if the budget is used up. */
  get reserve(): number {
    return Math.floor(this.share * GUARANTEED_BUDGET_FRACTION);
  }

  /**
   * The most shrinking work that the current bug can still use, after setting aside the guaranteed
   * minimum of each later bug.
   */
  get availableWork(): number {
    return Math.max(0, Math.floor(this.left - this.laterShares * GUARANTEED_BUDGET_FRACTION));
  }

  spend(work: number): void {
    this.left -= work;
  }

  private get laterShares(): number {
    return sumOf([...this.shares.values()]);
  }
}

function sumOf(numbers: readonly number[]): number {
  return numbers.reduce((sum, number) => sum + number, 0);
}
