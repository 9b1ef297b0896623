// `run --update`: writes what `show` prints into the files.

import { resolve } from 'node:path';
import type { GoldenUpdate } from '../../../dsl/index.ts';
import { replaceFile } from '../../system/files/replace.ts';
import { behindLinks } from '../../system/files/target.ts';
import type { TestOutcome } from '../report/reporter.ts';
import { applyGolden } from './golden.ts';
import type { LoadedFile } from './load.ts';

/** Yields each file once it is written. Errors: a `UsageError` if one cannot be. */
export function* rewriteGolden(
  { parsed, file: named }: LoadedFile,
  updates: readonly GoldenUpdate[],
  folder: string,
): Generator<string> {
  for (const file of new Set(updates.map((update) => update.file))) {
    const text = parsed.sources.get(file);
    if (text === undefined) continue;
    const own = updates.filter((update) => update.file === file);
    const path = resolve(folder, file);
    // The user has named the test's file, but not the files that it uses.
    replaceFile(path === named.path ? behindLinks(path) : path, applyGolden(file, text, own), file);
    yield file;
  }
}

/** Says which golden lines were not rewritten, since the test ended before them. */
export function withUnshown(outcome: TestOutcome): TestOutcome {
  const { result } = outcome;
  if (result.unshown.length === 0) return outcome;
  const lines = `${result.unshown.length === 1 ? 'line' : 'lines'} ${result.unshown.join(', ')}`;
  const note = `golden lines below ${lines} not rewritten: the test failed before them`;
  return { ...outcome, result: { ...result, notes: [...result.notes, note] } };
}
