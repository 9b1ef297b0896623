// Runs a test while its author types. The run yields often, stops at a budget, and records the state of the
// cluster after each line.

import type { World } from '../../sim/index.ts';
import type { Runner } from '../runner/runner.ts';
import { showsTrace } from '../needs/shows.ts';
import type { TestRun } from '../run/test-run.ts';
import type { Statement } from '../syntax/ast.ts';
import { eachStatement } from '../syntax/each-statement.ts';
import type { TestCase } from '../syntax/test-case.ts';
import type { Judgement, VerdictTask } from '../runner/verdict.ts';

/** The cluster after a line. Without a leader, the term and commit index are the highest of any node. */
export interface ClusterStateAfterLine {
  readonly tick: number;
  readonly leader: number | null;
  readonly term: number;
  readonly commitIndex: number;
}

/** It has no `result` if the budget ran out, or if the test is incomplete. */
export interface LiveRun extends Partial<Judgement> {
  /** The state after each line, by line number. In a `repeat`, the last round counts; for a call, its end. */
  readonly states: ReadonlyMap<number, ClusterStateAfterLine>;
  /** The line of the test that ran last. */
  readonly line: number;
  readonly isOverBudget: boolean;
  readonly spent: number;
}

interface LiveOptions {
  /** The most steps to run. A step is one statement, or one tick of up to five nodes. */
  readonly budget: number;
  /** Whether the test's later lines are missing. If so, the run stops after the last line, without a verdict. */
  readonly isIncomplete?: boolean;
}

/** The number of steps after which the run yields to its caller. */
const SLICE_STEPS = 200;
/** The steps charged for one slice of `explore`, which takes CPU time but advances no ticks. */
const STEPS_PER_EXPLORE_SLICE = 10_000;
/** A tick costs this many times more when a trace is recorded, so that the trace cannot fill the memory. */
const TRACED_TICK_COST = 10;

/** Runs a test like `Runner.run`, but yields between slices and stops at the budget. */
export function* runLive(
  runner: Runner,
  test: TestCase,
  { budget, isIncomplete = false }: LiveOptions,
): VerdictTask<LiveRun> {
  const own = new Set<Statement>();
  eachStatement(test.statements, (statement) => own.add(statement));
  const states = new Map<number, ClusterStateAfterLine>();
  let { line } = test.clusterSpan;
  let isPastLastLine = false;
  const note = (): void => {
    if (!isPastLastLine) states.set(line, stateOf(run.scope.world));
  };
  const run: TestRun = runner.start(test, {
    onStatement: ({ statement }) => {
      if (!own.has(statement)) return;
      note();
      ({ line } = statement.span);
    },
    onLastStatement: () => {
      note();
      isPastLastLine = true;
    },
  });
  const weight = Math.ceil(run.nodes / 5) * (showsTrace(test) ? TRACED_TICK_COST : 1);
  let spent = 0;
  let hasEnded = false;
  while (!hasEnded && spent < budget) {
    const { ticks, statements } = run;
    hasEnded = run.advance(Math.ceil(SLICE_STEPS / weight)) || (isIncomplete && isPastLastLine);
    const steps = (run.ticks - ticks) * weight + run.statements - statements;
    spent += steps === 0 && !hasEnded ? STEPS_PER_EXPLORE_SLICE : steps;
    yield;
  }
  // If the budget ran out in the middle of a line, show no state for that line.
  if (hasEnded) note();
  else if (!isPastLastLine) states.delete(line);
  const live = { states, line, isOverBudget: !hasEnded, spent };
  if (!hasEnded || isIncomplete) return live;
  // A run with other `for` values ends at the budget too, and may then have tested any line.
  const { ticks, statements } = test.limits;
  const limits = {
    ...test.limits,
    ticks: Math.min(ticks, Math.ceil(budget / weight)),
    statements: Math.min(statements, budget),
  };
  return {
    ...live,
    ...(yield* runner.verdict({ ...test, limits }, run.result(), { cause: 'later' })),
  };
}

function stateOf(world: World): ClusterStateAfterLine {
  const leader = world.leader();
  let term = 0;
  let commitIndex = 0;
  for (const { core, disk } of leader === undefined ? world.nodes : [leader]) {
    term = Math.max(term, core?.currentTerm ?? disk.term);
    commitIndex = Math.max(commitIndex, core?.commitIndex ?? 0);
  }
  return { tick: world.now, leader: leader?.id ?? null, term, commitIndex };
}
