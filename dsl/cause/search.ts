// Finds the cause of a failure by experiment. A run is a pure function of its text and seed, and leaving a line out changes
// no other random draw, so the simulator can be asked: without which lines does the test pass?

import { divergenceOf, obstacleOf, stepsTo, type TraceEvent } from '../../sim/index.ts';
import { endingText, TRACED_TICKS_MAX } from '../run/attempt.ts';
import { uncheckedAsUnsupported } from '../needs/requirements.ts';
import type { BlamedLine, Cause, Failure, TestResult } from '../results/result.ts';
import type { RunStarter } from '../run/run-starter.ts';
import { explores } from '../needs/shows.ts';
import type { TestRun } from '../run/test-run.ts';
import type { Statement } from '../syntax/ast.ts';
import { printStatements } from '../kinds/printer.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { TestEditor, type ConfirmedRemoval, hasNote } from './edits.ts';
import { builtInComparisonOf } from './reference.ts';
import { type CauseData, describeCause } from './sentence.ts';
import { toBlamedLine, type SuspectRole, BLAME_ORDER, type Suspect } from './suspects.ts';
import {
  RerunBudget,
  type PreventingRemoval,
  minimalSubset,
  RemovalTrials,
  type ProgressTask,
} from './trials.ts';
import { tryKeepingNames } from './unnamed-file.ts';
import { dependsOnSuiteLeniency } from '../run/suite-lines.ts';
import { isSavedFile } from '../migrations/changed-runs.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import { nodesMatchingWord } from '../scope/roles.ts';
import { otherMeaningsOfAssertion } from './other-claims.ts';
import { omissionOf, type OtherMeaning, otherMeaningsOfAction } from './other-meanings.ts';

/** Simulated ticks that a search spends on changed tests, unless its options say otherwise. */
const BUDGET_TICKS = 200_000;
/**
 * The work budget, in `Meter` units, for each tick of the tick budget. A unit takes far more CPU time behind
 * an adapter, and most in a whole server (`view`).
 */
const WORK_PER_TICK = { builtIn: 40, adapter: 3, view: 0.1 };
/** The most single lines that are tried with another meaning. */
const OTHER_MEANINGS_MAX = 8;
/** Seeds that show whether a failure is a matter of chance. */
const ALTERNATIVE_SEEDS = ['1', '2', '3', '4', '5', '6', '7', '8', '9'];

/** How long to search. */
export interface CauseBudget {
  /** The budget for all reruns, in simulated ticks. Default 200,000. */
  readonly budget?: number;
  /** The budget for all reruns, in the units of `ShrinkProgress.work`. Default: a few seconds' worth. */
  readonly budgetWork?: number | undefined;
}

/**
 * Adds `failure.cause` to the result of a test. `runner` has the options of the run that failed. The answer depends only on those and the test, because the budget is
 * in simulated ticks and work. Golden lines that differ, limits, silent adapters, violations that were expected but did not
 * occur, and failures that do not repeat get no cause.
 */
