// Evaluates `always`, `never`, `when`, `whenever` and custom invariants after every event, and runs the
// statement of `at event` just before its event.

import { complaintOf, culpritLines } from '../../sim/index.ts';
import {
  type AssertionKind,
  isDecidedByKnownNodes,
  snapshotEventCounts,
  compileCondition,
  describeObservedValues,
} from '../conditions/evaluate.ts';
import { evidenceOfAssertion } from '../conditions/evidence.ts';
import { alwaysHints } from '../conditions/pitfalls.ts';
import type { EventCountBaseline } from '../conditions/predicate-kind.ts';
import { whyReasonUntold } from '../conditions/untold-reasons.ts';
import type { WatchEnd } from '../conditions/watch-end.ts';
import { describeUnexpectedValues, explainCondition } from '../conditions/why.ts';
import type { Statement } from '../syntax/ast.ts';
import type { Condition } from '../conditions/condition.ts';
import type { Scope } from '../scope/scope.ts';
import { AimedEvents } from './aimed-events.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import type { Outcome } from './outcome.ts';
import type { Invariant } from '../context/run-options.ts';
import type { RunState, AtEventTrigger, RunWatcher, WatchKind } from '../context/run.ts';
import { isLastingFault, Schedule } from './schedule.ts';
import {
  hasCome,
  missedEndProblem,
  type PendingEnd,
  pendingEndOf,
  withDeadline,
} from './watch-ends.ts';

/** A condition that is checked after every event. */
interface WatchedCondition {
  readonly kind: WatchKind;
  readonly place: StatementContext;
  readonly condition: Condition;
  readonly marks: EventCountBaseline;
  readonly holds: () => boolean;
  readonly isKnown: () => boolean;
  /** For `always` and `never`: whether the condition has been unknown ever since its line. */
  isUndecided: boolean;
  /** For `whenever`: whether the condition has held ever since its statement last ran. */
  isSpent?: boolean;
  /** For `always` and `never` with `for` or `until`. */
  end?: PendingEnd | undefined;
  /** Whether the test does not wait for that end. See `Watcher.waitForEnds`. */
  isSurplus?: boolean | undefined;
}

/**
 * The watched conditions, `at event` statements and custom invariants of one run. Whatever adds or removes one
 * must call `attach`, because the world has only the hooks that are needed at the moment.
 */
export class Watcher implements RunWatcher {
  readonly schedule: Schedule;
  private readonly state: RunState;
  private readonly outcome: Outcome;
  private readonly execute: (place: StatementContext) => void;
  private readonly record: (when: Statement) => void;
  /** Null unless a random run aims faults at events. */
  private aimed: AimedEvents | null = null;
  private watches: readonly WatchedCondition[] = [];
  private eventTriggers: readonly AtEventTrigger[] = [];
  invariants: readonly Invariant[] = [];
  /** Whether a triggered statement is running. Nothing is checked meanwhile, so triggers cannot nest. */
  private isInside = false;
  /** The watches that triggers have begun after the last line. Null while lines are left. */
  private lateWatches: readonly Statement[] | null = null;

  /**
   * `execute` runs a statement in the middle of a tick. `record` inserts a `when` into the recording, above
   * the running statement.
   */
  constructor(
    state: RunState,
    outcome: Outcome,
    execute: (place: StatementContext) => void,
    record: (when: Statement) => void,
  ) {
    this.state = state;
    this.outcome = outcome;
    this.execute = execute;
    this.record = record;
    this.schedule = new Schedule(state);
  }

  get hasConditions(): boolean {
    return this.watches.length + this.invariants.length > 0 || this.aimed !== null;
  }

  get hasRules(): boolean {
    return (
      this.eventTriggers.length > 0 || this.watches.some(({ kind }) => kind.startsWith('when'))
    );
  }

  get hasAwaitedEnds(): boolean {
    return this.watches.some(({ end }) => end !== undefined && end.until !== null);
  }

  /** Copies everything to another run. */
  copyTo(copy: Watcher): void {
    copy.watches = this.watches.map(
      ({ kind, condition, place, marks, isUndecided, isSpent = false, end, isSurplus }) => ({
        ...copy.createWatch(kind, condition, place, marks),
        isUndecided,
        isSpent,
        end,
        isSurplus,
      }),
    );
    this.schedule.copyTo(copy.schedule);
    copy.eventTriggers = this.eventTriggers;
    copy.lateWatches = this.lateWatches;
    copy.invariants = this.invariants;
    copy.aimed = this.aimed?.copy() ?? null;
    copy.attach();
  }

  /** Call before each statement. `isAiming`: whether its generator wants to react to events while it runs. */
  beginStatement(isAiming: boolean): void {
    this.aimed?.clear();
    if (isAiming === (this.aimed !== null)) return;
    this.aimed = isAiming ? new AimedEvents() : null;
    this.attach();
  }

