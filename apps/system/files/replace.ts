// Writes a file whole or not at all.

import { describeSystemError, UsageError } from '../exit.ts';
import { writeText } from './write.ts';

/**
 * Replaces a file's contents atomically, and keeps its mode. Unless the file is being edited in
 * place, get `path` from `checkedOutputPath` or `freeFileName`, which protect the user's own files.
 * Errors: a `UsageError` if the file cannot be written or is not a regular file, so resolve a
 * symbolic link with `followSymlinks` first.
 */
export function replaceFile(path: string, text: string, shown: string, hint?: string): void {
  try {
    writeText(path, text, { existing: 'replace', shown });
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(`cannot write ${shown}: ${describeSystemError(error, 'write')}`, hint);
  }
}
