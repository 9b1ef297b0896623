// Starts one run of a fuzz session: a random run or, for `fuzz FILE`, a test with one added fault.

import type { RandomFault, RunOptions, TestResult } from '../../../../dsl/index.ts';
import { NOT_REACHED, type Variant } from '../../../../fuzz/index.ts';
import type { Engine } from '../../../system/engine-loader.ts';
import { plantedBugComments } from '../../../system/failures/remarks.ts';
import type { FuzzSession } from '../schemas.ts';
import { replayIdAt, runSpecAt } from '../session.ts';

export interface SessionRunRequest {
  readonly session: FuzzSession;
  readonly index: number;
  /** For `fuzz FILE`: the test to run, with its added fault. Absent for a random run. */
  readonly variant?: Variant | undefined;
}

export interface SessionRun {
  advance(ticks: number): boolean;
  result(): TestResult;
  /** The run as a scenario. `summary` says how it failed. */
  planText(summary: string): string;
  readonly faults: ReadonlySet<RandomFault>;
}

export function startRun(
  engine: Engine,
  { session, index, variant }: SessionRunRequest,
  options: RunOptions = {},
): SessionRun {
  if (variant !== undefined) return startTestWithAddedFault(engine, variant, options);
  const run = engine.runner.startRandom(runSpecAt(session, index), options);
  return {
    advance: (ticks) => run.advance(ticks),
    result: () => run.result(),
    planText: (summary) =>
      run.planText([summary, `replay id ${replayIdAt(session, index, run.result().hash)}`]),
    faults: run.faults,
  };
}

function startTestWithAddedFault(
  engine: Engine,
  variant: Variant,
  options: RunOptions,
): SessionRun {
  const { text, staysInModel, origin } = variant;
  const { tests, diagnostics } = engine.parseFile('variant', text, { read: () => undefined });
  const test = tests.at(0);
  if (test === undefined) throw new Error(`${origin} is no test: ${diagnostics[0].message}`);
  const run = engine.runner.start(test, { ...options, staysInModel });
  return {
    advance: (ticks) => run.advance(ticks),
    result() {
      const result = run.result();
      // An added fault may keep a test from reaching its goal. Do not report that as "not checked",
      // because all rules were still checked.
      return { ...result, gaps: result.gaps?.filter((gap) => gap.text !== NOT_REACHED) ?? [] };
    },
    planText: () => [...plantedBugComments(engine).map((line) => `# ${line}`), text].join('\n'),
    faults: new Set(),
  };
}
