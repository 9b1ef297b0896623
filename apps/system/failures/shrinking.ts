// Shrinks one failure in small steps, so that the caller can show progress and stop at any time.

import { reachableStatements, type TestCase } from '../../../dsl/index.ts';
import type { ShrinkOptions, ShrinkProgress } from '../../../fuzz/index.ts';
import type { Modules } from '../engine-loader.ts';
import { breathe } from '../host.ts';
import type { Unfinished } from './remarks.ts';
import { statementsIn } from './statements.ts';

/** Ticks between two looks at signals while the test itself runs. */
const PORTION_TICKS = 2_000;

export interface Watcher {
  isStopped(): boolean;
  /** Called after each candidate. */
  advanced?(progress: ShrinkProgress): void;
}

/** The smallest scenario that was found. */
export interface Shrunk {
  readonly text: string;
  /** Candidates that ran. */
  readonly runs: number;
  readonly unfinished: Unfinished | undefined;
  /** What has ended shrinking early, if that was the adapter. */
  readonly problem: string | undefined;
}

/** Shrinks a text that needs no other file. Undefined if the text does not fail. */
export async function shrinkText(
  modules: Pick<
    Modules,
    'Shrinker' | 'parseFile' | 'printStatements' | 'TestRun' | 'raft' | 'plantedBug'
  >,
  text: string,
  options: ShrinkOptions,
  watcher: Watcher,
): Promise<Shrunk | undefined> {
  const { raft, plantedBug } = modules;
  const shrinker = new modules.Shrinker(modules, text, { raft, plantedBug, ...options });
  if (!shrinker.fails) return undefined;
  let isDone = false;
  while (!isDone && !watcher.isStopped()) {
    isDone = shrinker.advance(1);
    watcher.advanced?.(shrinker.progress);
    await breathe();
  }
  // Ctrl-C also ends the adapter, so the last candidates may have been rejected for that.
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

/** Shrinks a test that had `before` statements. Undefined if the test does not fail, or was stopped before its failure. */
export async function shrinkTest(
  modules: Modules,
  test: TestCase,
  options: ShrinkOptions & { readonly seed: string },
  watcher: Watcher,
): Promise<(Shrunk & { readonly before: number }) | undefined> {
  const { raft } = modules;
  const random = modules.createRandomPort();
  const recorded = { seed: options.seed, random, raft, record: true };
  const run = new modules.TestRun(test, { ...recorded, ignoreExpectedViolation: true });
  while (!run.advance(PORTION_TICKS)) {
    await breathe();
    if (watcher.isStopped()) return undefined;
  }
  if (run.result().failure === undefined) return undefined;
  const recording = modules.recordingText(test, run.recording, { withoutExpectation: true });
  // Counted as `replay --save` counts what it saves; a seed that was not written is no line of the test.
  const before = statementsIn(recording) - (test.seed === null ? 1 : 0);
  // A test that needs another file or the generator is shrunk as what it did.
  const own = test.sources.get(test.file) ?? '';
  const isRandom = reachableStatements(test.statements, test.define).some(
    ({ action }) => action.kind === 'runRandom',
  );
  const isWhole = test.sources.size === 1 && !modules.explores(test) && !isRandom;
  const [text, place] = isWhole ? [own, test.index] : [recording, 0];
  // Candidates have no name, so they get the known bugs that count in this test.
  const { known } = run.scope.world.setup;
  const shrunk = await shrinkText(modules, text, { known, ...options, test: place }, watcher);
  return shrunk && { ...shrunk, before };
}
