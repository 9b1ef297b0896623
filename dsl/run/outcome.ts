// How a test ends and what is reported about it: its first failure, its output, and golden lines that have changed.

import {
  answersTo,
  BrokenInvariant,
  findingOfError,
  findingOfInvariant,
  CannotContinue,
  checkClientHistory,
  clientOf,
  findProperty,
  gapsOf,
  grouped,
  ImplementationFailure,
  IS_PLANTED,
  type Lack,
  skipReasonOfError,
  nameOf,
  neverDoneNotes,
  openOperationNotes,
  requestOfLastCall,
  serviceTallyOf,
  OWN_INVARIANT_SOURCE,
  OwnCodeFailure,
  ServiceMistake,
  whyOfMistake,
  isOfLastCall,
  type PropertyId,
  propertyOf,
  type AdapterReport,
  skipGap,
  stateRows,
  Unsupported,
  type Violation,
  serverGaps,
  withDeclarationHint,
  withServerWording,
  type World,
  failedCopyOf,
  CarefulOperator,
} from '../../sim/index.ts';
import { changedRunNotes } from '../migrations/changed-runs.ts';
import { noteText } from '../results/note.ts';
import { Notes } from '../notes/notes.ts';
import type { GoldenLine } from '../syntax/ast.ts';
import { type Span, textAt } from '../syntax/diagnostics.ts';
import { classifyFailure, verdictOf } from '../results/classify.ts';
import { explanationOf } from '../results/explained.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import { RandomTally } from './random-tally.ts';
import { firstDifference, goldenDifference, goldenUpdate } from '../results/golden.ts';
import {
  missedAimsOfFaults,
  sharedConnectionLack,
  unformedLack,
  unnamedRpcLack,
} from '../notes/missed-aims.ts';
import { RequestTracker } from './operations.ts';
import type {
  Failure,
  GoldenUpdate,
  Problem,
  TestResult,
  Unreached,
  Verdict,
} from '../results/result.ts';
import type { RunState, RunOutcome } from '../context/run.ts';
import { goldenShows } from '../needs/shows.ts';
import {
  consequenceOfFailedLine,
  isAssertionWarning,
  unreachedText,
  warnOfFailedAssertion,
} from './suite-lines.ts';
import { firstUnreportedValue, unreportedValueIn } from './unreported-values.ts';
import { hasAppliedWrite, suggestedStage } from '../results/suggested-stage.ts';
import { lackOfAssumption } from '../needs/assumed-configuration.ts';
import { withMeantName } from '../untested/unused-names.ts';

const ADAPTER_FAULT_HINT = 'this is a fault of the adapter, and says nothing about the library';
const KIT_FAULT_HINT =
  'this says nothing about your Raft: check what your adapter gives the kit, or get the newest kit with `whitewater init --update`; if it still fails, report it as a bug of Whitewater';
const BUSY_LOOP_HINT = 'a Raft that polls in a busy loop cannot be simulated';
const WALL_TIME_HINT = 'this is a limit in wall time, so it does not count as a bug of the Raft';
const HUNG_ADAPTER_HINT =
  'if it loops or waits for ever, `run --debugger` lets a debugger hold it; if it is only slow, raise --adapter-timeout';

const UNKNOWN_LINEARIZABILITY: Problem = {
  headline: 'Linearizability is unknown',
  message: 'the search for an order of the clients’ requests has given up',
  expected: 'an order of all requests that explains every answer',
  observed: 'the order of the log does not, and no other was found or ruled out',
  why: [
    'an answer may be wrong; to decide that, repeat the test with fewer clients, more keys or fewer ticks',
  ],
};

/** A linked list of client requests, newest first, each with the statement that made it. */
interface RequestListNode {
  readonly client: number;
  readonly sequence: number;
  readonly place: StatementContext;
  readonly before: RequestListNode | null;
}

/**
 * Collects the verdict, failure and output of a run.
 *
 * `failure` keeps the first failure, because later ones usually follow from it. Only a violation or an
 * internal error replaces it. A failure also sets `hasEnded`, with one exception: after golden lines differ,
 * the run continues, so that `--update` gets the output of every `show`.
 */
