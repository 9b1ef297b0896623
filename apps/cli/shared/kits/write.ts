// Writes the files of a new project, without overwriting any existing file.

import { lstatSync, readFileSync, rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { describeSystemError, UsageError } from '../../../system/common/exit.ts';
import { makeFolder } from '../../../system/files/make-folder.ts';
import { readText } from '../../../system/files/read.ts';
import { writeText } from '../../../system/files/write.ts';

/**
 * Writes all files or none. A file that already exists with the same text is left alone. Throws a
 * `UsageError` with `hint` if a file exists with another text, or cannot be written.
 */
export function writeProject(
  folder: { readonly path: string; readonly shown: string },
  files: ReadonlyMap<string, string>,
  hint: string,
): void {
  const written: string[] = [];
  try {
    const present = [...files.keys()].filter((name) =>
      lstatSync(join(folder.path, name), { throwIfNoEntry: false }),
    );
    const inTheWay = present.filter(
      (name) => readIfRegularFile(join(folder.path, name)) !== files.get(name),
    );
    if (inTheWay.length > 0) {
      const more = inTheWay.length > 5 ? ` and ${inTheWay.length - 5} more` : '';
      const names = inTheWay.slice(0, 5).join(', ') + more;
      throw new UsageError(`${folder.shown} already has ${names}, so nothing was written`, hint);
    }
    for (const [name, text] of files) {
      if (present.includes(name)) continue;
      const path = join(folder.path, name);
      makeFolder(dirname(path));
      writeText(path, text, { existing: 'create' });
      written.push(path);
    }
  } catch (error) {
    for (const path of written) rmSync(path);
    if (error instanceof UsageError) throw error;
    throw new UsageError(
      `cannot write to ${folder.shown}: ${describeSystemError(error, 'write')}`,
      hint,
    );
  }
}

/** The text of a file, or undefined if it cannot be read. */
export function readTextIfPossible(path: string): string | undefined {
  const read = readText(path, path);
  return read.ok ? read.text : undefined;
}

/**
 * Whether something blocks creating `path`. That includes a dangling link, and a file in the place
 * of a parent folder.
 */
export function isPathTaken(path: string): boolean {
  try {
    lstatSync(path);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOTDIR';
  }
}

/** Whether a file is there with this text. Never throws. */
export function fileHasExactText(path: string, text: string): boolean {
  try {
    return readIfRegularFile(path) === text;
  } catch {
    return false;
  }
}

function readIfRegularFile(path: string): string | undefined {
  return lstatSync(path).isFile() ? readFileSync(path, 'utf8') : undefined;
}
