// A running test. It can stop after any number of ticks, be looked at and copied, and go on. Statements are carried out one after
// the other; while one waits, time passes.

import type { ExplorableTest } from '../../sim/explore/index.ts';
import {
  checkClientHistory,
  CannotContinue,
  notCheckedGap,
  skipReasonOfError,
  Convergence,
  faults,
  HOST,
  IS_PLANTED,
  nameOf,
  oldCodeIn,
  findProperty,
  PROPERTIES,
  propertyOf,
  Service,
  type TraceEvent,
  Unsupported,
  World,
  CarefulOperator,
  SilenceTrials,
  TrialsWithoutRetry,
} from '../../sim/index.ts';
import { clientSettingsOf, hostSettingsOf, librarySettingsOf } from '../migrations/scenarios.ts';
import { statementKinds } from '../kinds/kinds.ts';
import type { Action, Statement } from '../syntax/ast.ts';
import { parseStatement } from '../parser/parse-file.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { excludedFaultOf, excludedFaultOfUserLine } from '../needs/excluded-faults.ts';
import { usesHost } from '../needs/host.ts';
import {
  skipReasonFor,
  whyGeneratedUnsupported,
  whyUserLineUnsupported,
  setupFor,
  reportThatEnablesTest,
} from '../needs/requirements.ts';
import { missingOwnCode, ownCodeLines } from '../needs/own-code.ts';
import { type Frame, frameOf, FrameStack } from '../context/frames.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import { eventTallies } from '../conditions/early-events.ts';
import { Outcome } from './outcome.ts';
import type { Recording } from './recording.ts';
import { withValues } from '../parser/with-values.ts';
import { mergeStrictness, recordedStrictness } from '../results/strictness.ts';
import type { Problem, TestResult } from '../results/result.ts';
import {
  type Invariant,
  type RunOptions,
  serviceOf,
  serviceOptionsOf,
} from '../context/run-options.ts';
import type { RunState, Wait } from '../context/run.ts';
import { StatementRun, type SharedRunParts } from './run-at-place.ts';
import { type Scope, textOf } from '../scope/scope.ts';
import { showsTrace, waitsForCoverage } from '../needs/shows.ts';
import { markedForRecording } from '../actions/orders.ts';
import { Watcher } from './watcher.ts';

/** The most steps that one call of `advance` takes. */
const STEPS_PER_ADVANCE = 10_000;
/** Families of statements that wait, check or show. */
const PASSIVE_FAMILIES: ReadonlySet<string | undefined> = new Set([
  'time',
  'conditions',
  'showing',
]);

/**
 * The interpreter for one run of one test. Call `advance` until it returns true, then `result`.
 *
 * A run first executes its statements, then checks that the cluster recovers (`convergence` is set), and last
 * checks the client history. While `waiting` is set, ticks pass and the next statement does not begin. All
 * progress is kept in fields, none on the call stack, so a run can pause or be copied without changing its
 * hash.
 */
export class TestRun {
  readonly seed: string;
  /** Whether a request that is rejected during a block fails the test only after the block has ended. */
  finishesBlocks = false;
  private readonly state: RunState;
  private readonly outcome: Outcome;
  private readonly watcher: Watcher;
  private readonly parts: SharedRunParts;
  /** What the last statement waits for, and its place. */
  private waiting: { readonly wait: Wait; readonly place: StatementContext } | null = null;
  /** The final recovery; null until all statements are carried out. */
  private convergence: Convergence | null = null;
  /** Statements carried out so far. */
  private executed = 0;
  /** How many trace events `takeEvents` has handed out. */
  private eventsTaken = 0;
  private recorded: Statement[] = [];
  /** Whether more statements may follow the last one. */
  private isOpen: boolean;

