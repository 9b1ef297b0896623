// Writes a file whole or not at all.

import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { systemReason, UsageError } from '../exit.ts';
import { refuseOddFile } from './target.ts';

/**
 * Replaces a file's contents in one step, so that an interruption leaves the old or the new ones. Errors: a `UsageError`
 * when it cannot be written, or something else than an ordinary file is there.
 */
export function replaceFile(path: string, text: string, shown: string, hint?: string): void {
  refuseOddFile(path, shown);
  const draft = `${path}.${process.pid}.tmp`;
  try {
    // What a killed process of the same number left.
    rmSync(draft, { force: true });
    writeFileSync(draft, text, { flag: 'wx' });
    renameSync(draft, path);
  } catch (error) {
    rmSync(draft, { force: true });
    throw new UsageError(`cannot write ${shown}: ${systemReason(error, 'write')}`, hint);
  }
}
