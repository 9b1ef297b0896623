// Runs drafts within a budget, and decides whether each draft fails in the same way as the original test.

import {
  ended,
  Runner,
  type Operand,
  type RunOptions,
  type Statement,
  type TestCase,
} from '../../dsl/index.ts';
import type { RaftFactory, PanicSurvival, World } from '../../sim/index.ts';
import { actionOf, actionText, numberOperand, partsIn, spliceLines } from '../scenario/index.ts';
import { type ShrinkDraft, draftText } from './draft.ts';
import { BUDGET_RUNS, type Engine, type ShrinkOptions } from './options.ts';
import { type DraftRunResult, type TargetFailure, targetFailureOf } from './target.ts';

/** A check counts as too early if it holds this much later. Each candidate pays for that wait. */
const EARLY_BY_MAX = { ...numberOperand(10), unit: 'timeouts' } as const;

/** A run that reproduced the bug: where it failed, and what it cost. */
export interface Reproduction extends RunCost, Pick<DraftRunResult, 'at'> {
  /** Whether the run also matches the original failure's details. See `TargetFailure.standsFor`. */
  readonly isFaithful: boolean;
  /** The run's work, including the restart of a crashed adapter. */
  readonly price: number;
}

/** The ticks and work of a run, not counting a restart of the adapter. Also used for limits on them. */
interface RunCost {
  readonly ticks: number;
  readonly work: number;
  /** The part of `work` that was spent in the final recovery. */
  readonly recovery: number;
}

export interface FinishedDraftRun extends DraftRunResult {
  readonly world: World;
  /**
   * By line index: the state just before that line, if the run got there. One more item follows the last line.
   */
  readonly starts: readonly (StateBeforeLine | undefined)[];
  /** Null if the run was aborted at its work limit. */
  readonly cost: RunCost | null;
}

interface StateBeforeLine {
  readonly tick: number;
  /** The state of each node. */
  readonly states: readonly string[];
}

interface DraftRunOptions {
  readonly trace?: boolean;
  /** Whether the run gets more time for its recovery. Default true. */
  readonly isPatient?: boolean;
  /** Called before each line, and after the last one. */
  readonly onLine?: (at: number, world: World) => void;
}

/** Ticks that a candidate may take beyond those of the original test, so that it can converge. */
const EXTRA_TICKS = 600;
/** The default work limit of a candidate: about `times` the work of the smallest test so far, plus `more`. */
const THOROUGH_WORK_LIMITS = { times: 10, more: 200_000, recovery: Infinity };
/**
 * The tighter limits with `budgetWork`. Most candidates pass, and would spend most of their work in the final
 * recovery.
 */
const LOW_BUDGET_WORK_LIMITS = { times: 2, more: 4_000, recovery: 100 };
/** Extra work for the final recovery with another seed, where the same bug may show some ticks later. */
const EXTRA_RECOVERY_WORK = 800;
const UNBOUNDED: RunCost = { ticks: Infinity, work: Infinity, recovery: Infinity };
/**
 * The limits without the planted bug. They are generous, because a passing run can be far longer than the
 * failing one.
 */
const BUG_FREE_RUN_LIMITS: RunCost = { ...UNBOUNDED, ticks: 100_000 };
/**
 * Seeds for detecting a damaged adapter process: with each, a test must run the same before and after a panic.
 */
const PROCESS_CHECK_SEEDS = ['2', '3', '4'];
const STATEMENTS_MAX = 20_000;
const EVENTS_PER_TICK_MAX = 20_000;

/**
 * Runs drafts, caches their results, and counts their cost against the budget. Call `learn` first.
 *
 * Three shortcuts make candidates cheaper: cached adapter responses, shorter deadlines for stalls, and reuse
 * of an adapter process after a panic. Each can produce a false failure, so a draft may be shown to the user
 * only after `verify`, which takes none of them.
 */