export class Outcome implements RunOutcome {
  /** Whether the run is over, so that no further statement executes. */
  hasEnded = false;
  /**
   * Whether an exception has ended the run. Then not even a run that is open for more statements,
   * as in the REPL, can go on.
   */
  hasBrokenDown = false;
  /** Whether the final recovery has begun. */
  isRecovering = false;
  verdict: Verdict = 'passed';
  failure: Failure | null = null;
  notes: Notes;
  operations: RequestTracker;
  randomTally = new RandomTally();
  unreached: Unreached | undefined;
  private skipped: TestResult['skipped'];
  private readonly state: RunState;
  private output: { line: number; text: readonly string[] }[] = [];
  private golden: GoldenUpdate[] = [];
  /** A linked list, which copies of the run can share. */
  private lastRequest: RequestListNode | null = null;

  constructor(state: RunState) {
    this.state = state;
    this.notes = new Notes(state);
    this.operations = new RequestTracker(state, this.notes);
  }

  copyFor(state: RunState): Outcome {
    const copy = new Outcome(state);
    copy.hasEnded = this.hasEnded;
    copy.hasBrokenDown = this.hasBrokenDown;
    copy.verdict = this.verdict;
    copy.failure = this.failure;
    copy.output = [...this.output];
    copy.golden = [...this.golden];
    copy.lastRequest = this.lastRequest;
    copy.notes = this.notes.copyFor(state);
    copy.operations = this.operations.copyFor(state, copy.notes);
    copy.randomTally = this.randomTally.copy();
    copy.skipped = this.skipped;
    copy.unreached = this.unreached;
    return copy;
  }

  /** What `show` printed so far. */
  get shown(): TestResult['output'] {
    return this.output;
  }

  textOf(span: Span, { file }: Pick<StatementContext, 'file'>): string {
    return textAt(this.state.test.sources.get(file) ?? '', span);
  }

  /** Ends the test with a failure. In the suite, a failed line may instead give a warning or a skip. */
  fail(verdict: Verdict, place: StatementContext | null, problem: Problem): void {
    if (verdict === 'failed' && place !== null && this.downgradeInSuite(place, problem)) return;
    const unreported =
      verdict === 'failed' &&
      place !== null &&
      unreportedValueIn(place.statement, this.state.world);
    const hinted = place === null ? problem : withMeantName(problem, place, this.state);
    this.recordFailure(
      verdict,
      place,
      unreported ? { ...unreported, observed: problem.observed } : hinted,
    );
    this.hasEnded = true;
  }

  /**
   * In a suite test, turns a failed line into a warning, a skip or an inconclusive result. Returns whether it
   * did.
   */
  private downgradeInSuite(
    { file, statement: { span } }: StatementContext,
    problem: Problem,
  ): boolean {
    const { test, world } = this.state;
    if (test.suite === undefined || this.failure !== null) return false;
    // Once the rest of the test is skipped, earlier watches and requests may fail only for lack of those
    // lines.
    if (this.unreached !== undefined || this.skipped !== undefined) return true;
    const at = { file, line: span.line, statement: this.textOf(span, { file }) };
    const failing = { ...at, span, verdict: 'failed', id: undefined, problem } as const;
    const { finding } = classifyFailure(failing, test, world.knownBugs.tolerated);
    // A user-visible outcome must be right whichever messages the faults have met.
    const unnamed =
      problem.evidence === 'outcome'
        ? undefined
        : (unnamedRpcLack(test, world.raft.about) ?? sharedConnectionLack(test, world.notes.gaps));
    const lack = problem.lack ?? this.operations.lack ?? unformedLack(world) ?? unnamed;
    const consequence = consequenceOfFailedLine(this.state, problem, finding, lack);
    if (consequence === 'skips' && lack) this.skip({ ...lack, line: at.line });
    else if (consequence === 'warns') warnOfFailedAssertion(this.state, at, problem);
    else if (consequence === 'leaves-out' || problem.evidence === undefined) {
      const { message, observed } = problem;
      this.unreached = { ...at, message, observed, why: explanationOf(problem, [], world).why };
      if (consequence === 'fails') return false;
      const note = `the lines below were left out after ${unreachedText(this.unreached)}`;
      world.remark('note', note);
      world.notes.add(note);
    }
    return consequence !== 'fails';
  }

