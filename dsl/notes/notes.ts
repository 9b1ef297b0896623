// Collects the notes that need no rerun. A statement that runs several times is reported as having no
// effect only if that was so every time.

import {
  askText,
  type Rule,
  unfinishedRequests,
  type World,
  CarefulOperator,
} from '../../sim/index.ts';
import { predicatesOf, type Condition } from '../conditions/condition.ts';
import { type EvaluatedCondition, holds, snapshotEventCounts } from '../conditions/evaluate.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import type { Verdict, Note, Remark } from '../results/result.ts';
import type { Run, RunState, RunNotes } from '../context/run.ts';
import { ticksOf } from '../scope/scope.ts';
import type { Action, Operand, Statement } from '../syntax/ast.ts';
import { printStatements } from '../kinds/printer.ts';
import type { StatementKind } from '../statements/statement-kind.ts';
import { BlindWatches } from './blind-watches.ts';
import { conditionKey, selectorText, whyConstant } from '../conditions/certain.ts';
import { EarlyChecks } from './early-checks.ts';
import { FaultWatch } from './fault-watch.ts';
import type { Effect } from '../probes/probe.ts';
import {
  cannotFail,
  noteAt,
  hasKeepComment,
  noEffect,
  type StatementRemark,
} from '../results/note.ts';
import { multiNodeVariableProbes } from './substitutes/of-variables.ts';
import { StandInNotes } from './substitutes/stand-in-notes.ts';
import { hasFaultAtNextWrite, affectedStateOf } from './targets.ts';
import { UnseenNotes } from './unseen.ts';
import { constantIfNeverSent, type SentWords, sentWordsOf } from '../conditions/unsent.ts';
import { UntestedLines } from '../untested/untested-lines.ts';

/**
 * One execution of a statement, in a linked list. `remark` is evaluated only when notes are listed, because
 * later events decide it. It takes the collector as a parameter, since copies of a run share the list.
 */
interface Execution {
  readonly place: StatementContext;
  readonly remark: (notes: Notes) => Remark | undefined;
  readonly before: Execution | null;
}

/** The most executions of one statement that are tracked. A statement that runs more often gets no note. */
const EXECUTIONS_MAX = 1_000;
/** The most notes that one run reports. */
const NOTES_MAX = 100;
/** The most notes that a failure's report keeps. */
const EXPLAINING_NOTES_MAX = 3;

/**
 * Collects the notes of one run. Recorded runs and generated statements get none. Collecting must not
 * change the run, so that its hash is the same when it is replayed from a recording.
 */
export class Notes implements RunNotes {
  standIns: StandInNotes;
  blindWatches: BlindWatches;
  unseen: UnseenNotes;
  untested: UntestedLines;
  earlyChecks = new EarlyChecks();
  private readonly state: RunState;
  /** The newest execution, at the head of a linked list that copies of the run can share. */
  private last: Execution | null = null;
  /** How often statements in blocks and after colons have run. */
  private counts = new Map<Statement, number>();
  /** Notes for which one execution is enough. */
  private certain = new Map<Statement, StatementRemark>();
  /**
   * The `drop` and `hold` rules that statements have added. The key is the filter, which survives copying a
   * run.
   */
  private rules = new Map<Rule['filter'], Rule>();
  /** What `blindWatches` found at the end of the test. */
  private blind: readonly StatementRemark[] = [];
  private previous: StatementContext | null = null;
  /** Whether there is a `whenever`, which `calm` may end. */
  private hasWhenever = false;
  /** `momentOf` the world when the last statement ended. Empty until then. */
  private endedAt = '';
  private sent: SentWords | null = null;
  /**
   * A note on the last wait for a new leader that ended at once, because the leader had already changed
   * earlier.
   */
  private misread: StatementRemark | null = null;
  /** Watches whether faults take effect. Null until the test injects one. */
  private faults: FaultWatch | null = null;
  /** Watches whether a line gets another node or method than it names. Null until that is possible. */
  private substitutes: FaultWatch | null = null;

  constructor(state: RunState) {
    this.state = state;
    this.standIns = new StandInNotes(state);
    this.blindWatches = new BlindWatches(state);
    this.unseen = new UnseenNotes(state);
    this.untested = new UntestedLines(state);
  }