  /** `copied` is the run to copy. */
  constructor(test: TestCase, options: RunOptions = {}, copied?: TestRun) {
    this.isOpen = copied?.isOpen ?? options.open === true;
    this.seed = copied?.seed ?? seedOf(test, options);
    this.state =
      copied === undefined ? initialRunState(test, options, this.seed) : copyRunState(copied.state);
    this.outcome = copied?.outcome.copyFor(this.state) ?? new Outcome(this.state);
    this.watcher = new Watcher(
      this.state,
      this.outcome,
      (place) => this.execute(place, 'inside'),
      (when) => this.state.options.record === true && this.recorded.splice(-1, 0, when),
    );
    this.parts = {
      state: this.state,
      outcome: this.outcome,
      watcher: this.watcher,
      trial: (place) => this.trial(place),
      wait: (wait, place) => {
        this.waiting = { wait, place };
      },
      perform: (statement, place) => this.perform(statement, place),
    };
    if (copied !== undefined) return;
    const { raft, startFailure } = this.state.world;
    const lack = skipReasonFor(test, raft.about, this.state.isPlan);
    const missing = missingOwnCode(test, options);
    if (missing !== undefined) this.outcome.fail('broken', null, missing);
    else if (lack !== undefined)
      this.outcome.skip(lack, reportThatEnablesTest(test, raft.about, this.state.isPlan));
    else if (startFailure !== null) this.outcome.breakDown(startFailure);
    for (const invariant of options.invariants ?? [])
      if ('check' in invariant) this.watcher.addInvariant(invariant);
    this.watcher.check();
  }

  /** @internal The test, with all the statements that it has been given. */
  get test(): TestCase {
    return this.state.test;
  }

  /** Ticks of simulated time so far. */
  get ticks(): number {
    return this.state.world.now;
  }

  /** Statements carried out so far, without those of random runs. */
  get statements(): number {
    return this.executed;
  }

  /** The number of nodes, including nodes that never started. */
  get nodes(): number {
    return this.state.world.nodes.length;
  }

  /** A hash of everything that has happened, 16 hex digits. */
  get hash(): string {
    return this.state.world.hash.toString();
  }

  /** The world, and the variables outside all blocks. */
  get scope(): Scope {
    const { world, test, remembered } = this.state;
    const variables = remembered ? new Map([...test.variables, ...remembered]) : test.variables;
    return { world, variables };
  }

  /** Whether the test has ended. An open run that waits for statements has not. */
  get hasEnded(): boolean {
    return this.outcome.hasEnded;
  }

  /** Whether a loop, a definition or a random run has begun and not ended. */
  get isInBlock(): boolean {
    return this.state.frames.depth > 1;
  }

  get hasFailed(): boolean {
    return this.outcome.failure !== null;
  }

  /** What `show` printed so far. */
  get shown(): TestResult['output'] {
    return this.outcome.shown;
  }

  /** @internal What `run random` has done so far. */
  get randomActivity(): TestResult['random'] {
    return this.outcome.randomTally.activity(this.state.world);
  }

  /** The statements carried out so far, if the run records them. */
  get recording(): Recording {
    const { setup, raft } = this.state.world;
    const strictness = recordedStrictness(setup, raft.about);
    const needs = ownCodeLines(setup.service, this.outcome.failure);
    return { seed: this.seed, needs, ...strictness, statements: this.recorded };
  }

  /** The result of the test. Its verdict is final only after it has ended. */
  result(): TestResult {
    return this.outcome.result(this.seed);
  }

  /**
   * Runs for about `ticks` ticks and a limited number of statements. Returns whether the test has ended, or an open run has no
   * statements left.
   */
  advance(ticks: number): boolean {
    const { world } = this.state;
    const until = world.now + ticks;
    try {
      for (let steps = 0; steps < STEPS_PER_ADVANCE; steps += 1) {
        if (this.isIdle() || world.now >= until) break;
        if (this.step(until) === 'busy') break;
      }
    } catch (error) {
      this.outcome.breakDown(error);
    }
    return this.isIdle();
  }

  /** Ends the run at once. */
  interrupt(): void {
    if (this.hasEnded) return;
    this.outcome.verdict = 'interrupted';
    this.outcome.hasEnded = true;
  }

  /** An independent run in the same state, with the same future. Throws during the final recovery. */
  copy(): TestRun {
    if (this.convergence !== null && !this.hasEnded) {
      throw new Error('a run cannot be copied during its final recovery');
    }
    const copy = new TestRun(this.state.test, this.state.options, this);
    this.watcher.copyTo(copy.watcher);
    copy.finishesBlocks = this.finishesBlocks;
    copy.waiting = this.waiting;
    copy.recorded = [...this.recorded];
    copy.executed = this.executed;
    copy.eventsTaken = this.eventsTaken;
    return copy;
  }

