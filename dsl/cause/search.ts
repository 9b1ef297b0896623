// Finds the cause of a failure by experiment. A run is a pure function of its text and seed, and leaving a line out changes
// no other random draw, so the simulator can be asked: without which lines does the test pass?

import { divergenceOf, obstacleOf, stepsTo, type TraceEvent } from '../../sim/index.ts';
import { gapsWithoutLacks } from '../run/needs/requirements.ts';
import type { BlamedLine, Cause, Failure, TestResult } from '../run/results/result.ts';
import type { RunOptions } from '../run/run-options.ts';
import { explores } from '../run/shows.ts';
import { TestRun } from '../run/test-run.ts';
import type { Statement } from '../syntax/ast.ts';
import { printStatements } from '../syntax/printer.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { Editor, type ProvenCure } from './edits.ts';
import { referenceOf } from './reference.ts';
import { type Findings, wordsOf } from './sentence.ts';
import { blamed, type Role, ROLES, type Suspect } from './suspects.ts';
import { Budget, type Cure, reduced, Trials, type Work } from './trials.ts';

/** Simulated ticks that a search spends on changed tests, unless its options say otherwise. */
const BUDGET_TICKS = 200_000;
/** The work that each of those ticks allows. A unit takes far longer behind an adapter, and longest in a whole server. */
const WORK_PER_TICK = { builtIn: 40, adapter: 3, view: 0.1 };
/** Ticks up to which a run is repeated for its events. Those of a longer run would fill the memory. */
export const TRACED_TICKS_MAX = 50_000;
/** Seeds that show whether a failure is a matter of chance. */
const SEEDS = ['1', '2', '3', '4', '5', '6', '7', '8', '9'];

/** The options of the run that failed, and how to search. */
export interface CauseOptions extends RunOptions {
  /** Simulated ticks to spend on changed tests. Default 200,000. */
  readonly budget?: number;
  /** Work to spend on them, as `ShrinkProgress.work` counts it. Default: a few seconds' worth. */
  readonly budgetWork?: number | undefined;
  /** Starts a test on the same implementation without a planted bug. */
  readonly twin?: ((test: TestCase, options: RunOptions) => TestRun) | undefined;
}

/** `findCause` without pauses. */
export function withCause(test: TestCase, result: TestResult, options: CauseOptions): TestResult {
  const search = findCause(test, result, options);
  for (;;) {
    const { done, value } = search.next();
    if (done === true) return value;
  }
}

/**
 * Adds `failure.cause` to the result of a test. The answer depends only on the test and the options, because the budget is
 * in simulated ticks and work. Golden lines that differ, limits, silent adapters, violations that were expected but did not
 * occur, and failures that do not repeat get no cause.
 */
export function* findCause(
  test: TestCase,
  result: TestResult,
  given: CauseOptions,
): Work<TestResult> {
  const { failure: first, verdict } = result;
  const isUnmet = first?.span.line === test.expectedViolation?.span.line;
  const isOfRun = (verdict === 'failed' && !isUnmet) || first?.property !== undefined;
  if (first === undefined || first.difference !== undefined || !isOfRun) return result;
  // No line of a test is the cause of that.
  if (first.suggestedStage?.stage === 'elections') return result;
  // Each changed test would search again, and a finding has no line to spare.
  if (explores(test)) return result;
  const options = { ...given, seed: result.seed, trace: false };
  const trace = result.ticks <= TRACED_TICKS_MAX;
  const original = new TestRun(test, { ...options, trace, record: true });
  const { failure, hash } = (yield* new Budget(Infinity).finish(original)) ?? {};
  if (failure === undefined || hash !== result.hash) return result;
  const obstacle = obstacleOf(original.scope.world);
  const ticks = options.budget ?? BUDGET_TICKS;
  const kind = options.raft?.about.server === undefined ? 'adapter' : 'view';
  const perTick = WORK_PER_TICK[options.raft === undefined ? 'builtIn' : kind];
  const budget = new Budget(ticks, options.budgetWork ?? perTick * Math.max(ticks, BUDGET_TICKS));
  // The failure has just repeated itself without remembered answers.
  const raft = options.raft?.remembering?.() ?? options.raft;
  const search = new Search(test, { ...options, raft }, failure, original, budget);
  const findings = yield* search.findings();
  const cause = { ...findings, ...wordsOf(findings, failure, obstacle) };
  return { ...result, failure: { ...failure, cause } };
}

