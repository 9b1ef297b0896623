// A running test, as its parts and its statements see it.

import type { ExplorableTest } from '../../sim/explore/index.ts';
import type { World } from '../../sim/index.ts';
import type { Statement } from '../syntax/ast.ts';
import type { TestCase, Variables } from '../syntax/test-case.ts';
import type { FrameStack } from './frames.ts';
import type { StatementContext } from '../syntax/statement-context.ts';
import type { EventTallies } from '../conditions/event.ts';
import type { Outcome } from '../run/outcome.ts';
import type { Problem } from '../results/result.ts';
import type { RunOptions } from './run-options.ts';
import type { Scope } from '../scope/scope.ts';
import type { Watcher } from '../run/watcher.ts';
import type { Warnings } from '../warnings/warnings.ts';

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
  readonly outcome: Outcome;
  readonly watcher: Watcher;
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
  perform(statement: Statement, allowed?: readonly string[]): number | Problem | undefined;
}

/**
 * A blocked statement's poll function, called after every tick until it returns `over` or a problem. The world
 * and the notes are parameters because copies of the run share the function.
 */
export type Wait = (
  world: World,
  notes?: Pick<Warnings, 'evaluated'>,
) => 'over' | 'waiting' | Problem;

/** An `at event` statement, which runs just before event number `event` of tick `tick`. */
export interface AtEventTrigger {
  readonly place: StatementContext;
  readonly event: number;
  readonly tick: number;
  readonly statement: Statement;
}