  watch(
    kind: WatchKind,
    condition: Condition,
    place: StatementContext,
    end: WatchEnd | null = null,
  ): void {
    const marks = snapshotEventCounts(condition, this.state.world);
    const pinned = this.state.frames.pin(this.state.test.file, place);
    const watch = this.createWatch(kind, condition, pinned, marks);
    this.watches = [...this.watches, watch];
    if (end !== null) {
      watch.end = pendingEndOf(end, this.scopeOf(place));
      watch.isSurplus = this.lateWatches?.includes(place.statement);
      if (watch.isSurplus === false)
        this.lateWatches = this.lateWatches?.concat(place.statement) ?? null;
    }
    if (kind === 'always' || kind === 'never') {
      const { blindWatches, unseen } = this.outcome.notes;
      blindWatches.add({ kind, condition, place: pinned, marks });
      unseen.watch({ asker: kind, condition, place: pinned, marks });
    }
    this.attach();
  }

  private createWatch(
    kind: WatchKind,
    condition: Condition,
    place: StatementContext,
    marks: EventCountBaseline,
  ): WatchedCondition {
    const scope = this.scopeOf(place);
    const asker = askerOf(kind);
    const isTrue = compileCondition(condition, scope, asker, marks);
    const { notes } = this.outcome;
    const noting = (): boolean => {
      const value = isTrue();
      notes.evaluated(place, { condition, asker, marks, value });
      return value;
    };
    const isKnown = (): boolean => isDecidedByKnownNodes(condition, scope, asker, marks);
    const isUndecided = asker !== 'eventually';
    const holds = notes.unseen.isActive ? noting : isTrue;
    return { kind, condition, place, marks, holds, isKnown, isUndecided };
  }

  /** Stops watching what a statement asked for. */
  drop(statement: Statement | undefined): void {
    this.watches = this.watches.filter(({ place }) => place.statement !== statement);
    this.outcome.notes.blindWatches.drop(statement);
    if (statement !== undefined) this.outcome.notes.untested.drop(statement);
    this.attach();
  }

  clearFaults(): void {
    this.schedule.clearFaults();
    this.watches = this.watches.filter(({ place }) => {
      const { action } = place.statement;
      return action.kind !== 'whenever' || !isLastingFault(action.statement);
    });
    this.attach();
  }

  /** Checks an invariant after every event from now on. */
  addInvariant(invariant: Invariant): void {
    this.invariants = [...this.invariants, invariant];
    this.attach();
  }

  appoint(trigger: AtEventTrigger): void {
    this.eventTriggers = [...this.eventTriggers, trigger];
    this.attach();
  }

  /**
   * Call this while no line is left. Returns whether another tick must pass, because a watch has not reached its
   * `for` or `until`. An `every` may begin new watches for ever, so of those, only each line's first one counts.
   */
  waitForEnds(): boolean {
    this.lateWatches ??= [];
    let isWaiting = false;
    for (const watch of this.watches) {
      if (watch.end === undefined || watch.isSurplus === true) continue;
      watch.end = withDeadline(watch.end, this.state.world);
      isWaiting = true;
    }
    return isWaiting;
  }

  /** Stops watching after the last statement. */
  end(): void {
    this.leaveTick();
    const missed = this.eventTriggers;
    for (const watch of this.watches)
      if (watch.isUndecided && watch.isSurplus !== true) this.noteNeverKnown(watch);
    this.watches = [];
    this.eventTriggers = [];
    this.attach();
    const { now } = this.state.world;
    for (const trigger of missed) this.noteMissedTrigger(trigger, `the test ended at tick ${now}`);
    for (const { place, tick } of this.schedule.waiting) {
      const reason = `the test ended at tick ${now}, before tick ${tick}`;
      this.outcome.notes.untested.addMissed(place, reason, `end the test with \`tick to ${tick}\``);
    }
  }

  /** Checks everything. Called after every event and every statement. */
  check(): void {
    if (!this.hasConditions || this.isInside || this.state.world.halted) return;
    for (const invariant of this.invariants) {
      if (this.outcome.failure !== null) return;
      const { world } = this.state;
      if (world.setup.service?.isSpoiled === true || hasEarlierVersion(world)) break;
      const complaint = (): string | undefined =>
        complaintOf(invariant.name, () => invariant.check(world));
      const sentence = complaint();
      if (sentence === undefined) continue;
      const { service } = world.setup;
      const why = service && culpritLines(service, () => complaint() === undefined);
      return this.outcome.violateInvariant(invariant.name, sentence, why);
    }
    for (const watch of this.watches) {
      if (this.outcome.failure !== null) return;
      if (watch.kind === 'always' || watch.kind === 'never')
        this.outcome.notes.standIns.watched(watch.place);
      if (watch.end !== undefined && hasCome(watch.end, this.scopeOf(watch.place))) {
        this.finish(watch);
        continue;
      }
      if (this.skipIfUntold(watch)) continue;
      if (watch.isUndecided) watch.isUndecided = !watch.isKnown();
      if (watch.isSpent === true) watch.isSpent = watch.holds();
      else if (watch.holds() !== (watch.kind === 'always')) this.react(watch);
    }
    this.outcome.notes.blindWatches.afterEvent();
    while (this.aimed?.hasNews === true) this.aim(this.aimed.answerNext(this.state));
  }

