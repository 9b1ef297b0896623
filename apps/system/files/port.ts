// Limits the files that a scenario's `use` statement can read, after symbolic links are followed.
// The files must be below the current folder, or below the scenario's own folder if that is
// elsewhere.

import { realpathSync } from 'node:fs';
import { dirname, isAbsolute, relative, resolve, sep } from 'node:path';
import type { FilePort } from '../../../dsl/index.ts';
import { readText } from './read.ts';

/**
 * Reads the files of a scenario's `use` statements, and records which files were requested and
 * which were refused.
 */
export interface ConfinedFileReader extends FilePort {
  /** Absolute paths of all files that were asked for, existing or not. */
  readonly asked: ReadonlySet<string>;
  /** A message for each file that exists but may not or cannot be read. */
  readonly refusals: readonly string[];
}

/**
 * The folder below which a scenario's `use` statements may read: the current folder if the scenario
 * is inside it, or else the scenario's own folder.
 */
export function readableRootFor({ path }: { readonly path: string }, folder: string): string {
  return isBelowFolder(folder, path) ? folder : dirname(path);
}

/**
 * Makes the reader for the `use` statements of one scenario file. Relative paths are resolved from
 * the current folder.
 */
export function createConfinedFileReader(
  file: { readonly path: string },
  folder: string,
): ConfinedFileReader {
  const root = readableRootFor(file, folder);
  const asked = new Set<string>();
  const refusals: string[] = [];
  return {
    asked,
    refusals,
    read(path) {
      const target = resolve(folder, path);
      asked.add(target);
      const real = tryRealPath(target);
      // A missing file needs no message here, because the parser reports it at the `use` line.
      if (real === undefined) return undefined;
      if (!isBelowFolder(tryRealPath(root) ?? root, real)) {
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

/** A path as reports print it: with forward slashes, and relative to `folder` if it is inside. */
export function displayPathOf(path: string, folder: string): string {
  return withForwardSlashes(isBelowFolder(folder, path) ? relative(folder, path) : path);
}

/** Converts a path to forward slashes, which the scenario parser needs to find a file's folder. */
export function withForwardSlashes(path: string, separator = sep): string {
  return path.replaceAll(separator, '/');
}

function tryRealPath(path: string): string | undefined {
  try {
    return realpathSync(path);
  } catch {
    return undefined;
  }
}

function isBelowFolder(folder: string, path: string): boolean {
  const inside = relative(folder, path);
  return inside !== '' && !/^\.\.([\\/]|$)/.test(inside) && !isAbsolute(inside);
}
