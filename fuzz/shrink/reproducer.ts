// Runs drafts within a budget, and decides whether each draft fails in the same way as the original test.

import {
  Meter,
  type Operand,
  type RunOptions,
  type Statement,
  type TestCase,
} from '../../dsl/index.ts';
import type { RaftFactory, Survival, World } from '../../sim/index.ts';
import { type Draft, draftText } from './draft.ts';
import { BUDGET_RUNS, type Engine, type ShrinkOptions } from './options.ts';
import { type Ending, type Target, targetOf } from './target.ts';

/** How a run has shown the bug. */
export interface Hit extends Cost, Pick<Ending, 'at'> {
  /** Whether the run can stand for the original run. */
  readonly isFaithful: boolean;
  /** The run's work with a restart of the adapter. */
  readonly price: number;
}

/** What a run took, without a restart of the adapter. */
interface Cost {
  readonly ticks: number;
  readonly work: number;
  /** The part of that work after the last line. */
  readonly recovery: number;
}

export interface Finished extends Ending {
  readonly world: World;
  /** By place: how things stood before a line, and after the last one, if the run came there. */
  readonly starts: readonly (Start | undefined)[];
  /** Null if the run was ended at its bounds. */
  readonly cost: Cost | null;
}

interface Start {
  readonly tick: number;
  /** The state of each node. */
  readonly states: readonly string[];
}

/** What differs from the usual run of a draft. */
interface Manner {
  readonly trace?: boolean;
  /** Whether the run gets more time for its recovery. Default true. */
  readonly isPatient?: boolean;
  /** Called before each line, and after the last one. */
  readonly onLine?: (at: number, world: World) => void;
}

/** Ticks that a candidate may take beyond those of the original test, so that it can converge. */
const EXTRA_TICKS = 600;
/** A candidate may take so many times the work of the smallest test, and some more. */
const THOROUGH = { times: 10, more: 200_000, recovery: Infinity };
/** The bounds with `budgetWork`. Most candidates pass, and would spend most of their time in the final recovery. */
const FRUGAL = { times: 2, more: 4_000, recovery: 100 };
/** With another seed, the same bug may come some ticks later. */
const PATIENT_RECOVERY = 800;
const UNBOUNDED: Cost = { ticks: Infinity, work: Infinity, recovery: Infinity };
/** A clean engine may pass where the other one fails early. */
const CLEAN: Cost = { ...UNBOUNDED, ticks: 100_000 };
/** With these seeds, a shrunk test must run alike before and after a panic. */
const PROBING_SEEDS = ['2', '3', '4'];
const STATEMENTS_MAX = 20_000;
const EVENTS_PER_TICK_MAX = 20_000;

/** Runs drafts and counts the runs. No draft runs twice to answer the same question. */
export class Reproducer {
  /** Runs and work so far. */
  runs = 0;
  work = 0;
  /** Whether drafts run as recorded plans, in which an action that finds no node is skipped. */
  isPlan = true;
  /** How many of the last runs, in a row, the adapter has ended with another failure than the wanted one. */
  breakdowns = 0;
  private readonly engine: Engine;
  private readonly original: TestCase;
  private readonly options: ShrinkOptions;
  private readonly known = new Map<string, Hit | null>();
  private target: Target | null = null;
  /** What the original test took, and what a candidate may take. */
  private first = UNBOUNDED;
  private bounds = UNBOUNDED;
  /** The implementation, which may answer from memory. */
  private raft: RaftFactory | undefined;
  /** Whether a stall or an endless exchange counts after a fraction of its deadline, which is most of the work of a candidate that has one. */
  private isImpatient = false;
  /** Set while candidates share a process, even after a panic. Each check of that process gets a new one. */
  private survival: Survival | undefined;
  private hasOutlivedPanic = false;
  private hasSeenDamage = false;

