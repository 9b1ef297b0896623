// A test that grows while it runs, for the REPL and the API. Input arrives piece by piece, and goes to the
// same interpreter that runs files.

import { Runner } from '../runner/runner.ts';
import type { Statement } from '../syntax/ast.ts';
import type { Diagnostic } from '../syntax/diagnostics.ts';
import type { Limits } from '../syntax/limits.ts';
import type { ParsedFile } from '../parser/parse-file.ts';
import type { FilePort } from '../parser/source.ts';
import { finished } from '../run/slices.ts';
import type { VerdictSteps } from '../runner/verdict.ts';
import type { TestCase } from '../syntax/test-case.ts';
import { randomActivityLine } from '../results/activity-line.ts';
import { seedText } from '../run/recording.ts';
import type { TestResult } from '../results/result.ts';
import type { RunOptions } from '../context/run-options.ts';
import { recordedStrictness, strictnessLines } from '../results/strictness.ts';
import type { TestRun } from '../run/test-run.ts';
import { shownLines } from '../statements/show.ts';
import { type AnswerCounts, answerCounts, answersSince } from './answers.ts';
import {
  type PrecedingInput,
  inputThrough,
  chunksOf,
  isHeader,
  NO_PRECEDING_INPUT,
  type ParsedChunk,
  parsedChunksOf,
  parseContinuation,
  withClusterSize,
} from './pieces.ts';
import { NEWEST_EDITION } from '../../sim/index.ts';
import { markedForPlan, type StatementReplacement, replacementTextFor } from './stand-in.ts';
import { SessionWatches, type WatchChange } from './watches.ts';
import { describesNextTest } from '../parser/between-tests.ts';
import { plainTicksIn, tickAfter, tickLine } from './ticks.ts';
import { quoted } from '../syntax/operands.ts';
import { whyNotOnHost } from '../needs/host.ts';
import { HistoryWatch } from './history-watch.ts';

/** What a session begins with; also how its tests are run. */
export interface SessionSettings extends Pick<
  RunOptions,
  | 'seed'
  | 'edition'
  | 'random'
  | 'raft'
  | 'invariants'
  | 'stateMachine'
  | 'service'
  | 'host'
  | 'workload'
  | 'sometimes'
  | 'trace'
  | 'failOn'
  | 'waive'
  | 'stage'
> {
  /** The path that errors and failures name. */
  readonly name: string;
  readonly files?: FilePort;
  readonly limits?: Partial<Limits>;
  /**
   * For the REPL: print client responses, keep checkpoints so that `undo` and `interrupt` are fast, and keep
   * only the newest trace events.
   */
  readonly isInteractive?: boolean;
}

/** Whether `Session.offer` accepted a text. */
export type Offer =
  | {
      readonly kind: 'taken';
      readonly statements: readonly Statement[];
      readonly warnings: readonly Diagnostic[];
    }
  /**
   * The text has errors, and none of it runs. The diagnostics' line numbers include the `linesAbove` earlier
   * lines.
   */
  | {
      readonly kind: 'wrong';
      readonly diagnostics: readonly Diagnostic[];
      readonly linesAbove: number;
    }
  /** The test has ended, so no statement can follow. */
  | { readonly kind: 'ended' };

/** What happened in a session. */
export type SessionEvent =
  | { readonly kind: 'shown'; readonly lines: readonly string[] }
  /** A test begins. `others` counts the further tests that its `for` lines make. */
  | { readonly kind: 'test'; readonly test: TestCase; readonly others: number }
  | { readonly kind: 'changed'; readonly change: WatchChange }
  /**
   * A statement failed, or a property was violated. `standsIn` is the text that replaces the statement in the
   * scenario, or null if the test has ended. `left` counts the later pieces, which did not run.
   */
  | {
      readonly kind: 'failed';
      readonly test: TestCase;
      readonly result: TestResult;
      readonly standsIn: string | null;
      readonly left: number;
    };

