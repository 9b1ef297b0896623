// A cluster for tests in TypeScript: synchronous and deterministic, with the statements of the scenario language as
// methods. A failure is thrown by the call that caused it.

import {
  describesTest,
  type Diagnostic,
  type Failure,
  type Invariant,
  type Limits,
  type Session,
  type SessionEvent,
  type Statement,
  type TestResult,
} from '../dsl/index.ts';
import { FuzzRunner } from '../fuzz/index.ts';
import {
  requestName,
  clientReasons,
  explainStall,
  type RuleWarning,
  type ServiceTally,
  serviceTallyOf,
  stateRows,
  type World,
} from '../sim/index.ts';
import { implementationOf } from './adapter.ts';
import { mustBeText } from './arguments.ts';
import { ClientHandle, type RequestHandle, requestMadeBy } from './clients.ts';
import { raftName } from '../sim/view/index.ts';
import { RaftFailure, ScenarioError } from './failure.ts';
import { implementationText, RECORDS, type RunRecord } from './record.ts';
import { type ClusterOptions, clusterSetup } from './setup.ts';
import { shrunkScenario } from './shrink.ts';
import { Verbs } from './verbs.ts';
import { asInvariant, isPromise, type ClusterInvariant } from './views.ts';

/** Ticks that `tickUntil` waits by default. */
const WITHIN_TICKS = 1000;
/** Ticks between two checks whether a statement is done. */
const STRIDE = 10_000;
/** A program sets its own limits. */
const NO_LIMITS: Partial<Limits> = {
  statements: Number.MAX_SAFE_INTEGER,
  ticks: Number.MAX_SAFE_INTEGER,
};
/** What messages call the text that was given. */
const GIVEN = 'statements';

/**
 * Creates a cluster. Its nodes have started, and no tick has passed. Errors: throws a `RangeError` that lists what is wrong
 * with the options, and a `TypeError` for unknown options and values of the wrong type.
 */
export function createCluster<Machine>(options: ClusterOptions<Machine> = {}): Cluster<Machine> {
  const setup = clusterSetup(options);
  const { line, seed, edition, adapter, trace, ownCode, collect, failOn, waive } = setup;
  const session = new FuzzRunner().startSession({
    name: GIVEN,
    limits: NO_LIMITS,
    seed,
    edition,
    trace,
    ...ownCode,
    raft: implementationOf(adapter),
    failOn,
    waive,
  });
  session.offer(line);
  session.advance(0);
  return new Cluster(session, { collect });
}

/**
 * A cluster. Time passes in `tick`, `tickTo`, `tickUntil`, `settle` and while waiting for a request; everything else takes
 * effect at once. After a failed check or statement, the cluster can continue. After a violation it stops for good, and can
 * only be looked at.
 */
export class Cluster<Machine = unknown> extends Verbs<Machine> {
  /** What failed, in order. Empty unless the cluster collects failures. */
  readonly failures: RaftFailure[] = [];
  /** The parser's warnings about the statements so far. */
  readonly diagnostics: Diagnostic[] = [];
  private readonly session: Session;
  private readonly collects: boolean;
  /** What stopped it for good. */
  private stopped: RaftFailure | null = null;
  private lastFailure: RaftFailure | null = null;
  /** The invariants from `invariant`, which the session's settings lack. */
  private addedInvariants: readonly Invariant[] = [];
  private readonly warnedInCopies: RuleWarning[] = [];
  /** Whether a statement is being carried out. Conditions and invariants are called then, and may only look. */
  private isBusy = false;
  /** The requests of which the program has read that they timed out, so that it may expect that. */
  private readonly seenAsLost = new Set<string>();
  /** What precedes the next statement: `expect error …: ` or `allow error …: `. */
  private prefix = '';

  /** Use `createCluster`. */
  constructor(session: Session, { collect }: { readonly collect: boolean }) {
    super();
    this.session = session;
    this.collects = collect;
    RECORDS.set(this, () => this.record());
    // An invariant may be violated from the beginning.
    this.takeEvents();
  }

  /** The Raft that runs, such as `the built-in Raft`. */
  get raft(): string {
    return raftName({}, this.session.settings.raft?.about);
  }

  // ——— doing ———

  /**
   * Carries out statements of the scenario language, one a line. Their definitions stay known. Returns what `show` printed.
   * Errors: throws a `ScenarioError` when the text is wrong, and a `RaftFailure` when something fails or a property is
   * violated.
   */
  do(statements: string): readonly string[] {
    mustBeText(statements, 'statements', "'crash leader'");
    return this.perform(statements, (taken) => {
      if (!taken.some(describesTest)) return;
      throw new RangeError(
        'a cluster takes statements, not lines that describe a test: pass a whole scenario to runScenario',
      );
    });
  }

