// Finds the files that an adapter's command names. If the project file lists no `sources`, these
// files are the only known code of the adapter.

import { delimiter, resolve } from 'node:path';
import { wordsOf } from '../adapter/command.ts';
import { shownPath } from '../files/port.ts';
import { statsOf } from './checksums.ts';

const SCRIPT = /\.([cm]?[jt]s|jar|py|sh)$/;

/**
 * The existing files that the command names, also in `--flag=FILE` and in a class path. If there
 * are none, returns the command's program from the PATH.
 */
export function namedFiles(adapter: string, folder: string): string[] {
  const words = wordsOf(adapter);
  const parts = words.flatMap((word) => [word, ...word.replace(/^-[^=]*=/, '').split(delimiter)]);
  const named = filesAmong(parts, folder);
  return named.length > 0 ? named : filesAmong(programOnPath(words[0], folder), folder);
}

/** A program's absolute path as a list of one, or an empty list if it is not on the PATH. */
export function programOnPath(name: string, folder = process.cwd()): string[] {
  const places = (process.env.PATH ?? '').split(delimiter);
  const programs = places.map((place) => resolve(folder, place, name));
  return filesAmong(programs, folder)
    .slice(0, 1)
    .map((file) => resolve(folder, file));
}

/** The words of a command that are the path of a program or a script, whether or not it exists. */
export function programsIn(adapter: string): string[] {
  return wordsOf(adapter).filter(
    (word, at) => (at === 0 && /[\\/]/.test(word)) || (SCRIPT.test(word) && !word.startsWith('-')),
  );
}

/** The words that name existing files. On Windows, a program's extension may be left out. */
export function filesAmong(words: readonly string[], folder: string): string[] {
  const endings = process.platform === 'win32' ? ['', '.exe', '.cmd'] : [''];
  const paths = words.flatMap((word) => endings.map((ending) => resolve(folder, word + ending)));
  const files = [...new Set(paths)].filter((path) => statsOf(path)?.isFile() === true);
  return files.map((path) => shownPath(path, folder));
}