  private aim(answers: readonly StatementContext[]): void {
    for (const place of answers) {
      const { action } = place.statement;
      if (this.outcome.failure !== null || action.kind !== 'when') return;
      this.record(place.statement);
      this.executeInside({ ...place, statement: action.statement });
    }
  }

  /** Runs the scheduled statements after a tick. */
  endOfTick(): void {
    if (!this.state.world.halted) this.outcome.notes.blindWatches.afterTick();
    // Watches end before faults, so that `always 0.state is down for 5` fits `crash 0 for 5`.
    for (const watch of this.watches)
      if (watch.end !== undefined && watch.end.lastTick <= this.state.world.now)
        this.expire(watch, watch.end);
    if (!this.schedule.isEmpty) this.runSchedule();
  }

  /** Ends a watch after its last tick. That fails the test if it still waits for its `until`. */
  private expire(watch: WatchedCondition, { until, marks }: PendingEnd): void {
    if (this.state.world.halted || this.outcome.hasEnded) return;
    if (until === null) return this.finish(watch);
    const { place } = watch;
    const text = this.outcome.textOf(until.span, place);
    this.outcome.fail('failed', place, missedEndProblem(until, text, this.scopeOf(place), marks));
    if (!this.outcome.hasEnded) this.drop(place.statement);
  }

  /** Ends one execution of a watch, which has held up to its `for` or `until`. */
  private finish(watch: WatchedCondition): void {
    const { blindWatches, unseen, untested } = this.outcome.notes;
    if (watch.isUndecided && !watch.isKnown()) this.noteNeverKnown(watch);
    blindWatches.ended(watch.marks);
    unseen.ended(watch.marks);
    untested.ended(watch.place);
    this.watches = this.watches.filter((each) => each !== watch);
    this.attach();
  }

  /** Skips the test if a library's untold reason decides whether a watch fails, ends or fires now. */
  private skipIfUntold({ kind, condition, place, marks, end }: WatchedCondition): boolean {
    if (this.state.world.raft.library === undefined) return false;
    const scope = this.scopeOf(place);
    const lack =
      (end?.until && whyReasonUntold(end.until, scope, 'eventually', end.marks)) ??
      whyReasonUntold(condition, scope, askerOf(kind), marks);
    if (lack === undefined) return false;
    if (!this.outcome.hasEnded) this.outcome.lack(place, lack);
    this.drop(place.statement);
    return true;
  }

  private noteNeverKnown({ place, condition, marks }: WatchedCondition): void {
    const observed = describeObservedValues(condition, this.scopeOf(place), marks);
    this.outcome.notes.addNeverKnown(place, observed.join('; '));
  }

  private scopeOf({ variables }: StatementContext): Scope {
    return { world: this.state.world, variables };
  }

  /**
   * Notes each `at event` whose tick is over without its event. Until the clock moves on, a statement such as
   * `settle` can still add events to a tick.
   */
  leaveTick(): void {
    if (this.eventTriggers.length === 0) return;
    const {
      now,
      counts: { eventOrdinal },
    } = this.state.world;
    const missed = this.eventTriggers.filter(({ tick }) => tick <= now);
    if (missed.length === 0) return;
    this.eventTriggers = this.eventTriggers.filter(({ tick }) => tick > now);
    this.attach();
    for (const trigger of missed) {
      this.noteMissedTrigger(
        trigger,
        trigger.tick === now
          ? `tick ${now} ended after event ${eventOrdinal}`
          : 'that tick had passed',
      );
    }
  }

  private runSchedule(): void {
    const isOver = (): boolean => this.state.world.halted || this.outcome.hasEnded;
    if (isOver()) return;
    this.isInside = true;
    this.schedule.endFaults();
    this.isInside = false;
    this.check();
    for (const place of this.schedule.takeDue()) {
      if (isOver()) return;
      this.executeInside(place);
      this.check();
    }
  }

