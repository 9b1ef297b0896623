// Runs drafts, and decides whether they fail in the same way as the original test.

import type { Operand, Statement, TestCase, TestResult, TestRun } from '../../dsl/index.ts';
import {
  answersTo,
  type Finding,
  findProperty,
  matchesFinding,
  type PropertyId,
  type RaftFactory,
  type World,
} from '../../sim/index.ts';
import { type Draft, draftText } from './draft.ts';
import { type FailedCheck, failedCheckOf, hasSameReason } from './failed-check.ts';
import { BUDGET_RUNS, type Engine, type ShrinkOptions } from './options.ts';

/** How a run of a draft ended. */
export interface Ending {
  readonly result: TestResult;
  /** The place of the line that failed; the number of lines when it failed after the last one. */
  readonly at: number;
  /** How the run left the library's model. */
  readonly departures: World['departures'];
}

/** What must fail: a property, or a statement with this message. */
type Failure =
  | { readonly kind: 'property'; readonly ids: readonly PropertyId[] }
  | { readonly kind: 'statement'; readonly message: string; readonly check: FailedCheck | null };

/** Ticks that a candidate may take beyond those of the original test, so that it can converge. */
const EXTRA_TICKS = 600;
/** The same for a clean engine, which may pass where the other one fails early. */
const CLEAN_TICKS_MAX = 100_000;
const STATEMENTS_MAX = 20_000;
const EVENTS_PER_TICK_MAX = 20_000;
/** The seed of a file without a `seed` line. */
export const DEFAULT_SEED = '1';

/** Runs drafts and counts the runs. It runs no draft twice to answer the same question. */
export class Reproducer {
  /** Runs so far. */
  runs = 0;
  /** Whether drafts run as recorded plans, in which an action that finds no node is skipped. */
  isPlan = true;
  private readonly engine: Engine;
  private readonly original: TestCase;
  private readonly options: ShrinkOptions;
  private readonly known = new Map<string, boolean>();
  private failure: Failure | null = null;
  /** With known findings: what must stay, so that a new finding does not shrink into a known one. */
  private finding: Finding | undefined;
  /** A candidate may leave the library's model only as the original test does. */
  private departures: World['departures'] = [];
  private ticksMax = Infinity;
  /** The implementation, which may answer from memory. */
  private raft: RaftFactory | undefined;

  constructor(engine: Engine, original: TestCase, options: ShrinkOptions) {
    this.engine = engine;
    this.original = original;
    this.options = options;
    this.raft = options.raft?.remembering?.() ?? options.raft;
  }

  /** Whether the implementation itself fails with a draft, and not only its remembered answers. */
  confirms(draft: Draft, asPlan: boolean): boolean {
    const { raft, runs, isPlan } = this;
    if (raft === this.options.raft) return true;
    this.raft = this.options.raft;
    this.isPlan = asPlan;
    const ending = this.run(draft, this.isFailedCheck);
    Object.assign(this, { raft, runs, isPlan });
    return this.isSameFailure(draft, ending);
  }

  /** Forgets what drafts came to, and remembers no answers from now on. */
  forget(): void {
    this.raft = this.options.raft;
    this.known.clear();
    this.ticksMax = Infinity;
  }

  /**
   * Runs the original test and remembers how it fails. False when it does not fail as it should.
   */
  learn(draft: Draft): boolean {
    const ending = this.run(draft);
    this.failure = this.failureOf(draft, ending);
    this.departures = ending.departures;
    const { failure } = ending.result;
    if (this.options.known && failure?.property) this.finding = failure.finding;
    // The reason of a failed check is in the trace.
    if (this.isFailedCheck) this.failure = this.failureOf(draft, this.run(draft, true));
    this.ticksMax = ending.result.ticks + EXTRA_TICKS;
    return this.failure !== null && this.passesWhenClean(draft);
  }

  /** Whether a draft fails like the original test and, if there is a clean engine, passes there. */
  reproduces(draft: Draft, seed: string | null = draft.seed): boolean {
    const key = `${this.isPlan ? 'plan' : 'file'} ${seed ?? ''}\n${draftText(draft)}`;
    let known = this.known.get(key);
    if (known === undefined) {
      if (this.isSpent) return false;
      const candidate = seed === draft.seed ? draft : { ...draft, seed };
      const ending = this.run(candidate, this.isFailedCheck);
      known = this.isSameFailure(candidate, ending) && this.passesWhenClean(candidate);
      this.known.set(key, known);
    }
    return known;
  }

  /** Whether the original test fails in a statement such as `check`, which must stay as it is. */
  get isFailedCheck(): boolean {
    return this.failure?.kind === 'statement';
  }

  /** Whether all runs of the budget have been made. */
  get isSpent(): boolean {
    return this.runs >= (this.options.budgetRuns ?? BUDGET_RUNS);
  }