  /**
   * Fails the test because a statement cannot be executed. Recorded and random runs skip the statement
   * instead.
   */
  failOrSkip(place: StatementContext, problem: Problem): void {
    const { isPlan, world } = this.state;
    if (isPlan || place.isGenerated === true) world.remark('note', `skipped: ${problem.message}`);
    else this.fail('failed', place, problem);
  }

  /**
   * Handles an unsupported statement. Random and recorded runs skip the statement, an open run fails, and any
   * other test is skipped as a whole.
   */
  lack(place: StatementContext, lack: Lack): void {
    const { reason } = lack;
    const { isPlan, world, test, options } = this.state;
    if (isPlan || place.isGenerated === true || options.skipsLacks === true) {
      world.remark('note', `skipped: ${reason}`);
      world.noteGap(skipGap('statements', withServerWording(this.state.world.raft.about, lack)));
      return;
    }
    if (options.open === true) {
      this.fail('failed', place, this.lackProblem(reason));
      return;
    }
    const { file } = place;
    const { line } = place.statement.span;
    this.skip({ ...lack, line: file === test.file ? line : test.line });
  }

  /** Ends the test because the implementation cannot do what it needs. */
  skip(given: Lack & { readonly line: number }, runsWith?: AdapterReport): void {
    const lack = withServerWording(this.state.world.raft.about, given);
    this.hasEnded = true;
    // A skip must not hide a line that has failed before it.
    if (this.failure !== null) return;
    // In the REPL and the API, a skip would go unnoticed, so report an error.
    if (this.state.options.open === true) {
      this.fail('broken', null, this.lackProblem(lack.reason));
      return;
    }
    this.skipped = {
      reason: withDeclarationHint(lack.reason, lack.code),
      line: lack.line,
      ...(runsWith && { runsWith }),
    };
    this.unreached = undefined;
    this.state.world.noteGap(skipGap('test', lack));
    this.verdict = 'skipped';
  }

  /** Ends a run that cannot continue. The answers that clients have got until then are still checked. */
  private abandon(lack: Lack): void {
    const { world, test, frames, options } = this.state;
    const place = frames.current();
    if (this.failure === null) checkClientHistory(world);
    if (world.halted) return this.reportViolation();
    if (options.open === true) {
      const problem = { ...this.lackProblem(lack.reason), headline: 'The run cannot continue' };
      return this.fail('broken', place, problem);
    }
    this.skip({ ...lack, line: place ? frames.lineIn(test.file, place) : test.clusterSpan.line });
    this.skipped &&= { ...this.skipped, tick: world.now };
  }

  private lackProblem(reason: string): Problem {
    const { about } = this.state.world.raft;
    return { message: `${nameOf(about)}: ${reason}`, expected: '', observed: '' };
  }

  /** Ends the test at one of its limits. */
  exceed(place: StatementContext | null, unit: 'statements' | 'ticks'): void {
    const most = grouped(this.state.test.limits[unit]);
    this.fail('broken', place, {
      headline: 'Limit reached',
      message: `the test needs more than ${most} ${unit}`,
      expected: `at most ${most} ${unit}`,
      observed: `${most} ${unit} by tick ${this.state.world.now}, and no end`,
    });
  }