/** The state of a session. */
export interface SessionStatus {
  /** Null before the first `cluster of`. */
  readonly tick: number | null;
  readonly leader: number | null;
  /** Whether a failure has ended the test. Only `undo` or a new `cluster of` can then continue the session. */
  readonly hasEnded: boolean;
  readonly hash: string;
  readonly nodes: readonly number[];
}

/** A piece of the scenario that is or will be carried out. */
interface SessionEntry extends ParsedChunk {
  /** What replaces this entry in the scenario, if it failed and the test continued. */
  readonly standIn?: StatementReplacement;
  /** Set if the final check has run on a copy after this entry. */
  readonly isChecked?: true;
}

/** The state of the run when an entry began to execute. */
interface StateAtEntryStart {
  readonly tick: number;
  readonly hash: string;
  readonly hadEnded: boolean;
  /** How many `show`s had been carried out. */
  readonly shown: number;
  /** How many requests of each client had ended. Set only in the REPL. */
  readonly answers?: AnswerCounts | undefined;
  /** What earlier `run random` lines had done. */
  readonly random?: TestResult['random'];
}

/** A copy of the run after the first `entries` entries, from which `undo` can resume. */
interface UndoCheckpoint {
  readonly entries: number;
  readonly run: TestRun;
}

/** Events that an interactive session keeps at least, for `show trace` and `show request`. */
const EVENTS_KEPT = 50_000;
/** The most checkpoints to keep. An `undo` beyond the oldest reruns the test from its start. */
const CHECKPOINTS_MAX = 64;
/**
 * The ticks and entries between two checkpoints, for each entry so far. A longer test costs more to copy, so
 * its checkpoints are further apart.
 */
const CHECKPOINT_SPACING_PER_ENTRY = 1 / 4;

/**
 * A growing scenario and its run. Call `offer`, then `advance` until it returns true, then `takeEvents`.
 *
 * Between inputs, replaying `entries` must give the hash of `run`, because `undo` and `scenario` rely on that.
 * So a statement that fails is replaced by lines with the same effect: a `tick until … within 50` that times
 * out becomes `tick 50`.
 */
export class Session {
  settings: SessionSettings;
  /** The input that has been executed. */
  private entries: SessionEntry[] = [];
  /** The input that is accepted, but has not finished executing. */
  private queue: SessionEntry[] = [];
  /** How many queued entries are being replayed after an `undo`. They report no events. */
  private repeated = 0;
  /** The run of the last test; null before the first. */
  private run: TestRun | null = null;
  /** The state of the run when the first queued entry began. Null until it begins. */
  private entryStart: StateAtEntryStart | null = null;
  private checkpoints: UndoCheckpoint[] = [];
  /** Ticks and entries since the last copy. */
  private workSinceCheckpoint = 0;
  private events: SessionEvent[] = [];
  private readonly watches = new SessionWatches();
  private parsed: ParsedFile | null = null;
  private history = new HistoryWatch();

  constructor(settings: SessionSettings) {
    this.settings = settings;
  }

  /** The scenario so far, without the lines that only `scenario` adds. */
  get text(): string {
    return this.above.text.slice(0, -1);
  }

  /** The texts that the last diagnostics point into, by path. */
  get sources(): ReadonlyMap<string, string> {
    return this.parsed?.sources ?? new Map();
  }

  get status(): SessionStatus {
    const { run } = this;
    if (run === null) return { tick: null, leader: null, hasEnded: false, hash: '', nodes: [] };
    const { world } = run.scope;
    const present = world.nodes.filter(({ life }) => life.condition !== 'absent');
    return {
      tick: world.now,
      leader: world.leader()?.id ?? null,
      hasEnded: run.hasEnded,
      hash: run.hash,
      nodes: present.map(({ id }) => id),
    };
  }

  /** The run of the last test, for inspection. Throws before the first `cluster of`. */
  get currentRun(): TestRun {
    if (this.run === null) throw new Error('there is no cluster yet');
    return this.run;
  }

