// Writes a file whole or not at all.

import { describeSystemError, UsageError } from '../common/exit.ts';
import { readText } from './read.ts';
import { writeText } from './write.ts';

/**
 * Replaces a file's contents atomically, and keeps its mode. It checks nothing, so use `saveOutput`
 * or `editFile` where the user's work may be. Errors: a `UsageError` if the file cannot be written or
 * is not a regular file, so resolve a symbolic link with `followSymlinks` first.
 */
export function replaceFile(path: string, text: string, shown: string, hint?: string): void {
  replaceIf(undefined, path, text, shown, hint);
}

/**
 * Like `replaceFile`, for a text that was made from the file's text `read`. Errors: also a
 * `UsageError` if the file has changed since.
 */
export function editFile(path: string, read: string, text: string, shown: string): void {
  const requireUnchanged = (): void => {
    const now = readText(path, shown);
    if (!now.ok || now.text !== read) throw changedMeanwhileError(shown);
  };
  replaceIf(requireUnchanged, path, text, shown);
}

export function changedMeanwhileError(shown: string): UsageError {
  return new UsageError(
    `${shown} has changed since this command read it, so it was not rewritten`,
    'repeat the command',
  );
}

function replaceIf(
  beforeReplacing: (() => void) | undefined,
  path: string,
  text: string,
  shown: string,
  hint?: string,
): void {
  try {
    writeText(path, text, { existing: 'replace', shown, beforeReplacing });
  } catch (error) {
    if (error instanceof UsageError) throw error;
    throw new UsageError(`cannot write ${shown}: ${describeSystemError(error, 'write')}`, hint);
  }
}