  /** Checks an invariant, now and after every event. */
  addInvariant(invariant: Invariant): void {
    this.watcher.addInvariant(invariant);
    this.watcher.check();
  }

  /** @internal */
  get invariants(): readonly Invariant[] {
    return this.watcher.invariants;
  }

  /** Gives more statements to an open run that has none left. `test` is the extended test that contains them. */
  continueWith(test: TestCase, statements: readonly Statement[]): void {
    this.state.test = test;
    this.state.frames = new FrameStack([frameOf(statements, test.file, this.scope.variables)]);
  }

  /**
   * Lets an open run continue after a statement that has failed or is still waiting, and drops what the statement watches.
   * Returns false if the world has stopped for good.
   */
  reopen(statement?: Statement): boolean {
    if (this.state.world.halted || this.outcome.hasBrokenDown || !this.isOpen) return false;
    this.watcher.drop(statement);
    this.outcome.clearFailure();
    this.waiting = null;
    this.state.frames = new FrameStack();
    return true;
  }

  /** Forgets that golden lines differed, which does not end a run. */
  forgive(): void {
    if (!this.hasEnded) this.outcome.clearFailure();
  }

  /** @internal Ends an open run if the answers that its clients have got so far are not linearizable. */
  checkHistorySoFar(): void {
    checkClientHistory(this.state.world);
    if (this.state.world.halted) this.outcome.reportViolation();
  }

  /** Lets an open run end after its last statement, like any other. */
  close(): void {
    this.isOpen = false;
  }

  /** Keeps at least the last `most` events of the trace. */
  keepEvents(most: number): void {
    const { trace } = this.state.world;
    if (trace !== null && trace.events.length > 2 * most) trace.events = trace.events.slice(-most);
  }

  /**
   * The events since the last call, if the run keeps its trace. The run then forgets them, so that writing a long trace to a
   * file does not fill the memory, unless the test itself shows events.
   */
  takeEvents(): readonly TraceEvent[] {
    const { trace } = this.state.world;
    if (trace === null) return [];
    const events = trace.since(this.eventsTaken);
    this.eventsTaken = trace.count;
    if (!showsTrace(this.state.test)) trace.forget();
    return events;
  }

  /** Whether there is nothing to do now. A violation must still be reported. */
  private isIdle(): boolean {
    if (this.hasEnded) return true;
    if (!this.isOpen || this.state.world.halted || this.waiting !== null) return false;
    return this.convergence === null && this.state.frames.isDone;
  }

  /**
   * Executes one statement, or continues its wait. Returns `busy` if a search has taken a while and should
   * yield.
   */
  private step(until: number): 'busy' | void {
    const { world, frames } = this.state;
    if (world.halted) return this.outcome.reportViolation();
    if (this.convergence !== null) return this.converge(this.convergence);
    if (this.outcome.unreached !== undefined) return this.leaveOutRest();
    if (this.waiting !== null) return this.continueWaiting(until);
    const frame = frames.top;
    // After the last line, time passes with the faults still active until the operator has sent its queued
    // requests, and each watch with `for` or `until` has ended.
    if (frame === undefined) {
      const hasBacklog = world.findPart(CarefulOperator)?.hasBacklog === true;
      return this.watcher.waitForEnds() || hasBacklog ? void this.tick() : this.finishStatements();
    }
    const place = frame.random === null ? frames.next(frame) : this.generate(frame.random);
    if (place === 'busy') return place;
    this.watcher.beginStatement(frame.random?.stream.isAiming === true);
    if (place === null) return this.endFrame(frame);
    this.execute(place);
    this.checkAnswers();
    if (!this.hasEnded) this.watcher.check();
  }

  private checkAnswers(): void {
    if (!this.finishesBlocks || !this.isInBlock) this.outcome.checkAnswers();
  }

