// A running test, as its parts and its statements see it.

import type { Trial } from '../../sim/explore/index.ts';
import type { World } from '../../sim/index.ts';
import type { Statement } from '../syntax/ast.ts';
import type { TestCase, Variables } from '../syntax/test-case.ts';
import type { FrameStack, Place } from './frames.ts';
import type { EventTallies } from './results/early-events.ts';
import type { Outcome } from './results/outcome.ts';
import type { Problem } from './results/result.ts';
import type { RunOptions } from './run-options.ts';
import type { Scope } from './scope.ts';
import type { Wait } from './actions/waits.ts';
import type { Watcher } from './watcher.ts';

/** What the parts of a run share. */
export interface RunState {
  /** A session replaces it by later forms, with more statements. */
  test: TestCase;
  frames: FrameStack;
  /** The variables of its `let` lines. They outlast the frames of a session. */
  remembered?: Variables;
  /** The events before the last written line that did more than wait, check or show. */
  eventsBeforeAction?: EventTallies;
  readonly options: RunOptions;
  /** Whether statements that cannot be carried out are skipped. */
  readonly isPlan: boolean;
  readonly world: World;
  /** Random runs begun so far. Each draws differently. */
  randomRuns: number;
}

/** A running test, as the statement that is being carried out sees it. */
export interface Run extends Scope {
  /** The place of the statement. */
  readonly place: Place;
  readonly state: RunState;
  readonly outcome: Outcome;
  readonly watcher: Watcher;
  /** A copy of the test as it is now, in which further lines can be tried. */
  trial(): Trial;
  /** The statement in a line that the program itself wrote. */
  parse(line: string): Statement;
  /** Lets no statement follow before this is over. */
  wait(what: Wait): void;
  /** Ends the test with a failure of this statement, even in a plan. */
  fail(problem: Problem, verdict?: 'failed' | 'broken'): void;
  /** Carries out another statement in its place, which may end with the `allowed` errors. Returns the client that gets the answer, or a problem. */
  perform(statement: Statement, allowed?: readonly string[]): number | Problem | undefined;
}
