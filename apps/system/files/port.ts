// Which files `use` can reach: only those below the folder of the run, after symbolic links are followed.

import { realpathSync } from 'node:fs';
import { dirname, isAbsolute, relative, resolve, sep } from 'node:path';
import type { FilePort } from '../../../dsl/index.ts';
import { readText } from './read.ts';

/** Reads files for `use`, and remembers what happened. */
export interface GuardedPort extends FilePort {
  /** Absolute paths of all files that were asked for, existing or not. */
  readonly asked: ReadonlySet<string>;
  /** Sentences about files that exist but may not or cannot be used. */
  readonly refusals: readonly string[];
}

/** The folder of a run: the current one if the file is in it, otherwise the file's own. */
export function runFolder({ path }: { readonly path: string }, folder: string): string {
  return isInside(folder, path) ? folder : dirname(path);
}

/** The port for one file. Relative paths are resolved from the current folder. */
export function portFor(file: { readonly path: string }, folder: string): GuardedPort {
  const root = runFolder(file, folder);
  const asked = new Set<string>();
  const refusals: string[] = [];
  return {
    asked,
    refusals,
    read(path) {
      const target = resolve(folder, path);
      asked.add(target);
      const real = realPath(target);
      // The diagnostic of the `use` line says that there is no such file.
      if (real === undefined) return undefined;
      if (!isInside(realPath(root) ?? root, real)) {
        refusals.push(`${path} is outside the folder of the run, ${root}, so it is not read`);
        return undefined;
      }
      const read = readText(real, path);
      if (read.ok) return read.text;
      refusals.push(read.problem);
      return undefined;
    },
  };
}

/** A path as reports write it: relative to the folder if it is in it, with `/` between its parts. */
export function shownPath(path: string, folder: string): string {
  return withSlashes(isInside(folder, path) ? relative(folder, path) : path);
}

/** A path of this system as the language needs it, which finds the folder of a file by its slashes. */
export function withSlashes(path: string, separator = sep): string {
  return path.replaceAll(separator, '/');
}

function realPath(path: string): string | undefined {
  try {
    return realpathSync(path);
  } catch {
    return undefined;
  }
}

function isInside(folder: string, path: string): boolean {
  const inside = relative(folder, path);
  return inside !== '' && !/^\.\.([\\/]|$)/.test(inside) && !isAbsolute(inside);
}
