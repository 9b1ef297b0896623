// Starts one run of a fuzz session: a random run or, for `fuzz FILE`, a test with one added fault.

import type { RandomFault, RunOptions, TestResult } from '../../../../dsl/index.ts';
import { NOT_REACHED, type Variant } from '../../../../fuzz/index.ts';
import type { EngineModules } from '../../../system/engine-loader.ts';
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
  modules: EngineModules,
  { session, index, variant }: SessionRunRequest,
  options: RunOptions = {},
): SessionRun {
  const { raft } = modules;
  if (variant !== undefined) return startTestWithAddedFault(modules, variant, { raft, ...options });
  const run = new modules.RandomRun(runSpecAt(session, index), { raft, ...options });
  return {
    advance: (ticks) => run.advance(ticks),
    result: () => run.result(),
    planText: (summary) =>
      run.planText([summary, `replay id ${replayIdAt(session, index, run.result().hash)}`]),
    faults: run.faults,
  };
}

function startTestWithAddedFault(
  modules: EngineModules,
  variant: Variant,
  options: RunOptions,
): SessionRun {
  const { text, staysInModel, origin } = variant;
  const { tests, diagnostics } = modules.parseFile('variant', text, { read: () => undefined });
  const test = tests.at(0);
  if (test === undefined) throw new Error(`${origin} is no test: ${diagnostics[0].message}`);
  const run = new modules.TestRun(test, { ...options, staysInModel });
  return {
    advance: (ticks) => run.advance(ticks),
    result() {
      const result = run.result();
      // An added fault may keep a test from reaching its goal. Do not report that as "not checked",
      // because all rules were still checked.
      return { ...result, gaps: result.gaps?.filter((gap) => gap.text !== NOT_REACHED) ?? [] };
    },
    planText: () => [...plantedBugComments(modules).map((line) => `# ${line}`), text].join('\n'),
    faults: new Set(),
  };
}