  private noteMissedTrigger({ place, event, tick }: AtEventTrigger, observed: string): void {
    const reason = `event ${event} of tick ${tick} never happened, because ${observed}`;
    const change =
      tick > this.state.world.now
        ? `end the test with \`tick to ${tick}\``
        : 'name an event that `--trace` shows';
    this.outcome.notes.untested.addMissed(place, reason, change);
  }

  /** Gives the world only the hooks it needs, because hooks cost time. */
  private attach(): void {
    const { world } = this.state;
    world.hooks.set({
      afterEvent: this.hasConditions ? () => this.check() : null,
      // Aimed faults also change the world in mid-tick, but too rarely to be worth turning off the adapter's
      // look-ahead.
      isOnlyWatched: !this.hasRules,
      onEvent: this.aimed?.note.bind(this.aimed) ?? null,
      beforeEvent:
        this.eventTriggers.length === 0
          ? null
          : (ordinal, packet) => this.runEventTriggers(ordinal, packet !== null),
    });
  }

  /** Fails the test for a broken `always` or `never`, or runs the statement of a `when` or `whenever`. */
  private react(watch: WatchedCondition): void {
    const { kind, condition, place, marks } = watch;
    const { action } = place.statement;
    this.outcome.notes.standIns.watched(place);
    if (action.kind === 'when') {
      this.watches = this.watches.filter((each) => each !== watch);
      this.attach();
      return this.executeInside({ ...place, statement: action.statement });
    }
    const { world } = this.state;
    if (action.kind === 'whenever') {
      this.executeInside({ ...place, statement: action.statement });
      const next = this.createWatch(kind, condition, place, snapshotEventCounts(condition, world));
      next.isSpent = next.holds();
      this.watches = this.watches.map((each) => (each === watch ? next : each));
      return;
    }
    const scope = { world, variables: place.variables };
    const isAlways = kind === 'always';
    const text = this.outcome.textOf(condition.span, place);
    const line = this.outcome.textOf(
      { ...condition.span, endColumn: place.statement.span.endColumn },
      place,
    );
    const verdict = `became ${isAlways ? 'false' : 'true'} at tick ${world.now}`;
    this.outcome.fail('failed', place, {
      evidence: evidenceOfAssertion(condition, {
        kind: isAlways ? 'always' : 'never',
        scope,
        marks,
      }),
      message: `this ${verdict}`,
      symptom: `\`${text}\` ${verdict}`,
      expected: isAlways ? text : `never ${text}`,
      observed: describeObservedValues(condition, scope, marks).join('; '),
      unexpected: describeUnexpectedValues(condition, !isAlways, scope, marks),
      why: [
        ...(isAlways ? alwaysHints(condition, watch.end === undefined ? text : line, scope) : []),
        ...explainCondition(condition, !isAlways, scope, marks),
      ],
    });
    // The suite has turned the failure into a warning. Stop watching, so that it is not repeated.
    if (!this.outcome.hasEnded) this.drop(place.statement);
  }

  /** Runs the `at event` statements for the event that is about to happen. Returns false to drop its message. */
  private runEventTriggers(ordinal: number, isDelivery: boolean): boolean {
    const { now } = this.state.world;
    const due = this.eventTriggers.filter(({ tick, event }) => tick === now && event === ordinal);
    if (due.length === 0) return true;
    this.eventTriggers = this.eventTriggers.filter((trigger) => !due.includes(trigger));
    let passes = true;
    for (const { statement, place } of due) {
      if (statement.action.kind !== 'dropIt') this.executeInside({ ...place, statement });
      else if (isDelivery) passes = false;
      else this.refuseDrop(ordinal, place);
    }
    this.attach();
    return passes;
  }

  private refuseDrop(ordinal: number, place: StatementContext): void {
    if (this.state.isPlan) return;
    this.outcome.fail('failed', place, {
      message: `event ${ordinal} of tick ${this.state.world.now} does not deliver a message`,
      expected: 'the delivery of a message',
      observed: 'a timer or a disk',
    });
  }

  /** Executes a triggered statement, and then restores the trace's current line and cause. */
  executeInside(place: StatementContext): void {
    const { world } = this.state;
    const { trace, cause } = world;
    const line = trace?.line ?? 0;
    this.isInside = true;
    this.execute({ ...place, isInside: true });
    this.isInside = false;
    world.setCause(cause);
    if (trace !== null) trace.line = line;
  }
}

function askerOf(kind: WatchKind): AssertionKind {
  return kind === 'always' || kind === 'never' ? kind : 'eventually';
}

/** The user's invariants describe the newest version of a service. */
function hasEarlierVersion({ setup: { service }, nodes }: RunState['world']): boolean {
  if (service === undefined || service.code.oldest === service.code.newest) return false;
  return nodes.some(({ machine }) => machine.replica?.step.version !== service.code.newest);
}