class Search {
  private readonly test: TestCase;
  private readonly options: CauseOptions;
  private readonly failure: Failure;
  private readonly trials: Trials;
  private readonly editor: Editor;
  private readonly budget: Budget;
  /** The statements that the failed run carried out. */
  private readonly recorded: readonly Statement[];
  /** The suspects that it reached. */
  private readonly reached: readonly Suspect[];
  private readonly untried: string[] = [];

  constructor(
    test: TestCase,
    options: CauseOptions,
    failure: Failure,
    original: TestRun,
    budget: Budget,
  ) {
    this.test = test;
    this.options = options;
    this.failure = failure;
    this.budget = budget;
    this.trials = new Trials(test, options, failure, budget);
    // With a budget of its own, so that a long search can still prove what it has found.
    this.editor = new Editor(test, options, this.trials, new Budget(BUDGET_TICKS, budget.work));
    this.recorded = original.recording.statements;
    const lines = new Set([test.clusterSpan.line, ...this.recorded.map(({ span }) => span.line)]);
    const { suspects, goal } = this.trials;
    this.reached = suspects.filter((each) => each !== goal && lines.has(each.line));
  }

  *findings(): Work<Findings> {
    const { failure, test, budget } = this;
    const random = this.reached.filter(
      ({ part }) => 'action' in part && part.action.kind === 'runRandom',
    );
    const calm = random.length === 0 ? null : yield* this.trials.cure(random);
    // If the budget allows only one run, this one tells the most. Its result is remembered.
    const faults = this.withRoles('fault');
    if (calm === null && faults.length > 0) yield* this.trials.cure(faults);
    const later = yield* this.patience();
    const cures = yield* this.proven(calm === null ? yield* this.cures() : [calm]);
    const plan = calm === null || cures.length === 0 ? [] : yield* this.plan(random);
    const isStrong = cures.some(isInterference);
    const seeds = isStrong || failure.property !== undefined ? null : yield* this.chance();
    // A check that comes too early also passes without the write that it waits for, which explains nothing.
    // Nor does the election before a refusal.
    const isRoutine =
      failure.refusal !== undefined &&
      cures.every((cure) => rankOf(cure) > ROLES.indexOf('request'));
    const best = isStrong || (later === null && !isRoutine) ? bestOf(cures, failure) : [];
    const lines = best.flatMap(({ without }) => without);
    const others = cures.filter((cure) => {
      const [{ role }, ...more] = cure.without;
      // The report of a wrong answer lists the requests anyway.
      const isPlain = role === 'routine' || (role === 'request' && failure.request !== undefined);
      return !best.includes(cure) && !isPlain && more.length + cure.edit.dependent.length === 0;
    });
    const isBlameless = best.length === 0 && later === null && faults.length > 0;
    const isNeedless = isBlameless && (yield* this.editor.failsWithout(faults));
    const passing = yield* this.eventsWith(best.at(0));
    const divergence = passing === undefined ? null : divergenceOf(failure.events, passing);
    const reference = yield* this.reference();
    const own =
      calm === null ? lines.filter(({ file }) => file === test.file).map(({ line }) => line) : [];
    const start = failure.events.find(({ line }) => lines.some((each) => each.line === line));
    const from = Math.min(start?.i ?? Infinity, divergence?.event ?? 0);
    return {
      lines: lines.map(blamed),
      remove: best.length > 1 ? 'any' : 'all',
      others: others.flatMap(({ without }) => without.map(blamed)),
      otherEdits: others.map(({ edit }) => edit),
      edits: best.map(({ edit }) => edit),
      broken: uniquePlaces(best.flatMap(({ edit }) => edit.dependent)),
      needless: isNeedless ? uniquePlaces(faults.map(blamed)) : [],
      plan,
      later,
      seeds,
      divergence,
      reference,
      // A violation contradicts something earlier, which is part of its story.
      steps: stepsTo(failure, {
        passing,
        lines: own,
        divergence: divergence?.event,
        from: failure.property ? 0 : from,
      }),
      untried: this.untried,
      runs: budget.runs,
      budget: budget.lastTick,
    };
  }