  /** Ends the test after an exception. */
  breakDown(error: unknown): void {
    this.hasBrokenDown = true;
    if (error instanceof BrokenInvariant)
      return this.violateInvariant(error.invariant, error.message, error.why);
    if (error instanceof ImplementationFailure) return this.reportImplementation(error);
    if (error instanceof CannotContinue && error !== this.state.world.startFailure)
      return this.abandon(error.lack);
    if (error instanceof Unsupported) {
      return this.skip({ ...skipReasonOfError(error), line: this.state.test.clusterSpan.line });
    }
    const observed = error instanceof Error ? error.message : String(error);
    const isCustom = error instanceof OwnCodeFailure;
    if (IS_PLANTED && !isCustom) {
      const message = `the implementation throws an exception: ${observed}`;
      const crash = { said: observed, message, expected: 'no exception', observed };
      return this.violate(
        'violated',
        'assertion',
        this.state.world.checks.rules.firstFailure('crashed', crash),
      );
    }
    this.failure = null;
    const isOfCall = error instanceof ServiceMistake && isOfLastCall(error);
    const finding = findingOfError(error);
    this.fail(finding === undefined ? 'broken' : 'violated', this.placeOfCall(isOfCall), {
      finding,
      headline: isCustom ? 'Error in the state machine' : 'Error in Whitewater',
      message: isCustom ? observed : `the simulator failed: ${observed}`,
      expected: `no failure in ${isCustom ? 'the state machine' : 'Whitewater'}`,
      observed,
      ...(error instanceof ServiceMistake && {
        ...error.details,
        why: whyOfMistake(error, this.state.world),
        isOfService: true,
      }),
    });
  }

  /** Ends the test because the library or its adapter crashed or hung. A hang is `stalled`, not a violation. */
  private reportImplementation(failure: ImplementationFailure): void {
    const { message, lastOutput, isSilent, ownWords, isOfAdapter, panic, lastLines } = failure;
    const world =
      (isSilent || isOfAdapter ? null : failedCopyOf(this.state.world)) ?? this.state.world;
    if (lastLines !== undefined) world.trace?.saidLast(lastLines.node, lastLines.lines);
    if (isOfAdapter) {
      this.failure = null;
      const why = [failure.isOfKit ? KIT_FAULT_HINT : ADAPTER_FAULT_HINT];
      const problem = { message, expected: '', observed: lastOutput, why };
      const headline = `Error in the ${failure.isOfKit ? 'kit' : 'adapter'}`;
      return this.fail('broken', this.state.frames.current(), { ...problem, headline });
    }
    if (failure.after !== undefined)
      for (const { knownBugs } of [world, this.state.world]) knownBugs.adopt(failure.after);
    if (panic !== undefined) world.trace?.panicked(panic.node);
    const crash = {
      said: ownWords,
      message,
      expected: failure.expected,
      observed: lastOutput,
    };
    const problem = {
      ...this.state.world.checks.rules.firstFailure('crashed', crash),
      ...(failure.details && { details: failure.details }),
      ...(failure.headline !== undefined && { headline: failure.headline }),
    };
    const silence = {
      ...problem,
      headline: 'No answer from the adapter',
      why: [WALL_TIME_HINT, HUNG_ADAPTER_HINT, BUSY_LOOP_HINT],
    };
    if (isSilent) this.fail('stalled', this.state.frames.current(), silence);
    else this.violate('violated', 'assertion', { ...problem, ...(panic && { panic }) }, { world });
    if (!failure.isKilled || this.failure === null) return;
    // A killed process says nothing about the library. Without a `finding`, no list accepts it as a known bug.
    const { finding: _finding, ...rest } = this.failure;
    this.failure = rest;
  }

  /** Keeps what a `show` prints. If its golden lines differ, that is reported, but the test continues. */
  show(
    lines: readonly string[],
    golden: readonly GoldenLine[] | null,
    place: StatementContext,
  ): void {
    const { span } = place.statement;
    this.output.push({ line: span.line, text: lines });
    if (golden === null) return;
    const update = goldenUpdate(place.file, span, golden, lines);
    if (update === undefined) return;
    const isKnown = this.golden.some(
      ({ file, from }) => file === update.file && from === update.from,
    );
    if (!isKnown && this.state.test.seed !== null) this.golden.push(update);
    if (golden.length === 0) return;
    const { line, ...facts } = firstDifference(golden, lines);
    const message = '`show` now prints something else';
    if (this.downgradeInSuite(place, { evidence: 'convention', message, ...facts })) return;
    this.recordFailure('failed', place, {
      message,
      ...facts,
      ...(this.state.options.raft !== undefined && {
        why: ['if these lines are only for the built-in Raft, end the `show` with `for core`'],
      }),
      difference: goldenDifference(golden, lines),
      span: this.spanOfLine(place.file, line),
    });
  }

