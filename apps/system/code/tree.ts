// Looks at a user's files, any of which may be missing.

import { readFileSync } from 'node:fs';
import { dirname, sep } from 'node:path';
import { globSync } from 'tinyglobby';
import { statsOf } from './checksums.ts';

/** Empty unless it is an ordinary file that can be read. */
export function textOf(path: string): string {
  try {
    return statsOf(path)?.isFile() === true ? readFileSync(path, 'utf8') : '';
  } catch {
    return '';
  }
}

/** The absolute paths of all files in a folder, or else the path itself. */
export function filesAt(path: string): string[] {
  if (statsOf(path)?.isDirectory() !== true) return [path];
  const ignore = ['**/.git', '**/whitewater-out'];
  return globSync('**', { cwd: path, absolute: true, dot: true, ignore });
}

/** A folder and all above it, the nearest first. */
export function foldersUp(folder: string): string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...foldersUp(dirname(folder))];
}

export function isWithin(folder: string, path: string): boolean {
  return path === folder || path.startsWith(folder.endsWith(sep) ? folder : folder + sep);
}

/** The first group that took part, of each match. */
export function capturesOf(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].flatMap((match) => match.slice(1).find(Boolean) ?? []);
}