  copyFor(state: RunState): Notes {
    const copy = new Notes(state);
    copy.standIns = this.standIns.copyFor(state);
    copy.blindWatches = new BlindWatches(state, this.blindWatches);
    copy.unseen = new UnseenNotes(state, this.unseen);
    copy.untested = new UntestedLines(state, this.untested);
    copy.earlyChecks = new EarlyChecks(this.earlyChecks);
    copy.blind = this.blind;
    copy.last = this.last;
    copy.counts = new Map(this.counts);
    copy.certain = new Map(this.certain);
    copy.rules = new Map(this.rules);
    for (const rule of state.world.network.rules) copy.rules.set(rule.filter, rule);
    copy.previous = this.previous;
    copy.hasWhenever = this.hasWhenever;
    copy.endedAt = this.endedAt;
    copy.misread = this.misread;
    copy.faults = this.faults?.copyFor(state.world) ?? null;
    copy.substitutes = this.substitutes?.copyFor(state.world) ?? null;
    return copy;
  }

  /** Call this before a statement. If the statement succeeds, call the returned function afterwards. */
  begin(
    place: StatementContext,
    schedule: { readonly isEmpty: boolean },
  ): (() => void) | undefined {
    const { isPlan, frames } = this.state;
    if (isPlan || place.isGenerated === true) return undefined;
    const { statement } = place;
    const { action } = statement;
    const { previous } = this;
    this.previous = place;
    this.untested.began(place);
    this.earlyChecks.began(place);
    this.blindWatches.began(place);
    this.faults?.begin(place);
    this.substitutes?.begin(place);
    this.hasWhenever ||= action.kind === 'whenever';
    if (frames.depth > 1 || place.isInside === true) {
      const count = (this.counts.get(statement) ?? 0) + 1;
      this.counts.set(statement, count);
      if (count > EXECUTIONS_MAX) return undefined;
    }
    if (!('condition' in action)) return this.beginAction(place, schedule);
    const remark = this.remarkOn(place, action.condition, previous);
    return () => this.add(place, remark);
  }

  /**
   * Call this just before a statement acts. If the statement could act, call the returned function
   * afterwards.
   */
  beginFault(
    effect: Effect<unknown> | undefined,
    action: Action,
    run: Run,
  ): (() => void) | undefined {
    const { place, world } = run;
    if (this.state.isPlan || place.isGenerated === true || typeof effect !== 'function')
      return undefined;
    const probes = effect(action, run);
    const ticks =
      'duration' in action && action.duration !== null ? ticksOf(action.duration, run) : 0;
    return () => (this.faults ??= new FaultWatch(world)).add(place, probes, ticks);
  }

  /** Like `beginFault`, but watches whether the statement gets the node and the method that it names. */
  beginSubstitutes(
    kind: StatementKind<unknown> | undefined,
    action: Action,
    run: Run,
  ): (() => void) | undefined {
    const { place, world } = run;
    if (this.state.isPlan || place.isGenerated === true) return undefined;
    const probes = [
      ...multiNodeVariableProbes(action, run),
      ...(kind?.substitutes?.(action, run) ?? []),
    ];
    if (probes.length === 0) return undefined;
    return () => (this.substitutes ??= new FaultWatch(world)).add(place, probes, 0);
  }

  evaluated(place: StatementContext, evaluated: EvaluatedCondition): void {
    this.unseen.evaluated(place, evaluated);
  }

  /** Notes that an operation is not known to have worked. */
  addUnknown(place: StatementContext, message: string, hint: () => string): void {
    if (this.certain.has(place.statement) || this.certain.size >= NOTES_MAX) return;
    this.certain.set(place.statement, {
      place,
      remark: { kind: 'unknown-outcome', message, hint: hint() },
    });
  }

  addSkipped(place: StatementContext, reason: string): boolean {
    const { isPlan, test } = this.state;
    if (isPlan || place.isGenerated === true || hasKeepComment(place, test)) return false;
    const remark = cannotFail(`it is skipped, because ${reason}`);
    if (!this.certain.has(place.statement)) this.certain.set(place.statement, { place, remark });
    return true;
  }

