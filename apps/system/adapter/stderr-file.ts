// `--stderr-out`: one file, to which every process of the adapter appends.

import type { EngineOptions } from '../runs/engine.ts';
import { UsageError } from '../common/exit.ts';
import { STDERR_FILE_HEADING } from '../files/output-mark.ts';
import { replaceFile } from '../files/replace.ts';
import { checkedOutputPath } from '../files/target.ts';

/**
 * Empties the file of `--stderr-out` and returns its absolute path. Returns undefined without that
 * option. Errors: a `UsageError`.
 */
export function resetStderrFile(
  { stderrOut, adapter }: EngineOptions,
  folder: string,
): string | undefined {
  if (stderrOut === undefined) return undefined;
  if (adapter === undefined)
    throw new UsageError('--stderr-out keeps the output of an adapter', 'name it with --adapter');
  const path = checkedOutputPath(stderrOut, { option: '--stderr-out', folder, writes: 'report' });
  replaceFile(path, STDERR_FILE_HEADING, stderrOut);
  return path;
}
