// The state of the search for a smaller test: the draft that is being changed, and the smallest one
// so far.

import { designOf } from '../../sim/index.ts';
import type { Language } from '../language.ts';
import { type Draft, isSmaller, sizeOf, STATEMENT } from './draft.ts';
import { BUDGET_RUNS, type ShrinkOptions } from './options.ts';
import type { Reproducer } from './reproducer.ts';

/**
 * A way to make a test smaller. A pass yields candidates. If one fails like the original test and
 * is smaller than `search.current`, it becomes `search.current`, and the pass gets back true. A
 * candidate may only be larger if it is yielded as `{ larger: draft }`, because later passes can
 * make it smaller.
 */
export type Pass = Generator<Candidate, void, boolean>;
export type Candidate = Draft | { readonly larger: Draft };

/** Other seeds that a result should fail for, so that it does not depend on a lucky draw. */
const OTHER_SEEDS = ['2', '3', '4', '5'];
/** Longer drafts are not run with other seeds. */
const SHORT_LINES_MAX = 16;
/** Random mutations end after this share of the budget. The rest makes the result minimal. */
const MUTATIONS_PERCENT = 75;
/** Random mutations end after this many runs without progress, for each unit of cost. */
const PATIENCE_RUNS = 90;
/** The same behind an adapter, where a run takes three times as long. */
const PATIENCE_RUNS_WITH_ADAPTER = 30;
/** The same where requests time out. There, a run may wait thousands of ticks for a recovery. */
const PATIENCE_RUNS_WITH_RPCS = 1;

export class Search {
  readonly reproducer: Reproducer;
  readonly language: Language;
  /** The draft that passes change. */
  current: Draft;
  /** The smallest draft so far. */
  best: Draft;
  /**
   * Whether the best draft fails as an ordinary file, and not only as a recorded plan, where a
   * statement that matches no node is skipped instead of being an error.
   */
  isFile: boolean;
  /** Both as they were at the start. */
  readonly first: { readonly best: Draft; readonly isFile: boolean };
  private readonly budget: number;
  private readonly patienceRuns: number;
  /** The number of runs when the cost of the best draft last went down. */
  private improvedAt = 0;
  private readonly misses = new Map<Draft, number>();

  constructor(
    reproducer: Reproducer,
    language: Language,
    draft: Draft,
    { budgetRuns = BUDGET_RUNS, raft }: ShrinkOptions,
  ) {
    this.reproducer = reproducer;
    this.language = language;
    this.current = draft;
    this.best = draft;
    this.isFile = !reproducer.isPlan;
    this.first = { best: draft, isFile: this.isFile };
    this.budget = budgetRuns;
    const hasRpcs = raft !== undefined && designOf(raft.about).rpcTimeout > 0;
    const usual = raft === undefined ? PATIENCE_RUNS : PATIENCE_RUNS_WITH_ADAPTER;
    this.patienceRuns = hasRpcs ? PATIENCE_RUNS_WITH_RPCS : usual;
  }

  /** Whether the rest of the budget is needed to make the result minimal. */
  get isLate(): boolean {
    return this.reproducer.runs * 100 >= this.budget * MUTATIONS_PERCENT;
  }

  /** Whether the current draft has so many lines that it will probably lose more. */
  get isLong(): boolean {
    return this.current.lines.length > SHORT_LINES_MAX;
  }

  /** Whether more random mutations may still find something. */
  get isPromising(): boolean {
    const patience = (sizeOf(this.best).cost - STATEMENT) * this.patienceRuns;
    return !this.isLate && this.reproducer.runs - this.improvedAt < patience;
  }

  /** Continues with a candidate if `Pass` allows it. */
  attempt(candidate: Candidate): boolean {
    const { current, best } = this;
    const draft = 'larger' in candidate ? candidate.larger : candidate;
    if (draft === candidate && !isSmaller(draft, current)) return false;
    if (!this.reproducer.reproduces(draft)) return false;
    const isEqual = sizeOf(draft).cost === sizeOf(current).cost;
    const mustBeReliable = draft === candidate && isEqual && this.isShort;
    if (mustBeReliable && this.missesOf(draft) > this.missesOf(current)) return false;
    this.current = draft;
    if (this.isBetter(draft)) {
      if (sizeOf(draft).cost < sizeOf(best).cost) this.improvedAt = this.reproducer.runs;
      this.best = draft;
    }
    return true;
  }

  /** From now on, runs candidates as ordinary files, if the current draft fails as one. */
  becomeFile(): void {
    const { reproducer } = this;
    if (this.isFile) return;
    reproducer.isPlan = false;
    this.isFile = reproducer.reproduces(this.current);
    reproducer.isPlan = !this.isFile;
    if (this.isFile) this.best = this.current;
  }

  /** Returns to the best draft, or keeps the current one if the best is long and has more lines. */
  preferShorter(): void {
    const { length } = this.best.lines;
    if (length > SHORT_LINES_MAX && this.current.lines.length < length) this.best = this.current;
    this.current = this.best;
  }

  private isBetter(candidate: Draft): boolean {
    const { best } = this;
    const isEqual = sizeOf(candidate).cost === sizeOf(best).cost;
    if (!isEqual || !this.isShort) return isSmaller(candidate, best);
    const misses = this.missesOf(candidate) - this.missesOf(best);
    return misses === 0 ? isSmaller(candidate, best) : misses < 0;
  }

  private get isShort(): boolean {
    return !this.reproducer.isPlan && !this.isLong;
  }

  /** For how many of some other seeds a draft does not fail. */
  private missesOf(draft: Draft): number {
    let misses = this.misses.get(draft);
    if (misses === undefined) {
      misses = OTHER_SEEDS.filter((seed) => !this.reproducer.reproduces(draft, seed)).length;
      this.misses.set(draft, misses);
    }
    return misses;
  }
}
