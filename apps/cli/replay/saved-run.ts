// A random run has no source file whose lines a failure report could cite. So `replay` saves a
// failed run as a scenario, with a line for each fault, and reports on that file.

import { mkdirSync } from 'node:fs';
import { resolve } from 'node:path';
import { type TestCase, type TestResult, isAdapterTimeout } from '../../../dsl/index.ts';
import type { Engine } from '../../engine/load.ts';
import { executeTest } from '../../system/runs/execute.ts';
import { withFingerprintComment } from '../../system/files/fingerprint.ts';
import { freeFileName } from '../../system/files/free-name.ts';
import { replaceFile } from '../../system/files/replace.ts';
import type { CommandHost } from '../../system/common/host.ts';

const REPLAYS_FOLDER = 'whitewater-out/replays';

interface FailedRunToSave {
  readonly plan: string;
  readonly result: TestResult;
  /**
   * The file to which the caller saves the run. If it is undefined, `saveRunAsScenario` chooses a
   * file and saves the run itself.
   */
  readonly file: string | undefined;
}

/**
 * Turns a failed random run into a scenario file, and returns its test and result, with timeline
 * and cause. Undefined if the scenario does not fail in the same way. `explain` adds the cause. Its
 * `reported` argument is the result to show before the search for the cause begins.
 */
export async function saveRunAsScenario(
  { plan, result, file: chosen }: FailedRunToSave,
  engine: Engine,
  host: CommandHost,
  explain: (
    engine: Engine,
    test: TestCase,
    result: TestResult,
    reported?: TestResult,
  ) => Promise<TestResult>,
): Promise<{ readonly test: TestCase; readonly result: TestResult } | undefined> {
  const { seed, hash } = result;
  const file =
    chosen ?? freeFileName(`${REPLAYS_FOLDER}/${hash}.plan.raft`, host.folder, 'scenario');
  const test = engine.parseFile(file, plan, { read: () => undefined }).tests.at(0);
  if (test === undefined || isAdapterTimeout(result) || result.failure?.secondRun) return undefined;
  const again = await executeTest(engine, test, { seed, trace: false }, host.interrupted);
  if (again.hash !== hash) return undefined;
  if (again.failure === undefined) return undefined;
  const notes = [
    ...result.notes,
    ...(chosen === undefined ? [writeReplayScenario(plan, file, host)] : []),
  ];
  const saved = {
    ...result,
    file,
    test: test.name,
    line: test.line,
    failure: again.failure,
    notes,
  };
  const { failure = again.failure } = await explain(engine, test, again, saved);
  return { test, result: { ...saved, failure } };
}

/**
 * Saves the run, and returns a note for the report. A read-only folder must not prevent the report.
 */
function writeReplayScenario(plan: string, file: string, { folder }: CommandHost): string {
  try {
    mkdirSync(resolve(folder, REPLAYS_FOLDER), { recursive: true });
    replaceFile(resolve(folder, file), withFingerprintComment(plan), file);
    return `the run is saved as ${file}, whose lines this report names`;
  } catch {
    return `${file} cannot be written; add --save FILE to get the lines that this report names`;
  }
}