  /** Finds mistakes in a text that may follow. Its last block may still be open. */
  mistakesIn(text: string): readonly Diagnostic[] {
    const missing = chunksOf(text).at(-1)?.open ?? 0;
    return errorsOf(this.read(`${text}${'\nend'.repeat(missing)}`));
  }

  /**
   * Parses a text and queues it for `advance`, or returns its errors. Call it only when the queue is empty. If
   * `for` lines make several tests, `wanted` names the one to run. The default is the first.
   */
  offer(text: string, wanted?: string): Offer {
    const last = this.entries.at(-1);
    const tick = last?.standIn === undefined ? tickAfter(last, text) : undefined;
    if (tick !== undefined && this.settings.isInteractive !== true && !this.run?.hasEnded) {
      this.queue = [tick];
      return { kind: 'taken', statements: tick.statements, warnings: [] };
    }
    const { above } = this;
    const parsed = this.read(text);
    const diagnostics = errorsOf(parsed);
    if (diagnostics.length > 0) return { kind: 'wrong', diagnostics, linesAbove: above.lines };
    const pieces = parsedChunksOf(text, parsed, above, last?.test ?? null, wanted);
    const next = pieces.findIndex(({ begins }) => begins > 0);
    const ofThisTest = pieces.slice(0, next < 0 ? undefined : next);
    if (this.run?.hasEnded === true && ofThisTest.some(hasAction)) return { kind: 'ended' };
    const repeated =
      next < 0 ? pieces.flatMap((piece) => duplicateDefinitionErrors(piece, parsed.path)) : [];
    if (repeated.length > 0) {
      return { kind: 'wrong', diagnostics: repeated, linesAbove: above.lines };
    }
    if (ofThisTest.some((piece) => this.exceedsHost(piece))) this.moveToSimulatedHost();
    this.queue = [...this.queue, ...pieces];
    return {
      kind: 'taken',
      statements: pieces.flatMap(({ statements }) => statements),
      warnings: parsed.diagnostics.filter(
        ({ file, span }) => file !== parsed.path || span.line > above.lines,
      ),
    };
  }

  /**
   * Loads a file into an empty session, up to the end of the test with index `place`, or of the last test if
   * that is null. Earlier tests stay in the text, but do not run.
   */
  open(text: string, place: number | null): Offer {
    const whole = text.replace(/(\r\n|\n|\r)$/, '');
    const { tests } = this.read(whole);
    const test = place === null ? tests.at(-1) : tests[place];
    const offer = this.offer(whole, test?.name);
    if (offer.kind !== 'taken' || test === undefined) return offer;
    const begin = this.queue.findIndex(
      (entry) => entry.begins > 0 && entry.test?.clusterSpan.line === test.clusterSpan.line,
    );
    const next = this.queue.findIndex(({ begins }, at) => at > begin && begins > 0);
    const end = this.queue.findLastIndex((entry, at) => at < next && isStep(entry));
    this.entries = this.queue.slice(0, begin);
    this.queue = this.queue.slice(begin, next < 0 ? undefined : end + 1);
    return offer;
  }

  /** Executes the queued input for about `ticks` ticks. Returns whether the queue is empty. */
  advance(ticks: number): boolean {
    const [entry] = this.queue;
    if (entry === undefined) return true;
    this.entryStart ??= this.begin(entry);
    const { run } = this;
    if (run !== null && !run.hasEnded) {
      const isOver = run.advance(this.watches.count === 0 ? ticks : 1);
      if (this.settings.isInteractive === true) run.keepEvents(EVENTS_KEPT);
      for (const change of this.watches.look(run.scope)) this.report({ kind: 'changed', change });
      if (!isOver) return false;
    }
    this.finish(entry, this.entryStart);
    return this.queue.length === 0;
  }

  /**
   * Cancels the queued input, and rolls back the piece that was running. Returns how many pieces were
   * cancelled.
   */
  interrupt(): number {
    const { length } = this.queue;
    this.queue = [];
    if (this.entryStart === null) return length;
    this.goBackTo(this.entries.length);
    while (!this.advance(Infinity)) continue;
    if (this.run !== null) this.watches.mark(this.run.scope);
    return length;
  }