  constructor(engine: Engine, original: TestCase, options: ShrinkOptions) {
    this.engine = engine;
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

  get isFrugal(): boolean {
    return this.options.budgetWork !== undefined;
  }

  /** Whether a draft may fail here, and pass in `verify`. */
  get takesShortcuts(): boolean {
    return this.raft !== this.options.raft || this.isImpatient;
  }

  /** Whether a panic may have damaged the process in which later candidates ran, so that none of them counts. */
  get isMisled(): boolean {
    return this.hasSeenDamage || this.survival?.hasEnded === true;
  }

  /** From now on, a candidate that panics costs no new process. Work is counted as if it did, so results stay the same. */
  outlivePanics(): void {
    this.survival = { hasPanicked: false, hasEnded: false };
  }

  /** Whether a share of the runs or of the work is spent, or would be after `more` work. */
  hasSpent(percent: number, more = 0): boolean {
    const { budgetRuns = BUDGET_RUNS, budgetWork = Infinity } = this.options;
    return (
      this.runs * 100 >= budgetRuns * percent || (this.work + more) * 100 >= budgetWork * percent
    );
  }

  /** Whether some work is more than a share of the budget. */
  exceeds(percent: number, work: number): boolean {
    return work * 100 > (this.options.budgetWork ?? Infinity) * percent;
  }

  get isSpent(): boolean {
    return this.hasSpent(100);
  }

  /** Runs the original test and remembers how it fails. Null when it does not fail as it should. */
  learn(draft: Draft): Ending | null {
    this.bounds = UNBOUNDED;
    this.isImpatient = false;
    this.known.clear();
    let ending = this.run(draft);
    this.target = targetOf(ending, this.options);
    // The reason of a failed check is in the trace.
    if (this.isFailedCheck)
      this.target = targetOf((ending = this.run(draft, { trace: true })), this.options);
    if (this.target === null || ending.cost === null || !this.passesWhenClean(draft)) return null;
    this.known.set(this.keyOf(draft), this.hitIn(ending));
    this.first = ending.cost;
    this.boundBy(ending.cost);
    return ending;
  }

  /** From now on, waits less for what is overdue, if the original test then shows the same failure. */
  tryImpatience(draft: Draft): void {
    if (!this.isFrugal || this.target?.isOverdue !== true) return;
    this.isImpatient = true;
    const hit = this.hitIn(this.run(draft));
    this.isImpatient = hit?.isFaithful === true;
    if (hit === null || !this.isImpatient) return;
    this.known.set(this.keyOf(draft), hit);
    this.boundBy(hit);
  }

  /** Limits candidates by what the smallest test takes. */
  boundBy({ ticks, work, recovery }: Cost): void {
    const { first } = this;
    const allowed = this.isFrugal ? FRUGAL : THOROUGH;
    this.bounds = {
      ticks: Math.max(ticks, first.ticks) + EXTRA_TICKS,
      work: work + (allowed.times - 1) * Math.min(work, first.work) + allowed.more,
      recovery: allowed.times * recovery + allowed.recovery,
    };
  }

  /** Lets candidates do several times what a run has done, with some ticks in between, until the next `boundBy`. */
  allowRounds({ ticks, work }: Cost, rounds: number, pause: number): void {
    const { bounds } = this;
    this.bounds = {
      ...bounds,
      ticks: bounds.ticks + rounds * (ticks + pause),
      work: bounds.work + rounds * work,
    };
  }

  /** Null unless a draft shows the bug and, if there is a clean engine, passes there. */
  hit(draft: Draft, isPatient = false): Hit | null {
    const key = this.keyOf(draft);
    const ownKey = isPatient && this.isFrugal ? `patient ${key}` : key;
    let hit = this.known.get(key) ?? this.known.get(ownKey);
    if (hit === undefined) {
      if (this.isSpent) return null;
      hit = this.hitIn(this.run(draft, { trace: this.isFailedCheck, isPatient }));
      if (hit !== null && !this.passesWhenClean(draft)) hit = null;
      this.known.set(hit === null ? ownKey : key, hit);
    }
    return hit;
  }

  /** Whether a run ended with the failure of the original test. */
  isSameFailure(ending: Finished): boolean {
    return this.hitIn(ending)?.isFaithful ?? false;
  }

  /**
   * Runs a draft without remembered answers, with the whole deadline, and in a process that has not panicked. That is work,
   * but no run of the search. A process that has outlived a panic must show the same failure.
   */
  verify(draft: Draft, asPlan: boolean): Finished {
    const { survival, work, breakdowns } = this;
    const used = survival?.hasPanicked === true ? this.runExactly(draft, asPlan, survival) : null;
    if (used !== null) {
      Object.assign(this, { work, breakdowns, hasOutlivedPanic: true });
      this.hasSeenDamage = this.isMisled || !this.isSameFailure(used);
      this.outlivePanics();
    }
    const fresh = this.runExactly(draft, asPlan);
    const isConfirmed =
      this.isSameFailure(fresh) && (used ?? fresh).result.hash === fresh.result.hash;
    this.hasSeenDamage ||= this.hasOutlivedPanic && !isConfirmed;
    return fresh;
  }

  /** Makes sure that no panic since the last `verify` has done damage. `draft` has been verified. */
  checkProcess(draft: Draft, asPlan: boolean): void {
    const { survival, work } = this;
    if (survival?.hasPanicked === true) this.verify(draft, asPlan);
    if (this.hasOutlivedPanic && !this.isMisled)
      this.hasSeenDamage = this.changesOtherSeeds(draft, asPlan);
    this.work = work;
  }

  /** Damage can make other seeds fail too, so that a test which needs its seed would lose it. */
  private changesOtherSeeds(draft: Draft, asPlan: boolean): boolean {
    const endingsIn = (within?: Survival): string =>
      PROBING_SEEDS.map((seed) => {
        const { verdict, hash } = this.runExactly({ ...draft, seed }, asPlan, within).result;
        return `${verdict} ${hash}`;
      }).join();
    const survival = { hasPanicked: false, hasEnded: false };
    this.runExactly(draft, asPlan, survival);
    return survival.hasPanicked && endingsIn(survival) !== endingsIn();
  }

  private runExactly(draft: Draft, asPlan: boolean, within?: Survival): Finished {
    const { raft, runs, isPlan, bounds, isImpatient, survival } = this;
    const exact = { raft: this.options.raft, isImpatient: false, bounds: this.widest };
    Object.assign(this, { ...exact, isPlan: asPlan, survival: within });
    try {
      return this.run(draft, { trace: this.isFailedCheck });
    } finally {
      Object.assign(this, { raft, runs, isPlan, bounds, isImpatient, survival });
    }
  }

  /** Forgets what drafts came to, and takes no shortcuts from now on. */
  forget(): void {
    this.isImpatient = false;
    this.raft = this.options.raft;
    this.survival = undefined;
    this.known.clear();
    this.boundBy(this.first);
  }

  /** Runs a draft once. */
  run(draft: Draft, { trace = false, isPatient = true, onLine }: Manner = {}): Finished {
    const { lenient = false } = this.options;
    const recovery = this.bounds.recovery + (isPatient ? PATIENT_RECOVERY : 0);
    const bounds = { ...this.bounds, recovery };
    const options = { lenient, trace, impatient: this.isImpatient };
    const ending = this.finish(this.engine, draft, bounds, options, onLine);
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
  worldAfter(draft: Draft): World | null {
    if (this.isSpent) return null;
    const { result, world, cost } = this.run({ ...draft, convergence: false });
    return cost !== null && (result.failure ?? result.skipped) === undefined ? world : null;
  }

  /** Bounds that no accepted draft comes near. */
  private get widest(): Cost {
    const work = THOROUGH.times * Math.max(this.first.work, this.bounds.work);
    return { ...UNBOUNDED, work };
  }

  private keyOf(draft: Draft): string {
    return `${this.isPlan ? 'plan' : 'file'} ${draft.seed}\n${draftText(draft)}`;
  }

  private hitIn(ending: Finished): Hit | null {
    const { target } = this;
    if (ending.cost === null || target?.shows(ending) !== true) return null;
    return {
      ...ending.cost,
      at: ending.at,
      price: ending.work,
      isFaithful: target.standsFor(ending),
    };
  }

  private passesWhenClean(draft: Draft): boolean {
    const { clean } = this.options;
    return clean === undefined || this.finish(clean, draft, CLEAN, {}).result.verdict === 'passed';
  }

  private finish(
    engine: Engine,
    draft: Draft,
    bounds: Cost,
    options: RunOptions,
    onLine?: Manner['onLine'],
  ): Finished {
    this.runs += 1;
    const starts: (Start | undefined)[] = [];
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
    const raft = this.raft && surviving(this.raft, this.survival);
    const given = { ...options, raft, known: this.options.known, plan, seed: draft.seed };
    const run = new engine.TestRun(this.testOf(draft, bounds.ticks), {
      ...given,
      onStatement,
      onLastStatement,
    });
    const { world } = run.scope;
    const meter = Meter.of(world, bounds.work);
    while (!run.advance(1_000)) continue;
    const result = run.result();
    const work = meter.work + meter.aftermathOf(result);
    this.work += work;
    const line = result.failure?.span.line ?? 0;
    const at = line === 0 ? draft.lines.length : line - 1;
    const recovery = meter.work - (recoveryFrom ?? meter.work);
    const cost = meter.isExhausted ? null : { ticks: result.ticks, work: meter.work, recovery };
    const failedLine = draft.lines.at(at);
    return { result, at, failedLine, departures: world.departures, work, world, starts, cost };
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

function surviving(raft: RaftFactory, survival: Survival | undefined): RaftFactory {
  if (survival === undefined) return raft;
  return { about: raft.about, begin: () => raft.begin(survival), end: () => raft.end() };
}

/** A statement, and those after its colon or in its block, moved to a line. */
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