  noteRequest(
    client: number,
    place: StatementContext,
    sequence = clientOf(this.state.world, client).newestSequence,
  ): void {
    this.operations.add(client, sequence, place);
    this.lastRequest = { client, sequence, place, before: this.lastRequest };
  }

  /** Like `noteRequest`, for an operator's request, which may still be queued behind earlier ones. */
  noteOrder(client: number, place: StatementContext): void {
    const waiting = this.state.world.findPart(CarefulOperator)?.waiting;
    const order = waiting?.find(({ request }) => request.client === client);
    this.noteRequest(client, place, order?.request.sequence);
  }

  /** Ends the test if a request was rejected since the last call, unless the test allows that. */
  checkAnswers(): void {
    if (this.operations.isIdle || this.hasEnded || this.state.world.halted) return;
    this.operations.check((place, problem) => this.fail('failed', place, problem));
  }

  /** The last check of a test: whether the clients' history is linearizable. */
  checkHistory(): void {
    this.operations.end();
    const verdict = checkClientHistory(this.state.world);
    if (this.state.world.halted) this.reportViolation();
    else if (verdict === 'unknown') this.fail('failed', null, UNKNOWN_LINEARIZABILITY);
    else this.end();
  }

  /** Reports the violation that has stopped the world. */
  reportViolation(): void {
    const { world, frames } = this.state;
    const { violation } = world;
    if (violation === undefined) return;
    const place = this.placeOfRequest(violation) ?? frames.current();
    this.violate(verdictOf(violation, world), violation.property, violation, {
      place,
      world: failedCopyOf(world) ?? world,
    });
  }

  /**
   * Ends the test because a property was violated. Pass `world` if that happened in a copy of the run's world.
   */
  violate(
    verdict: Verdict,
    id: PropertyId,
    problem: Problem,
    { place, world }: { readonly place?: StatementContext | null; readonly world?: World } = {},
  ): void {
    const { name, statement, source } = propertyOf(id);
    const expected = this.expectedViolation();
    this.hasEnded = true;
    // A violation matters more than golden lines that differ.
    this.failure = null;
    if (expected !== null && answersTo(id, expected)) {
      this.verdict = 'passed';
      this.state.world.notes.add(`expected violation of ${name}: ${problem.message}`);
      return;
    }
    const at = place === undefined ? this.state.frames.current() : place;
    this.recordFailure(verdict, at, problem, { id, property: { name, statement, source }, world });
  }

  /** Ends the test because a custom invariant does not hold. `why` shows the command that broke it, if one did. */
  violateInvariant(name: string, message: string, why: readonly string[] = []): void {
    const headline = `Invariant violated: ${name}`;
    const problem = {
      headline,
      message,
      expected: name,
      finding: this.state.world.setup.service && findingOfInvariant(name),
      observed: message,
      ...(why.length > 0 ? { why, isOfService: true as const } : { isOfCluster: true }),
    };
    const property = { name, statement: 'a custom invariant', source: OWN_INVARIANT_SOURCE };
    this.recordFailure('violated', this.placeOfCall(why.length > 0), problem, { property });
    this.hasEnded = true;
  }

  /** Forgets the failure, so that the test can continue. */
  clearFailure(): void {
    this.failure = null;
    this.verdict = 'passed';
    this.hasEnded = false;
  }

