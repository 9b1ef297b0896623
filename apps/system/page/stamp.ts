// Whether a build of the page still matches its sources.

import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

/** The paths below `root` with the times of their last change. The lock files stand for the packages. */
export function stampOf(root: string, paths: readonly string[]): string {
  const own = [...new Set(paths)].filter((path) => !path.includes('node_modules/'));
  const changed = (path: string): number =>
    statSync(join(root, path), { throwIfNoEntry: false })?.mtimeMs ?? 0;
  return JSON.stringify(Object.fromEntries(own.map((path) => [path, changed(path)])));
}

/** Whether nothing has changed since `file` was written from `stampOf`. False if it is missing or damaged. */
export function isCurrent(root: string, file: string): boolean {
  try {
    const stamp = readFileSync(join(root, file), 'utf8');
    return stamp === stampOf(root, Object.keys(JSON.parse(stamp) as object));
  } catch {
    return false;
  }
}