  /** Notes an `always` or `never` whose condition was unknown after every event. */
  addNeverKnown(place: StatementContext, observed: string): void {
    if (this.state.isPlan || place.isGenerated === true) return;
    const remark = cannotFail(
      `its condition was never known (at the end, ${observed})`,
      'ask about something that is known, or add `# keep: REASON`',
    );
    this.certain.set(place.statement, { place, remark });
  }

  /** Call it after the last statement. */
  end(): void {
    this.endedAt = momentOf(this.state.world);
    this.blind = this.blindWatches.end();
    this.unseen.end();
    this.untested.end(() => [
      ...this.remarksByStatement().values(),
      ...(this.faults?.idle() ?? []),
    ]);
  }

  /**
   * The remarks that are not among the `listed` notes. These remarks never fail a strict run,
   * but some may explain why a later line has failed.
   */
  listCaveats(verdict: Verdict, listed: readonly Note[]): readonly Note[] {
    const { misread, faults } = this;
    const { test } = this.state;
    const remarks = verdict === 'failed' ? this.explainingFailure() : [];
    if (misread !== null && verdict === 'failed') remarks.push(misread);
    if (faults !== null && verdict !== 'skipped')
      remarks.push(...faults.caveats().filter(({ place }) => !hasKeepComment(place, test)));
    if (verdict === 'passed') remarks.push(...this.substituted());
    if (verdict !== 'skipped') remarks.push(...this.standIns.list());
    const caveats = remarks
      .slice(0, NOTES_MAX)
      .map(({ place, remark }) => noteAt(place, remark, test))
      .filter(
        ({ span, message }) => !listed.some((one) => one.span === span && one.message === message),
      );
    if (verdict !== 'passed') return caveats;
    const later = [...(faults?.idle() ?? []), ...(test.suite === undefined ? this.blind : [])];
    later.push(
      ...this.unseen
        .list()
        .filter((one) => !later.some(({ place }) => place.statement === one.place.statement)),
    );
    const known = new Set([...listed, ...caveats].map(({ span }) => span));
    return [...caveats, ...this.notesOf(later).filter(({ span }) => !known.has(span))];
  }

  /** The notes so far. */
  list(): readonly Note[] {
    const found = this.remarksByStatement();
    for (const noted of [...(this.faults?.idle() ?? []), ...this.blind])
      found.getOrInsert(noted.place.statement, noted);
    const notes = this.notesOf([...found.values(), ...this.substituted()]).concat(
      uncalledDefinitionNotes(this.state),
    );
    // With `for` lines, another value may test the line.
    const untested = this.state.test.variables.size > 0 ? [] : this.untested.list();
    const further = untested
      .filter(({ span }) => !notes.some((one) => one.span === span))
      .map(({ request: _request, ...note }) => note);
    return [...notes, ...further].sort((one, other) => one.span.line - other.span.line);
  }

  /**
   * The last few lines that did less than they say, such as a wait that was over at once. The
   * user did not write the suite's lines, so those are left out.
   */
  private explainingFailure(): StatementRemark[] {
    const { test } = this.state;
    if (test.suite !== undefined) return [];
    return [...this.remarksByStatement().values()]
      .filter(({ remark }) => remark.kind !== 'cannot-fail')
      .filter(({ place }) => !hasKeepComment(place, test))
      .filter(({ place }) => place.statement !== this.misread?.place.statement)
      .toSorted((one, other) => one.place.statement.span.line - other.place.statement.span.line)
      .slice(-EXPLAINING_NOTES_MAX);
  }

  /** The remarks that need one execution, and those that held for every execution of a line. */
  private remarksByStatement(): Map<Statement, StatementRemark> {
    const idle = new Map<Statement, number>();
    const found = new Map(this.certain);
    this.sent = null;
    for (let execution = this.last; execution !== null; execution = execution.before) {
      const { place } = execution;
      const remark = execution.remark(this);
      if (remark === undefined) continue;
      const count = (idle.get(place.statement) ?? 0) + 1;
      idle.set(place.statement, count);
      if (count >= (this.counts.get(place.statement) ?? 1))
        found.set(place.statement, { place, remark });
    }
    return found;
  }