export class Reproducer {
  /** Runs and work so far. */
  runs = 0;
  work = 0;
  /** Whether drafts run as recorded runs (`plan`), which skip a statement that matches no node. */
  isPlan = true;
  /** How many consecutive runs have ended with an adapter crash or error that is not the wanted failure. */
  breakdowns = 0;
  /** Whether the last `learn` found the test skipped, for its stage or for a missing feature. */
  isTestSkipped = false;
  private readonly runner: Runner;
  private readonly original: TestCase;
  private readonly options: ShrinkOptions;
  private readonly resultCache = new Map<string, Reproduction | null>();
  private target: TargetFailure | null = null;
  /** Whether the original test fails in a `check` whose condition becomes true later. */
  private isCheckEarly = false;
  /** The cost of the original test. `bounds` are the limits for a candidate. */
  private first = UNBOUNDED;
  private bounds = UNBOUNDED;
  /** The implementation, possibly wrapped in a cache of the adapter's responses. */
  private raft: RaftFactory | undefined;
  /**
   * Whether a stall or livelock is reported after a fraction of its deadline. Waiting is most of such a run's
   * work.
   */
  private isImpatient = false;
  /**
   * Tracks the adapter process that candidates keep using after a panic. Replaced whenever that process is
   * checked.
   */
  private survival: PanicSurvival | undefined;
  private hasOutlivedPanic = false;
  private hasSeenDamage = false;
  /**
   * With a service: the commands and queries that a draft may use. Any other text, such as what is
   * left of a line without some words, could fail for ever, whatever the user fixes.
   */
  private requests: Set<string> | undefined;
  /** The damaged ones among them. Without its mark, such a command could fail an invariant for ever. */
  private damaged: ReadonlySet<string> = new Set();

  constructor(engine: Engine, original: TestCase, options: ShrinkOptions) {
    this.runner = options.runner ?? new Runner({ build: engine });
    this.original = original;
    this.options = options;
    this.raft = options.raft?.remembering?.() ?? options.raft;
  }

  /** Whether the original test fails in a statement such as `check`, which must stay as it is. */
  get isFailedCheck(): boolean {
    return this.target?.isStatement ?? false;
  }

  /** Whether the original test ends with a cluster that does not recover. */
  get isStall(): boolean {
    return this.target?.isStall ?? false;
  }

  get hasService(): boolean {
    return this.requests !== undefined;
  }

  /** Lets drafts use these commands too. */
  allowRequests(texts: Iterable<string>): void {
    for (const text of texts) this.requests?.add(text);
  }

  get isFrugal(): boolean {
    return this.options.budgetWork !== undefined;
  }

  /** Whether cached responses or short deadlines are in use, so that `verify` may not confirm a failure. */
  get takesShortcuts(): boolean {
    return this.raft !== this.options.raft || this.isImpatient;
  }

  /**
   * Whether a panic may have damaged the adapter process, so that the results of later candidates cannot be
   * trusted.
   */
  get isMisled(): boolean {
    return this.hasSeenDamage || this.survival?.hasEnded === true;
  }

  /**
   * From now on, reuses the adapter process after a panic. A restart is still charged, so the results do not
   * change.
   */
  outlivePanics(): void {
    this.survival = { hasPanicked: false, hasEnded: false };
  }

  /** Whether `percent` of the budget of runs or work is spent, or would be after `more` work. */
  hasSpent(percent: number, more = 0): boolean {
    const { budgetRuns = BUDGET_RUNS, budgetWork = Infinity } = this.options;
    return (
      this.runs * 100 >= budgetRuns * percent || (this.work + more) * 100 >= budgetWork * percent
    );
  }

  /** Whether `work` is more than `percent` of the work budget. */
  exceeds(percent: number, work: number): boolean {
    return work * 100 > (this.options.budgetWork ?? Infinity) * percent;
  }

  get isSpent(): boolean {
    return this.hasSpent(100);
  }

  /** Runs the original test and remembers how it fails. Null when it does not fail as it should. */
  learn(draft: ShrinkDraft): FinishedDraftRun | null {
    this.bounds = UNBOUNDED;
    this.isImpatient = false;
    this.resultCache.clear();
    let ending = this.run(draft);
    const { service } = ending.world.setup;
    this.requests = service && new Set([...service.requests, ...quotedTextsIn(draft)]);
    this.damaged = service?.damaged ?? this.damaged;
    this.isTestSkipped = ending.result.verdict === 'skipped';
    this.target = targetFailureOf(ending, this.options);
    // Rerun a failed check with a trace, which is needed to tell why it failed.
    if (this.isFailedCheck)
      this.target = targetFailureOf((ending = this.run(draft, { trace: true })), this.options);
    if (this.target === null || ending.cost === null || !this.passesWhenClean(draft)) return null;
    this.isCheckEarly = this.isFailedCheck && this.comesTrueLater(draft, ending.at);
    this.resultCache.set(this.keyOf(draft), this.hitIn(ending));
    this.first = ending.cost;
    this.boundBy(ending.cost);
    return ending;
  }