  /**
   * Carries out one statement, so that an argument of a method can never become a second one. Errors: as `do`; throws a
   * `RangeError` when the text is not exactly one statement.
   */
  override statement(given: string): void {
    mustBeText(given, 'a statement', "'crash leader'");
    const text = `${this.prefix}${given}`;
    this.prefix = '';
    const line = text.trimEnd();
    this.perform(text, (taken) => {
      const [only] = taken;
      const isWhole = !/[\r\n]/.test(line) && only?.span.endColumn === line.length + 1;
      if (taken.length === 1 && isWhole && !taken.some(describesTest)) return;
      throw new RangeError(
        `${JSON.stringify(text)} is not one statement; pass several statements to \`do\``,
      );
    });
  }

  /**
   * Waits for an operation to be refused: `expectError('no-change', () => cluster.add(0))`. Returns what `operation` returns.
   * Errors: throws a `RaftFailure` if it ends in another way.
   */
  expectError<Result>(error: string, operation: () => Result): Result {
    return this.prefixed(`expect error ${error}: `, operation);
  }

  /** Lets an operation succeed or end with one of some errors, and does not wait. Returns what `operation` returns. */
  allowError<Result>(errors: string | readonly string[], operation: () => Result): Result {
    return this.prefixed(`allow error ${[errors].flat().join(', ')}: `, operation);
  }

  private prefixed<Result>(prefix: string, operation: () => Result): Result {
    this.prefix = prefix;
    try {
      const result = operation();
      if (this.prefix === '') return result;
      throw new RangeError('the function must call an operation, as in () => cluster.add(3)');
    } finally {
      this.prefix = '';
    }
  }

  /** Runs a text, unless `mayFollow` throws. Returns what it showed. */
  private perform(
    text: string,
    mayFollow: (statements: readonly Statement[]) => void = () => undefined,
  ): readonly string[] {
    if (!this.canGoOn()) return [];
    this.offer(text, mayFollow);
    this.busily(() => {
      while (!this.session.advance(STRIDE)) continue;
    });
    return this.takeEvents();
  }

  /** Whether statements can follow. Errors: throws what stopped the cluster, unless it collects failures. */
  private canGoOn(): boolean {
    if (this.isBusy) {
      throw new Error('conditions and invariants may look at a cluster, but not change it');
    }
    if (this.stopped !== null && !this.collects) throw this.stopped;
    return this.stopped === null;
  }

  private offer(text: string, mayFollow: (statements: readonly Statement[]) => void): void {
    const offer = this.session.offer(text);
    if (offer.kind === 'wrong') throw new ScenarioError(offer, { name: GIVEN, text });
    if (offer.kind === 'ended') return;
    this.diagnostics.push(...offer.warnings);
    try {
      mayFollow(offer.statements);
    } catch (error) {
      this.session.interrupt();
      throw error;
    }
  }

  private busily(work: () => void): void {
    this.isBusy = true;
    try {
      work();
    } finally {
      this.isBusy = false;
    }
  }

  /** Advances time. `count` is a whole number from 0. */
  tick(count = 1): void {
    this.statement(`tick ${count}`);
  }

  /** Advances time until the time is `time`. Errors: throws when that has passed. */
  tickTo(time: number): void {
    this.statement(`tick to ${time}`);
  }

  /**
   * Lets ticks pass until a condition holds, at most `within` of them (default 1,000). It is checked before the first tick.
   * The condition is a function, or a condition of the language (`'one leader'`), which can explain its failure better.
   * Returns how many ticks have passed. Errors: throws a `RaftFailure` after `within` ticks; `what` names the condition in it.
   */
  tickUntil(
    condition: string | ((cluster: this) => boolean),
    { within = WITHIN_TICKS, what }: { readonly within?: number; readonly what?: string } = {},
  ): number {
    const since = this.now;
    if (typeof condition === 'string') {
      this.statement(`tick until ${condition} within ${within}`);
    } else {
      const why = (): readonly string[] => explainStall(this.world);
      this.await(() => condition(this), within, what ?? String(condition), why);
    }
    return this.now - since;
  }

  protected override ask(statement: string): RequestHandle {
    return requestMadeBy(this, statement);
  }

