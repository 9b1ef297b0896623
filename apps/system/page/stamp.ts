// Checks whether a build of the browser viewer still matches its sources.

import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

/**
 * JSON with the modification time of each path below `root`. Files in node_modules are left out,
 * because the lock files cover them.
 */
export function modificationTimesJson(root: string, paths: readonly string[]): string {
  const own = [...new Set(paths)].filter((path) => !path.includes('node_modules/'));
  const changed = (path: string): number =>
    statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return JSON.stringify(Object.fromEntries(own.map((path) => [path, changed(path)])));
}

/**
 * Whether the paths in `file`, which holds a result of `modificationTimesJson`, still have the same
 * modification times. False if `file` is missing or damaged.
 */
export function areModificationTimesUnchanged(root: string, file: string): boolean {
  try {
    const stamp = readFileSync(join(root, file), 'utf8');
    return stamp === modificationTimesJson(root, Object.keys(JSON.parse(stamp) as object));
  } catch {
    return false;
  }
}