  private withRoles(...roles: readonly Role[]): readonly Suspect[] {
    return roles.flatMap((role) => this.reached.filter((each) => each.role === role));
  }

  /** Ways to make the failure go away: without faults, without one line, or else without two. */
  private *cures(): Work<readonly Cure[]> {
    const deeds = this.withRoles('fault', 'setting', 'operation', 'request', 'routine');
    const together =
      (yield* this.fewestOf(this.withRoles('fault'))) ??
      (yield* this.fewestOf(this.withRoles('fault', 'setting', 'operation')));
    if (this.budget.isSpent) {
      this.untried.push(together === null ? 'without any faults' : 'without fewer of these lines');
    }
    const singles = yield* this.singles(deeds);
    const isOwn =
      together !== null && !singles.some((single) => rankOf(single) <= rankOf(together));
    if (isOwn) return [together, ...singles];
    if (singles.length > 0) return singles;
    for (const [at, one] of deeds.entries()) {
      for (const other of deeds.slice(at + 1)) {
        const cure = yield* this.trials.cure([one, other]);
        if (cure !== null) return [cure];
        if (!this.budget.isSpent) continue;
        this.untried.push('without each pair of lines');
        return [];
      }
    }
    // Without time, nothing happens, so no property would ever be violated.
    return this.failure.property === undefined ? yield* this.singles(this.withRoles('time')) : [];
  }

  private *singles(suspects: readonly Suspect[]): Work<readonly Cure[]> {
    const cures: Cure[] = [];
    for (const [at, suspect] of suspects.entries()) {
      const cure = yield* this.trials.cure([suspect]);
      if (cure !== null) cures.push(cure);
      else if (this.budget.isSpent) {
        const left = suspects.length - at - 1;
        this.untried.push(
          `without line ${suspect.line}${left === 0 ? '' : ` or one of ${left} others`}`,
        );
        break;
      }
    }
    return cures;
  }

  /** If the failure goes away without all of some lines: a part of them that is enough. */
  private *fewestOf(all: readonly Suspect[]): Work<Cure | null> {
    const { trials } = this;
    if (all.length === 0 || (yield* trials.cure(all)) === null) return null;
    const suffices = function* (part: readonly Suspect[]): Work<boolean> {
      return (yield* trials.cure(part)) !== null;
    };
    const fewest = yield* reduced(all, suffices, this.budget);
    return yield* trials.cure(fewest);
  }

  /** The generated statements that the failure needs. */
  private *plan(random: readonly Suspect[]): Work<readonly string[]> {
    const plan = { ...this.test, statements: this.recorded, plan: true };
    const trials = new Trials(plan, this.options, this.failure, this.budget);
    const generated = trials.suspects.filter(
      ({ line, role }) => role !== 'time' && random.some((each) => each.line === line),
    );
    const suffices = function* (part: readonly Suspect[]): Work<boolean> {
      const kept = new Set(part);
      return trials.failsAlike(yield* trials.run(generated.filter((each) => !kept.has(each))));
    };
    const needed = (yield* suffices([])) ? [] : yield* reduced(generated, suffices, this.budget);
    if (this.budget.isSpent) this.untried.push('with fewer random statements');
    return printStatements(needed.flatMap(({ part }) => ('action' in part ? part : [])));
  }

  /** Whether a check or wait that failed would pass with more time. */
  private *patience(): Work<Cause['later']> {
    const { goal } = this.trials;
    const last = this.recorded.at(-1);
    if (last === undefined || last.span.line !== goal?.line) return null;
    const { action, span } = last;
    if (action.kind !== 'check' && action.kind !== 'eventually' && action.kind !== 'tickUntil')
      return null;
    const run = new TestRun(this.test, { ...this.options, open: true });
    const failed = yield* this.budget.finish(run);
    if (failed === null) this.untried.push('with more time');
    if (failed === null || !run.reopen()) return null;
    const { condition } = action;
    run.continueWith(this.test, [
      { span, action: { kind: 'eventually', condition, within: null } },
    ]);
    const waited = yield* this.budget.finish(run);
    if (waited?.verdict !== 'passed' || waited.ticks === failed.ticks) return null;
    const ticks = waited.ticks - failed.ticks;
    const wait = `${action.kind === 'tickUntil' ? 'tick until' : 'eventually'} ${this.failure.expected}`;
    // A wait cannot be longer than the whole run.
    const within = waited.ticks > 1_000 && action.kind !== 'check' ? ` within ${waited.ticks}` : '';
    const line = `${wait}${within}`;
    return (yield* this.editor.passesAs(goal, line)) ? { ticks, line } : null;
  }