  /** Ends the `tick` that is being carried out, as if it had asked for the ticks that have passed. */
  cutShort(): void {
    const [entry] = this.queue;
    if (entry === undefined || this.entryStart === null || this.run === null) return;
    const ticks = this.run.ticks - this.entryStart.tick;
    this.run.reopen();
    this.queue = [];
    this.entryStart = null;
    if (ticks > 0) this.keep({ ...entry, ...tickLine(ticks, entry.above.lines + 1) });
    if (!this.history.check(this.run) && entry.test !== null)
      this.report({
        kind: 'failed',
        test: entry.test,
        result: this.run.result(),
        standsIn: null,
        left: 0,
      });
  }

  /** What has happened since the last call. */
  takeEvents(): readonly SessionEvent[] {
    const { events } = this;
    this.events = [];
    return events;
  }

  /**
   * Removes the last `count` pieces, and returns their texts in order. Comments and `show` lines among them
   * are removed without being counted. Call `advance` afterwards, to bring the run to the earlier state.
   */
  undo(count: number): readonly string[] {
    let from: number | undefined;
    for (let at = this.entries.length - 1, left = count; at >= 0 && left > 0; at--) {
      if (!countsForUndo(this.entries[at])) continue;
      from = at;
      left -= 1;
    }
    if (from === undefined) return [];
    const taken = this.entries.slice(from).filter(countsForUndo);
    this.goBackTo(from);
    if (this.run !== null) this.watches.mark(this.run.scope);
    return taken.map(({ text }) => text);
  }

  /** Watches a condition in this and all later clusters. Returns whether it holds, or what is wrong with it. */
  watch(text: string): { readonly holds: boolean } | readonly Diagnostic[] {
    const parsed = this.read(`check ${text}`);
    const diagnostics = errorsOf(parsed);
    const action = parsed.statements.at(-1)?.action;
    if (diagnostics.length > 0 || this.run === null || action?.kind !== 'check') return diagnostics;
    return { holds: this.watches.add(text, action.condition, this.run.scope) };
  }

  /** The watched conditions with their present values. */
  watched(): readonly WatchChange[] {
    return this.watches.now(this.run?.scope ?? null);
  }

  /** Stops watching. Returns what was watched. */
  unwatch(): readonly string[] {
    return this.watches.clear();
  }

  /**
   * A copy of the run that goes on to the end of the test, with the final recovery; null without a cluster.
   * From now on, `scenario` has that check too.
   */
  toTheEnd(): TestRun | null {
    const last = this.entries.findLastIndex(isStep);
    if (this.run?.hasEnded === false && this.run.test.convergence)
      this.entries[last] = { ...this.entries[last], isChecked: true };
    const copy = this.run?.copy() ?? null;
    copy?.close();
    return copy;
  }

  /** The verdict on a run of `toTheEnd` that has ended. The session says itself what its Raft cannot run. */
  verdictOf(run: TestRun, steps?: VerdictSteps): TestResult {
    // A session has only the first value of each `for` line.
    const { combinations: _all, ...test } = run.test;
    return finished(new Runner().verdict(test, run.result(), { keepsSkip: true, ...steps })).result;
  }

  /** An independent session in the same state, with the same future. Call it only when the queue is empty. */
  fork(): Session {
    // eslint-disable-next-line no-restricted-syntax -- The settings already have the runner's options.
    const fork = new Session(this.settings);
    fork.entries = [...this.entries];
    fork.run = this.run?.copy() ?? null;
    return fork;
  }

  /** Whether the last test of `scenario` goes on with the final check, which changes its hash. */
  get endsWithFinalCheck(): boolean {
    return this.entries.findLast(isStep)?.isChecked === true;
  }

