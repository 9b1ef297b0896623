// A running test, as its parts and its statements see it. The interpreter in `run/` implements these interfaces.

import type { ExplorableTest } from '../../sim/explore/index.ts';
import type { Lack, World, PropertyId } from '../../sim/index.ts';
import type { Statement, GoldenLine, Operand } from '../syntax/ast.ts';
import type { TestCase, Variables } from '../syntax/test-case.ts';
import type { FrameStack } from './frames.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import type { EventTallies } from '../conditions/event-counts.ts';
import type { Problem, Verdict } from '../results/result.ts';
import type { RunOptions } from './run-options.ts';
import type { Scope } from '../scope/scope.ts';
import type { Span } from '../syntax/diagnostics.ts';
import type { Condition } from '../conditions/condition.ts';
import type { WatchEnd } from '../conditions/watch-end.ts';
import type { EvaluatedCondition } from '../conditions/evaluate.ts';
import type { UndoRecord } from './undo-record.ts';

/**
 * The state that the interpreter, the watcher and the outcome of one run share. A copy of the run gets its own
 * `world` and `frames`, and shares all other values, so those must be replaced and never mutated.
 */
export interface RunState {
  /** A `Session` replaces the test whenever more statements are added. */
  test: TestCase;
  frames: FrameStack;
  /**
   * The variables that `let` has bound. They are kept here because a `Session` replaces `frames` for each
   * input.
   */
  remembered?: Variables;
  /** The event counts just before the last user's line that did more than wait, check or show. */
  eventsBeforeAction?: EventTallies;
  readonly options: RunOptions;
  /** Whether statements that cannot be carried out are skipped. */
  readonly isPlan: boolean;
  readonly world: World;
  /** How many `run random` lines have begun. The count gives each of them different draws. */
  randomRuns: number;
}

/** A running test, as the statement that is being carried out sees it. */
export interface Run extends Scope {
  /** The place of the statement. */
  readonly place: StatementContext;
  readonly state: RunState;
  readonly outcome: RunOutcome;
  readonly watcher: RunWatcher;
  /** A copy of the test as it is now, in which further lines can be tried. */
  trial(): ExplorableTest;
  /** Parses a line that Whitewater itself has generated, and that must be valid. */
  parse(line: string): Statement;
  /** Blocks the next statement, and lets time pass, until the wait is over. */
  wait(what: Wait): void;
  /** Fails the test at this statement, even in a recorded run. */
  fail(problem: Problem, verdict?: 'failed' | 'broken'): void;
  /**
   * Executes a nested statement, whose requests may end with the `allowed` errors. Returns a problem, or for
   * an operator's request the client that gets the response.
   */
  perform(
    statement: Statement,
    allowed?: readonly string[],
    expected?: string,
  ): number | Problem | undefined;
}

/**
 * A blocked statement's poll function, called after every tick until it returns `over` or a problem. The world
 * and the notes are parameters because copies of the run share the function.
 */
export type Wait = (
  world: World,
  notes?: Pick<RunNotes, 'evaluated'>,
) => 'over' | 'waiting' | Problem;

/** What a statement may add to the result of its test. */
export interface RunOutcome {
  readonly notes: RunNotes;
  /** Call `begin` when a `run random` begins. */
  readonly randomTally: { begin(world: World): void };
  /** The source text of a span. */
  textOf(span: Span, place: StatementContext): string;
  /** Skips the test, because the implementation cannot do what a statement needs. */
  lack(place: StatementContext, lack: Lack): void;
  /** Keeps what a `show` prints, and compares it with the golden lines. */
  show(
    lines: readonly string[],
    golden: readonly GoldenLine[] | null,
    place: StatementContext,
  ): void;
  /** Remembers the statement that has just made a request. Default: the client's newest request. */
  noteRequest(client: number, place: StatementContext, sequence?: number): void;
  /** Ends the test because a property was violated in `world`, which may be a copy of the run's. */
  violate(
    verdict: Verdict,
    id: PropertyId,
    problem: Problem,
    where: { readonly place: StatementContext; readonly world: World },
  ): void;
}

/** What an assertion tells the search for lines that test less than they appear to. */
export interface RunNotes {
  /** Call `passed` when a check has passed. */
  readonly untested: { passed(place: StatementContext): void };
  /** Call this each time that a statement has evaluated its condition. */
  evaluated(place: StatementContext, evaluated: EvaluatedCondition): void;
  /** Notes that a check could not be made. Returns false if its statement is exempt from notes. */
  addSkipped(place: StatementContext, reason: string): boolean;
}

export type WatchKind = 'always' | 'never' | 'when' | 'whenever';

/** What a statement may leave behind for later events. */
export interface RunWatcher {
  readonly schedule: RunSchedule;
  /** Whether anything is checked after every event. */
  readonly hasConditions: boolean;
  /** Whether an event may start a statement. */
  readonly hasRules: boolean;
  /** Whether a watch waits for the condition after its `until`. */
  readonly hasAwaitedEnds: boolean;
  /** Checks a condition after every event from now on, until its `end`. */
  watch(
    kind: WatchKind,
    condition: Condition,
    place: StatementContext,
    end?: WatchEnd | null,
  ): void;
  appoint(trigger: AtEventTrigger): void;
  /** Executes a triggered statement now. */
  executeInside(place: StatementContext): void;
  /** Forgets timed faults, and ends each `every` and `whenever` that injects a fault. */
  clearFaults(): void;
}

/** An `at event` statement, which runs just before event number `event` of tick `tick`. */
export interface AtEventTrigger {
  readonly place: StatementContext;
  readonly event: number;
  readonly tick: number;
  readonly statement: Statement;
}

/** What a statement may leave behind for later ticks. */
export interface RunSchedule {
  /** Lets a statement wait for a later tick. */
  add(timer: TickTrigger): void;
  /**
   * Call before a statement changes the world. With a duration, schedules the undo. Without one, the change is
   * permanent, and cancels any pending undo of the same state.
   */
  note(changes: () => readonly UndoRecord[], duration: Operand | null, run: Run): void;
}

/** A statement that waits for a tick. */
export interface TickTrigger {
  readonly place: StatementContext;
  readonly statement: Statement;
  readonly tick: number;
  /** Ticks until it runs again; absent if it runs once. */
  readonly period?: number;
}
