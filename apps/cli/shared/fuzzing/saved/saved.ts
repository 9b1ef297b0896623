// Runs saved scenarios: those of earlier fuzz sessions, and those of this session.

import { resolve } from 'node:path';
import type { TestCase, TestResult } from '../../../../../dsl/index.ts';
import { CAUSE_SEARCH_BUDGET } from '../../../../../fuzz/index.ts';
import type { Engine } from '../../../../engine/load.ts';
import { noTestsError } from '../../../../system/common/exit.ts';
import { type GoroutinePauseMove, withPauseMoved } from '../../../../bugs/failures/places.ts';
import type { CommandHost } from '../../../../system/common/host.ts';
import { replayOf, type TestTargetOptions } from '../../../../command-line/index.ts';
import { internalErrorResult, unfinishedTestResult } from '../../common/mistakes.ts';
import { isFailure, type TestOutcome } from '../../report/reporter.ts';
import { loadFile } from '../../session/load.ts';
import { attemptOn } from '../../session/attempt.ts';
import type { Workers } from '../../session/workers.ts';

/** The outcome of a test from a saved scenario file, with the test itself. */
export type SavedTestOutcome = TestOutcome & { readonly test: TestCase };

/**
 * The result of running a saved file: the outcomes of its tests, or why the file cannot run.
 * `isListed` is true if the file is a scenario from the list of known bugs.
 */
export type SavedFileResult =
  | {
      readonly kind: 'ran';
      readonly outcomes: readonly SavedTestOutcome[];
      readonly isListed?: true;
    }
  | { readonly kind: 'unreadable'; readonly problem: string };

/** The seed of tests without a `seed` line. */
const DEFAULT_TEST_SEED = '1';

export interface SavedFileRunOptions {
  /** A seed to use instead of the one in the file's `seed` line. */
  readonly seed?: string | undefined;
  readonly move?: GoroutinePauseMove | undefined;
  readonly skipsCause?: boolean;
}

/** What is needed to run saved files. */
export interface SavedFileRunContext extends SavedFileRunOptions {
  readonly engine: Engine;
  readonly workers: Workers;
  readonly host: CommandHost;
  /** The command-line options that select the Raft under test. */
  readonly tested: TestTargetOptions;
}

/** Runs the tests of a file, and stops early if the command is interrupted. */
export async function runSavedFile(
  file: string,
  context: SavedFileRunContext,
): Promise<SavedFileResult> {
  const { host } = context;
  const found = { path: resolve(host.folder, file), shown: file };
  const read = loadFile(context.engine, found, host.folder);
  if (!read.ok) return unreadableFileResult(read.problem);
  const { parsed } = read.loaded;
  const mistake = parsed.diagnostics.find(({ severity }) => severity === 'error');
  if (mistake !== undefined) {
    const { span, message } = mistake;
    return unreadableFileResult(`${file}:${span.line}:${span.column}: ${message}`);
  }
  if (parsed.tests.length === 0) return unreadableFileResult(noTestsError([file]).message);
  const outcomes: SavedTestOutcome[] = [];
  for (const test of parsed.tests) {
    const result = await runTestOnWorker(test, context);
    if (result === null) break;
    const replay = replayOf(result, test, parsed.tests, context.tested);
    const known = context.engine.known?.match(result);
    outcomes.push({ known, test, result, replay, sources: parsed.sources });
  }
  // A truncated file may pass, which does not show that the bug is fixed.
  const change = parsed.diagnostics.find(({ code }) => code === 'changed');
  if (change !== undefined && outcomes.every(({ result }) => result.failure === undefined)) {
    return unreadableFileResult(change.message, change.hint);
  }
  return { kind: 'ran', outcomes };
}

/** The tests of a file that fail, other than by a known bug. */
export function failingTestsIn(run: SavedFileResult): readonly SavedTestOutcome[] {
  return run.kind === 'ran' ? run.outcomes.filter(isFailure) : [];
}

function unreadableFileResult(
  problem: string,
  hint = 'restore the file, or move it out of this folder',
): SavedFileResult {
  return { kind: 'unreadable', problem: `${problem}; ${hint}` };
}

/**
 * Runs a test on a thread, so that a hang inside a tick does not stop the fuzz session. Returns
 * null if the command is interrupted.
 */
async function runTestOnWorker(
  saved: TestCase,
  { engine, workers, host, seed: given, move, skipsCause }: SavedFileRunContext,
): Promise<TestResult | null> {
  if (host.interrupted.aborted) return null;
  const moved = move === undefined ? saved : testWithPauseMoved(saved, move, engine);
  const test = given === undefined ? moved : { ...moved, seed: null };
  const seed = given ?? DEFAULT_TEST_SEED;
  const answered = await attemptOn(workers, test, {
    settings: { seed, trace: false },
    explains: skipsCause !== true,
    causeWork: engine.raft && CAUSE_SEARCH_BUDGET,
  });
  if (answered.kind === 'answer')
    return answered.answer?.examined ?? answered.answer?.result ?? null;
  if (answered.kind === 'lost') return internalErrorResult(test, seed, answered.error, host);
  return unfinishedTestResult(test, seed, 'the run hangs: it stays inside one tick', [
    'its thread gave no sign of life for too long and was ended',
  ]);
}

function testWithPauseMoved(
  { file, sources, index }: TestCase,
  move: GoroutinePauseMove,
  engine: Engine,
): TestCase {
  const text = withPauseMoved(sources.get(file) ?? '', move);
  return engine.parseFile(file, text, { read: (path) => sources.get(path) }).tests[index];
}