  /**
   * The session as a scenario file that checks what the session has checked. Null if there is no test. A test
   * has the final check if that has run after its last statement. Each earlier final check becomes a further
   * test, with the statements up to there, unless `earlierChecks` is `left-out`.
   */
  scenario(earlierChecks: 'kept' | 'left-out' = 'kept'): string | null {
    const { entries } = this;
    if (!entries.some(({ begins }) => begins > 0)) return null;
    const last = entries.findLastIndex(isStep);
    const begin = entries.findLastIndex(({ begins }) => begins > 0);
    const planned = entries.slice(begin).filter(({ standIn }) => standIn?.needsPlan === true);
    const first = entries.findIndex(({ begins }) => begins > 0);
    const asPlans = this.testsThatNeedPlan(last);
    const opensTest = testOpeningsOf(entries);
    // At the end of a file, header lines without a cluster are an error.
    const kept = entries.filter(
      (entry, at) => at <= last || !entry.statements.some(needsFollowingCluster),
    );
    const linesOf = (test: readonly SessionEntry[]): readonly string[] => {
      const isPlan = test.some((entry) => asPlans.has(entry));
      const isChecked = test.findLast(isStep)?.isChecked === true;
      return test.flatMap((entry) => {
        // If the last action failed, keep its original text, so that the file reproduces the failure. That does
        // not work if an earlier failure has added a `plan` line, which would skip it.
        const { text, statements } =
          entry === entries[last] && planned.indexOf(entry) < 1 ? entry : (entry.standIn ?? entry);
        const line = isPlan ? markedForPlan(text, statements) : text;
        const gap = opensTest.has(entry) ? [''] : [];
        const header = entry.begins > 0 ? this.headerLines(entry, isPlan, isChecked) : [];
        return [...gap, ...header, line];
      });
    };
    const lines = splitIntoTests(kept).flatMap((test) => [
      ...linesOf(test),
      ...(earlierChecks === 'kept' ? earlierCheckedParts(test) : []).flatMap((part) => [
        '',
        '# The same test, up to a point at which the session ran the final check.',
        ...linesOf(part).filter((line, at) => at > 0 || line !== ''),
      ]),
    ]);
    const isNamed = entries
      .slice(0, first + 1)
      .some(({ statements }) => statements.some(({ action }) => action.kind === 'edition'));
    const isRandom = lines.some((line) => /\brun random\b/.test(line));
    const edition = (isRandom ? this.settings.edition : undefined) ?? NEWEST_EDITION;
    if (!isNamed && (isRandom || lines.includes('plan'))) lines.unshift(`edition ${edition}`);
    return `${lines.join('\n')}\n`;
  }

  /** The `cluster of` entries of the tests that replay past their failures only as recorded runs. */
  private testsThatNeedPlan(last: number): ReadonlySet<SessionEntry> {
    const found = new Set<SessionEntry>();
    let owner: SessionEntry | undefined;
    for (const entry of this.entries.slice(0, last)) {
      if (entry.begins > 0) owner = entry;
      if (entry.standIn?.needsPlan === true && owner?.test?.plan === false) found.add(owner);
    }
    return found;
  }

  /** The header lines that a test needs, besides its own, to run as it has in the session. */
  private headerLines(
    { test }: SessionEntry,
    isPlan: boolean,
    isChecked: boolean,
  ): readonly string[] {
    const { failOn, waive, stage } = recordedStrictness(this.settings, this.settings.raft?.about);
    const isStated = (line: string): boolean =>
      test?.needs.some(({ kind, text }) => line === `needs ${kind} ${quoted(text)}`) === true;
    return [
      ...(this.run?.recording.needs ?? []).filter((line) => !isStated(line)),
      ...strictnessLines({
        stage: test?.stage === undefined ? stage : undefined,
        failOn: test?.failOn === undefined ? failOn : undefined,
        waive: waive?.filter((rule) => test?.waive?.includes(rule) !== true),
      }),
      ...(test?.seed === null ? [`seed ${seedText(this.settings.seed ?? '1')}`] : []),
      ...(test?.convergence === true && !isChecked ? ['no convergence'] : []),
      ...(isPlan ? ['plan'] : []),
    ];
  }

