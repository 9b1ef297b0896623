// Runs of a failed test with something changed, within a budget.

import type { Failure, TestResult } from '../results/result.ts';
import type { RunOptions } from '../context/run-options.ts';
import type { RunStarter } from '../run/run-starter.ts';
import { clusterSetup, setupProblems } from '../scope/setup.ts';
import { SLICE_TICKS } from '../run/slices.ts';
import type { TestRun } from '../run/test-run.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { type Suspect, suspectsOf } from './suspects.ts';

/** A long computation that yields every few hundred ticks, with the percentage of its budget that is spent. */
export type ProgressTask<Result> = Generator<number, Result, void>;

/** Limits how many further lines are skipped because a removal makes them fail. */
const SKIPPED_DEPENDENTS_MAX = 8;

/**
 * Limits the cost of reruns, both in simulated ticks and in `Meter` units. Ticks alone would not do, because a
 * livelock takes none. A statement counts as a tick, and a tick counts once for every five nodes.
 */
export class RerunBudget {
  private readonly runner: RunStarter;
  private readonly ticks: number;
  readonly work: number;
  runs = 0;
  private spent = 0;
  private worked = 0;

  constructor(runner: RunStarter, ticks: number, work = Infinity) {
    this.runner = runner;
    this.ticks = ticks;
    this.work = work;
  }

  /** The tick limit to report: the ticks spent if the work ran out first, and otherwise the whole allowance. */
  get lastTick(): number {
    return this.worked >= this.work ? this.spent : this.ticks;
  }

  get isSpent(): boolean {
    return this.spent >= this.ticks || this.worked >= this.work;
  }

  /** Runs to the end. Returns null if the budget ends first. */
  *finish(run: TestRun): ProgressTask<TestResult | null> {
    const { spent, worked } = this;
    const meter = this.runner.meter(run, this.work - worked);
    this.runs += 1;
    while (!this.isSpent) {
      const hasEnded = run.advance(SLICE_TICKS);
      const result = hasEnded && !meter.isExhausted ? run.result() : null;
      this.spent = spent + (1 + run.ticks + run.statements) * Math.ceil(run.nodes / 5);
      this.worked = worked + meter.work + (result === null ? 0 : meter.aftermathOf(result));
      const share = Math.max(this.spent / this.ticks, this.worked / this.work);
      yield Math.min(100, Math.trunc(100 * share));
      if (hasEnded) return result;
    }
    return null;
  }
}

/** Lines or options whose removal prevents the failure. */
export interface PreventingRemoval {
  readonly without: readonly Suspect[];
  /** Lines that the removal makes fail, such as a wait for the removed fault's effect. They are skipped too. */
  readonly dependents: readonly Suspect[];
}

/** Runs one failed test without some of its lines. */
export class RemovalTrials {
  readonly suspects: readonly Suspect[];
  /** The statement that failed; undefined for a violation. */
  readonly failedStatement: Suspect | undefined;
  readonly budget: RerunBudget;
  private readonly test: TestCase;
  private readonly runner: RunStarter;
  private readonly failure: Failure;
  private readonly cache = new Map<string, PreventingRemoval | null>();

  constructor(test: TestCase, runner: RunStarter, failure: Failure, budget: RerunBudget) {
    this.test = test;
    this.runner = runner;
    this.failure = failure;
    this.budget = budget;
    this.suspects = suspectsOf(test);
    this.failedStatement = failure.property === undefined ? this.statementOf(failure) : undefined;
  }

  /** The result without some lines; null if the remaining options contradict each other, or the budget ends. */
  *run(removed: readonly Suspect[], changes: RunOptions = {}): ProgressTask<TestResult | null> {
    if (this.budget.isSpent) return null;
    const { cluster } = this.test;
    const parts = removed.map(({ part }) => part);
    const options = cluster.options.filter((option) => !parts.includes(option));
    const seed = changes.seed === undefined ? this.test.seed : null;
    const test = { ...this.test, seed, cluster: { ...cluster, options } };
    if (setupProblems(clusterSetup(test)).length > 0) return null;
    const without = new Set(parts.filter((part) => 'action' in part));
    return yield* this.budget.finish(this.runner.start(test, { ...changes, without }));
  }

