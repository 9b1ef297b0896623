// Shrinks and saves a failure that `run --seeds` has found.

import { createHash } from 'node:crypto';
import { parse, resolve } from 'node:path';
import type { TestCase } from '../../../dsl/index.ts';
import type { Modules } from '../../system/engine-loader.ts';
import { systemReason, UsageError } from '../../system/exit.ts';
import { makeFolder } from '../../system/files/make-folder.ts';
import { replaceFile } from '../../system/files/replace.ts';
import type { Host } from '../../system/host.ts';
import { commandName, quoted, type Tested, testedIn } from '../../../sim/view/index.ts';
import { typedLine } from '../command-line.ts';
import { shrinkTest } from '../fuzz/shrink.ts';
import { statementsIn } from '../../system/failures/statements.ts';
import type { ShrunkFailure } from '../report/reporter.ts';

/** Hidden, so that a search for tests does not find these files and shrink them again. */
const FOLDER = 'whitewater-out/.seeds';

/** The smallest test that fails like this one does with a seed. Undefined if there is nothing to shrink. */
export async function shrinkFailure(
  test: TestCase,
  seed: string,
  {
    modules,
    host,
    tested,
  }: { readonly modules: Modules; readonly host: Host; readonly tested: Tested },
): Promise<ShrunkFailure | undefined> {
  const shrunk = await shrinkTest(test, { modules, seed, host });
  if (shrunk === undefined) return undefined;
  const { text } = shrunk.shrinker.best;
  const found = { before: shrunk.before, after: statementsIn(text), text };
  // Different tests never overwrite each other.
  const mark = createHash('sha256').update(text).digest('hex').slice(0, 8);
  const file = `${FOLDER}/${parse(test.file).name.replace(/[^\w-]/g, '')}-${mark}.raft`;
  try {
    makeFolder(resolve(host.folder, FOLDER));
    replaceFile(resolve(host.folder, file), text, file);
  } catch (error) {
    const problem =
      error instanceof UsageError
        ? error.message
        : `cannot make ${FOLDER}: ${systemReason(error, 'write')}`;
    return { ...found, problem };
  }
  return {
    ...found,
    file,
    command: typedLine(`${commandName()} run ${quoted(file)}`, { ...testedIn(tested) }),
  };
}