  private exceedsHost({ test, statements }: SessionEntry): boolean {
    if (test === null || this.run?.scope.world.setup.usesHost !== true) return false;
    // Whether an `add` reuses an id depends on the lines above it.
    const adds = statements.some(({ action }) => ['add', 'replace'].includes(action.kind));
    const above = adds
      ? this.entries.slice(this.entries.findLastIndex(({ begins }) => begins > 0))
      : [];
    const all = [...above.flatMap((entry) => entry.statements), ...statements];
    return whyNotOnHost({ ...test, statements: all }) !== undefined;
  }

  /** Queues the test so far again, to run as its scenario would once that has a line which `Host` lacks. */
  private moveToSimulatedHost(): void {
    const { invariants } = this.currentRun;
    this.settings = { ...this.settings, invariants, host: 'simulated' };
    this.checkpoints = [];
    this.goBackTo(this.entries.length);
  }

  /** The text above the next piece. */
  private get above(): PrecedingInput {
    const last = this.entries.at(-1);
    return last === undefined ? NO_PRECEDING_INPUT : inputThrough({ ...last, ...last.standIn });
  }

  private read(text: string): ParsedFile {
    const { above, run, settings } = this;
    this.parsed = parseContinuation(
      run === null ? above : withClusterSize(above, run.nodes),
      text,
      settings,
    );
    return this.parsed;
  }

  private begin(entry: SessionEntry): StateAtEntryStart {
    const { test, begins } = entry;
    const { statements } = entry.standIn ?? entry;
    const hadEnded = begins === 0 && this.run?.hasEnded === true;
    if (begins > 0 && test !== null) {
      this.run = new Runner({ trace: true, ...this.settings }).start(test, {
        coverage: true,
        open: true,
      });
      this.run.continueWith(test, []);
      this.history = new HistoryWatch();
      this.report({ kind: 'test', test, others: begins - 1 });
      this.watches.mark(this.run.scope);
    } else if (this.run !== null && test !== null && !hadEnded) {
      if (hasAction(entry)) this.checkpointIfDue(this.run);
      // Lines such as `no convergence` change how the test ends.
      this.run.continueWith(
        test,
        statements.filter((statement) => !isHeader(statement)),
      );
    }
    const { run } = this;
    if (run === null) return { tick: 0, hash: '', hadEnded, shown: 0 };
    const answers =
      this.settings.isInteractive === true ? answerCounts(run.scope.world) : undefined;
    const { ticks: tick, hash, randomActivity: random } = run;
    return { tick, hash, hadEnded, shown: run.shown.length, answers, random };
  }

  private finish(entry: SessionEntry, entryStart: StateAtEntryStart): void {
    const { run } = this;
    const [statement] = entry.statements;
    this.entryStart = null;
    this.queue = this.queue.slice(1);
    if (entryStart.hadEnded && run !== null && statement?.action.kind === 'show') {
      // The test has ended, but `show` can still print its final state.
      this.report({ kind: 'shown', lines: shownLines(statement.action.shown, run.scope) });
      return;
    }
    const lines = run === null ? [] : activityLinesSince(entryStart, run);
    if (lines.length > 0) this.report({ kind: 'shown', lines });
    for (const { text } of run?.shown.slice(entryStart.shown) ?? []) {
      this.report({ kind: 'shown', lines: text });
    }
    if (run !== null) this.history.check(run);
    if (run?.hasFailed === true && !entryStart.hadEnded) this.fail(entry, entryStart, run);
    else this.keep(entry);
    this.workSinceCheckpoint += 1 + (run?.ticks ?? 0) - entryStart.tick;
    this.repeated = Math.max(0, this.repeated - 1);
  }

