// The shrinker turns a failing test into one that is as small as a person would write it, and that fails with nearly any
// seed. The shrinker uses neither the clock nor promises: the caller calls `advance`, may stop at any time, and then has the best test
// that the implementation has confirmed so far.

import {
  type Failure,
  mergeStrictness,
  missingOwnCode,
  recordedStrictness,
  type TestCase,
} from '../../dsl/index.ts';
import { NEWEST_EDITION, isEarlierStage } from '../../sim/index.ts';
import { cachingLineParser } from '../scenario/index.ts';
import { DEFAULT_SEED, type ShrinkDraft, sizeOf } from './draft.ts';
import { flatten } from './flatten.ts';
import type { Engine, ShrinkOptions } from './options.ts';
import { type Header, renderShrunkFile } from './render.ts';
import { type FinishedDraftRun, Reproducer } from './reproducer.ts';
import { type BestDraft, ShrinkSearch, type PausableRuns } from './search.ts';
import { allPasses, type ShrinkStatus } from './stages.ts';

/** The smallest test so far. */
export interface Shrunk {
  /** The text of a file that fails in the same way. */
  readonly text: string;
  /** How many of the file's lines are neither comments nor blank, without its edition and its title. */
  readonly statements: number;
  /** Whether the file has a `seed` line, because other seeds passed or were not tried. */
  readonly needsSeed: boolean;
  /** Undefined if the test does not fail. The failure has no events, and its span does not refer to `text`. */
  readonly failure?: Failure | undefined;
}

export interface ShrinkProgress {
  /** The name of the current phase, such as `remove statements`. */
  readonly phase: string;
  /** Runs so far, including those of the clean engine. */
  readonly runs: number;
  /** Statements of the smallest test so far. */
  readonly statements: number;
  /** The cost of all runs so far. The cost grows with ticks, messages and restarts of the adapter, and is the same on any machine. */
  readonly work: number;
}

/** A new best draft is verified once the search has spent this many times the cost of the last verification. */
const CONFIRMATION_INTERVAL = 16;
/** After this many unrelated adapter failures in a row, the shrinker checks that the adapter still works. */
const ADAPTER_FAILURES_IN_A_ROW_MAX = 8;

/**
 * Makes a failing test smaller. Call `advance` until it returns true; `best` is available at any
 * time. The result does not depend on how the runs are divided into calls. The constructor throws
 * if the text has errors or no such test, or if the test needs code that the runner lacks.
 */
export class Shrinker {
  private readonly engine: Engine;
  private readonly header: Header;
  private readonly options: ShrinkOptions;
  private readonly test: TestCase;
  private reproducer: Reproducer;
  private status = initialShrinkStatus();
  private steps: PausableRuns<void> | null;
  private shrunk: Shrunk;
  /** The result from before the search was restarted, for a caller that stops early. */
  private earlier: Shrunk | undefined;
  /** The verified draft that `shrunk` was printed from. */
  private confirmed: BestDraft | null = null;
  /** The last draft that was run without shortcuts, the cost of that run, and the total work at that time. */
  private verified = { best: null as BestDraft | null, cost: 0, work: 0 };
  private isOver = false;
  private isDone = false;
  private breakdown: Failure | undefined;

  constructor(engine: Engine, text: string, options: ShrinkOptions = {}) {
    this.engine = engine;
    this.options = options;
    const { diagnostics, tests } = engine.parseFile('test.raft', text, options.files);
    const test = tests[options.test ?? 0];
    if (test === undefined) {
      throw new RangeError(diagnostics[0]?.message ?? 'there is no such test in the text');
    }
    const missing = missingOwnCode(test, options.runner?.setup ?? {});
    if (missing !== undefined) throw new RangeError(missing.message);
    const edition = test.writtenIn ?? NEWEST_EDITION;
    const library = options.raft?.about;
    const strictness = recordedStrictness(mergeStrictness(options, test), library);
    const { plantedBug, expect = false } = options;
    this.header = { edition, strictness, library, plantedBug, expect };
    const { failOn = options.failOn ?? test.failOn, waive, stage } = strictness;
    this.test = { ...test, failOn, waive, stage };
    this.reproducer = new Reproducer(engine, this.test, options);
    this.shrunk = { text, statements: 0, needsSeed: false };
    // The merged stage no longer shows that the test asks for a later one.
    const isSkipped = test.stage !== undefined && isEarlierStage(options.stage, test.stage);
    const first = isSkipped ? null : this.start();
    this.steps = first && this.searches(first);
    this.isDone = first === null;
    this.reproducer.outlivePanics();
  }

  /** Whether the test fails at all. If it passes or is skipped, there is nothing to do. */
  get fails(): boolean {
    return this.steps !== null;
  }

  /** Makes about so many more runs. Returns whether everything is done. */
  advance(runs: number): boolean {
    const { reproducer } = this;
    const until = reproducer.runs + runs;
    while (!this.isOver && !reproducer.isMisled && (reproducer.runs < until || reproducer.isSpent))
      this.isOver = this.steps?.next().done ?? true;
    if (reproducer.isMisled) this.startAgain();
    return this.isOver;
  }

  /** Whether shrinking stopped before the result was minimal, because the budget ran out or the adapter broke. */
  get isCut(): boolean {
    return this.isOver && !this.isDone;
  }

  /** The adapter's unrelated failure, if one has ended the search. */
  get obstacle(): Failure | undefined {
    return this.breakdown;
  }

  get progress(): ShrinkProgress {
    const { runs, work } = this.reproducer;
    const phase = this.isDone ? 'done' : this.status.phase;
    return { phase, runs, statements: this.shrunk.statements, work };
  }

