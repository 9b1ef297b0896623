// The work for shrinking. All findings together get what one bug of a fuzz session would get after such a search. One mistake
// of a student can cause many findings, so their number adds nothing.

import { allotShrinkBudgets } from '../../../fuzz/index.ts';
import { statementsIn } from '../../system/failures/statements.ts';
import type { Found } from './found.ts';

/** What a search has run, and how many of those runs a failure has ended. */
export type Searched = Parameters<typeof allotShrinkBudgets>[0];

/** The part of its share that a finding keeps, however much the earlier ones need. */
const RESERVE = 1 / 4;

/** Findings take turns in the order of the report, and each passes on what it does not use. */
export class Budget {
  /** Of the findings that have not had their turn. */
  private readonly shares: Map<Found, number>;
  private share = 0;
  private left: number;

  constructor(searched: Searched, found: readonly Found[]) {
    const runs = found.map(({ examples: [{ text, result, observation }] }) => ({
      ticks: result.ticks,
      statements: statementsIn(text),
      finding: observation.symptom.finding,
    }));
    const shares = allotShrinkBudgets(searched, runs);
    const scale = sumOf(allotShrinkBudgets(searched, runs.slice(0, 1))) / sumOf(shares);
    this.shares = new Map(found.map((one, at) => [one, Math.floor(shares[at] * scale)]));
    this.left = this.laterShares;
  }

  /** Begins the turn of a finding, and returns its part of what is left. */
  begin(found: Found): number {
    this.share = this.shares.get(found) ?? 0;
    this.shares.delete(found);
    if (this.share === 0) return 0;
    const part = Math.floor((this.left * this.share) / (this.share + this.laterShares));
    return Math.max(part, this.reserve);
  }

  /** What the current finding gets even if nothing is left. */
  get reserve(): number {
    return Math.floor(this.share * RESERVE);
  }

  /** What the current finding can still take, at the expense of the later ones. */
  get most(): number {
    return Math.max(0, Math.floor(this.left - this.laterShares * RESERVE));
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
