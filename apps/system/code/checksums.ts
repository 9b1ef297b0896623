// Files by their content, to tell whether code has changed.

import { createHash } from 'node:crypto';
import { closeSync, openSync, readSync, type Stats, statSync } from 'node:fs';
import { resolve } from 'node:path';

/** By the path of a file, as messages show it: a text that changes with that file. */
export type Checksums = Readonly<Record<string, string>>;

export interface Change {
  readonly file: string;
  readonly how: 'has changed' | 'was added' | 'was removed';
}

/** Two writes within so many milliseconds can get the same time from a file system. */
const CLOCK_STEP_MS = 2_000;

/** By path. A command asks several times, and a library can have thousands of files. */
const contents = new Map<string, { readonly stamp: string; readonly checksum: string }>();

/** Leaves out what is no ordinary file, or is gone. */
export function checksumsOf(files: readonly string[], folder: string): Checksums {
  return eachFile(files, folder, (path, stats) => {
    const [stamp, known] = [fullStampOf(stats), contents.get(path)];
    if (known?.stamp === stamp) return known.checksum;
    const isSettled = Date.now() - stats.ctimeMs > CLOCK_STEP_MS;
    const checksum = contentOf(path, stats);
    if (isSettled) contents.set(path, { stamp, checksum });
    return checksum;
  });
}

/** As `checksumsOf`, without reading: a file also differs if it was saved with the same content, whatever date it got. */
export function stampsOf(files: readonly string[], folder: string): Checksums {
  return eachFile(files, folder, (_path, stats) => fullStampOf(stats));
}

/** In the order of the paths. */
export function changesBetween(before: Checksums, after: Checksums): Change[] {
  const files = [...new Set([...Object.keys(before), ...Object.keys(after)])].sort();
  return files
    .filter((file) => before[file] !== after[file])
    .map((file) => {
      if (!Object.hasOwn(before, file)) return { file, how: 'was added' };
      return { file, how: Object.hasOwn(after, file) ? 'has changed' : 'was removed' };
    });
}

/** Such as `src/raft.ts has changed (and 2 more)`. Undefined without changes. */
export function changesText(changes: readonly Change[]): string | undefined {
  const first = changes.at(0);
  const more = changes.length > 1 ? ` (and ${changes.length - 1} more)` : '';
  return first && `${first.file} ${first.how}${more}`;
}

export function checksumOfData(data: unknown): string {
  return createHash('sha256').update(JSON.stringify(data)).digest('hex').slice(0, 16);
}

/** Undefined if nothing can be found there, for whatever reason. */
export function statsOf(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}

function eachFile(
  files: readonly string[],
  folder: string,
  describe: (path: string, stats: Stats) => string,
): Checksums {
  return Object.fromEntries(
    files.toSorted().flatMap((file) => {
      const path = resolve(folder, file);
      const stats = statsOf(path);
      return stats?.isFile() === true ? [[file, describe(path, stats)]] : [];
    }),
  );
}

function stampOf({ size, mtimeMs, ino }: Stats): string {
  return `${size} ${mtimeMs} ${ino}`;
}

/** No program can set the ctime of a file. */
function fullStampOf(stats: Stats): string {
  return `${stampOf(stats)} ${stats.ctimeMs}`;
}

function contentOf(path: string, stats: Stats): string {
  const hash = createHash('sha256');
  const piece = Buffer.allocUnsafe(Math.min(stats.size + 1, 2 ** 20));
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, 'r');
    for (let size = readSync(descriptor, piece); size > 0; size = readSync(descriptor, piece))
      hash.update(piece.subarray(0, size));
    return hash.digest('hex').slice(0, 16);
  } catch {
    // A program may be executable without being readable.
    return stampOf(stats);
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
