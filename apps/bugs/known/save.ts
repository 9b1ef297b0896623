// Writes an updated list of known bugs. An update can take hours, during which people and other
// updates may change the file, so the changes are merged.

import { createHash } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { shellQuoted } from '../../command-line/index.ts';
import { describeSystemError, UsageError } from '../../system/common/exit.ts';
import { freeFileName, fileHasText } from '../../system/files/free-name.ts';
import { readText } from '../../system/files/read.ts';
import { editFile, replaceFile } from '../../system/files/replace.ts';
import { followSymlinks } from '../../system/files/target.ts';
import { writeText } from '../../system/files/write.ts';
import { type KnownBugListFile, readKnownBugList } from './format.ts';
import { ListMergeConflict, mergeKnownBugLists } from './merge.ts';

/**
 * How long to wait for the lock on the list of known bugs. Other commands hold the lock only while
 * they read and replace the file.
 */
const LIST_LOCK_TIMEOUT_MS = 3000;
const LIST_LOCK_POLL_MS = 20;

/**
 * Merges the updated list of known bugs, `ours`, into its file. `read` is the list as it was when
 * the update began. Errors: a `UsageError`, which names the file in which `ours` was saved instead.
 */
export function saveKnownBugList(
  path: string,
  shown: string,
  read: KnownBugListFile | undefined,
  ours: KnownBugListFile,
): void {
  try {
    const file = followSymlinks(path);
    whileHoldingFileLock(file, shown, () => {
      const isNew = read === undefined && !existsSync(path);
      if (isNew) return replaceFile(file, serializeKnownBugList(ours), shown);
      // The lock does not hold back an editor.
      const stored = readText(file, shown);
      const list = mergeKnownBugLists(read, ours, readKnownBugList(path, shown));
      editFile(file, stored.ok ? stored.text : '', serializeKnownBugList(list), shown);
    });
  } catch (error) {
    if (!(error instanceof ListMergeConflict || error instanceof UsageError)) throw error;
    const why =
      error instanceof ListMergeConflict
        ? `${error.message} has changed meanwhile, in conflict with this update`
        : error.message;
    // Save beside the list, so that the relative paths of its scenarios stay valid.
    const text = serializeKnownBugList(ours);
    const wanted = `${path}.${createHash('sha256').update(text).digest('hex').slice(0, 8)}.unmerged`;
    const ending = freeFileName(wanted, '.', fileHasText(text)).slice(path.length);
    replaceFile(path + ending, text, shown + ending);
    throw new UsageError(
      `${shown} was not updated: ${why}`,
      `the list with this command’s results is in ${shellQuoted(shown + ending)}; copy what you need from there, or repeat the command`,
    );
  }
}

function serializeKnownBugList(list: KnownBugListFile): string {
  return `${JSON.stringify(list, null, 2)}\n`;
}

function whileHoldingFileLock(path: string, shown: string, work: () => void): void {
  const lock = `${path}.lock`;
  for (let waited = 0; !tryCreateLockFile(lock, `${shown}.lock`); waited += LIST_LOCK_POLL_MS) {
    if (waited >= LIST_LOCK_TIMEOUT_MS)
      throw new UsageError(`it is locked; if no other update is running, delete ${shown}.lock`);
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, LIST_LOCK_POLL_MS);
  }
  try {
    work();
  } finally {
    rmSync(lock, { force: true });
  }
}

function tryCreateLockFile(lock: string, shown: string): boolean {
  try {
    writeText(lock, '', { existing: 'create' });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'EEXIST') return false;
    throw new UsageError(`cannot write ${shown}: ${describeSystemError(error, 'write')}`);
  }
}
