// Make, Cargo and Maven decide by file dates what to rebuild. This module gives a source a new date
// if its own date could hide a change from them.

import { utimesSync } from 'node:fs';
import { resolve } from 'node:path';
import { fileChangesBetween, type FileChecksums, tryStat } from './checksums.ts';

/** The step between the dates of two touched files. Node sets file times in whole microseconds. */
const FILE_TIME_STEP_SECONDS = 2e-6;

export interface LastBuildDates {
  /**
   * The size, dates and inode of each source file when the last build began, as one string per
   * file.
   */
  readonly stamps: FileChecksums;
  /** When the last build ended. Absent if the command was killed. */
  readonly endedMs?: number | undefined;
}

/**
 * The source files that a build tool might not rebuild, because their dates do not show a change
 * since the last build. `stamps` has the current metadata of all source files.
 */
export function sourcesWithMisleadingDates(
  stamps: FileChecksums,
  last: LastBuildDates | undefined,
  folder: string,
): string[] {
  const changes = last && fileChangesBetween(last.stamps, stamps);
  // Return all sources if the last build is unknown, since any may have changed, or if a source was
  // removed, since no file's date shows a removal.
  if (changes === undefined || changes.some(({ how }) => how === 'was removed'))
    return Object.keys(stamps);
  return changes
    .map(({ file }) => file)
    .filter((file) => {
      const { mtimeMs = 0, ctimeMs = 0 } = tryStat(resolve(folder, file)) ?? {};
      // The file was saved during the last build, or was moved or copied here with its old date.
      return mtimeMs <= (last?.endedMs ?? Infinity) || mtimeMs < ctimeMs;
    });
}

/** Whether a file was written, moved or copied here after the last build. */
export function hasChangedSinceBuild(last: LastBuildDates | undefined, path: string): boolean {
  return (tryStat(path)?.ctimeMs ?? 0) > (last?.endedMs ?? Infinity);
}

/**
 * Sets each file's date to its ctime, the time at which it was written, moved or copied here.
 * Unlike the current time, that date cannot hide a later edit of an input from which the file is
 * generated. Returns the files whose date could not be set.
 */
export function setDatesToCtime(files: readonly string[], folder: string): string[] {
  return sortedByWriteTime(files, folder).filter((file) => {
    const path = resolve(folder, file);
    return !trySetFileDate(path, (tryStat(path)?.ctimeMs ?? 0) / 1000 + FILE_TIME_STEP_SECONDS);
  });
}

/**
 * Touches files, runs `work`, and restores their dates. A file that is written meanwhile keeps its
 * new date.
 */
export async function whileFilesAreTouched<Result>(
  files: readonly string[],
  folder: string,
  work: () => Promise<Result>,
): Promise<Result> {
  const dateOf = (path: string): number => tryStat(path)?.mtimeMs ?? 0;
  const paths = sortedByWriteTime(files, folder).map((file) => resolve(folder, file));
  const before = paths.map(dateOf);
  touchFiles(paths);
  const touched = paths.map(dateOf);
  try {
    return await work();
  } finally {
    for (const [at, path] of paths.entries())
      if (dateOf(path) === touched[at]) trySetFileDate(path, before[at] / 1000);
  }
}

/**
 * Gives files the current time, keeping the order in which they were written, so that an outdated
 * generated file does not seem up to date. Returns the files whose date could not be set.
 */
export function touchFiles(files: readonly string[], folder = ''): string[] {
  const nowSeconds = Date.now() / 1000;
  return sortedByWriteTime(files, folder).filter(
    (file, at) => !trySetFileDate(resolve(folder, file), nowSeconds + at * FILE_TIME_STEP_SECONDS),
  );
}

function sortedByWriteTime(files: readonly string[], folder: string): string[] {
  return files
    .map((file) => ({ file, ctimeMs: 0, mtimeMs: 0, ...tryStat(resolve(folder, file)) }))
    .sort((one, other) => one.ctimeMs - other.ctimeMs || one.mtimeMs - other.mtimeMs)
    .map(({ file }) => file);
}

/** Returns false if the file exists but its date cannot be set. */
function trySetFileDate(path: string, seconds: number): boolean {
  try {
    utimesSync(path, seconds, seconds);
    return true;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === 'ENOENT';
  }
}