  /**
   * Reports a failure. If only the statement failed, the test continues, and the scenario gets a replacement
   * for it.
   */
  private fail(entry: SessionEntry, entryStart: StateAtEntryStart, run: TestRun): void {
    const result = run.result();
    // Golden lines that differ do not even end the run.
    const isGolden = !run.hasEnded;
    const standIn = isGolden ? undefined : this.replacementFor(entry, entryStart, run, result);
    const left = this.queue.length;
    if (this.repeated === 0) this.queue = [];
    if (entry.test !== null) {
      const standsIn = isGolden ? entry.text : (standIn?.text ?? null);
      this.report({ kind: 'failed', test: entry.test, result, standsIn, left });
    }
    if (isGolden) run.forgive();
    // The scenario now needs a `plan` line. On replay, a rejection will not interrupt a block, so it must not
    // here.
    if (standIn?.needsPlan === true) run.finishesBlocks = true;
    this.keep(standIn === undefined ? entry : { ...entry, standIn });
  }

  private replacementFor(
    entry: SessionEntry,
    entryStart: StateAtEntryStart,
    run: TestRun,
    { verdict, failure }: TestResult,
  ): StatementReplacement | undefined {
    const [statement] = entry.statements;
    if (verdict !== 'failed' || failure === undefined || statement === undefined) return undefined;
    // A line that expands to several statements cannot be replaced in part.
    if (entry.statements.length > 1) return undefined;
    const isItself =
      failure.file === this.settings.name && failure.span.line === statement.span.line;
    // A rejection can arrive during a later statement. Only a scenario with a `plan` line replays past it.
    const isRefusal = failure.refusal !== undefined && !run.isInBlock;
    if (!(isItself || isRefusal) || !run.reopen(statement)) return undefined;
    const ticks = run.ticks - entryStart.tick;
    const isUnchanged = ticks === 0 && run.hash === entryStart.hash;
    const text = replacementTextFor(statement, entry.text, ticks, isUnchanged);
    if (text === null) return { ...entry, needsPlan: true };
    return { ...this.parsedAs(text), needsPlan: isRefusal && !isUnchanged };
  }

  private parsedAs(text: string): Pick<SessionEntry, 'text' | 'statements'> {
    const { lines } = this.above;
    const { statements } = this.read(text);
    return { text, statements: statements.filter(({ span }) => span.line > lines) };
  }

  private keep(entry: SessionEntry): void {
    const last = this.entries.at(-1);
    const ticks = ticksOf(entry) + (last === undefined ? Infinity : ticksOf(last));
    // Outside the REPL, merge consecutive `tick` lines, because a program may tick a million times.
    if (last === undefined || this.settings.isInteractive === true || !Number.isFinite(ticks))
      this.entries.push(entry);
    else this.entries.splice(-1, 1, { ...last, ...tickLine(ticks, last.above.lines + 1) });
  }

  /**
   * Rolls back to the first `length` entries: restores the nearest checkpoint, and queues the rest for replay.
   */
  private goBackTo(length: number): void {
    const begin = this.entries.findLastIndex(({ begins }, at) => at < length && begins > 0);
    this.checkpoints = this.checkpoints.filter(({ entries }) => entries <= length);
    const copy = this.checkpoints.findLast(({ entries }) => entries > begin);
    const from = copy?.entries ?? Math.max(0, begin);
    this.run = copy?.run.copy() ?? null;
    this.queue = this.entries.slice(from, length);
    this.entries = this.entries.slice(0, from);
    this.repeated = this.queue.length;
    this.history = new HistoryWatch();
    this.entryStart = null;
    this.workSinceCheckpoint = 0;
  }

  private checkpointIfDue(run: TestRun): void {
    const { length } = this.entries;
    if (
      this.settings.isInteractive !== true ||
      this.workSinceCheckpoint < length * CHECKPOINT_SPACING_PER_ENTRY
    )
      return;
    this.checkpoints = [
      ...this.checkpoints.slice(1 - CHECKPOINTS_MAX),
      { entries: length, run: run.copy() },
    ];
    this.workSinceCheckpoint = 0;
  }

  private report(event: SessionEvent): void {
    if (this.repeated === 0) this.events.push(event);
  }
}

