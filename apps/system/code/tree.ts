// Helpers that read a user's files, any of which may be missing.

import { readFileSync } from 'node:fs';
import { dirname, sep } from 'node:path';
import { globSync } from 'tinyglobby';
import { statsOf } from './checksums.ts';

/** A file's text. Empty unless the path is a readable regular file. */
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

/** A folder and all its ancestors, the nearest first. */
export function foldersUp(folder: string): string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...foldersUp(dirname(folder))];
}

export function isWithin(folder: string, path: string): boolean {
  return path === folder || path.startsWith(folder.endsWith(sep) ? folder : folder + sep);
}

/** For each match of the pattern, its first capture group that is not empty. */
export function capturesOf(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].flatMap((match) => match.slice(1).find(Boolean) ?? []);
}