  /** The lines that got another node or method than they name, in at least one execution. */
  private substituted(): readonly StatementRemark[] {
    return (
      this.substitutes?.caveats().filter(({ place }) => !hasKeepComment(place, this.state.test)) ??
      []
    );
  }

  /** Converts remarks to notes, sorted by line, without those that `# keep:` suppresses. */
  private notesOf(noted: readonly StatementRemark[]): readonly Note[] {
    const { test } = this.state;
    return noted
      .toSorted((one, other) => one.place.statement.span.line - other.place.statement.span.line)
      .slice(0, NOTES_MAX)
      .flatMap(({ place, remark }) => {
        const note = noteAt(place, remark, test);
        // A `for` line often includes a value that is meant to have no effect, such as a loss of 0%.
        const isVaried = test.variables.size > 0 && note.statement.includes('$');
        const isCertain = remark.kind === 'substitute' || this.certain.has(place.statement);
        return hasKeepComment(place, test) || (isVaried && !isCertain) ? [] : note;
      });
  }

  /**
   * Whether a `run random` without a fixed seed has begun. A repair or wait may then be needed with other
   * seeds.
   */
  private get dependsOnSeed(): boolean {
    return this.state.randomRuns > 0 && this.state.test.seed === null;
  }

  private add(place: StatementContext, remark: Execution['remark']): void {
    this.last = { place, remark, before: this.last };
  }

  private beginAction(
    place: StatementContext,
    schedule: { readonly isEmpty: boolean },
  ): () => void {
    const { world } = this.state;
    const [read, reason = ''] =
      affectedStateOf(place.statement.action, { world, variables: place.variables }) ?? [];
    // A statement that changes nothing now can still make a timed fault permanent, or cancel a scheduled one.
    const mayActLater =
      !schedule.isEmpty || (this.hasWhenever && place.statement.action.kind === 'calm');
    const isCompared = read !== undefined && !mayActLater && !this.dependsOnSeed;
    const before = isCompared ? JSON.stringify(read(world)) : '';
    const { length } = world.network.rules;
    const alreadyArmed = world.nodes.filter(hasFaultAtNextWrite);
    return () => {
      if (isCompared && JSON.stringify(read(world)) === before)
        return this.add(place, () => noEffect(reason));
      if (['drop', 'hold'].includes(place.statement.action.kind))
        this.addRule(place, world.network.rules[length]);
      if (!['crash', 'diskFails'].includes(place.statement.action.kind)) return;
      const armedNodes = world.nodes
        .filter((host) => hasFaultAtNextWrite(host) && !alreadyArmed.includes(host))
        .map(({ id, life }) => ({ id, incarnation: life.incarnation }));
      if (armedNodes.length === 0) return;
      this.add(place, ({ state }) => {
        const hasSurvived = armedNodes.every(({ id, incarnation }) => {
          const host = state.world.node(id);
          return host.core !== null && host.life.incarnation === incarnation;
        });
        return hasSurvived ? noEffect('no write followed') : undefined;
      });
    };
  }

  private addRule(place: StatementContext, rule: Rule | undefined): void {
    if (rule === undefined) return;
    this.rules.set(rule.filter, rule);
    this.add(place, ({ rules }) =>
      rules.get(rule.filter)?.caught === 0 ? noEffect('it caught no message') : undefined,
    );
  }

  private remarkOn(
    place: StatementContext,
    condition: Condition,
    previous: StatementContext | null,
  ): Execution['remark'] {
    const { action } = place.statement;
    if ('statement' in action) {
      return ({ counts }) =>
        counts.has(action.statement) ? undefined : noEffect('its condition never became true');
    }
    let remark: Remark | undefined;
    if (action.kind === 'check')
      remark =
        redundantCheckRemark(place, condition, previous) ??
        this.earlyChecks.remarkOn(place, this.state.world);
    else if ('within' in action && action.kind !== 'aim' && !isWithinZero(action.within))
      remark = this.alreadyTrue(place, condition);
    const since =
      action.kind === 'always' || action.kind === 'never' ? momentOf(this.state.world) : null;
    return (notes) => {
      const scope = { world: notes.state.world, variables: place.variables };
      const sent = (): SentWords => (notes.sent ??= sentWordsOf(allRequestsText(scope.world)));
      const reason = whyConstant(condition, action.kind !== 'never', scope, (predicate) =>
        constantIfNeverSent(predicate, scope, sent),
      );
      if (reason !== undefined) return cannotFail(reason);
      return since === notes.endedAt
        ? cannotFail('nothing happens after it', 'move it above the lines that it should watch')
        : remark;
    };
  }