  /**
   * Shortens the deadlines for stalls and livelocks from now on, if the original test still fails in the same
   * way.
   */
  tryImpatience(draft: ShrinkDraft): void {
    if (!this.isFrugal || this.target?.isOverdue !== true) return;
    this.isImpatient = true;
    const hit = this.hitIn(this.run(draft));
    this.isImpatient = hit?.isFaithful === true;
    if (hit === null || !this.isImpatient) return;
    this.resultCache.set(this.keyOf(draft), hit);
    this.boundBy(hit);
  }

  /** Sets the limits for candidates from the cost of the smallest test so far. */
  boundBy({ ticks, work, recovery }: RunCost): void {
    const { first } = this;
    const allowed = this.isFrugal ? LOW_BUDGET_WORK_LIMITS : THOROUGH_WORK_LIMITS;
    this.bounds = {
      ticks: Math.max(ticks, first.ticks) + EXTRA_TICKS,
      work: work + (allowed.times - 1) * Math.min(work, first.work) + allowed.more,
      recovery: allowed.times * recovery + allowed.recovery,
    };
  }

  /** Raises the limits to allow `rounds` repetitions of a run, `pause` ticks apart, until the next `boundBy`. */
  allowRounds({ ticks, work }: RunCost, rounds: number, pause: number): void {
    const { bounds } = this;
    this.bounds = {
      ...bounds,
      ticks: bounds.ticks + rounds * (ticks + pause),
      work: bounds.work + rounds * work,
    };
  }

  /**
   * Runs a draft, or uses its cached result. Null unless it shows the bug, and passes without the planted bug,
   * if any.
   */
  hit(draft: ShrinkDraft, isPatient = false): Reproduction | null {
    const key = this.keyOf(draft);
    const ownKey = isPatient && this.isFrugal ? `patient ${key}` : key;
    let hit = this.resultCache.get(key) ?? this.resultCache.get(ownKey);
    if (hit === undefined) {
      if (this.isSpent) return null;
      hit = this.hitIn(this.run(draft, { trace: this.isFailedCheck, isPatient }));
      if (hit !== null && !this.passesWhenClean(draft)) hit = null;
      if (hit !== null && this.isCheckEarly && !this.comesTrueLater(draft, hit.at)) hit = null;
      this.resultCache.set(hit === null ? ownKey : key, hit);
    }
    return hit;
  }

  /** Whether a run ended with the failure of the original test. */
  isSameFailure(ending: FinishedDraftRun): boolean {
    return this.hitIn(ending)?.isFaithful ?? false;
  }

  /**
   * Runs a draft without shortcuts: no cached responses, full deadlines, and a process that has not panicked.
   * This counts as work, but not as a run. If the shared process has panicked, the draft runs there first, and
   * any difference between the two runs marks that process as damaged.
   */
  verify(draft: ShrinkDraft, asPlan: boolean): FinishedDraftRun {
    const { survival, work, breakdowns } = this;
    const used =
      survival?.hasPanicked === true ? this.runWithoutShortcuts(draft, asPlan, survival) : null;
    if (used !== null) {
      Object.assign(this, { work, breakdowns, hasOutlivedPanic: true });
      this.hasSeenDamage = this.isMisled || !this.isSameFailure(used);
      this.outlivePanics();
    }
    const fresh = this.runWithoutShortcuts(draft, asPlan);
    const isConfirmed =
      this.isSameFailure(fresh) && (used ?? fresh).result.hash === fresh.result.hash;
    this.hasSeenDamage ||= this.hasOutlivedPanic && !isConfirmed;
    return fresh;
  }

  /**
   * Checks at the end whether a panic has damaged the shared process, which sets `isMisled`. `draft` must be
   * verified.
   */
  checkProcess(draft: ShrinkDraft, asPlan: boolean): void {
    const { survival, work } = this;
    if (survival?.hasPanicked === true) this.verify(draft, asPlan);
    if (this.hasOutlivedPanic && !this.isMisled)
      this.hasSeenDamage = this.changesOtherSeeds(draft, asPlan);
    this.work = work;
  }

