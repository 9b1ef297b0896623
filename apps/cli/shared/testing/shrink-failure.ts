// Shrinks and saves a failure that `run --seeds` has found.

import { createHash } from 'node:crypto';
import { parse } from 'node:path';
import type { TestCase } from '../../../../dsl/index.ts';
import type { Engine } from '../../../engine/load.ts';
import { UsageError } from '../../../system/common/exit.ts';
import { FailureFolder } from '../../../bugs/failures/folder.ts';
import { withScenarioFooter } from '../../../bugs/failures/remarks.ts';
import { shrinkTest } from '../../../bugs/failures/shrinking.ts';
import { countStatements } from '../../../bugs/failures/statements.ts';
import type { CommandHost } from '../../../system/common/host.ts';
import { createProgressDisplay } from '../../../system/common/progress.ts';
import {
  commandName,
  shellQuoted,
  type TestTargetOptions,
  pickTargetOptions,
} from '../../../command-line/index.ts';
import { commandLineWithOptions } from '../common/command-line.ts';
import type { ShrunkFailure } from '../report/reporter.ts';
import { createShrinkWatcher } from '../common/shrink-watcher.ts';

/**
 * The folder for the tests that `run --seeds` has shrunk. The folder is hidden, so that `run` does
 * not find those tests and shrink them again.
 */
const SHRUNK_TESTS_FOLDER = 'whitewater-out/.seeds';

/**
 * Shrinks a test that fails with `seed`, and saves the result. Undefined if there is nothing to
 * shrink.
 */
export async function shrinkFailure(
  test: TestCase,
  seed: string,
  {
    engine,
    host,
    tested,
  }: {
    readonly engine: Engine;
    readonly host: CommandHost;
    readonly tested: TestTargetOptions;
  },
): Promise<ShrunkFailure | undefined> {
  const progress = await createProgressDisplay(host);
  const shrunk = await shrinkTest(engine, test, { seed }, createShrinkWatcher(host, progress));
  progress.hide();
  if (shrunk === undefined) return undefined;
  const { before } = shrunk;
  const text = withScenarioFooter(shrunk.text, shrunk);
  const found = { before, after: countStatements(text), text };
  // The file name includes a hash of the text, so that different tests never overwrite each other.
  const mark = createHash('sha256').update(text).digest('hex').slice(0, 8);
  const folder = new FailureFolder(SHRUNK_TESTS_FOLDER, host.folder);
  const name = folder.freeName(`${parse(test.file).name.replace(/[^\w-]/g, '')}-${mark}.raft`);
  const problem = trySaveFile(folder, name, text);
  if (problem !== undefined) return { ...found, problem };
  const file = `${SHRUNK_TESTS_FOLDER}/${name}`;
  const command = commandLineWithOptions(`${commandName()} run ${shellQuoted(file)}`, {
    ...pickTargetOptions(tested),
  });
  return { ...found, file, command };
}

/**
 * Saves a file, and returns the problem instead of throwing, so that the report is still printed.
 */
function trySaveFile(folder: FailureFolder, name: string, text: string): string | undefined {
  try {
    return folder.save(name, text);
  } catch (error) {
    if (error instanceof UsageError) return error.message;
    throw error;
  }
}