  /** Advances time until a request has ended. Call `RequestHandle.wait` instead. */
  awaitAnswer(name: string, hasEnded: () => boolean, within: number): void {
    this.await(hasEnded, within, `an answer to ${name}`, () => [
      ...clientReasons(this.world),
      ...explainStall(this.world),
    ]);
  }

  /** @internal Called when the program reads the outcome of a request that has timed out. */
  noteSeenAsLost(name: string): void {
    this.seenAsLost.add(name);
  }

  private await(
    condition: () => boolean,
    within: number,
    expected: string,
    why: () => readonly string[],
  ): void {
    if (!Number.isSafeInteger(within) || within < 0) {
      throw new RangeError(`within must be a whole number of ticks from 0 (got ${within})`);
    }
    if (!this.canGoOn()) return;
    const since = this.now;
    let holds = false;
    this.session.offer(`tick ${within}`);
    this.busily(() => {
      try {
        for (let isOver = false; ; isOver = this.session.advance(1)) {
          holds = atOnce(condition());
          if (holds || isOver) break;
        }
      } finally {
        this.session.cutShort();
      }
    });
    this.takeEvents();
    if (holds || this.hasStopped) return;
    const message = `this was still false after ${within} ticks, from tick ${since} to tick ${this.now}`;
    this.take(this.failure(message, expected, 'it is false', why()));
  }

  /** Checks a condition of the language now: `check('one leader')`. Errors: throws a `RaftFailure` that explains it. */
  check(condition: string): void {
    this.statement(`check ${condition}`);
  }

  /** Tries every short scenario from here, and throws at the shortest that fails: `explore('2 campaigns, partitions')`. */
  explore(scope: string): void {
    this.statement(`explore ${scope}`);
  }

  /**
   * Injects random faults for some ticks: `runRandom(500, ['crashes', 'partitions'])`. By default,
   * all kinds for 1,000 ticks. Clients send what the option `workload` draws. Call
   * `expectConverges` afterwards, which checks their answers.
   */
  runRandom(ticks?: number, faults: readonly string[] = []): void {
    const length = ticks === undefined ? '' : ` ${ticks} ticks`;
    const kinds = faults.length === 0 ? '' : ` with ${faults.join(', ')}`;
    this.statement(`run random${length}${kinds}`);
  }

  /** The client with this number, from 0. Each has a session of its own. */
  client(number: number): ClientHandle {
    return new ClientHandle(this, number);
  }

  /** Adds an invariant, which is checked now and after every event. */
  invariant(name: string, check: ClusterInvariant<Machine>['check']): void {
    const run = this.session.currentRun;
    const invariant = asInvariant({ name, check });
    this.addedInvariants = [...this.addedInvariants, invariant];
    this.busily(() => run.addInvariant(invariant));
    if (run.hasFailed) this.fail(run.result(), { isFinal: true });
  }

  /**
   * Checks on a copy what is checked at the end of every test. All faults end and crashed nodes restart. Then, within 20
   * maximum election timeouts, there must be one leader, equal logs and a successful write, and the clients' answers must
   * be linearizable. No statement so far may have tested nothing, as a fault that never struck has. This cluster stays as
   * it is. Errors: throws a `RaftFailure` that says what is missing.
   */
  expectConverges(): void {
    if (this.stopped !== null) throw this.stopped;
    const copy = this.session.toTheEnd();
    this.busily(() => {
      while (copy?.advance(STRIDE) === false) continue;
    });
    if (copy === null) return;
    const result = this.session.verdictOf(copy, {
      untested: (lines) =>
        lines.filter(
          ({ request }) => request === undefined || !this.seenAsLost.has(requestName(request)),
        ),
    });
    this.warnedInCopies.push(...(result.warnings ?? []));
    this.fail(result, { isFinal: false });
  }

  /** An independent copy of the cluster in its current state, with the same invariants. */
  fork(): Cluster<Machine> {
    const fork = new Cluster<Machine>(this.session.fork(), { collect: this.collects });
    fork.stopped = fork.lastFailure = this.stopped;
    fork.addedInvariants = this.addedInvariants;
    for (const name of this.seenAsLost) fork.seenAsLost.add(name);
    return fork;
  }

  // ——— looking ———

  /** The seed of all random choices. */
  get seed(): string {
    return this.session.currentRun.seed;
  }

  /** Notes, including those about statements that have had no effect so far, and requests whose outcome is unknown. */
  override get notes(): readonly string[] {
    return this.session.currentRun.result().notes;
  }

