// The state of the search for a smaller test: the draft that is being changed, and the best one so far.

import { designOf } from '../../sim/index.ts';
import { type ShrinkDraft, draftText, isSmaller, sizeOf, STATEMENT_COST } from './draft.ts';
import type { ShrinkOptions } from './options.ts';
import type { Reproducer } from './reproducer.ts';
import { SeedSampler, type SeedSample } from './other-seeds.ts';

/**
 * A way to make a test smaller. A pass yields candidates. If a candidate fails like the original test and
 * is smaller than `search.current`, it becomes `search.current`, and the pass gets back true. A
 * candidate may only be larger if it is yielded as `{ larger: draft }`, because later passes can
 * make it smaller. A pass that makes runs itself yields null between them, so that it can be stopped.
 */
export type ShrinkPass<Result = void> = Generator<Candidate | null, Result, boolean>;
type Candidate = ShrinkDraft | { readonly larger: ShrinkDraft };
/** A computation that yields between runs, so that the caller can pause or stop it. */
export type PausableRuns<Result> = Generator<null, Result, unknown>;

/** The smallest failing draft so far, and what is known about it. */
export interface BestDraft {
  readonly draft: ShrinkDraft;
  /**
   * Whether the draft fails as an ordinary file, and not only as a recorded run, where a statement that
   * matches no node is skipped instead of being an error.
   */
  readonly isFile: boolean;
  /** The draft's results with other seeds; null until those seeds are tried. */
  readonly sample: SeedSample | null;
}

/** A draft with more lines than this counts as long, and can probably be shrunk further. */
const SHORT_LINES_MAX = 16;
const TENTATIVE_PASSES_MAX = 3;
/** Random mutations end after this share of the budget. The rest makes the result minimal. */
const MUTATION_BUDGET_PERCENT = 75;
/** Random mutations end after this many runs without progress, for each unit of cost. */
const FRUITLESS_RUNS_PER_COST = 90;
/** Replaces `FRUITLESS_RUNS_PER_COST` with an adapter, where a run takes three times as long. */
const FRUITLESS_RUNS_WITH_ADAPTER = 30;
/** Replaces `FRUITLESS_RUNS_PER_COST` for a library with RPC timeouts, where a recovery may take thousands of ticks. */
const FRUITLESS_RUNS_WITH_RPCS = 1;

/**
 * Both `current` and `best` always fail like the original test. `current` may be larger than `best`, so that a
 * pass can take a detour. Once `best` fails with nearly any seed, only an equally reliable draft replaces it.
 */
export class ShrinkSearch {
  readonly reproducer: Reproducer;
  readonly seeds: SeedSampler;
  /** The draft that the shrinking passes are working on. */
  current: ShrinkDraft;
  /** The smallest draft so far. Once a draft fails with nearly any seed, only such drafts count. */
  best: BestDraft;
  private readonly patienceRuns: number;
  /** The number of runs when the cost of the best draft last went down. */
  private improvedAt = 0;
  /** Whether accepted candidates update only `current`, not `best`, and are checked with only a few seeds. */
  private isTentative = false;

  constructor(reproducer: Reproducer, best: BestDraft, { raft }: ShrinkOptions) {
    this.reproducer = reproducer;
    this.seeds = new SeedSampler(reproducer);
    this.current = best.draft;
    this.best = best;
    reproducer.isPlan = !best.isFile;
    const hasRpcs = raft !== undefined && designOf(raft.about).rpcTimeout > 0;
    const usual = raft === undefined ? FRUITLESS_RUNS_PER_COST : FRUITLESS_RUNS_WITH_ADAPTER;
    this.patienceRuns = hasRpcs ? FRUITLESS_RUNS_WITH_RPCS : usual;
  }

  /** Whether the best draft is known to fail with nearly any seed. */
  get isReliable(): boolean {
    return this.best.sample?.isReliable ?? false;
  }

  /** Whether the current draft has so many lines that it will probably lose more. */
  get isLong(): boolean {
    return this.current.lines.length > SHORT_LINES_MAX;
  }

