// Creates a folder and its missing parents, the outermost first.

import { existsSync, mkdirSync, statSync } from 'node:fs';
import { dirname } from 'node:path';

/**
 * Creates a folder and its missing parents with the given `mode`. Node's recursive `mkdir` is not
 * used, because it loops for ever below a folder like `/proc`, where creating anything fails with
 * ENOENT. Errors: the system's error for the first folder that cannot be created.
 */
export function makeFolder(path: string, mode = 0o777): void {
  if (isFolder(path)) return;
  const parent = dirname(path);
  if (parent !== path && !existsSync(parent)) makeFolder(parent, mode);
  try {
    mkdirSync(path, mode);
  } catch (error) {
    // Another process may have just created the folder, which is no error.
    if (!isFolder(path)) throw error;
  }
}

function isFolder(path: string): boolean {
  return statSync(path, { throwIfNoEntry: false })?.isDirectory() === true;
}
