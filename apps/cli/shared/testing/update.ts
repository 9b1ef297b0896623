// `run --update`: writes what `show` prints into the files.

import { resolve } from 'node:path';
import type { GoldenUpdate } from '../../../../dsl/index.ts';
import { changedMeanwhileError, editFile } from '../../../system/files/replace.ts';
import { followSymlinks } from '../../../system/files/target.ts';
import type { TestOutcome } from '../report/reporter.ts';
import { applyGoldenUpdates } from './golden.ts';
import type { LoadedFile } from '../session/load.ts';
import { repairOldFailureFile } from '../../../../dsl/index.ts';
import { readText } from '../../../system/files/read.ts';

/**
 * Rewrites the expected output of `show` statements, and yields each file once it is written.
 * Throws a `UsageError` if a file cannot be written, or has changed while its tests ran.
 */
export function* rewriteGolden(
  { parsed, file: named }: LoadedFile,
  updates: readonly GoldenUpdate[],
  folder: string,
): Generator<string> {
  for (const file of new Set(updates.map((update) => update.file))) {
    const read = parsed.sources.get(file);
    if (read === undefined) continue;
    const own = updates.filter((update) => update.file === file);
    const path = resolve(folder, file);
    // The parser mends the comments of some older files in memory, and that must not reach the file.
    const stored = readText(path, file);
    if (!stored.ok || ![stored.text, repairOldFailureFile(stored.text)].includes(read))
      throw changedMeanwhileError(file);
    // Follow a symbolic link only for the file that the user named, not for the files that it uses.
    editFile(
      path === named.path ? followSymlinks(path) : path,
      stored.text,
      applyGoldenUpdates(file, stored.text, own),
      file,
    );
    yield file;
  }
}

/**
 * Adds a note to the outcome that lists the `show` statements whose expected output was not
 * rewritten, because the test ended before them.
 */
export function withNotRewrittenNote(outcome: TestOutcome): TestOutcome {
  const { result } = outcome;
  if (result.unshown.length === 0) return outcome;
  const lines = `${result.unshown.length === 1 ? 'line' : 'lines'} ${result.unshown.join(', ')}`;
  const note = `golden lines below ${lines} not rewritten: the test failed before them`;
  return { ...outcome, result: { ...result, notes: [...result.notes, note] } };
}