  /**
   * Whether a panic changes how other seeds run in the same process. If so, the test may only seem to fail
   * with any seed.
   */
  private changesOtherSeeds(draft: ShrinkDraft, asPlan: boolean): boolean {
    const endingsIn = (within?: PanicSurvival): string =>
      PROCESS_CHECK_SEEDS.map((seed) => {
        const { verdict, hash } = this.runWithoutShortcuts(
          { ...draft, seed },
          asPlan,
          within,
        ).result;
        return `${verdict} ${hash}`;
      }).join();
    const survival = { hasPanicked: false, hasEnded: false };
    this.runWithoutShortcuts(draft, asPlan, survival);
    return survival.hasPanicked && endingsIn(survival) !== endingsIn();
  }

  private runWithoutShortcuts(
    draft: ShrinkDraft,
    asPlan: boolean,
    within?: PanicSurvival,
  ): FinishedDraftRun {
    const { raft, runs, isPlan, bounds, isImpatient, survival } = this;
    const exact = { raft: this.options.raft, isImpatient: false, bounds: this.verificationBounds };
    Object.assign(this, { ...exact, isPlan: asPlan, survival: within });
    try {
      return this.run(draft, { trace: this.isFailedCheck });
    } finally {
      Object.assign(this, { raft, runs, isPlan, bounds, isImpatient, survival });
    }
  }

  /** Clears the cached results, and takes no shortcuts from now on. */
  forget(): void {
    this.isImpatient = false;
    this.raft = this.options.raft;
    this.survival = undefined;
    this.resultCache.clear();
    this.boundBy(this.first);
  }

  /** Runs a draft once. */
  run(
    draft: ShrinkDraft,
    { trace = false, isPatient = true, onLine }: DraftRunOptions = {},
  ): FinishedDraftRun {
    const { lenient = false } = this.options;
    const recovery = this.bounds.recovery + (isPatient ? EXTRA_RECOVERY_WORK : 0);
    const bounds = { ...this.bounds, recovery };
    const options = { lenient, trace, impatient: this.isImpatient };
    const ending = this.finish(this.runner, draft, bounds, options, onLine);
    const { verdict, failure, skipped } = ending.result;
    const isBreakdown =
      ending.cost !== null &&
      this.options.raft !== undefined &&
      skipped?.tick === undefined &&
      (failure?.finding === undefined ? verdict !== 'passed' : failure.finding.rule === 'crash');
    this.breakdowns = isBreakdown && !this.target?.shows(ending) ? this.breakdowns + 1 : 0;
    return ending;
  }

  /** The world after the last line of a draft; null when a line fails, or the run cannot continue. */
  worldAfter(draft: ShrinkDraft): World | null {
    if (this.isSpent) return null;
    const { result, world, cost } = this.run({ ...draft, convergence: false });
    return cost !== null && (result.failure ?? result.skipped) === undefined ? world : null;
  }

  /** Limits for verification, far above the cost of any accepted draft. */
  private get verificationBounds(): RunCost {
    const work = THOROUGH_WORK_LIMITS.times * Math.max(this.first.work, this.bounds.work);
    return { ...UNBOUNDED, work };
  }

  private keyOf(draft: ShrinkDraft): string {
    return `${this.isPlan ? 'plan' : 'file'} ${draft.seed}\n${draftText(draft)}`;
  }

  private hitIn(ending: FinishedDraftRun): Reproduction | null {
    const { target } = this;
    if (ending.cost === null || target?.shows(ending) !== true) return null;
    const { requests = [], damaged } = ending.world.setup.service ?? {};
    for (const text of requests)
      if (this.requests?.has(text) === false || this.damaged.has(text) !== damaged?.has(text))
        return null;
    return {
      ...ending.cost,
      at: ending.at,
      price: ending.work,
      isFaithful: target.standsFor(ending),
    };
  }

