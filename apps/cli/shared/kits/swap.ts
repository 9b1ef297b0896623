// Replaces several files, all or none. The new texts are first written to a work folder. Then the
// old files are moved out and the new ones in. A journal file lists the files, so that any later
// process can undo the moves. Whole folders are not swapped, because they can contain the user's
// files.

import { existsSync, lstatSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { tryStat } from '../../../system/code/checksums.ts';
import { describeSystemError, UsageError } from '../../../system/common/exit.ts';
import { makeFolder } from '../../../system/files/make-folder.ts';
import { writeText } from '../../../system/files/write.ts';
import {
  isChecksumMap,
  readFileChecksum,
  checksumsOfTexts,
  isKitPath,
  readJsonObject,
} from './kit.ts';
import { KIT_LANGUAGES } from './languages.ts';
import { isPathTaken, readTextIfPossible } from './write.ts';

/**
 * The folder that holds the old and new files during a kit's update. It exists only during an
 * update, so it also serves as a lock.
 */
const KIT_UPDATE_FOLDER = '.whitewater-update';
const UPDATER_PID_FILE = `${KIT_UPDATE_FOLDER}/pid`;
const UNDO_LIST_FILE = `${KIT_UPDATE_FOLDER}/journal.json`;
const OLD_FILES_FOLDER = `${KIT_UPDATE_FOLDER}/old`;
const NEW_FILES_FOLDER = `${KIT_UPDATE_FOLDER}/new`;

export interface KitFileChanges {
  readonly written: ReadonlyMap<string, string>;
  readonly removed: readonly string[];
}

/**
 * Writes and removes a kit's files, and returns true. Returns false if interrupted, and throws a
 * `UsageError` on failure; in both cases, the old files are restored.
 */
export async function replaceKitFilesAtomically(
  root: string,
  { written, removed }: KitFileChanges,
  interrupted: AbortSignal,
): Promise<boolean> {
  if (written.size + removed.length === 0) return true;
  const journal = {
    ...checksumsOfTexts(written),
    ...Object.fromEntries(removed.map((file) => [file, 'removed'])),
  };
  let isOurs = false;
  try {
    mkdirSync(join(root, KIT_UPDATE_FOLDER));
    isOurs = true;
    createSyncedFile(join(root, UPDATER_PID_FILE), String(process.pid));
    for (const [file, text] of written)
      createSyncedFile(join(root, NEW_FILES_FOLDER, file), text, join(root, file));
    createSyncedFile(join(root, UNDO_LIST_FILE), JSON.stringify(journal));
    for (const file of Object.keys(journal))
      if (existsSync(join(root, file)))
        moveCreatingFolders(join(root, file), join(root, OLD_FILES_FOLDER, file));
    for (const file of written.keys())
      moveCreatingFolders(join(root, NEW_FILES_FOLDER, file), join(root, file));
    // Yield for one whole turn of the event loop, so that a pending Ctrl-C is delivered.
    await setImmediate();
    await setImmediate();
    if (interrupted.aborted) return false;
    // Deleting the undo journal commits the update. Without the journal, `rollBackKitUpdate`
    // restores nothing, and only removes the work folder.
    rmSync(join(root, UNDO_LIST_FILE));
    return true;
  } catch (error) {
    throw new UsageError(
      `cannot replace the kit in ${root}: ${describeSystemError(error, 'write')}`,
      'the old kit is unchanged; remove the cause, and repeat the command',
    );
  } finally {
    if (isOurs) rollBackKitUpdate(root);
  }
}

/**
 * Undoes an update whose process was killed, and returns whether there was one. Throws a
 * `UsageError` if the update is still running, or cannot be undone.
 */
export function rollBackKilledKitUpdate(root: string): boolean {
  if (
    !existsSync(join(root, KIT_UPDATE_FOLDER)) ||
    findSymlinkOnPath(root, KIT_UPDATE_FOLDER) !== undefined
  )
    return false;
  const owner = Number(readTextIfPossible(join(root, UPDATER_PID_FILE)));
  if (owner > 0 && owner !== process.pid && isPidRunning(owner)) {
    throw new UsageError(
      `process ${owner} seems to be updating the kit in ${root}`,
      `wait for it; if it is another program, delete the file ${join(root, UPDATER_PID_FILE)} and repeat the command`,
    );
  }
  return rollBackKitUpdate(root);
}

/**
 * Rolls back a kit's update: restores the files listed in `UNDO_LIST_FILE`, and removes the work
 * folder. Returns whether any file was listed. It is safe to repeat if it is killed.
 */
function rollBackKitUpdate(root: string): boolean {
  const journal = readJsonObject(join(root, UNDO_LIST_FILE));
  const files = isChecksumMap(journal) ? Object.entries(journal) : [];
  try {
    for (const [file, sum] of files) {
      // Restore only a kit's files, and follow no links. The undo journal is untrusted input,
      // because it may have come with a cloned repository.
      if (!Object.values(KIT_LANGUAGES).some((language) => isKitPath(language, file))) continue;
      if (
        (findSymlinkOnPath(root, file) ??
          findSymlinkOnPath(root, `${OLD_FILES_FOLDER}/${file}`)) !== undefined
      )
        continue;
      const [path, old] = [join(root, file), join(root, OLD_FILES_FOLDER, file)];
      // Remove the new file only if nobody has edited it since the update.
      if (readFileChecksum(path) === sum) rmSync(path);
      if (existsSync(old) && !isPathTaken(path)) moveCreatingFolders(old, path);
    }
    rmSync(join(root, KIT_UPDATE_FOLDER), { recursive: true, force: true });
  } catch (error) {
    throw new UsageError(
      `cannot clean up after the update of the kit in ${root}: ${describeSystemError(error, 'write')}`,
      `keep ${KIT_UPDATE_FOLDER}, which may hold old files; remove the cause, and repeat the command`,
    );
  }
  return files.length > 0;
}

/** The first symbolic link among `file` and its parent folders below `root`, if any. */
export function findSymlinkOnPath(root: string, file: string): string | undefined {
  if (file === '.') return undefined;
  try {
    if (lstatSync(join(root, file)).isSymbolicLink()) return file;
  } catch {
    // The file is missing, but one of its parent folders can still be a link.
  }
  return findSymlinkOnPath(root, posix.dirname(file));
}

function isPidRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

function createSyncedFile(path: string, text: string, replaced = path): void {
  makeFolder(dirname(path));
  writeText(path, text, { existing: 'create', syncs: true, accessOf: tryStat(replaced) });
}

function moveCreatingFolders(from: string, to: string): void {
  makeFolder(dirname(to));
  renameSync(from, to);
}
