// Tells whether code has changed, by checksums of files' contents or by their metadata ("stamps").

import { createHash } from 'node:crypto';
import { closeSync, openSync, readSync, type Stats, statSync } from 'node:fs';
import { resolve } from 'node:path';
import type { SourceFileChange } from '../common/host.ts';

/** Maps each file's path, as messages show it, to a string that changes when the file does. */
export type FileChecksums = Readonly<Record<string, string>>;

/** Two writes within this many milliseconds can get the same timestamp from a file system. */
const TIMESTAMP_RESOLUTION_MS = 2_000;

/**
 * A cache of checksums by path. One command needs them several times, and a library can have
 * thousands of files.
 */
const checksumCache = new Map<string, { readonly stamp: string; readonly checksum: string }>();

/** Checksums of the files' contents. Omits paths that are missing or are not regular files. */
export function contentChecksumsOf(files: readonly string[], folder: string): FileChecksums {
  return mapRegularFiles(files, folder, (path, stats) => {
    const [stamp, known] = [metadataStampWithCtimeOf(stats), checksumCache.get(path)];
    if (known?.stamp === stamp) return known.checksum;
    const isSettled = Date.now() - stats.ctimeMs > TIMESTAMP_RESOLUTION_MS;
    const checksum = checksumOfFile(path, stats);
    if (isSettled) checksumCache.set(path, { stamp, checksum });
    return checksum;
  });
}

/**
 * Each file's size, dates and inode as one string, by path. Unlike a checksum of the content, the
 * string also changes if the file is saved unchanged, whatever date it is given.
 */
export function metadataStampsOf(files: readonly string[], folder: string): FileChecksums {
  return mapRegularFiles(files, folder, (_path, stats) => metadataStampWithCtimeOf(stats));
}

/** The files that were added, changed or removed, sorted by path. */
export function fileChangesBetween(
  before: FileChecksums,
  after: FileChecksums,
): SourceFileChange[] {
  const files = [...new Set([...Object.keys(before), ...Object.keys(after)])].sort();
  return files
    .filter((file) => before[file] !== after[file])
    .map((file) => {
      if (!Object.hasOwn(before, file)) return { file, how: 'was added' };
      return { file, how: Object.hasOwn(after, file) ? 'has changed' : 'was removed' };
    });
}

/** Formats changed files as `src/raft.ts has changed (and 2 more)`. Undefined without changes. */
export function formatFileChanges(changes: readonly SourceFileChange[]): string | undefined {
  const first = changes.at(0);
  const more = changes.length > 1 ? ` (and ${changes.length - 1} more)` : '';
  return first && `${first.file} ${first.how}${more}`;
}

export function checksumOfData(data: unknown): string {
  return createHash('sha256').update(JSON.stringify(data)).digest('hex').slice(0, 16);
}

/** Like `statSync`, but returns undefined on any error. */
export function tryStat(path: string): Stats | undefined {
  try {
    return statSync(path, { throwIfNoEntry: false });
  } catch {
    return undefined;
  }
}

function mapRegularFiles(
  files: readonly string[],
  folder: string,
  describe: (path: string, stats: Stats) => string,
): FileChecksums {
  return Object.fromEntries(
    files.toSorted().flatMap((file) => {
      const path = resolve(folder, file);
      const stats = tryStat(path);
      return stats?.isFile() === true ? [[file, describe(path, stats)]] : [];
    }),
  );
}

function metadataStampOf({ size, mtimeMs, ino }: Stats): string {
  return `${size} ${mtimeMs} ${ino}`;
}

/** A file's metadata as a string, including its ctime, which no program can set back. */
function metadataStampWithCtimeOf(stats: Stats): string {
  return `${metadataStampOf(stats)} ${stats.ctimeMs}`;
}

function checksumOfFile(path: string, stats: Stats): string {
  const hash = createHash('sha256');
  const piece = Buffer.allocUnsafe(Math.min(stats.size + 1, 2 ** 20));
  let descriptor: number | undefined;
  try {
    descriptor = openSync(path, 'r');
    for (let size = readSync(descriptor, piece); size > 0; size = readSync(descriptor, piece))
      hash.update(piece.subarray(0, size));
    return hash.digest('hex').slice(0, 16);
  } catch {
    // Fall back on the file's metadata, because a program may be executable without being readable.
    return metadataStampOf(stats);
  } finally {
    if (descriptor !== undefined) closeSync(descriptor);
  }
}
