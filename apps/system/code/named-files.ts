// The files that the command of an adapter names. Without `sources`, nothing else is known of its code.

import { delimiter, resolve } from 'node:path';
import { wordsOf } from '../adapter/command.ts';
import { shownPath } from '../files/port.ts';
import { statsOf } from './checksums.ts';

const SCRIPT = /\.([cm]?[jt]s|jar|py|sh)$/;

/** Those that exist, also in `--flag=FILE` and in a class path. A program on the PATH counts if there is no other. */
export function namedFiles(adapter: string, folder: string): string[] {
  const words = wordsOf(adapter);
  const parts = words.flatMap((word) => [word, ...word.replace(/^-[^=]*=/, '').split(delimiter)]);
  const named = filesAmong(parts, folder);
  return named.length > 0 ? named : filesAmong(programOnPath(words[0], folder), folder);
}

/** Its absolute path, or nothing. */
export function programOnPath(name: string, folder = process.cwd()): string[] {
  const places = (process.env.PATH ?? '').split(delimiter);
  const programs = places.map((place) => resolve(folder, place, name));
  return filesAmong(programs, folder)
    .slice(0, 1)
    .map((file) => resolve(folder, file));
}

/** The words that name a program or a script in a folder, whether that exists or not. */
export function programsIn(adapter: string): string[] {
  return wordsOf(adapter).filter(
    (word, at) => (at === 0 && /[\\/]/.test(word)) || (SCRIPT.test(word) && !word.startsWith('-')),
  );
}

/** Windows adds the ending of a program. */
export function filesAmong(words: readonly string[], folder: string): string[] {
  const endings = process.platform === 'win32' ? ['', '.exe', '.cmd'] : [''];
  const paths = words.flatMap((word) => endings.map((ending) => resolve(folder, word + ending)));
  const files = [...new Set(paths)].filter((path) => statsOf(path)?.isFile() === true);
  return files.map((path) => shownPath(path, folder));
}