  /** Whether more random mutations may still find something. */
  get isPromising(): boolean {
    const { reproducer } = this;
    const { cost } = sizeOf(this.best.draft);
    // No draft is cheaper than its cluster and the statement that must fail.
    if (reproducer.isFailedCheck && cost <= 2 * STATEMENT_COST) return false;
    const patience = (cost - STATEMENT_COST) * this.patienceRuns;
    return (
      !reproducer.hasSpent(MUTATION_BUDGET_PERCENT) && reproducer.runs - this.improvedAt < patience
    );
  }

  /** Runs a candidate, and makes it the current draft if it qualifies (see `ShrinkPass`). Returns whether it did. */
  *attempt(candidate: Candidate): PausableRuns<boolean> {
    const draft = 'larger' in candidate ? candidate.larger : candidate;
    if (draft === candidate && !isSmaller(draft, this.current)) return false;
    if (!this.fails(draft)) return false;
    if (this.isTentative) {
      if (!(yield* this.seeds.screen(draft, this.best.sample))) return false;
    } else if (isSmaller(draft, this.best.draft)) {
      const sample = this.isReliable ? yield* this.seeds.asReliable(draft, this.best.sample) : null;
      if (this.isReliable && sample === null) return false;
      this.adopt(draft, sample);
    }
    this.current = draft;
    return true;
  }

  /**
   * Runs a pass, but checks only its final result with all seeds, because that check is most of the cost of
   * accepting a candidate. If a seed then misses the bug, the pass is repeated, and tries that seed on each
   * candidate.
   */
  *inOneStep(pass: (search: ShrinkSearch) => ShrinkPass): ShrinkPass {
    const { current: before, best } = this;
    if (!this.isReliable || before !== best.draft) return yield* pass(this);
    for (let attempt = 0; attempt < TENTATIVE_PASSES_MAX; attempt += 1) {
      this.isTentative = true;
      try {
        yield* pass(this);
      } finally {
        this.isTentative = false;
      }
      const result = this.current;
      this.current = before;
      if (result === before || (yield result)) return;
    }
    if (!this.reproducer.isFrugal) yield* pass(this);
  }

  /** Whether a draft is a valid test, and fails like the original one. */
  fails(draft: ShrinkDraft): boolean {
    const isFaithful = this.reproducer.hit(draft)?.isFaithful ?? false;
    return isFaithful && draft.language(draftText(draft)) !== null;
  }

  /** Makes a draft that `fails` the best and the current one, whatever its size. */
  adopt(draft: ShrinkDraft, sample: SeedSample | null, isFile = !this.reproducer.isPlan): void {
    const { reproducer } = this;
    reproducer.isPlan = !isFile;
    if (sizeOf(draft).cost < sizeOf(this.best.draft).cost) this.improvedAt = reproducer.runs;
    this.best = { draft, isFile, sample };
    this.current = draft;
    const hit = reproducer.hit(draft);
    if (hit !== null) reproducer.boundBy(sample?.costliest ?? hit);
  }

  /** Drops the `plan` line from now on, if the current draft fails just as reliably without it. */
  *becomeFile(): PausableRuns<void> {
    const { reproducer, current, best, isReliable } = this;
    // The fix of a service often refuses a command, which only a recorded run allows.
    if (best.isFile || reproducer.hasService) return;
    reproducer.isPlan = false;
    try {
      if (!this.fails(current)) return;
      const sample = isReliable ? yield* this.seeds.asReliable(current, best.sample) : null;
      if (!isReliable || sample !== null) this.adopt(current, sample);
    } finally {
      reproducer.isPlan = !this.best.isFile;
    }
  }

  /** Returns to the best draft, or keeps the current one if the best is long and has more lines. */
  preferShorter(): void {
    const { length } = this.best.draft.lines;
    const isShorter = length > SHORT_LINES_MAX && this.current.lines.length < length;
    if (isShorter && !this.isReliable) this.adopt(this.current, null);
    this.current = this.best.draft;
  }
}