  /** The rules that broke with weaker evidence than `failOn`, each once. Includes those of `expectConverges`. */
  get warnings(): readonly RuleWarning[] {
    const all = [...(this.session.currentRun.result().warnings ?? []), ...this.warnedInCopies];
    return all.filter(({ rule }, at) => all.findIndex((one) => one.rule === rule) === at);
  }

  /** With a service: how its commands have ended so far, and for each `sometimes`, 1 if it was reached, or else 0. */
  get tally(): ServiceTally | undefined {
    return serviceTallyOf(this.world);
  }

  /** Whether a violation has stopped it for good. */
  get hasStopped(): boolean {
    return this.stopped !== null;
  }

  /**
   * What was done so far, as a scenario with the same run. It has the final check wherever `expectConverges` was called,
   * and otherwise comes to the same hash. Save it as a `.raft` file to run or shrink it. If the
   * last statement failed, it fails again; earlier failures are comments. It only names a service, and an invariant that broke.
   * If a membership change is still queued, the scenario goes on until the operator has sent it.
   */
  scenario(): string {
    return this.session.scenario() ?? '';
  }

  /**
   * A short scenario with the same failure as the last one. It takes some seconds. Replay it with
   * `runScenario`, and the service and the invariant that it names. Errors: throws if nothing
   * has failed, or if `scenario` does not repeat the failure.
   */
  shrink(): string {
    if (this.lastFailure === null)
      throw new Error('nothing has failed, so there is nothing to shrink');
    const { settings } = this.session;
    const invariants = [...(settings.invariants ?? []), ...this.addedInvariants];
    return shrunkScenario(this.scenario(), { ...settings, invariants }, this.lastFailure);
  }

  /** The simulated world, for what no method offers. Changes made by hand are not in `scenario`. */
  get world(): World {
    return this.session.currentRun.scope.world;
  }

  /** Throws a failure with a message of the caller's own and everything a report has. */
  refuse(message: string, expected: string, observed: string): never {
    this.lastFailure = this.failure(message, expected, observed, explainStall(this.world));
    throw this.lastFailure;
  }

  /** The run up to its last failure, or all of it. */
  private record(): RunRecord {
    const { currentRun: run, text, settings } = this.session;
    const { trace } = this.world;
    if (trace === null)
      throw new Error('a page needs events: create the cluster without `trace: false`');
    let result: TestResult = { ...run.result(), verdict: 'passed' };
    if (this.lastFailure !== null) {
      const { verdict, failure, tick: ticks, hash } = this.lastFailure;
      result = { ...result, verdict, failure, ticks, hash };
    }
    return {
      test: { file: GIVEN, index: 0, sources: new Map([[GIVEN, text]]) },
      result,
      nodes: run.nodes,
      events: (result.failure ?? trace).events.filter(({ tick }) => tick <= result.ticks),
      implementation: implementationText(settings),
    };
  }

  private failure(
    message: string,
    expected: string,
    observed: string,
    why: readonly string[],
  ): RaftFailure {
    const { world, now: ticks, seed, hash } = this;
    const failure: Failure = {
      file: '',
      statement: '',
      message,
      expected,
      observed,
      why,
      span: { line: 1, column: 1, endLine: 1, endColumn: 1 },
      state: stateRows(world),
      events: world.trace?.events ?? [],
    };
    return new RaftFailure({ verdict: 'failed', failure, ticks, seed, hash, raft: this.raft });
  }

  /** Returns what was shown, and throws or keeps what failed. */
  private takeEvents(): readonly string[] {
    const shown: string[] = [];
    const take = (event: SessionEvent): void => {
      if (event.kind === 'shown') shown.push(...event.lines);
      if (event.kind === 'failed') this.fail(event.result, { isFinal: event.standsIn === null });
    };
    this.session.takeEvents().forEach(take);
    return shown;
  }

  private fail(result: TestResult, { isFinal }: { readonly isFinal: boolean }): void {
    const { failure } = result;
    if (failure === undefined) return;
    const thrown = new RaftFailure({ ...result, failure, raft: this.raft });
    if (isFinal) this.stopped = thrown;
    this.take(thrown);
  }

  private take(failure: RaftFailure): void {
    this.lastFailure = failure;
    if (!this.collects) throw failure;
    this.failures.push(failure);
  }
}

/** Whether a condition holds. A promise would always count as true. */
function atOnce(answer: unknown): boolean {
  if (!isPromise(answer)) return Boolean(answer);
  throw new TypeError(
    'a condition must return true or false at once, but this one returned a promise',
  );
}
