// Reads and runs a scenario in this process.

import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { engineOf, type Modules, type RunningTest } from '../../../apps/system/engine-loader.ts';
import { runToEnd } from '../../../apps/system/execute.ts';
import { portFor } from '../../../apps/system/files/port.ts';
import { breathe } from '../../../apps/system/host.ts';
import { testAt } from '../../../apps/system/known/suite-tests.ts';
import type { ParsedFile, TestCase, TestResult } from '../../../dsl/index.ts';
import { matchOf } from '../../../sim/index.ts';
import type { Outcome } from './catches.ts';

export function readScenario(
  file: string,
  { parseFile }: Pick<Modules, 'parseFile'>,
  root: string,
): ParsedFile {
  const path = resolve(root, file);
  return parseFile(file, readFileSync(path, 'utf8'), portFor({ path }, root));
}

/** Runs a test with the default seed. Errors: as `finish`. */
export async function outcomeOf(
  test: TestCase,
  modules: Modules,
  root: string,
  signal: AbortSignal,
): Promise<Outcome> {
  const result = await finish(engineOf(modules).start(test, { seed: '1', trace: false }), signal);
  const place = testAt(resolve(root, test.file), result.test);
  const { isAccepted } = matchOf(modules.patterns ?? [], result, place);
  return { ...result, isAccepted };
}

/** Runs a test to its end. Errors: throws if it is interrupted. */
export async function finish(run: RunningTest, signal: AbortSignal): Promise<TestResult> {
  const result = await runToEnd(run, signal, {});
  // Ctrl-C also ends the adapter, which is no finding. One turn may end before signals are read.
  await breathe();
  await breathe();
  signal.throwIfAborted();
  return result;
}
