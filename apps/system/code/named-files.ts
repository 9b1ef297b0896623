// Finds the files that an adapter's command names. If the project file lists no `sources`, these
// files are the only known code of the adapter.

import { delimiter, resolve } from 'node:path';
import { splitCommandIntoWords } from '../adapter/command.ts';
import { displayPathOf } from '../files/port.ts';
import { tryStat } from './checksums.ts';

const SCRIPT_EXTENSION_PATTERN = /\.([cm]?[jt]s|jar|py|sh)$/;

/**
 * The existing files that the command names, also in `--flag=FILE` and in a class path. If there
 * are none, returns the command's program from the PATH.
 */
export function filesNamedInCommand(adapter: string, folder: string): string[] {
  const words = splitCommandIntoWords(adapter);
  const parts = words.flatMap((word) => [word, ...word.replace(/^-[^=]*=/, '').split(delimiter)]);
  const named = existingFilesAmong(parts, folder);
  return named.length > 0 ? named : existingFilesAmong(programOnPath(words[0], folder), folder);
}

/** A program's absolute path as a list of one, or an empty list if it is not on the PATH. */
export function programOnPath(name: string, folder = process.cwd()): string[] {
  const places = (process.env.PATH ?? '').split(delimiter);
  const programs = places.map((place) => resolve(folder, place, name));
  return existingFilesAmong(programs, folder)
    .slice(0, 1)
    .map((file) => resolve(folder, file));
}

/** The words of a command that are the path of a program or a script, whether or not it exists. */
export function programPathsInCommand(adapter: string): string[] {
  return splitCommandIntoWords(adapter).filter(
    (word, at) =>
      (at === 0 && /[\\/]/.test(word)) ||
      (SCRIPT_EXTENSION_PATTERN.test(word) && !word.startsWith('-')),
  );
}

/** The words that name existing files. On Windows, a program's extension may be left out. */
export function existingFilesAmong(words: readonly string[], folder: string): string[] {
  const endings = process.platform === 'win32' ? ['', '.exe', '.cmd'] : [''];
  const paths = words.flatMap((word) => endings.map((ending) => resolve(folder, word + ending)));
  const files = [...new Set(paths)].filter((path) => tryStat(path)?.isFile() === true);
  return files.map((path) => displayPathOf(path, folder));
}
