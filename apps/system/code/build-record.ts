// Two files: the record of which sources the last build used, and the lock that lets one command
// build at a time. Neither file stores a command to run.

import { readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { describeSystemError, UsageError } from '../common/exit.ts';
import { makeFolder } from '../files/make-folder.ts';
import { replaceFile } from '../files/replace.ts';
import { writeText } from '../files/write.ts';
import { checksumOfData, tryStat } from './checksums.ts';
import { type LastBuildDates, touchFiles } from './dates.ts';
import type { OrphanedBuildOutput } from './leftovers.ts';

const BUILD_RECORD_FOLDER = 'whitewater-out/.build';
const UNWRITABLE_FOLDER_HINT =
  'Whitewater notes there what it has built; make that folder writable';

/**
 * In milliseconds: how often a waiting command tries the build lock, how often the holder renews
 * it, and the age at which a lock counts as left behind by a killed process.
 */
const BUILD_LOCK_TIMING_MS = { look: 50, renew: 1_000, abandoned: 10_000 };

export interface LastBuildInfo extends LastBuildDates {
  readonly beganMs: number;
  /**
   * A checksum of the build command. Absent if the build failed or its sources changed meanwhile.
   */
  readonly succeeded?: string | undefined;
  /** Sources that the build itself rewrites with the same content. */
  readonly generated: readonly string[];
  /** Sources that were removed, but whose compiled files may still exist. */
  readonly removed: readonly string[];
  readonly leftovers: readonly OrphanedBuildOutput[];
  /**
   * The files that the build tool has read, and checksums of the build's inputs and outputs. They
   * are recorded only for tsc and Maven, whose builds are skipped if nothing has changed.
   */
  readonly listed: readonly string[];
  readonly inputs?: string | undefined;
  readonly outputs?: string | undefined;
}

export class BuildRecordStore {
  readonly lock: string;
  private readonly folder: string;
  private readonly file: string;

  constructor(project: string) {
    this.folder = join(project, BUILD_RECORD_FOLDER);
    this.file = join(this.folder, 'record.json');
    this.lock = join(this.folder, 'lock');
  }

  /**
   * Reads the record of the last build. Undefined if it is missing or damaged, which only costs a
   * full build.
   */
  read(): LastBuildInfo | undefined {
    try {
      const [checksum, last] = JSON.parse(readFileSync(this.file, 'utf8')) as [
        string,
        LastBuildInfo,
      ];
      return checksum === checksumOfData(last) ? last : undefined;
    } catch {
      return undefined;
    }
  }

  /** Writes the record, and returns the time of the write by the file system's clock. */
  write(last: LastBuildInfo): number {
    const text = JSON.stringify([checksumOfData(last), last]);
    replaceFile(this.file, text, `${BUILD_RECORD_FOLDER}/record.json`, UNWRITABLE_FOLDER_HINT);
    return tryStat(this.file)?.ctimeMs ?? Date.now();
  }

  /**
   * Runs `work` while holding the build lock. Errors: a `UsageError` if `signal` aborts the wait
   * for the lock.
   */
  async locked<Result>(
    work: () => Promise<Result>,
    signal: AbortSignal,
    onWait: () => void,
  ): Promise<Result> {
    const { lock } = this;
    for (let looks = 0; !this.take(lock); looks += 1) {
      if (looks === 0) onWait();
      await setTimeout(BUILD_LOCK_TIMING_MS.look);
      if (signal.aborted) throw new UsageError('the build was interrupted');
    }
    const release = (): void => rmSync(lock, { force: true });
    const renewal = setInterval(() => touchFiles([lock]), BUILD_LOCK_TIMING_MS.renew);
    process.once('exit', release);
    try {
      return await work();
    } finally {
      process.off('exit', release);
      clearInterval(renewal);
      release();
    }
  }

  private take(lock: string): boolean {
    try {
      makeFolder(this.folder);
      const renewedMs = tryStat(lock)?.mtimeMs ?? Date.now();
      if (Math.abs(Date.now() - renewedMs) > BUILD_LOCK_TIMING_MS.abandoned)
        rmSync(lock, { force: true });
      writeText(lock, '', { existing: 'create' });
      writeText(join(this.folder, '.gitignore'), '*\n', { existing: 'replace' });
      return true;
    } catch (error) {
      const { code, path } = error as NodeJS.ErrnoException;
      if (code === 'EEXIST' && path === lock) return false;
      const why = code === 'EEXIST' ? 'a file is in its way' : describeSystemError(error, 'write');
      throw new UsageError(
        `cannot write to ${BUILD_RECORD_FOLDER}: ${why}`,
        UNWRITABLE_FOLDER_HINT,
      );
    }
  }
}