export function* findCause(
  given: TestCase,
  result: TestResult,
  runner: RunStarter,
  limits: CauseBudget,
): ProgressTask<TestResult> {
  // In the suite, some failed lines do not end a test. The search must see which lines fail in its edited
  // copies, so those end there, unless the failure comes after such a line.
  const test = dependsOnSuiteLeniency(result) ? given : { ...given, suite: undefined };
  const { failure: first, verdict } = result;
  const isAtExpectViolation = first?.span.line === test.expectedViolation?.span.line;
  const canHaveCause =
    (verdict === 'failed' && !isAtExpectViolation) || first?.property !== undefined;
  if (first === undefined || !canHaveCause) return result;
  if (first.difference !== undefined || first.noteKind !== undefined) return result;
  if (first.secondRun !== undefined) return result;
  // The report has the command that a service fails on. Any edit only changes whether a run gets there.
  if (first.isOfService) return result;
  // The Raft does not implement replication yet, so no line of the test is to blame.
  if (first.suggestedStage?.stage === 'elections') return result;
  // Every rerun would repeat the whole exploration, and the scenario that `explore` finds is already minimal.
  if (explores(test)) return result;
  const options = runner.setup;
  const trace = result.ticks <= TRACED_TICKS_MAX;
  const meanings = new Map<Statement, readonly OtherMeaning[]>();
  let failedPlace: StatementContext | undefined;
  const onStatement = (place: StatementContext): void => {
    const { statement, file } = place;
    if (file === first.file && statement.span.line === first.span.line) failedPlace = place;
    if (!meanings.has(statement))
      meanings.set(statement, otherMeaningsOfAction(place, original.scope.world));
  };
  // Nobody has written the lines of a recorded run, and the user has not written those of the suite.
  const isOwn = !test.plan && test.suite === undefined && !isSavedFile(test);
  const original: TestRun = runner.start(test, {
    trace,
    record: true,
    ...(isOwn && { onStatement }),
  });
  const again = yield* new RerunBudget(runner, Infinity).finish(original);
  if (again === null) return result;
  if (again.failure === undefined || again.hash !== result.hash) {
    const note = `no cause was searched for, because a further run ${endingText(again)}`;
    return { ...result, notes: [...result.notes, note] };
  }
  const obstacle = obstacleOf(original.scope.world);
  const ticks = limits.budget ?? BUDGET_TICKS;
  const { failure, facts: ofFiles } = yield* tryKeepingNames(test, again.failure, runner, ticks);
  const kind = options.raft?.about.server === undefined ? 'adapter' : 'view';
  const perTick = WORK_PER_TICK[options.raft === undefined ? 'builtIn' : kind];
  const budget = new RerunBudget(
    runner,
    ticks,
    limits.budgetWork ?? perTick * Math.max(ticks, BUDGET_TICKS),
  );
  // The failure has just reproduced without a cache, so the reruns can use cached adapter responses.
  const raft = options.raft?.remembering?.() ?? options.raft;
  const search = new CauseSearch(test, runner.with({ raft }), failure, original, budget);
  const findings = yield* search.findings();
  const { world } = original.scope;
  const hints = yield* search.otherMeanings(
    [
      ...(failedPlace && !failure.property ? otherMeaningsOfAssertion(failedPlace, world) : []),
      ...[...meanings.values()].flat().reverse(),
      ...(failedPlace ? omissionOf(failedPlace) : []),
    ].filter(({ nodes = 0 }) => nodesMatchingWord('all', world).length > nodes),
  );
  const words = describeCause(findings, failure, obstacle);
  const cause = { ...findings, ...words, facts: [...ofFiles, ...words.facts, ...hints] };
  return { ...result, failure: { ...failure, cause } };
}

class CauseSearch {
  private readonly test: TestCase;
  private readonly runner: RunStarter;
  private readonly failure: Failure;
  private readonly trials: RemovalTrials;
  private readonly editor: TestEditor;
  private readonly budget: RerunBudget;
  /** The statements that the failed run carried out. */
  private readonly recorded: readonly Statement[];
  /** The suspects that the failed run executed, except the failing statement. */
  private readonly reached: readonly Suspect[];
  private readonly untried: string[] = [];

  constructor(
    test: TestCase,
    runner: RunStarter,
    failure: Failure,
    original: TestRun,
    budget: RerunBudget,
  ) {
    this.test = test;
    this.runner = runner;
    this.failure = failure;
    this.budget = budget;
    this.trials = new RemovalTrials(test, runner, failure, budget);
    // The editor has its own budget, so that a search that runs out of budget can still confirm its results.
    this.editor = new TestEditor(
      test,
      runner,
      this.trials,
      new RerunBudget(runner, BUDGET_TICKS, budget.work),
    );
    this.recorded = original.recording.statements;
    const lines = new Set([test.clusterSpan.line, ...this.recorded.map(({ span }) => span.line)]);
    const { suspects, failedStatement } = this.trials;
    this.reached = suspects.filter((each) => each !== failedStatement && lines.has(each.line));
  }