  /**
   * Whether a run fails as the test did. A condition must also have seen the same, apart from the ticks:
   * `leader is not 0` is false both without a leader and while n0 leads.
   */
  failsAlike(result: TestResult | null): boolean {
    const seenBy = ({ symptom, observed }: Failure): string =>
      symptom === undefined ? '' : observed.replaceAll(/\btick \d+/g, '');
    const other = result?.failure;
    if (other === undefined || !isSameFailure(this.failure, other)) return false;
    return seenBy(this.failure) === seenBy(other);
  }

  /**
   * Tests whether skipping these suspects prevents the failure. Null if not, or if the budget runs out.
   * Cached.
   */
  *tryWithout(without: readonly Suspect[]): ProgressTask<PreventingRemoval | null> {
    const key = without.map((suspect) => this.suspects.indexOf(suspect)).join();
    if (!this.cache.has(key)) this.cache.set(key, yield* this.attempt(without));
    return this.cache.get(key) ?? null;
  }

  private *attempt(without: readonly Suspect[]): ProgressTask<PreventingRemoval | null> {
    const dependents: Suspect[] = [];
    while (dependents.length <= SKIPPED_DEPENDENTS_MAX + without.length) {
      const result = yield* this.run([...without, ...this.withChecks(dependents)]);
      if (result?.verdict === 'passed') return { without, dependents };
      const failed = result?.verdict === 'failed' ? this.statementOf(result.failure) : undefined;
      if (failed === undefined || failed === this.failedStatement || dependents.includes(failed))
        break;
      dependents.push(failed);
    }
    return null;
  }

  /**
   * Once one dependent line has failed, also skips all checks but the one that failed originally. Checks do
   * not affect a run, and this saves a rerun for each that would fail.
   */
  private withChecks(dependents: readonly Suspect[]): readonly Suspect[] {
    if (dependents.length === 0) return [];
    const checks = this.suspects.filter(
      (each) => each.role === 'check' && each !== this.failedStatement,
    );
    return [...dependents, ...checks];
  }

  private statementOf(failure: Failure | undefined): Suspect | undefined {
    if (failure === undefined) return undefined;
    const statements = this.suspects.filter(
      ({ file, part }) => file === failure.file && 'action' in part,
    );
    // A golden line that differs belongs to the nearest `show` above it.
    return failure.difference === undefined
      ? statements.find(({ line }) => line === failure.span.line)
      : statements.findLast(({ line, role }) => role === 'check' && line < failure.span.line);
  }
}

/** Whether the same rule was violated, or the same line failed in the same way. Crashes must have equal facts. */
export function isSameFailure(one: Failure, other: Failure): boolean {
  const keyOf = ({ property, finding, file, span, refusal, level }: Failure): string =>
    JSON.stringify(
      property === undefined
        ? [file, span.line, refusal, level]
        : [property.name, finding?.rule, finding?.rule === 'crash' && finding.facts],
    );
  return keyOf(one) === keyOf(other);
}

/**
 * A part of `all` that still `suffices`, found by removing halves, then quarters, and so on down to single items.
 * Source: A. Zeller, R. Hildebrandt, Simplifying and Isolating Failure-Inducing Input, 2002.
 */
export function* minimalSubset<Item>(
  all: readonly Item[],
  suffices: (part: readonly Item[]) => ProgressTask<boolean>,
  budget: RerunBudget,
): ProgressTask<readonly Item[]> {
  let kept = all;
  for (let size = all.length; size > 1;) {
    size = Math.ceil(size / 2);
    for (let at = 0; at < kept.length && !budget.isSpent;) {
      const rest = kept.toSpliced(at, size);
      if (rest.length > 0 && (yield* suffices(rest))) kept = rest;
      else at += size;
    }
  }
  return kept;
}
