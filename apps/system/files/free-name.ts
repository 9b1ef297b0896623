// Chooses a name for a file that the user has not named.

import { lstatSync } from 'node:fs';
import { resolve } from 'node:path';
import { readText } from './read.ts';
import { type OutputKind, whyFileMustBeKept } from './users-work.ts';

/**
 * The first of the names `a.raft`, `a-2.raft` and so on that has no file yet, or whose file may be
 * overwritten according to `replaces`. Names are relative to `folder`. A symbolic link is never
 * overwritten.
 */
export function freeFileName(
  wanted: string,
  folder: string,
  replaces: OutputKind | ((path: string) => boolean),
): string {
  const mayReplace = (path: string): boolean =>
    typeof replaces === 'function'
      ? replaces(path)
      : whyFileMustBeKept(path, replaces, folder) === undefined;
  for (let count = 1; ; count++) {
    const name = count === 1 ? wanted : numberedFileName(wanted, count);
    const path = resolve(folder, name);
    const found = pathKindAt(path);
    if (found === 'nothing' || (found === 'file' && mayReplace(path))) return name;
  }
}

/** A predicate for `freeFileName` that allows replacing only a file that already has this text. */
export function fileHasText(text: string): (path: string) => boolean {
  return (path) => {
    const read = readText(path, path);
    return read.ok && read.text.replaceAll('\r\n', '\n') === text;
  };
}

/** The first of `a-2.raft`, `a-3.raft` and so on that is unused. */
export function unusedNumberedName(taken: string, folder: string): string {
  for (let count = 2; ; count++) {
    const name = numberedFileName(taken, count);
    if (pathKindAt(resolve(folder, name)) === 'nothing') return name;
  }
}

function numberedFileName(name: string, count: number): string {
  return name.replace(/((\.plan|\.shrunk)?\.\w+)?$/, `-${count}$&`);
}

/**
 * What is at a path. A path that cannot be examined counts as unused, and the later write will
 * report what is wrong.
 */
function pathKindAt(path: string): 'nothing' | 'file' | 'other' {
  try {
    return lstatSync(path).isFile() ? 'file' : 'other';
  } catch {
    return 'nothing';
  }
}