  /** The other seeds with which the test passes. */
  private *chance(): Work<Cause['seeds']> {
    const tried = SEEDS.filter((seed) => seed !== this.options.seed);
    const passing: string[] = [];
    for (const seed of tried) {
      const result = yield* this.trials.run([], { seed });
      if (result?.verdict === 'passed') passing.push(seed);
      if (result !== null) continue;
      this.untried.push('with other seeds');
      return null;
    }
    return { tried: tried.length, passing };
  }

  /** Those of the cures that work in the text. */
  private *proven(cures: readonly Cure[]): Work<readonly ProvenCure[]> {
    const proven: ProvenCure[] = [];
    for (const cure of cures) {
      const each = yield* this.editor.proven(cure);
      if (each !== null) proven.push(each);
    }
    return proven;
  }

  /** The events of the run that shows a cure. It has a budget of its own, so that a long search still ends with it. */
  private *eventsWith(cure: ProvenCure | undefined): Work<readonly TraceEvent[] | undefined> {
    if (cure === undefined || this.failure.events.length === 0) return undefined;
    const run = new TestRun(cure.edited, { ...this.options, trace: true });
    return (yield* new Budget(TRACED_TICKS_MAX, this.budget.work).finish(run))?.trace;
  }

  /** What the same command makes of the test without the adapter or the bug, and without their known findings. */
  private *reference(): Work<Cause['reference']> {
    const { twin, raft } = this.options;
    if (twin === undefined && raft === undefined) return null;
    const isTwin = twin !== undefined;
    const options = { ...this.options, known: undefined, raft: undefined, trace: isTwin };
    const run = twin?.(this.test, options) ?? new TestRun(this.test, options);
    const work = WORK_PER_TICK.builtIn * TRACED_TICKS_MAX;
    const result = yield* new Budget(TRACED_TICKS_MAX, work).finish(run);
    if (result === null) return null;
    // A recorded run goes on without the options that an implementation lacks.
    const gaps = [
      ...(result.gaps ?? []),
      ...gapsWithoutLacks(this.test, run.scope.world.raft.about),
    ];
    return referenceOf(this.failure, { ...result, gaps }, isTwin);
  }
}

function uniquePlaces(lines: readonly BlamedLine[]): BlamedLine[] {
  return [...new Map(lines.map((each) => [`${each.line} ${each.file}`, each])).values()];
}

function rankOf({ without }: Cure): number {
  return Math.min(...without.map(({ role }) => ROLES.indexOf(role)));
}

/** Whether a cure removes a fault, a setting or an operation. */
function isInterference(cure: Cure): boolean {
  return rankOf(cure) <= ROLES.indexOf('operation');
}

/** The cures that people would call the cause: one of several lines, or several of one line each. `all` are in order of rank. */
function bestOf(all: readonly ProvenCure[], { property }: Failure): readonly ProvenCure[] {
  // A line that only prepares another one is not the cause.
  const prepares = (cure: Cure, other: Cure): boolean =>
    rankOf(other) <= rankOf(cure) && other.without.every((line) => cure.casualties.includes(line));
  const cures = all.filter((cure) => !all.some((other) => prepares(cure, other)));
  const [first = all[0]] = cures;
  if (first === undefined) return [];
  if (first.without.length > 1 || cures.length === 0) return [first];
  // Properties hold with all settings, so a setting is at most a circumstance of a violation.
  return cures.filter(
    (cure) => rankOf(cure) === rankOf(first) || (property === undefined && isInterference(cure)),
  );
}
