// `--stderr-out`: one file, to which every process of the adapter appends.

import type { EngineOptions } from '../engine-loader.ts';
import { UsageError } from '../exit.ts';
import { isNameOfLog, STDERR_HEADING } from '../files/own-output.ts';
import { replaceFile } from '../files/replace.ts';
import { targetPath } from '../files/target.ts';

/** Empties the file, if one is wanted, and returns its absolute path. Errors: a `UsageError`. */
export function beginStderrFile(
  { stderrOut, adapter }: EngineOptions,
  folder: string,
): string | undefined {
  if (stderrOut === undefined) return undefined;
  if (adapter === undefined)
    throw new UsageError('--stderr-out keeps the output of an adapter', 'name it with --adapter');
  const path = targetPath(stderrOut, { option: '--stderr-out', folder, writes: 'log' });
  // An adapter can print anything, so only the name or a heading shows later whose file this is.
  replaceFile(path, isNameOfLog(path) ? '' : STDERR_HEADING, stderrOut);
  return path;
}