  private generate({
    stream,
    place,
  }: NonNullable<Frame['random']>): StatementContext | null | 'busy' {
    const statement = stream.next(this.state.world);
    this.outcome.randomTally.generated(statement, this.state.world);
    if (statement === null) this.outcome.notes.untested.endedRandomRun(place, stream.missing);
    return statement === null || statement === 'busy' ? statement : asGeneratedBy(statement, place);
  }

  /** A copy of the run in which `explore` can try lines. Failures are attributed to the statement at `place`. */
  private trial(place: StatementContext): ExplorableTest {
    const copy = this.copy();
    const { world } = copy.state;
    world.trace?.forget();
    copy.recorded = [];
    const trial = {
      world,
      hasFailed: false,
      failureMessage: () => (copy.outcome.failure ?? world.violation)?.message,
      run: (line: string): void => {
        try {
          copy.execute(asGeneratedBy(parseStatement(line), place));
          if (!copy.hasEnded) copy.watcher.check();
        } catch (error) {
          // A run that cannot continue is not a finding. It ends the search, which cannot tell what
          // states would follow.
          if (error instanceof CannotContinue && !world.halted && !copy.hasFailed) throw error;
          copy.outcome.breakDown(error);
        }
        trial.hasFailed = world.halted || copy.hasEnded;
      },
      copy: () => copy.trial(place),
    };
    return trial;
  }

  private endFrame(frame: Frame): void {
    const { frames } = this.state;
    if (frame.rounds === 0) {
      frames.pop();
      return this.checkAnswers();
    }
    // Each round counts as a statement, so that loops around nothing end, too.
    if (!this.count(frames.current())) return;
    frame.rounds -= 1;
    frame.next = 0;
  }

  /** Counts a statement. Returns false if the limit ends the test. */
  private count(place: StatementContext | null): boolean {
    this.executed += 1;
    if (this.executed <= this.state.test.limits.statements) return true;
    this.outcome.exceed(place, 'statements');
    return false;
  }

  /**
   * Executes and records a statement. One `inside` a trigger such as `when` is already recorded with that
   * trigger.
   */
  private execute(place: StatementContext, where: 'here' | 'inside' = 'here'): void {
    const { world, options, test, frames } = this.state;
    const { statement, variables } = place;
    if (options.without?.has(statement) === true) return;
    // Generated statements do not count towards the limit, because a random run is bounded in ticks.
    if (place.isGenerated !== true && !this.count(place)) return;
    if (world.trace !== null) world.trace.line = frames.lineIn(test.file, place);
    world.setCause(-1);
    if (options.record === true && where === 'here' && !isBlock(statement.action)) {
      const plain = withValues(statement, variables);
      const isWritten = !test.plan && place.isGenerated !== true;
      this.recorded.push(isWritten ? markedForRecording(plain) : plain);
    }
    if (place.isGenerated !== true) options.onStatement?.(place);
    const examine = this.outcome.notes.begin(place, this.watcher.schedule);
    const answer = this.perform(statement, place);
    if (typeof answer === 'object') this.outcome.failOrSkip(place, answer);
    else examine?.();
  }

