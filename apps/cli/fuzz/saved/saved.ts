// Saved scenarios, run once more: those of earlier fuzz sessions, and those of this one.

import { resolve } from 'node:path';
import type { TestCase, TestResult } from '../../../../dsl/index.ts';
import { engineOf, type Modules } from '../../../system/engine-loader.ts';
import { noTests } from '../../../system/exit.ts';
import { type Move, withMove } from '../../../system/failures/places.ts';
import type { Host } from '../../../system/host.ts';
import { replayOf, type TestTargetOptions } from '../../../../sim/view/index.ts';
import { internalMistake, withoutAnswer } from '../../mistakes.ts';
import { isFailure, type TestOutcome } from '../../report/reporter.ts';
import { loadFile } from '../../run/load.ts';
import type { Workers } from '../threads/workers.ts';

/** A saved test that has run. */
export type SavedOutcome = TestOutcome & { readonly test: TestCase };

/** What became of a file: its tests ran, or it cannot be run. `isListed`: it is the scenario of a known bug. */
export type SavedRun =
  | { readonly kind: 'ran'; readonly outcomes: readonly SavedOutcome[]; readonly isListed?: true }
  | { readonly kind: 'unreadable'; readonly problem: string };

/** The seed of tests without a `seed` line. */
const SEED = '1';

export interface SavedOptions {
  /** Takes the place of the file's own seed. */
  readonly seed?: string | undefined;
  readonly move?: Move | undefined;
  readonly skipsCause?: boolean;
}

/** What runs saved files. */
export interface SavedTools extends SavedOptions {
  readonly modules: Modules;
  readonly workers: Workers;
  readonly host: Host;
  /** What is tested, as it was typed. */
  readonly tested: TestTargetOptions;
}

/** Runs the tests of a file until it is interrupted. */
export async function runSaved(file: string, tools: SavedTools): Promise<SavedRun> {
  const { host } = tools;
  const found = { path: resolve(host.folder, file), shown: file };
  const read = loadFile(engineOf(tools.modules), found, host.folder);
  if (!read.ok) return unreadable(read.problem);
  const { parsed } = read.loaded;
  const mistake = parsed.diagnostics.find(({ severity }) => severity === 'error');
  if (mistake !== undefined) {
    const { span, message } = mistake;
    return unreadable(`${file}:${span.line}:${span.column}: ${message}`);
  }
  if (parsed.tests.length === 0) return unreadable(noTests([file]).message);
  const outcomes: SavedOutcome[] = [];
  for (const [index, test] of parsed.tests.entries()) {
    const result = await resultOf(test, index, tools);
    if (result === null) break;
    const replay = replayOf(result, test, parsed.tests, tools.tested);
    const known = tools.modules.known?.match(result);
    outcomes.push({ known, test, result, replay, sources: parsed.sources });
  }
  // Half of a failure may pass, which does not show that the bug is fixed.
  const change = parsed.diagnostics.find(({ code }) => code === 'changed');
  if (change !== undefined && outcomes.every(({ result }) => result.failure === undefined)) {
    return unreadable(change.message, change.hint);
  }
  return { kind: 'ran', outcomes };
}

/** The tests of a file that fail, and not in a known way. */
export function failingIn(run: SavedRun): readonly SavedOutcome[] {
  return run.kind === 'ran' ? run.outcomes.filter(isFailure) : [];
}

function unreadable(
  problem: string,
  hint = 'restore the file, or move it out of this folder',
): SavedRun {
  return { kind: 'unreadable', problem: `${problem}; ${hint}` };
}

/** A thread runs the test, so that one that hangs inside a tick does not stop the fuzz session. Null: interrupted. */
async function resultOf(
  test: TestCase,
  index: number,
  { workers, host, seed, move, skipsCause }: SavedTools,
): Promise<TestResult | null> {
  if (host.interrupted.aborted) return null;
  const { file: path } = test;
  const sources = new Map(test.sources);
  if (move !== undefined) sources.set(path, withMove(sources.get(path) ?? '', move));
  const seeded = { seed: seed ?? SEED, replacesSeed: seed !== undefined };
  const order = { path, sources, index, ...seeded, trace: false, skipsCause };
  const answered = await workers.ask('test', order);
  if (answered.kind === 'answer') return answered.answer;
  if (answered.kind === 'lost') return internalMistake(test, SEED, answered.error, host);
  return withoutAnswer(test, SEED, 'the run hangs: it stays inside one tick', [
    'its thread gave no sign of life for too long and was ended',
  ]);
}