  private alreadyTrue(place: StatementContext, condition: Condition): Remark | undefined {
    const { world } = this.state;
    const { variables } = place;
    const isOfNewLeader = predicatesOf(condition).some(
      (one) => 'selector' in one && selectorText(one, { world, variables }) === 'old-leader',
    );
    if (this.dependsOnSeed && !isOfNewLeader) return undefined;
    // Whether the operator has finished depends on timing, so a wait for it is never needless.
    if (condition.kind === 'operator' && world.findPart(CarefulOperator) !== undefined)
      return undefined;
    if (
      !holds(condition, { world, variables }, 'eventually', snapshotEventCounts(condition, world))
    )
      return undefined;
    const [check] = printStatements([
      { action: { kind: 'check', condition, isForCore: false }, span: condition.span },
    ]);
    if (isOfNewLeader && check.includes('old-leader not in leader')) {
      const message = `was already true at tick ${world.now}: it is read as \`${check.slice('check '.length)}\`, and the leader had changed before`;
      const hint =
        'to wait for the next one, write `let $before = leader` before the fault, and then `tick until leader not in {$before}`';
      this.misread = { place, remark: { kind: 'already-true', message, hint } };
    }
    if (this.dependsOnSeed) return undefined;
    return {
      kind: 'already-true',
      message: `was already true at tick ${world.now} with this seed`,
      hint:
        unfinishedRequests(world).length > 0
          ? 'to wait for the requested change, write `tick until the operator is done`'
          : `wait for something else, or write \`${check}\` if that must hold with every seed`,
    };
  }
}

/** These are only notes, because another file may `use` this one. */
function uncalledDefinitionNotes({ test, isPlan }: RunState): readonly Note[] {
  const { unusedLines = [], file, variables } = test;
  return unusedLines.flatMap((statement) => {
    const { action } = statement;
    const place = { statement, file, variables };
    if (isPlan || action.kind !== 'define' || hasKeepComment(place, test)) return [];
    const remark = {
      kind: 'cannot-fail',
      message: 'has assertions, but no test of this file calls it',
      hint: `call \`${action.name.text}\` in a test, or add \`# keep: REASON\` if another file does`,
    } as const;
    return noteAt(place, remark, test);
  });
}

/** `within 0` says that the condition is meant to be true already. */
function isWithinZero(within: Operand | null): boolean {
  return within?.kind === 'number' && within.value === 0;
}

/** The remark that a check only repeats the wait or check before it. */
function redundantCheckRemark(
  place: StatementContext,
  condition: Condition,
  previous: StatementContext | null,
): Remark | undefined {
  if (
    previous?.variables !== place.variables ||
    place.isInside === true ||
    previous.isInside === true
  )
    return undefined;
  const { action, span } = previous.statement;
  if (action.kind !== 'check' && !('within' in action)) return undefined;
  const parts = (whole: Condition): string[] =>
    (whole.kind === 'and' ? whole.terms : [whole]).map(conditionKey);
  const known = parts(action.condition);
  return parts(condition).every((part) => known.includes(part))
    ? cannotFail(`line ${span.line} has just required the same`)
    : undefined;
}

/** A key for the present moment of the run, which changes with every event and tick. */
function momentOf(world: World): string {
  return `${world.now} ${world.hash.toString()}`;
}

/** Everything that clients have asked for, as one text. */
function allRequestsText(world: World): string {
  return [...world.clients.values()]
    .flatMap(({ ended, outstanding, queue }) => [
      ...ended,
      ...queue,
      ...(outstanding === null ? [] : [outstanding]),
    ])
    .map(({ operation }) => askText(operation.ask))
    .join('\n');
}
