// Writes a whole output, unless the file has become the user's work since the command checked it.

import { resolve } from 'node:path';
import { printable } from '../../../sim/view/index.ts';
import { shellQuoted } from '../../command-line/index.ts';
import { UsageError } from '../common/exit.ts';
import { withFingerprintComment } from './fingerprint.ts';
import { unusedNumberedName } from './free-name.ts';
import { withOutputMark } from './output-mark.ts';
import { replaceFile } from './replace.ts';
import { followSymlinks } from './target.ts';
import { whyFileMustBeKept } from './users-work.ts';

/**
 * Marks an output, and writes it to `file`, which is relative to `folder`. Errors: a `UsageError`.
 * If the file must be kept, the error names the file that has got the output instead.
 */
export function saveOutput(
  file: string,
  kind: 'report' | 'scenario',
  text: string,
  folder: string,
): void {
  const marked = kind === 'scenario' ? withFingerprintComment(text) : withOutputMark(text);
  const path = followSymlinks(resolve(folder, file));
  const work = whyFileMustBeKept(path, kind, folder);
  if (work === undefined) return replaceFile(path, marked, file);
  const other = unusedNumberedName(file, folder);
  replaceFile(resolve(folder, other), marked, other);
  throw new UsageError(
    `${printable(file)} ${work}, so it was not replaced`,
    `the new one is in ${printable(shellQuoted(other))}`,
  );
}