  /**
   * Whether line `at` is a `check` that would pass as a wait. If the original check only comes too early, so
   * must that of a smaller test. Otherwise `reconfigure to {1}` could be followed by a check for `{0 1}`.
   */
  private comesTrueLater(draft: ShrinkDraft, at: number): boolean {
    const line = draft.lines.at(at);
    const check = line && actionOf(line, 'check');
    if (!check) return false;
    const wait = actionText({
      kind: 'eventually',
      condition: check.condition,
      within: EARLY_BY_MAX,
    });
    const waiting = { ...spliceLines(draft, at, Infinity, wait), convergence: false };
    const { cost, result } = this.finish(this.runner, waiting, this.bounds, {
      lenient: this.options.lenient ?? false,
    });
    return cost !== null && result.verdict === 'passed';
  }

  private passesWhenClean(draft: ShrinkDraft): boolean {
    const { clean } = this.options;
    return (
      clean === undefined ||
      this.finish(new Runner({ build: clean }), draft, BUG_FREE_RUN_LIMITS, {}).result.verdict ===
        'passed'
    );
  }

  private finish(
    runner: Runner,
    draft: ShrinkDraft,
    bounds: RunCost,
    options: RunOptions,
    onLine?: DraftRunOptions['onLine'],
  ): FinishedDraftRun {
    this.runs += 1;
    const starts: (StateBeforeLine | undefined)[] = [];
    const reach = (at: number): void => {
      if (starts[at] !== undefined) return;
      starts[at] = { tick: world.now, states: world.nodes.map(({ state }) => state) };
      onLine?.(at, world);
    };
    const onStatement: RunOptions['onStatement'] = ({ statement }) =>
      reach(statement.span.line - 1);
    let recoveryFrom: number | undefined;
    const onLastStatement = (): void => {
      reach(draft.lines.length);
      recoveryFrom = meter.work;
      meter.most = Math.min(meter.most, meter.work + bounds.recovery);
    };
    const { isPlan: plan } = this;
    const raft = this.raft && reusingProcessAfterPanic(this.raft, this.survival);
    const given = { ...options, raft, known: this.options.known, plan, seed: draft.seed };
    const run = runner.start(this.testOf(draft, bounds.ticks), {
      ...given,
      onStatement,
      onLastStatement,
    });
    const { world } = run.scope;
    const meter = runner.meter(run, bounds.work);
    const result = ended(run).result();
    const work = meter.work + meter.aftermathOf(result);
    this.work += work;
    const line = result.failure?.span.line ?? 0;
    const at = line === 0 ? draft.lines.length : line - 1;
    const recovery = meter.work - (recoveryFrom ?? meter.work);
    const cost = meter.isExhausted ? null : { ticks: result.ticks, work: meter.work, recovery };
    const failedLine = draft.lines.at(at);
    return {
      result,
      at,
      failedLine,
      departures: world.notes.departures,
      work,
      world,
      starts,
      cost,
    };
  }

  private testOf(draft: ShrinkDraft, ticksMax: number): TestCase {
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
      statements: draft.lines.map((line, place) => atLine(line, place + 1)),
      limits: {
        ...limits,
        ticks: Math.min(limits.ticks, ticksMax),
        statements: Math.min(limits.statements, STATEMENTS_MAX),
        eventsPerTick: Math.min(limits.eventsPerTick, EVENTS_PER_TICK_MAX),
      },
    };
  }
}

function quotedTextsIn({ lines }: ShrinkDraft): string[] {
  return partsIn(lines).flatMap((part) => (part.kind === 'string' ? part.text : []));
}

function reusingProcessAfterPanic(
  raft: RaftFactory,
  survival: PanicSurvival | undefined,
): RaftFactory {
  if (survival === undefined) return raft;
  return { about: raft.about, begin: () => raft.begin(survival), end: () => raft.end() };
}

/** Gives a statement and all its nested statements the line number `line`. */
function atLine({ action }: Pick<Statement, 'action'>, line: number): Statement {
  const span = spanOf(line);
  if (action.kind === 'repeat')
    return { span, action: { ...action, body: action.body.map((each) => atLine(each, line)) } };
  if (!('statement' in action)) return { span, action };
  return { span, action: { ...action, statement: atLine(action.statement, line) } };
}

/** A span that has only a line, to find out in which line a run failed. */
function spanOf(line: number): Statement['span'] {
  return { line, column: 1, endLine: line, endColumn: 1 };
}