  /** Carries out a statement at a place. Returns the client that gets the answer, or a problem. */
  private perform({ action }: Statement, place: StatementContext): number | Problem | undefined {
    const { state, outcome, watcher } = this;
    const run = new StatementRun(this.parts, place);
    const kind = statementKinds.get(action.kind);
    if (!PASSIVE_FAMILIES.has(kind?.family)) outcome.operations.lastAction = place.statement;
    const isRandom = state.isPlan || place.isGenerated === true;
    if (!isRandom && !PASSIVE_FAMILIES.has(kind?.family))
      state.eventsBeforeAction = eventTallies(state.world);
    const isOnCluster = !PASSIVE_FAMILIES.has(kind?.family) && kind?.family !== 'files and tests';
    if (!isRandom && (isOnCluster || action.kind === 'settle') && place.isInside !== true)
      outcome.notes.blindWatches.acted(place, action);
    const mayBeSkipped = isRandom || state.options.open;
    const { stage, usesHost: isOnHost } = state.world.setup;
    const mayLackFeatures = (state.options.raft ?? stage ?? isOnHost) !== undefined;
    const findLack = isRandom ? whyGeneratedUnsupported : whyUserLineUnsupported;
    const lack =
      mayBeSkipped === true && mayLackFeatures
        ? findLack(
            action,
            state.world.raft.about,
            state.world.nodes.some(({ core }) => core === null),
          )
        : undefined;
    if (lack !== undefined) return void outcome.lack(place, lack);
    if (kind?.changes !== undefined) {
      const duration = 'duration' in action ? action.duration : null;
      if (duration !== null || !watcher.schedule.isEmpty)
        watcher.schedule.note(kind.changes.bind(kind, action, run), duration, run);
    }
    try {
      const excludedFault = (isRandom ? excludedFaultOf : excludedFaultOfUserLine)(
        action,
        state.world.raft.about,
      );
      if (excludedFault !== undefined) faults.noteDeparture(state.world, excludedFault);
      const watch = outcome.notes.beginFault(kind?.effect, action, run);
      const watchSubstitutes = outcome.notes.beginSubstitutes(kind, action, run);
      const answer = kind?.ask?.(action, run) ?? kind?.act?.(action, run) ?? undefined;
      if (typeof answer === 'number') outcome.noteOrder(answer, place);
      else if (answer === undefined) watch?.();
      if (answer === undefined) outcome.randomTally.performed(action, place);
      if (typeof answer !== 'object') watchSubstitutes?.();
      if (typeof answer !== 'number') outcome.notes.standIns.acted(place, action, answer);
      return answer;
    } catch (error) {
      if (!(error instanceof Unsupported) || error instanceof CannotContinue) throw error;
      outcome.lack(place, skipReasonOfError(error));
      return undefined;
    }
  }

  private continueWaiting(until: number): void {
    const { world } = this.state;
    while (this.waiting !== null && !world.halted && !this.hasEnded) {
      const { wait, place } = this.waiting;
      const answer = wait(world, this.outcome.notes);
      this.outcome.notes.standIns.waited(place, answer);
      if (answer !== 'waiting') {
        this.waiting = null;
        if (answer === 'over') return this.waited(place);
        const { onFailedWait } = this.state.options;
        if (onFailedWait !== undefined) onFailedWait();
        else if (answer.undecided !== undefined) this.outcome.lack(place, answer.undecided);
        else this.outcome.fail('failed', place, answer);
      } else if (world.now >= until || !this.tick()) return;
    }
  }

  private waited(place: StatementContext): void {
    const { kind } = place.statement.action;
    if (kind === 'eventually' || kind === 'tickUntil' || kind === 'clientReads')
      this.outcome.notes.untested.passed(place);
  }

  /** Whether another tick is allowed. If not, the limit ends the test. */
  private hasTicksLeft(): boolean {
    const { world, test, frames } = this.state;
    if (world.now < test.limits.ticks) return true;
    this.outcome.exceed(frames.current(), 'ticks');
    return false;
  }

  /** Lets one tick pass. Returns false if no other may follow. */
  private tick(): boolean {
    if (!this.hasTicksLeft()) return false;
    this.watcher.leaveTick();
    this.state.world.tick();
    this.checkAnswers();
    this.watcher.endOfTick();
    return !this.state.world.halted && !this.hasEnded && this.outcome.unreached === undefined;
  }

  /** Skips the remaining lines of an inconclusive suite test. The final recovery is still checked. */
  private leaveOutRest(): void {
    this.waiting = null;
    this.state.frames = new FrameStack();
    this.finishStatements();
  }

  private finishStatements(): void {
    const { world, test, options } = this.state;
    options.onLastStatement?.();
    this.watcher.end();
    this.outcome.operations.endStatements();
    this.outcome.notes.end();
    if (this.hasEnded) return;
    if (!test.convergence) world.noteGap(notCheckedGap('convergence', 'turned-off'));
    if (this.hasFailed || !test.convergence) return this.outcome.checkHistory();
    if (world.trace !== null) world.trace.line = 0;
    this.outcome.isRecovering = true;
    this.convergence = new Convergence(world);
  }