  /** The smallest verified test so far, as a file. Reading it runs nothing. */
  get best(): Shrunk {
    const { shrunk, earlier = shrunk } = this;
    return !this.isOver && earlier.statements < shrunk.statements ? earlier : shrunk;
  }

  /**
   * Restarts the search after a panic has damaged the shared adapter process, now with a new process after
   * each panic. When such damage shows depends on what the process ran before. So the search drops its
   * progress and gets its whole budget back, which keeps the result the same with any number of threads.
   */
  private startAgain(): void {
    this.earlier = this.shrunk;
    this.reproducer = new Reproducer(this.engine, this.test, this.options);
    this.status = initialShrinkStatus();
    this.breakdown = undefined;
    this.isDone = false;
    const first = this.start();
    this.isOver = first === null;
    if (first !== null) this.steps = this.searches(first);
  }

  /**
   * Runs the original test, and returns it as the first draft, in `plan` mode if it fails alike there. Null if
   * it passes or is skipped.
   */
  private start(): BestDraft | null {
    const { reproducer, test } = this;
    const language = cachingLineParser(this.engine.parseFile, this.header.edition);
    const draft = flatten(test, language, this.options.seed ?? DEFAULT_SEED);
    if (draft === null) return null;
    // In `plan` mode, a statement that cannot be executed is skipped, so the test may fail in another way.
    reproducer.isPlan = false;
    const failsAsFile = !test.plan && reproducer.learn(draft) !== null;
    if (reproducer.isTestSkipped) return null;
    reproducer.isPlan = true;
    const isDifferent =
      failsAsFile &&
      !reproducer.isSameFailure(reproducer.run(draft, { trace: reproducer.isFailedCheck }));
    // Without `plan`, any refusal by a service would fail a recorded run.
    const modes =
      test.plan && this.options.runner?.setup.service !== undefined ? [true] : [true, false];
    for (const isPlan of isDifferent ? [false] : modes) {
      reproducer.isPlan = isPlan;
      const ending = reproducer.learn(draft);
      if (ending === null) continue;
      reproducer.runs = 0;
      const best = { draft, isFile: !isPlan, sample: null };
      this.verified = { best, cost: ending.work, work: reproducer.work };
      this.keep(best, ending);
      reproducer.tryImpatience(draft);
      return best;
    }
    return null;
  }

  /** Searches with shortcuts, and again without them if a result fails verification. */
  private *searches(first: BestDraft): PausableRuns<void> {
    if (yield* this.search(first)) {
      const best = this.confirmed ?? first;
      return this.reproducer.checkProcess(withFinalSeed(best), !best.isFile);
    }
    if (this.reproducer.isMisled) return;
    this.reproducer.forget();
    yield* this.search(this.confirmed ?? first);
  }

  /** Runs all passes. Returns false if a draft that failed with shortcuts does not fail without them. */
  private *search(from: BestDraft): PausableRuns<boolean> {
    const { reproducer } = this;
    const search = new ShrinkSearch(reproducer, from, this.options);
    const passes = allPasses(search, this.status);
    let step = passes.next(false);
    while (step.done !== true && !reproducer.isSpent) {
      const isAccepted = step.value !== null && (yield* search.attempt(step.value));
      yield null;
      if (reproducer.breakdowns >= ADAPTER_FAILURES_IN_A_ROW_MAX && this.hasBrokenDown(from))
        return true;
      if (this.needsVerification(search.best) && !this.confirm(search.best)) return false;
      if (!reproducer.isSpent) step = passes.next(isAccepted);
    }
    if (search.best !== this.confirmed && !this.confirm(search.best)) return false;
    this.isDone = step.done === true && !reproducer.isSpent && !this.status.isCut;
    return true;
  }

  private needsVerification(best: BestDraft): boolean {
    const { best: last, cost, work } = this.verified;
    if (last === null || best === last) return false;
    const isHalved = 2 * sizeOf(best.draft).cost <= sizeOf(last.draft).cost;
    return isHalved || this.reproducer.work - work >= CONFIRMATION_INTERVAL * cost;
  }

  /**
   * Verifies a draft, and makes it the result if it still fails. Returns false if it failed only with
   * shortcuts.
   */
  private confirm(best: BestDraft): boolean {
    const { reproducer } = this;
    const ending = reproducer.verify(withFinalSeed(best), !best.isFile);
    this.verified = { best, cost: ending.work, work: reproducer.work };
    if (!reproducer.isSameFailure(ending)) return !reproducer.takesShortcuts;
    this.keep(best, ending);
    return true;
  }

  /** Whether the adapter no longer gets through a test that it has run before. */
  private hasBrokenDown(first: BestDraft): boolean {
    const { reproducer } = this;
    const { draft, isFile } = this.confirmed ?? first;
    const { failure } = reproducer.verify(draft, !isFile).result;
    if (reproducer.breakdowns > 0) this.breakdown = failure;
    return this.breakdown !== undefined;
  }

  private keep(best: BestDraft, ending: FinishedDraftRun): void {
    this.confirmed = best;
    const shrunk = renderShrunkFile(best, ending, this.header);
    if (this.engine.parseFile('test.raft', shrunk.text).tests.length === 1) this.shrunk = shrunk;
  }
}

function initialShrinkStatus(): ShrinkStatus {
  return { phase: 'remove statements', isCut: false };
}

/** The draft with the seed that its file will have. */
function withFinalSeed({ draft, sample }: BestDraft): ShrinkDraft {
  return sample?.isReliable === true ? { ...draft, seed: DEFAULT_SEED } : draft;
}
