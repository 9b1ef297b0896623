// Writes a file whole or not at all.

import { systemReason, UsageError } from '../exit.ts';
import { writeText } from './write.ts';

/**
 * Replaces a file's contents in one step, and keeps its mode. Unless this is an edit in place, the
 * path comes from `targetPath` or `freeName`. Errors: a `UsageError` if it cannot be written, or if
 * it is no ordinary file. `followLinks` resolves a link that the user has named.
 */
export function replaceFile(path: string, text: string, shown: string, hint?: string): void {
  try {
    writeText(path, text, { existing: 'replace', shown });
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(`cannot write ${shown}: ${systemReason(error, 'write')}`, hint);
  }
}
