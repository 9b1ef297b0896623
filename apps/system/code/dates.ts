// Make, Cargo and Maven go by dates. A source gets the current time if its date could hide a change from them.

import { utimesSync } from 'node:fs';
import { resolve } from 'node:path';
import { changesBetween, type Checksums, statsOf } from './checksums.ts';

/** Node sets times in whole microseconds. */
const STEP_SECONDS = 2e-6;

export interface Built {
  /** The sources when the last build began. */
  readonly stamps: Checksums;
  /** Absent if the command was killed. */
  readonly endedMs?: number | undefined;
}

/** `stamps`: the sources now. */
export function misdated(stamps: Checksums, last: Built | undefined, folder: string): string[] {
  const changes = last && changesBetween(last.stamps, stamps);
  // Without a record, any source may have changed. A removed source has no date to show it.
  if (changes === undefined || changes.some(({ how }) => how === 'was removed'))
    return Object.keys(stamps);
  return changes
    .map(({ file }) => file)
    .filter((file) => {
      const { mtimeMs = 0, ctimeMs = 0 } = statsOf(resolve(folder, file)) ?? {};
      // It was saved during the last build, or was moved or copied here with its old date.
      return mtimeMs <= (last?.endedMs ?? Infinity) || mtimeMs < ctimeMs;
    });
}

/**
 * Gives files the current time. They stay in the order in which they were written, so that one that is
 * generated from another does not seem up to date. Returns those that may not be touched.
 */
export function touch(files: readonly string[], folder = ''): string[] {
  const ordered = files
    .map((file) => ({ file, ctimeMs: 0, mtimeMs: 0, ...statsOf(resolve(folder, file)) }))
    .sort((one, other) => one.ctimeMs - other.ctimeMs || one.mtimeMs - other.mtimeMs)
    .map(({ file }) => file);
  const nowSeconds = Date.now() / 1000;
  return ordered.filter((file, at) => {
    try {
      utimesSync(resolve(folder, file), nowSeconds, nowSeconds + at * STEP_SECONDS);
      return false;
    } catch (error) {
      return (error as NodeJS.ErrnoException).code !== 'ENOENT';
    }
  });
}