  result(seed: string): TestResult {
    const { test, world, options } = this.state;
    const tolerated = [...world.knownBugs.tolerated, ...world.knownBugs.toleratedInCopies];
    // A rule may first warn on weak evidence and later fail on stronger evidence. Report only the failure.
    const warned = world.notes.warnings.filter(({ rule }) => rule !== this.failure?.finding?.rule);
    const { about } = world.raft;
    const hasSnapshot = world.nodes.some(({ disk }) => disk.snapshot !== null);
    const { waived } = world.checks.rules;
    const { unreached } = this;
    const verdict = unreached && this.verdict === 'passed' ? 'skipped' : this.verdict;
    const lineNotes = verdict === 'passed' ? this.notes.list() : [];
    const noted = [...lineNotes, ...this.notes.listCaveats(verdict, lineNotes)];
    const missed =
      test.suite !== undefined && verdict === 'passed'
        ? missedAimsOfFaults(test, about, noted)
        : [];
    const ofService = verdict === 'passed' ? (world.setup.service?.gaps ?? []) : [];
    const ofRun = [...world.notes.gaps, ...missed, ...ofService];
    const gaps = gapsOf(about, [...serverGaps(about, hasSnapshot), ...ofRun]);
    // The suite's lines were not written for another Raft.
    const isOwn = test.suite === undefined || world.raft.library === undefined;
    // The violation that a test expects ends it in the middle of a step, and is its claim.
    const isJudgedByConditions = verdict === 'passed' && test.expectedViolation === null;
    const isJudged = isJudgedByConditions && isOwn;
    const untested = isJudged ? this.notes.untested.list() : [];
    const { assumption } = this.notes.standIns;
    const assumed = isJudgedByConditions && assumption && lackOfAssumption(assumption, test, about);
    const random = this.randomTally.activity(world);
    const service = serviceTallyOf(world);
    return {
      file: test.file,
      test: test.name,
      line: test.line,
      seed,
      verdict,
      ticks: world.now,
      hash: world.hash.toString(),
      ...(world.setup.stage && { stage: world.setup.stage }),
      ...(hasAppliedWrite(world) && { appliedWrite: true }),
      ...(this.failure === null ? {} : { failure: this.failure }),
      ...(tolerated.length === 0 ? {} : { tolerated }),
      ...(warned.length === 0 ? {} : { warnings: warned }),
      ...(this.skipped === undefined ? {} : { skipped: this.skipped }),
      ...(assumed && { assumed }),
      ...(unreached === undefined ? {} : { unreached }),
      ...(gaps.length === 0 ? {} : { gaps }),
      ...(waived.length === 0 ? {} : { waived }),
      ...(options.trace === true ? { trace: world.trace?.events ?? [] } : {}),
      ...(world.coverage === null ? {} : { coverage: world.coverage.coverage.toJSON() }),
      ...(random && { random }),
      ...(service && { service }),
      output: this.output,
      golden: this.golden,
      unshown: this.unshown(),
      ...(lineNotes.length === 0 ? {} : { lineNotes }),
      ...(untested.length === 0 ? {} : { untested }),
      notes: [
        ...changedRunNotes(test, world.raft.library === undefined),
        ...world.notes.lines,
        ...this.hostNotes(),
        ...(service && random && verdict === 'passed' ? neverDoneNotes(service) : []),
        ...(verdict === 'failed' ? this.operations.unsentNotes() : []),
        ...(this.failure?.finding?.rule === 'operation-hangs' ? [] : openOperationNotes(world)),
        ...noted.map((note) => noteText(note, test)),
      ],
    };
  }

  /** For a violation, a note on the settings and host behaviours that the bug may depend on. */
  private hostNotes(): readonly string[] {
    const { hostTraits } = this.state.world.notes;
    const isOfRaft = this.failure?.property !== undefined && this.failure.isOfService !== true;
    if (!isOfRaft || hostTraits.length === 0) return [];
    return [`this run has these settings and host behaviours: ${hostTraits.join('; ')}`];
  }

  /**
   * Ends a test that ran to completion. It still fails if it read an unknown `own` value or expected a
   * violation.
   */
  private end(): void {
    this.hasEnded = true;
    const unreported = firstUnreportedValue(this.state.test, this.state.world);
    if (unreported !== undefined) return this.fail('failed', unreported.place, unreported.problem);
    const expected = this.expectedViolation();
    const { expectedViolation, file, variables } = this.state.test;
    if (expected === null || expectedViolation === null || this.failure !== null) return;
    const { name } = propertyOf(expected);
    const statement = { span: expectedViolation.span, action: { kind: 'noConvergence' } } as const;
    this.fail(
      'failed',
      { statement, file, variables },
      {
        evidence: 'outcome',
        headline: 'Expected violation did not occur',
        message: `${name} was not violated`,
        expected: `a violation of ${name}`,
        observed: 'no property was violated',
      },
    );
  }

