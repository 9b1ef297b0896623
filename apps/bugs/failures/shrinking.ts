// Shrinks one failure in small steps, so that the caller can show progress and stop at any time.

import {
  reachableStatements,
  type TestCase,
  recordingText,
  explores,
  slicesOf,
} from '../../../dsl/index.ts';
import type { ShrinkOptions, ShrinkProgress } from '../../../fuzz/index.ts';
import type { BareEngine } from '../../system/runs/engine.ts';
import { yieldToEventLoop } from '../../system/common/host.ts';
import { OWN_PROCESS } from '../../system/common/own-process.ts';
import type { ShrinkStopReason } from './remarks.ts';
import { countStatements } from './statements.ts';

export interface ShrinkWatcher {
  isStopped(): boolean;
  /** Called after each candidate scenario that the shrinker tries. */
  advanced?(progress: ShrinkProgress): void;
}

/** The smallest scenario that was found. */
export interface ShrunkScenario {
  readonly text: string;
  /** How many candidate scenarios were run. */
  readonly runs: number;
  readonly unfinished: ShrinkStopReason | undefined;
  /** The adapter's failure, if that ended shrinking early. */
  readonly problem: string | undefined;
}

/** Shrinks a scenario that uses no other file. Undefined if the scenario does not fail. */
export async function shrinkScenarioText(
  { runner, plantedBug }: Pick<BareEngine, 'runner' | 'plantedBug'>,
  text: string,
  options: ShrinkOptions,
  watcher: ShrinkWatcher,
): Promise<ShrunkScenario | undefined> {
  OWN_PROCESS.isShrinking = true;
  using _ = { [Symbol.dispose]: () => void (OWN_PROCESS.isShrinking = false) };
  const shrinker = runner.startShrinker(text, { plantedBug, ...options });
  if (!shrinker.fails) return undefined;
  let isDone = false;
  while (!isDone && !watcher.isStopped()) {
    isDone = shrinker.advance(1);
    watcher.advanced?.(shrinker.progress);
    await yieldToEventLoop();
  }
  // Ctrl-C also ends the adapter, so an adapter failure after a stop is not reported.
  const obstacle = watcher.isStopped() ? undefined : shrinker.obstacle;
  const isInterrupted = watcher.isStopped() || obstacle !== undefined;
  return {
    text: shrinker.best.text,
    runs: shrinker.progress.runs,
    unfinished: isInterrupted ? 'interrupted' : shrinker.isCut ? 'cut' : undefined,
    problem:
      obstacle && `shrinking ended early, because the adapter broke down: ${obstacle.message}`,
  };
}

/**
 * Shrinks a test. `before` in the result is the test's original count of statements. Undefined if
 * the test does not fail, or was stopped before its failure.
 */
export async function shrinkTest(
  engine: BareEngine,
  test: TestCase,
  options: ShrinkOptions & { readonly seed: string },
  watcher: ShrinkWatcher,
): Promise<(ShrunkScenario & { readonly before: number }) | undefined> {
  const recorded = { seed: options.seed, record: true, ignoreExpectedViolation: true };
  const run = engine.runner.start(test, recorded);
  for (const _ of slicesOf(run)) {
    await yieldToEventLoop();
    if (watcher.isStopped()) return undefined;
  }
  if (run.result().failure === undefined) return undefined;
  const recording = recordingText(test, run.recording, { withoutExpectation: true });
  // Count the statements as `replay --save` does, but without a `seed` line that only the recording
  // has.
  const before = countStatements(recording) - (test.seed === null ? 1 : 0);
  // If a test uses another file or generates random steps, shrink its recorded run and not its
  // text.
  const own = test.sources.get(test.file) ?? '';
  const isRandom = reachableStatements(test.statements, test.define).some(
    ({ action }) => action.kind === 'runRandom',
  );
  const isWhole = test.sources.size === 1 && !explores(test) && !isRandom;
  const [text, place] = isWhole ? [own, test.index] : [recording, 0];
  // The shrinker's candidate scenarios have no test name that a list of known bugs could match, so
  // pass them the known bugs that apply to this test.
  const { known } = run.scope.world.setup;
  const shrunk = await shrinkScenarioText(
    engine,
    text,
    { known, ...options, test: place },
    watcher,
  );
  return shrunk && { ...shrunk, before };
}