  *findings(): ProgressTask<CauseData> {
    const { failure, test, budget } = this;
    const random = this.reached.filter(
      ({ part }) => 'action' in part && part.action.kind === 'runRandom',
    );
    const withoutRandom = random.length === 0 ? null : yield* this.trials.tryWithout(random);
    // First remove all faults: if the budget allows only one rerun, this one tells the most. The result is
    // cached.
    const faults = this.withRoles('fault');
    if (withoutRandom === null && faults.length > 0) yield* this.trials.tryWithout(faults);
    const later = yield* this.tryMoreTime();
    const removals = yield* this.confirmed(
      withoutRandom === null ? yield* this.removals() : [withoutRandom],
    );
    const plan = withoutRandom === null || removals.length === 0 ? [] : yield* this.plan(random);
    const hasLikelyCause = removals.some(removesLikelyCause);
    const seeds =
      hasLikelyCause || failure.property !== undefined ? null : yield* this.tryOtherSeeds();
    // Ignore removals that explain nothing: the write that a premature check waits for, or the election that
    // precedes a rejected request.
    const isRoutine =
      failure.refusal !== undefined &&
      removals.every((removal) => blameRankOf(removal) > BLAME_ORDER.indexOf('request'));
    const best =
      hasLikelyCause || (later === null && !isRoutine) ? likeliestCauses(removals, failure) : [];
    const lines = best.flatMap(({ without }) => without);
    const others = removals.filter((removal) => {
      const [{ role }, ...more] = removal.without;
      // The report of a wrong answer lists the requests anyway.
      const isPlain = role === 'routine' || (role === 'request' && failure.request !== undefined);
      return (
        !best.includes(removal) && !isPlain && more.length + removal.edit.dependent.length === 0
      );
    });
    const isBlameless = best.length === 0 && later === null && faults.length > 0;
    const failsWithoutFaults = isBlameless && (yield* this.editor.failsWithout(faults));
    const passing = yield* this.traceAfter(best.at(0));
    const divergence = passing === undefined ? null : divergenceOf(failure.events, passing);
    const reference = yield* this.reference();
    const own =
      withoutRandom === null
        ? lines.filter(({ file }) => file === test.file).map(({ line }) => line)
        : [];
    const start = failure.events.find(({ line }) => lines.some((each) => each.line === line));
    const from = Math.min(start?.i ?? Infinity, divergence?.event ?? 0);
    return {
      lines: lines.map(toBlamedLine),
      remove: best.length > 1 ? 'any' : 'all',
      others: others.flatMap(({ without }) => without.map(toBlamedLine)),
      otherEdits: others.map(({ edit }) => edit),
      edits: best.map(({ edit }) => edit),
      broken: uniqueLines(best.flatMap(({ edit }) => edit.dependent)),
      needless: failsWithoutFaults ? uniqueLines(faults.map(toBlamedLine)) : [],
      plan,
      later,
      seeds,
      divergence,
      reference,
      // A violation contradicts an earlier event, so its timeline can reach back to the start of the run.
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

  /** A hint for the first other meaning of a line, or of all similar lines, with which the test gets further. */
  *otherMeanings(all: readonly OtherMeaning[]): ProgressTask<Cause['facts']> {
    const { failure } = this;
    // A violation is a bug whatever the test has meant, unless it has left two clusters running.
    const isSplit = failure.property?.name === 'no split brain';
    const candidates = all.filter(
      ({ text }) => !failure.property || (isSplit && text.includes('fencing')),
    );
    const similar = [...new Set(candidates.map(({ because }) => because))]
      .map((because) => candidates.filter((one) => one.because === because))
      .filter(({ length }) => length > 1);
    const trials = [...candidates.slice(0, OTHER_MEANINGS_MAX).map((one) => [one]), ...similar];
    for (const lines of trials) {
      if (!(yield* this.editor.getsPast({ file: failure.file, line: failure.span.line }, lines)))
        continue;
      const texts = lines.toReversed().map(({ text, line }) => `\`${text}\` in line ${line}`);
      return [['hint', `${lines[0].because} write ${texts.join(' and ')}`]];
    }
    return [];
  }

  private withRoles(...roles: readonly SuspectRole[]): readonly Suspect[] {
    return roles.flatMap((role) => this.reached.filter((each) => each.role === role));
  }

  /** Finds removals that prevent the failure: a set of faults, single lines, or else a pair of lines. */
  private *removals(): ProgressTask<readonly PreventingRemoval[]> {
    const candidates = this.withRoles('fault', 'setting', 'operation', 'request', 'routine');
    const together =
      (yield* this.minimalRemoval(this.withRoles('fault'))) ??
      (yield* this.minimalRemoval(this.withRoles('fault', 'setting', 'operation')));
    if (this.budget.isSpent) {
      this.untried.push(together === null ? 'without any faults' : 'without fewer of these lines');
    }
    const singles = yield* this.singles(candidates);
    const beatsSingleLines =
      together !== null && !singles.some((single) => blameRankOf(single) <= blameRankOf(together));
    if (beatsSingleLines) return [together, ...singles];
    if (singles.length > 0) return singles;
    for (const [at, one] of candidates.entries()) {
      for (const other of candidates.slice(at + 1)) {
        const removal = yield* this.trials.tryWithout([one, other]);
        if (removal !== null) return [removal];
        if (!this.budget.isSpent) continue;
        this.untried.push('without each pair of lines');
        return [];
      }
    }
    // Never blame a wait for a violation: if no time passed, no property could ever be violated.
    return this.failure.property === undefined ? yield* this.singles(this.withRoles('time')) : [];
  }

  private *singles(suspects: readonly Suspect[]): ProgressTask<readonly PreventingRemoval[]> {
    const removals: PreventingRemoval[] = [];
    for (const [at, suspect] of suspects.entries()) {
      const removal = yield* this.trials.tryWithout([suspect]);
      if (removal !== null) removals.push(removal);
      else if (this.budget.isSpent) {
        const left = suspects.length - at - 1;
        this.untried.push(
          `without line ${suspect.line}${left === 0 ? '' : ` or one of ${left} others`}`,
        );
        break;
      }
    }
    return removals;
  }

  /** Minimizes `all` to a subset whose removal still prevents the failure. Null if removing all does not help. */
  private *minimalRemoval(all: readonly Suspect[]): ProgressTask<PreventingRemoval | null> {
    const { trials } = this;
    if (all.length === 0 || (yield* trials.tryWithout(all)) === null) return null;
    const suffices = function* (part: readonly Suspect[]): ProgressTask<boolean> {
      return (yield* trials.tryWithout(part)) !== null;
    };
    const fewest = yield* minimalSubset(all, suffices, this.budget);
    return yield* trials.tryWithout(fewest);
  }

  /** Minimizes the statements that `run random` generated to those that the failure needs, and prints them. */
  private *plan(random: readonly Suspect[]): ProgressTask<readonly string[]> {
    const plan = { ...this.test, statements: this.recorded, plan: true };
    const trials = new RemovalTrials(plan, this.runner, this.failure, this.budget);
    const generated = trials.suspects.filter(
      ({ line, role }) => role !== 'time' && random.some((each) => each.line === line),
    );
    const suffices = function* (part: readonly Suspect[]): ProgressTask<boolean> {
      const kept = new Set(part);
      return trials.failsAlike(yield* trials.run(generated.filter((each) => !kept.has(each))));
    };
    const needed = (yield* suffices([]))
      ? []
      : yield* minimalSubset(generated, suffices, this.budget);
    if (this.budget.isSpent) this.untried.push('with fewer random statements');
    return printStatements(needed.flatMap(({ part }) => ('action' in part ? part : [])));
  }

  /** If the failed check or wait passes with more time, returns the extra ticks and the line to write instead. */
  private *tryMoreTime(): ProgressTask<Cause['later']> {
    const { failedStatement } = this.trials;
    const last = this.recorded.at(-1);
    if (last === undefined || last.span.line !== failedStatement?.line) return null;
    const { action, span } = last;
    if (action.kind !== 'check' && action.kind !== 'eventually' && action.kind !== 'tickUntil')
      return null;
    const run = this.runner.start(this.test, { open: true });
    const failed = yield* this.budget.finish(run);
    if (failed === null) this.untried.push('with more time');
    if (failed === null || !run.reopen()) return null;
    const { condition } = action;
    run.continueWith(this.test, [
      { span, action: { kind: 'eventually', condition, within: null } },
    ]);
    const waited = yield* this.budget.finish(run);
    if (waited?.verdict !== 'passed' || waited.ticks === failed.ticks) return null;
    if (hasNote(failedStatement, waited)) return null;
    const ticks = waited.ticks - failed.ticks;
    // In another wording, the text of a condition may reach into its `within`.
    const claim = this.failure.expected.replace(/\s+within\b[^"]*$/i, '');
    const wait = `${action.kind === 'tickUntil' ? 'tick until' : 'eventually'} ${claim}`;
    // The length of the whole run is a safe bound for a wait that may need more than the default.
    const within = waited.ticks > 1_000 && action.kind !== 'check' ? ` within ${waited.ticks}` : '';
    const line = `${wait}${within}`;
    return (yield* this.editor.passesAs(failedStatement, line)) ? { ticks, line } : null;
  }

  /** The other seeds with which the test passes. */
  private *tryOtherSeeds(): ProgressTask<Cause['seeds']> {
    const tried = ALTERNATIVE_SEEDS.filter((seed) => seed !== this.runner.setup.seed);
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

  /** Keeps the removals that still work when their lines are deleted from the source text. */
  private *confirmed(
    removals: readonly PreventingRemoval[],
  ): ProgressTask<readonly ConfirmedRemoval[]> {
    const confirmed: ConfirmedRemoval[] = [];
    for (const removal of removals) {
      const each = yield* this.editor.confirm(removal);
      if (each !== null) confirmed.push(each);
    }
    return confirmed;
  }

  /**
   * The trace of the edited, passing test. This run has its own budget, because the search may have spent all.
   */
  private *traceAfter(
    removal: ConfirmedRemoval | undefined,
  ): ProgressTask<readonly TraceEvent[] | undefined> {
    if (removal === undefined || this.failure.events.length === 0) return undefined;
    const run = this.runner.start(removal.edited, { trace: true });
    return (yield* new RerunBudget(this.runner, TRACED_TICKS_MAX, this.budget.work).finish(run))
      ?.trace;
  }

  /** Runs the test on the plain built-in Raft, with no list of known bugs, and compares the results. */
  private *reference(): ProgressTask<Cause['reference']> {
    const { unplanted, raft } = this.runner.setup;
    if (unplanted === undefined && raft === undefined) return null;
    const isUnplanted = unplanted !== undefined;
    const options = { known: undefined, raft: undefined, trace: isUnplanted };
    const run = this.runner.with({ build: unplanted }).start(this.test, options);
    const work = WORK_PER_TICK.builtIn * TRACED_TICKS_MAX;
    const result = yield* new RerunBudget(this.runner, TRACED_TICKS_MAX, work).finish(run);
    if (result === null) return null;
    // A recorded run silently drops unsupported options, so list those as not checked.
    const gaps = [
      ...(result.gaps ?? []),
      ...uncheckedAsUnsupported(this.test, run.scope.world.raft.about),
    ];
    return builtInComparisonOf(this.failure, { ...result, gaps }, isUnplanted);
  }
}

function uniqueLines(lines: readonly BlamedLine[]): BlamedLine[] {
  return [...new Map(lines.map((each) => [`${each.line} ${each.file}`, each])).values()];
}

function blameRankOf({ without }: PreventingRemoval): number {
  return Math.min(...without.map(({ role }) => BLAME_ORDER.indexOf(role)));
}

/** Whether the removal includes a fault, a setting or an operation, which are the likely causes. */
function removesLikelyCause(removal: PreventingRemoval): boolean {
  return blameRankOf(removal) <= BLAME_ORDER.indexOf('operation');
}

/**
 * Chooses what to report as the cause: one removal of several lines, or several alternatives of one line each.
 * `all` is sorted by rank, the likeliest cause first.
 */
function likeliestCauses(
  all: readonly ConfirmedRemoval[],
  { property }: Failure,
): readonly ConfirmedRemoval[] {
  // A line that only prepares another one is not the cause.
  const prepares = (removal: PreventingRemoval, other: PreventingRemoval): boolean =>
    blameRankOf(other) <= blameRankOf(removal) &&
    other.without.every((line) => removal.dependents.includes(line));
  const removals = all.filter((removal) => !all.some((other) => prepares(removal, other)));
  const [first = all[0]] = removals;
  if (first === undefined) return [];
  if (first.without.length > 1 || removals.length === 0) return [first];
  // Properties must hold under every setting, so for a violation only the likeliest kind of line is blamed.
  return removals.filter(
    (removal) =>
      blameRankOf(removal) === blameRankOf(first) ||
      (property === undefined && removesLikelyCause(removal)),
  );
}