  /** The property that must be violated for the test to pass; null if all must hold. */
  private expectedViolation(): PropertyId | null {
    const { test, options } = this.state;
    if (test.expectedViolation === null || options.ignoreExpectedViolation === true) return null;
    return findProperty(test.expectedViolation.name)?.id ?? null;
  }

  /** Keeps the first failure, with everything a report needs. */
  private recordFailure(
    verdict: Verdict,
    place: StatementContext | null,
    problem: Problem,
    {
      id,
      property,
      world = this.state.world,
    }: {
      readonly id?: PropertyId;
      readonly property?: Failure['property'];
      readonly world?: World | undefined;
    } = {},
  ): void {
    if (this.failure !== null) return;
    const { test, options } = this.state;
    const { headline, story, message, expected, observed, difference, refusal, request } = problem;
    const hints =
      refusal === undefined || place === null ? [] : [this.operations.hintFor(refusal, place)];
    const file = place?.file ?? test.file;
    const span = problem.span ?? place?.statement.span ?? test.clusterSpan;
    this.verdict = verdict;
    const statement = this.textOf(span, { file });
    const stacks = world.trace?.stacks.ofViolation(problem.node) ?? [];
    // `needs` and the workload fail outside of any node.
    if (problem.isOfService && problem.finding !== undefined)
      world.trace?.serviceFailed(headline ?? message, requestOfLastCall(world));
    const hasPassed = !this.unreached && !this.state.world.notes.warnings.some(isAssertionWarning);
    this.failure = {
      ...classifyFailure(
        { verdict, id, problem, file, span, statement },
        test,
        world.knownBugs.tolerated,
      ),
      file,
      span,
      statement,
      ...(this.isRecovering && hasPassed && place === null && { inFinalCheck: true }),
      ...(headline === undefined ? {} : { headline }),
      ...(story === undefined ? {} : { story }),
      message,
      expected,
      observed,
      ...explanationOf(problem, hints, world, id),
      ...(refusal === undefined ? {} : { refusal }),
      state: stateRows(world),
      ...(property === undefined ? {} : { property }),
      ...(difference === undefined ? {} : { difference }),
      ...(request === undefined ? {} : { request }),
      ...(problem.isOfService && { isOfService: true }),
      ...(problem.panic && { panic: problem.panic }),
      ...(stacks.length > 0 && { stacks }),
      ...(problem.reportedAt && { reportedAt: problem.reportedAt }),
      events: options.trace === true ? [...(world.trace?.events ?? [])] : [],
    };
    const suggested = suggestedStage(world, this.failure);
    if (suggested !== undefined) this.failure = { ...this.failure, suggestedStage: suggested };
  }

  /** The line that sent what the service has failed on, if it has, or else the current line. */
  private placeOfCall(isOfCall: boolean): StatementContext | null {
    const request = isOfCall ? requestOfLastCall(this.state.world) : undefined;
    const place = request && this.placeOfRequest({ request });
    return place === undefined || place.isGenerated ? this.state.frames.current() : place;
  }

  /** The statement of the request that a violation is about. */
  private placeOfRequest({ request }: Pick<Violation, 'request'>): StatementContext | undefined {
    if (request === undefined) return undefined;
    for (let known = this.lastRequest; known !== null; known = known.before) {
      const isSame = known.client === request.client && known.sequence === request.sequence;
      if (isSame) return known.place;
    }
    return undefined;
  }

  /** A line of a file, without the space around its text. */
  private spanOfLine(file: string, line: number): Span {
    const text = (this.state.test.sources.get(file) ?? '').split(/\r\n|\n|\r/)[line - 1] ?? '';
    const column = text.length - text.trimStart().length + 1;
    const endColumn = Math.max(column + 1, text.trimEnd().length + 1);
    return { line, column, endLine: line, endColumn };
  }

  /** Lines of `show`s with golden lines that a failing test did not reach. */
  private unshown(): readonly number[] {
    if (this.failure === null || this.failure.difference !== undefined) return [];
    const shown = new Set(this.output.map(({ line }) => line));
    return goldenShows(this.state.test).filter((line) => !shown.has(line));
  }
}
