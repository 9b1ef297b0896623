// Replaces several files, all or none. The new texts are written aside first. Then the old files are
// moved out and the new ones in, and a journal lets any later process undo that. Whole folders are not
// swapped, because they can hold files of the user's.

import { existsSync, lstatSync, mkdirSync, renameSync, rmSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { statsOf } from '../../system/code/checksums.ts';
import { systemReason, UsageError } from '../../system/exit.ts';
import { makeFolder } from '../../system/files/make-folder.ts';
import { writeText } from '../../system/files/write.ts';
import { areChecksums, checksumAt, checksumsOf, isKitPath, objectAt } from './kit.ts';
import { LANGUAGES } from './languages.ts';
import { isTaken, textAt } from './write.ts';

/** Exists only during an update, and so is also its lock. */
const WORK = '.whitewater-update';
const OWNER = `${WORK}/pid`;
const JOURNAL = `${WORK}/journal.json`;
const OLD = `${WORK}/old`;
const NEW = `${WORK}/new`;

export interface Changes {
  readonly written: ReadonlyMap<string, string>;
  readonly removed: readonly string[];
}

/** Returns false if it was interrupted. Errors: a `UsageError`. In both cases, the old files are back. */
export async function swapFiles(
  root: string,
  { written, removed }: Changes,
  interrupted: AbortSignal,
): Promise<boolean> {
  if (written.size + removed.length === 0) return true;
  const journal = {
    ...checksumsOf(written),
    ...Object.fromEntries(removed.map((file) => [file, 'removed'])),
  };
  let isOurs = false;
  try {
    mkdirSync(join(root, WORK));
    isOurs = true;
    write(join(root, OWNER), String(process.pid));
    for (const [file, text] of written) write(join(root, NEW, file), text, join(root, file));
    write(join(root, JOURNAL), JSON.stringify(journal));
    for (const file of Object.keys(journal))
      if (existsSync(join(root, file))) move(join(root, file), join(root, OLD, file));
    for (const file of written.keys()) move(join(root, NEW, file), join(root, file));
    // A signal that came meanwhile is delivered within one whole turn of the event loop.
    await setImmediate();
    await setImmediate();
    if (interrupted.aborted) return false;
    // From here on, there is nothing to undo.
    rmSync(join(root, JOURNAL));
    return true;
  } catch (error) {
    throw new UsageError(
      `cannot replace the kit in ${root}: ${systemReason(error, 'write')}`,
      'the old kit is unchanged; remove the cause, and repeat the command',
    );
  } finally {
    if (isOurs) undo(root);
  }
}

/** Returns whether a killed update had to be undone. Errors: a `UsageError`, also if it still runs. */
export function undoKilledSwap(root: string): boolean {
  if (!existsSync(join(root, WORK)) || linkOnPath(root, WORK) !== undefined) return false;
  const owner = Number(textAt(join(root, OWNER)));
  if (owner > 0 && owner !== process.pid && isRunning(owner)) {
    throw new UsageError(
      `process ${owner} seems to be updating the kit in ${root}`,
      `wait for it; if it is another program, delete the file ${join(root, OWNER)} and repeat the command`,
    );
  }
  return undo(root);
}

/** Can itself be killed and repeated. */
function undo(root: string): boolean {
  const journal = objectAt(join(root, JOURNAL));
  const files = areChecksums(journal) ? Object.entries(journal) : [];
  try {
    for (const [file, sum] of files) {
      // The journal may have come with somebody else's repository.
      if (!Object.values(LANGUAGES).some((language) => isKitPath(language, file))) continue;
      if ((linkOnPath(root, file) ?? linkOnPath(root, `${OLD}/${file}`)) !== undefined) continue;
      const [path, old] = [join(root, file), join(root, OLD, file)];
      // A file that was edited since then stays.
      if (checksumAt(path) === sum) rmSync(path);
      if (existsSync(old) && !isTaken(path)) move(old, path);
    }
    rmSync(join(root, WORK), { recursive: true, force: true });
  } catch (error) {
    throw new UsageError(
      `cannot clean up after the update of the kit in ${root}: ${systemReason(error, 'write')}`,
      `keep ${WORK}, which may hold old files; remove the cause, and repeat the command`,
    );
  }
  return files.length > 0;
}

/** The file, or the one of its folders below `root`, that is a symbolic link. */
export function linkOnPath(root: string, file: string): string | undefined {
  if (file === '.') return undefined;
  try {
    if (lstatSync(join(root, file)).isSymbolicLink()) return file;
  } catch {
    // One of its folders can still be a link.
  }
  return linkOnPath(root, posix.dirname(file));
}

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'EPERM';
  }
}

function write(path: string, text: string, replaced = path): void {
  makeFolder(dirname(path));
  writeText(path, text, { existing: 'create', syncs: true, accessOf: statsOf(replaced) });
}

function move(from: string, to: string): void {
  makeFolder(dirname(to));
  renameSync(from, to);
}