/** The first entry of each later test, unless an empty line separates the tests already. */
function testOpeningsOf(entries: readonly SessionEntry[]): ReadonlySet<SessionEntry> {
  const openings = new Set<SessionEntry>();
  let isInTest = false;
  for (const entry of entries) {
    if (isInTest && entry.statements.some(({ action }) => describesNextTest(action.kind)))
      openings.add(entry);
    if (openings.has(entry) || entry.text.trim() === '') isInTest = false;
    if (isStep(entry)) isInTest = true;
  }
  return openings;
}

/** The entries of each test. A test begins with the first line that describes it, such as `seed`. */
function splitIntoTests(entries: readonly SessionEntry[]): readonly (readonly SessionEntry[])[] {
  const tests: SessionEntry[][] = [[]];
  let hasBegun = false;
  for (const entry of entries) {
    if (hasBegun && entry.statements.some(({ action }) => describesNextTest(action.kind))) {
      tests.push([]);
      hasBegun = false;
    }
    tests[tests.length - 1].push(entry);
    hasBegun ||= entry.begins > 0;
  }
  return tests;
}

/**
 * For each final check before a test's last statement: the entries up to there, without those that a file has
 * only once.
 */
function earlierCheckedParts(test: readonly SessionEntry[]): readonly (readonly SessionEntry[])[] {
  const isRepeatable = ({ statements }: SessionEntry): boolean =>
    statements.some(({ action }) => !['edition', 'test', 'define', 'use'].includes(action.kind));
  return test
    .slice(0, test.findLastIndex(isStep))
    .flatMap(({ isChecked }, at) =>
      isChecked ? [test.slice(0, at + 1).filter(isRepeatable)] : [],
    );
}

function errorsOf({ diagnostics }: ParsedFile): readonly Diagnostic[] {
  return diagnostics.filter(({ severity }) => severity === 'error');
}

/** Definitions that would be ignored, because the test uses an earlier one of the same name. */
function duplicateDefinitionErrors(
  { statements, test, above }: ParsedChunk,
  file: string,
): readonly Diagnostic[] {
  const begin = above.statements.findLastIndex(({ action }) => action.kind === 'cluster');
  if (above.statements.slice(begin).every(isHeader)) return [];
  return statements.flatMap(({ action, span }) => {
    if (action.kind !== 'define') return [];
    const { text } = action.name;
    const earlier = test?.define(text);
    if (earlier === undefined || earlier.body === action.body) return [];
    const message = `this test already uses another definition of \`${text}\``;
    const hint = 'choose another name, or define it again after the next `cluster of`';
    return [{ code: 'duplicate', severity: 'error', file, span, message, hint }] as const;
  });
}

/** Whether a piece has a statement that is neither a header nor a `show`. */
function hasAction({ statements }: ParsedChunk): boolean {
  return statements.some((statement) => !isHeader(statement) && statement.action.kind !== 'show');
}

/** Whether a piece begins a test or acts in it. */
function isStep(chunk: ParsedChunk): boolean {
  return chunk.begins > 0 || hasAction(chunk);
}

function countsForUndo({ statements }: ParsedChunk): boolean {
  return statements.some(({ action }) => action.kind !== 'show');
}

/** Whether a statement describes the next `cluster of` and means nothing without it. */
function needsFollowingCluster({ action }: Statement): boolean {
  return ['edition', 'test', 'seed', 'for', 'plan', 'failOn', 'waive', 'stage'].includes(
    action.kind,
  );
}

/** The ticks of a plain `tick N`; infinite for everything else. */
function ticksOf({ text, standIn, isChecked }: SessionEntry): number {
  if (standIn !== undefined || isChecked) return Infinity;
  return plainTicksIn(text);
}

/** What the REPL prints after an entry. The responses of a random run are too many to read. */
function activityLinesSince(
  { answers, random }: StateAtEntryStart,
  run: TestRun,
): readonly string[] {
  if (answers === undefined) return [];
  const now = run.randomActivity;
  return now !== undefined && now.ticks !== random?.ticks
    ? [randomActivityLine(now, random)]
    : answersSince(answers, run.scope.world);
}
