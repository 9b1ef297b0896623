// Takes a test to its verdict on an engine: with its list of known bugs, and in slices between which
// signals are handled. `dsl/runner/verdict.ts` has the steps.

import type { Judgement, TestCase, TestResult, VerdictSteps } from '../../dsl/index.ts';
import type { KnownBugMatchWithTitles } from '../bugs/known/list.ts';
import { completed, executeTest } from '../system/runs/execute.ts';
import type { RunSettings } from '../system/runs/engine.ts';
import type { Engine } from './load.ts';

export interface JudgingOptions extends Omit<VerdictSteps, 'cause'> {
  readonly signal: AbortSignal;
  /** Whether to search for a failure's cause, unless `--no-cause` is given. */
  readonly cause?: boolean | 'later' | undefined;
  /** Called in each pause. During the search for a cause, it gets the share of the budget that is spent. */
  readonly progress?: ((share: number | undefined) => void) | undefined;
}

export interface JudgedTest extends Judgement {
  /** With a list of known bugs: those that the run has shown. */
  readonly known?: KnownBugMatchWithTitles | undefined;
}

/** Runs a test, and judges its run. `onTicks` hears how far the run is. */
export async function judgeTest(
  engine: Engine,
  test: TestCase,
  settings: RunSettings,
  options: JudgingOptions,
  onTicks: (ticks: number) => void = () => undefined,
): Promise<JudgedTest> {
  const { known } = engine;
  const { signal } = options;
  const run = () => executeTest(engine, test, settings, signal, { progress: onTicks });
  await known?.verifyTest(test, signal);
  return judgeRun(engine, test, await (known?.settled(run, signal) ?? run()), options);
}

/** Judges a run that has ended. If `signal` stops the steps, a failure stays one, but a pass does not. */
export async function judgeRun(
  engine: Engine,
  test: TestCase,
  ran: TestResult,
  { signal, cause = false, progress, ...steps }: JudgingOptions,
): Promise<JudgedTest> {
  const { known: list, searchesCause, causeWork: budgetWork } = engine;
  const noted = (await list?.noted(test, ran, signal)) ?? ran;
  const known = list?.match(noted, test);
  const task = engine.runner.verdict(test, noted, {
    known: list && { isAccepted: known?.isAccepted === true, isScenario: list.isScenario(test) },
    cause: cause === 'later' ? cause : cause && searchesCause ? { budgetWork } : undefined,
    ...steps,
  });
  const stopped = noted.failure ? noted : { ...noted, verdict: 'interrupted' as const };
  return { ...((await completed(task, signal, progress)) ?? { result: stopped }), known };
}
