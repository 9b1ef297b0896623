// The shrinker turns a failing test into one that is as small as a person would write it. This file
// has the order of its passes. It uses neither the clock nor promises: the caller advances it, may
// stop at any time, and then has the smallest test so far.

import { joinedStrictness, recordedStrictness, type TestCase } from '../../dsl/index.ts';
import { DEFAULT_EDITION, type EditionName, type Strictness } from '../../sim/index.ts';
import { Language } from '../language.ts';
import { type Draft, isSmaller } from './draft.ts';
import { flatten } from './flatten.ts';
import type { Engine, ShrinkOptions } from './options.ts';
import { removeChunks, removeTail } from './passes/remove-lines.ts';
import { makeElectionsExplicit } from './passes/make-elections-explicit.ts';
import { makeDeterministic } from './passes/make-deterministic.ts';
import { nameLeader } from './passes/name-leader.ts';
import { mutateRandomly } from './passes/mutate-randomly.ts';
import { removeSeed } from './passes/remove-seed.ts';
import { simplifyLines } from './passes/simplify-lines.ts';
import { makeTimesRelative, shortenTimes } from './passes/shorten-times.ts';
import { shrinkCluster } from './passes/shrink-cluster.ts';
import { startFromLogs } from './passes/start-from-logs.ts';
import { render, type Rendering, statementsIn } from './render.ts';
import { DEFAULT_SEED, Reproducer } from './reproducer.ts';
import { type Pass, Search } from './search.ts';

/** The smallest test so far. */
export interface Shrunk {
  /** The text of a file that fails in the same way. */
  readonly text: string;
  /** How many of its lines are neither comments nor blank, without its edition. */
  readonly statements: number;
}

export interface ShrinkProgress {
  /** What is being tried. */
  readonly phase: string;
  /** Runs so far, including those of the clean engine. */
  readonly runs: number;
  /** Statements of the smallest test so far. */
  readonly statements: number;
}

/** The most random mutations. Many need no run, so the budget does not bound them. */
const MUTATIONS_MAX = 20_000;

/**
 * Makes a failing test smaller. Call `advance` until it returns true; `best` is available at any
 * time. The result does not depend on how the runs are divided into calls. The constructor throws
 * if the text has errors or no such test.
 */
export class Shrinker {
  private readonly original: string;
  private readonly edition: EditionName;
  private readonly strictness: Strictness;
  private readonly options: ShrinkOptions;
  private readonly reproducer: Reproducer;
  private search: Search | null;
  private passes: Pass;
  private phase = 'remove statements';
  private isDone: boolean;
  private isAccepted = false;
  private rendered: { readonly draft: Draft; readonly rendering: Rendering } | null = null;

  constructor(engine: Engine, text: string, options: ShrinkOptions = {}) {
    this.original = text;
    this.options = options;
    const { diagnostics, tests } = engine.parseFile('test.raft', text, options.files);
    const test = tests[options.test ?? 0];
    if (test === undefined) {
      throw new RangeError(diagnostics[0]?.message ?? 'there is no such test in the text');
    }
    this.edition = test.edition ?? DEFAULT_EDITION;
    this.strictness = recordedStrictness(joinedStrictness(options, test), options.raft?.about);
    const language = new Language(engine);
    const { failOn, waive } = this.strictness;
    this.reproducer = new Reproducer(engine, { ...test, failOn, waive }, options);
    const draft = flatten(test, language);
    this.search = draft === null ? null : this.start(draft, language, test);
    this.isDone = this.search === null;
    this.passes = this.search === null ? nothing() : this.allPasses(this.search);
  }

  /** Whether the test fails at all. If not, there is nothing to do. */
  get fails(): boolean {
    return this.search !== null;
  }

  /** Makes about so many more runs. Returns whether everything is done. */
  advance(runs: number): boolean {
    const { reproducer, search } = this;
    const until = reproducer.runs + runs;
    while (!this.isDone && !reproducer.isSpent && reproducer.runs < until) {
      const { done, value } = this.passes.next(this.isAccepted);
      if (done === true) this.isDone = true;
      else this.isAccepted = search?.attempt(value) ?? false;
    }
    if (!this.isDone && !reproducer.isSpent) return false;
    if (search === null || reproducer.confirms(search.best, !search.isFile)) return true;
    // The implementation is not deterministic, so only its own answers count.
    reproducer.forget();
    reproducer.isPlan = !search.first.isFile;
    this.search = new Search(reproducer, search.language, search.first.best, this.options);
    this.passes = this.allPasses(this.search);
    this.isDone = false;
    return reproducer.isSpent;
  }

  /** Whether the budget ended before the result was known to be minimal. */
  get isCut(): boolean {
    return !this.isDone && this.reproducer.isSpent;
  }

