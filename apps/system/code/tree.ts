// Helpers that read a user's files, any of which may be missing.

import { readFileSync } from 'node:fs';
import { dirname, sep } from 'node:path';
import { globSync } from 'tinyglobby';
import { tryStat } from './checksums.ts';

/** A file's text. Empty unless the path is a readable regular file. */
export function readTextOrEmpty(path: string): string {
  try {
    return tryStat(path)?.isFile() === true ? readFileSync(path, 'utf8') : '';
  } catch {
    return '';
  }
}

/** The absolute paths of all files in a folder, or else the path itself. */
export function allFilesUnder(path: string): string[] {
  if (tryStat(path)?.isDirectory() !== true) return [path];
  const ignore = ['**/.git', '**/whitewater-out'];
  return globSync('**', { cwd: path, absolute: true, dot: true, ignore });
}

/** A folder and all its ancestors, the nearest first. */
export function folderAndAncestors(folder: string): string[] {
  return dirname(folder) === folder ? [folder] : [folder, ...folderAndAncestors(dirname(folder))];
}

export function isWithinFolder(folder: string, path: string): boolean {
  return path === folder || path.startsWith(folder.endsWith(sep) ? folder : folder + sep);
}

/** For each match of the pattern, its first capture group that is not empty. */
export function firstCapturesOf(text: string, pattern: RegExp): string[] {
  return [...text.matchAll(pattern)].flatMap((match) => match.slice(1).find(Boolean) ?? []);
}