  private converge(convergence: Convergence): void {
    const { world } = this.state;
    if (!this.hasTicksLeft()) return;
    const progress = convergence.advance();
    this.outcome.checkAnswers();
    if (world.halted || this.hasEnded || progress === 'running') return;
    const isStalled = progress === 'stalled' && world.checker.checks('convergence');
    // A late rejection may have put a membership change back in the operator's queue. Wait for its outcome.
    if (!isStalled && world.findPart(CarefulOperator)?.hasBacklog === true) return world.tick();
    if (!isStalled) return this.outcome.checkHistory();
    const ticks = convergence.deadline - convergence.startedAt;
    this.outcome.violate(
      'stalled',
      'convergence',
      {
        message: `the cluster did not recover within ${ticks} ticks after the last statement`,
        expected: propertyOf('convergence').statement,
        observed: convergence.missing(),
        why: convergence.reasons(),
        ...convergence.cause(),
      },
      { world: convergence.stalledWorld },
    );
  }
}

/** Wraps a generated statement, so that reports point at the line that generated it. */
function asGeneratedBy(
  { action }: Statement,
  { statement, file, variables }: StatementContext,
): StatementContext {
  return { statement: { action, span: statement.span }, file, variables, isGenerated: true };
}

function seedOf(test: TestCase, options: RunOptions): string {
  return test.seed === null ? (options.seed ?? '1') : textOf(test.seed, test);
}

function initialRunState(test: TestCase, options: RunOptions, seed: string): RunState {
  const { raft, disabled = [] } = options;
  const service = serviceOf(options);
  if (service !== undefined && raft?.about.server !== undefined)
    throw new RangeError(`${nameOf(raft.about)} is a whole server, with its own state machine`);
  const expected = test.expectedViolation?.name.toLowerCase();
  const isOnHost = usesHost(test, options);
  const cluster = setupFor(test, isOnHost ? HOST : raft?.about);
  const isOld = isOnHost && oldCodeIn(cluster.ownSettings) > 0;
  const workload = (isOld ? options.deployed?.workload : undefined) ?? options.workload;
  const world = new World({
    ...cluster,
    ...(isOnHost && { usesHost: true, mistake: options.mistake, ...hostSettingsOf(test, cluster) }),
    seed,
    edition: test.edition ?? options.edition,
    ...(raft !== undefined && librarySettingsOf(test)),
    ...clientSettingsOf(test),
    trace: options.trace === true || showsTrace(test),
    coverage: options.coverage === true || waitsForCoverage(test),
    impatient: options.impatient,
    lenient: options.lenient ?? (IS_PLANTED && expected !== undefined && expected !== 'assertion'),
    // A test that expects a violation ignores the caller's known bugs and waivers, which could hide it.
    ...(expected === undefined || options.ignoreExpectedViolation
      ? { known: options.known, ...mergeStrictness(options, test) }
      : {
          expected: findProperty(expected)?.id,
          ...mergeStrictness(test, { failOn: options.failOn, stage: options.stage }),
        }),
    eventsPerTick: test.limits.eventsPerTick,
    staysInModel: options.staysInModel,
    needsWholeCalls: true,
    off: PROPERTIES.map(({ id }) => id).filter((id) => disabled.includes(id)),
    ...(service === undefined
      ? {}
      : { service: new Service(service, serviceOptionsOf(options), seed) }),
    ...(workload === undefined ? {} : { workload }),
    ...(raft === undefined ? {} : { raft: raft.begin() }),
  });
  if (world.raft.library !== undefined) {
    world.part(TrialsWithoutRetry);
    world.part(SilenceTrials);
  }
  const frames = new FrameStack([frameOf(test.statements, test.file, test.variables)]);
  const isPlan = options.plan === true || test.plan;
  return { test, frames, options, isPlan, world, randomRuns: 0 };
}

function copyRunState(state: RunState): RunState {
  return { ...state, world: state.world.copy(), frames: state.frames.copy() };
}

/** Whether a statement only runs other statements. A recording has those instead of the block. */
function isBlock({ kind }: Action): boolean {
  return kind === 'repeat' || kind === 'call' || kind === 'runRandom' || kind === 'explore';
}