  get progress(): ShrinkProgress {
    const { runs } = this.reproducer;
    const phase = this.isDone ? 'done' : this.phase;
    const { search } = this;
    const statements = search === null ? 0 : statementsIn(search.best, this.renderingOf(search));
    return { phase, runs, statements };
  }

  /** The smallest test so far, as a file. */
  get best(): Shrunk {
    if (this.search === null) return { text: this.original, statements: 0 };
    const { search, reproducer } = this;
    const result = reproducer.confirms(search.best, !search.isFile) ? search : search.first;
    const { best } = result;
    const rendering = this.renderingOf(result);
    return {
      text: render(best, rendering, this.edition, this.strictness),
      statements: statementsIn(best, rendering),
    };
  }

  /** How the best draft fails. The run it takes is not counted, so that looking changes nothing. */
  private renderingOf({ best, isFile }: Search['first']): Rendering {
    if (this.rendered?.draft === best && this.rendered.rendering.isPlan === !isFile) {
      return this.rendered.rendering;
    }
    const { reproducer } = this;
    const { isPlan, runs } = reproducer;
    reproducer.isPlan = !isFile;
    const { result, at } = reproducer.run(best);
    reproducer.isPlan = isPlan;
    reproducer.runs = runs;
    const failedLine = best.lines[at]?.text ?? '';
    const rendering = { result, failedLine, isPlan: !isFile, expect: this.options.expect ?? false };
    this.rendered = { draft: best, rendering };
    return rendering;
  }

  /** A search from the original test, as a plan if it fails as one; null if it does not fail. */
  private start(original: Draft, language: Language, test: TestCase): Search | null {
    const { reproducer, options } = this;
    const seed = original.seed ?? options.seed ?? DEFAULT_SEED;
    const draft = { ...original, seed: seed === DEFAULT_SEED ? null : seed };
    // A plan skips a statement that cannot be carried out, and may then fail in another way.
    reproducer.isPlan = false;
    const failsAsFile = !test.plan && reproducer.learn(draft);
    reproducer.isPlan = true;
    const isDifferent =
      failsAsFile &&
      !reproducer.isSameFailure(draft, reproducer.run(draft, reproducer.isFailedCheck));
    for (const isPlan of isDifferent ? [false] : [true, false]) {
      reproducer.isPlan = isPlan;
      if (!reproducer.learn(draft)) continue;
      reproducer.runs = 0;
      return new Search(reproducer, language, draft, options);
    }
    return null;
  }

  private *allPasses(search: Search): Pass {
    const { isFailedCheck } = search.reproducer;
    yield* removeTail(search);
    yield* removeChunks(search);
    this.phase = 'shrink the cluster';
    yield* shrinkCluster(search);
    yield* removeChunks(search);
    this.phase = 'remove randomness';
    yield* makeDeterministic(search);
    this.phase = 'shorten times';
    yield* makeTimesRelative(search);
    if (!isFailedCheck) yield* startFromLogs(search);
    yield* removeTail(search);
    yield* removeChunks(search);
    this.phase = 'simplify';
    yield* minimize(search);
    if (!isFailedCheck) {
      this.phase = 'make elections explicit';
      const before = search.current;
      yield* makeElectionsExplicit(search);
      if (search.current !== before) {
        yield* minimize(search);
        search.preferShorter();
      }
    }
    search.becomeFile();
    this.phase = 'try random changes';
    for (let number = 0; number < MUTATIONS_MAX && search.isPromising; number += 1) {
      const before = search.current;
      yield* mutateRandomly(search, number);
      if (isSmaller(search.current, before)) yield* minimize(search);
      search.becomeFile();
    }
    search.current = search.best;
    this.phase = 'make it minimal';
    if (search.isLong) yield* removeSeed(search);
    yield* minimize(search);
    if (!search.isFile) {
      search.becomeFile();
      if (search.isFile) yield* minimize(search);
    }
  }
}

/** Repeats the passes of `round` until none of them finds anything smaller. */
function* minimize(search: Search): Pass {
  let before;
  do {
    before = search.current;
    yield* round(search);
  } while (search.current !== before);
}

function* round(search: Search): Pass {
  const before = search.current;
  const { isFailedCheck } = search.reproducer;
  yield* shortenTimes(search);
  yield* removeChunks(search);
  yield* simplifyLines(search);
  // A violated property does not depend on how the logs came about, but the reason of a failed
  // check may.
  if (!isFailedCheck) yield* startFromLogs(search);
  yield* shrinkCluster(search);
  // It tries dozens of candidates for each line, and a long draft seldom fails without its seed.
  if (!search.isLong) yield* removeSeed(search);
  if (isFailedCheck) yield* nameLeader(search);
  if (search.current === before) yield* makeDeterministic(search);
}

function* nothing(): Pass {
  // A test that does not fail has no smaller candidates.
}