  /** Limits candidates to the ticks of this run, and a few more. */
  limitTicks({ result }: Ending): void {
    this.ticksMax = Math.min(this.ticksMax, result.ticks + EXTRA_TICKS);
  }

  /** Whether a run ended with the failure of the original test. */
  isSameFailure(draft: Draft, ending: Ending): boolean {
    const { failure } = this;
    const { result, at } = ending;
    if (failure === null || result.failure === undefined) return false;
    if (ending.departures.some((one) => !this.departures.includes(one))) return false;
    const { finding } = result.failure;
    if (this.finding && !(finding && matchesFinding(finding, this.finding))) return false;
    if (failure.kind === 'property') {
      const violated = propertyOf(result);
      return violated !== undefined && failure.ids.includes(violated);
    }
    if (messageOf(result) !== failure.message) return false;
    if (failure.check === null) return true;
    const check = failedCheckOf(result, draft.lines[at]?.text ?? '');
    return check !== null && hasSameReason(check, failure.check);
  }

  /** Runs a draft once. */
  run(draft: Draft, trace = false): Ending {
    const { lenient = false } = this.options;
    const run = this.finish(this.engine, draft, this.ticksMax, { lenient, trace });
    const result = run.result();
    const { departures } = run.scope.world;
    const line = result.failure?.span.line ?? 0;
    return { result, at: line === 0 ? draft.lines.length : line - 1, departures };
  }

  /** The world after the last line of a draft; null when a line fails. */
  worldAfter(draft: Draft): World | null {
    if (this.isSpent) return null;
    const { lenient = false } = this.options;
    const open = { ...draft, convergence: false };
    const run = this.finish(this.engine, open, this.ticksMax, { lenient });
    return run.result().failure === undefined ? run.scope.world : null;
  }

  private passesWhenClean(draft: Draft): boolean {
    const { clean } = this.options;
    if (clean === undefined) return true;
    return this.finish(clean, draft, CLEAN_TICKS_MAX, {}).result().verdict === 'passed';
  }

  private finish(
    engine: Engine,
    draft: Draft,
    ticksMax: number,
    options: { readonly lenient?: boolean; readonly trace?: boolean },
  ): TestRun {
    this.runs += 1;
    const seed = draft.seed ?? DEFAULT_SEED;
    const test = this.testOf(draft, ticksMax);
    const { raft } = this;
    const { known } = this.options;
    const run = new engine.TestRun(test, { ...options, raft, known, plan: this.isPlan, seed });
    while (!run.advance(1_000)) continue;
    return run;
  }

  private failureOf(draft: Draft, { result, at }: Ending): Failure | null {
    const { property } = this.options;
    const violated = propertyOf(result);
    if (property !== undefined) {
      const isRelated = violated !== undefined && answersTo(violated, property);
      return isRelated ? { kind: 'property', ids: [violated, property] } : null;
    }
    // Implementations crash for many reasons, which only the message tells apart.
    const isCrash = violated === 'assertion' && this.options.raft !== undefined;
    if (violated !== undefined && !isCrash) return { kind: 'property', ids: [violated] };
    if (result.failure === undefined) return null;
    const check = failedCheckOf(result, draft.lines[at]?.text ?? '');
    return { kind: 'statement', message: messageOf(result), check };
  }

  private testOf(draft: Draft, ticksMax: number): TestCase {
    const { original, isPlan } = this;
    const { limits } = original;
    return {
      ...original,
      seed: null as Operand | null,
      expectedViolation: null,
      variables: new Map(),
      plan: isPlan,
      convergence: draft.convergence,
      cluster: draft.cluster.action,
      clusterSpan: spanOf(0),
      statements: draft.lines.map(({ statement }, place) => atLine(statement, place + 1)),
      limits: {
        ...limits,
        ticks: Math.min(limits.ticks, ticksMax),
        statements: Math.min(limits.statements, STATEMENTS_MAX),
        eventsPerTick: Math.min(limits.eventsPerTick, EVENTS_PER_TICK_MAX),
      },
    };
  }
}

/** A statement, and the one after its colon, moved to a line. */
function atLine({ action }: Statement, line: number): Statement {
  const span = spanOf(line);
  if (!('statement' in action)) return { span, action };
  return { span, action: { ...action, statement: atLine(action.statement, line) } };
}

/** A span that has only a line, to find out in which one a run failed. */
function spanOf(line: number): Statement['span'] {
  return { line, column: 1, endLine: line, endColumn: 1 };
}

function propertyOf({ failure }: TestResult): PropertyId | undefined {
  return failure?.property === undefined ? undefined : findProperty(failure.property.name)?.id;
}

/**
 * The verdict and the message, without numbers, because these may change when a test gets smaller.
 */
function messageOf({ verdict, failure }: TestResult): string {
  return `${verdict}: ${(failure?.message ?? '').replace(/\d+/g, 'N')}`;
}
