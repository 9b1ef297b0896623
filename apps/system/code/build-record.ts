// What the last build was made from, and the lock that lets one command build at a time. Neither
// file stores a command to run.

import { closeSync, openSync, readFileSync, rmSync, utimesSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { systemReason, UsageError } from '../exit.ts';
import { makeFolder } from '../files/make-folder.ts';
import { replaceFile } from '../files/replace.ts';
import { type Checksums, statsOf } from './checksums.ts';

const FOLDER = 'whitewater-out/.build';
const HINT = 'Whitewater notes there what it has built; make that folder writable';

/** Milliseconds: the holder of the lock renews it, so one that has aged was left by a killed process. */
const LOCK_MS = { look: 50, renew: 1_000, abandoned: 10_000 };

export interface LastBuild {
  /** The sources when it began. */
  readonly files: Checksums;
  /** A checksum of its commands, sources and products. Absent unless it succeeded. */
  readonly built?: string | undefined;
}

export class BuildRecord {
  private readonly folder: string;
  private readonly file: string;

  constructor(project: string) {
    this.folder = join(project, FOLDER);
    this.file = join(this.folder, 'last.json');
  }

  /** With the time at which it ended. Undefined if there is none, or it is damaged, which only costs a build. */
  read(): (LastBuild & { readonly endedMs: number }) | undefined {
    try {
      const { files, built } = JSON.parse(readFileSync(this.file, 'utf8')) as LastBuild;
      return { files: { ...files }, built, endedMs: statsOf(this.file)?.mtimeMs ?? 0 };
    } catch {
      return undefined;
    }
  }

  write(last: LastBuild): void {
    replaceFile(this.file, JSON.stringify(last), `${FOLDER}/last.json`, HINT);
  }

  /** Does some work when no other command builds. Errors: a `UsageError` if the signal comes first. */
  async locked<Result>(
    work: () => Promise<Result>,
    signal: AbortSignal,
    onWait: () => void,
  ): Promise<Result> {
    const lock = join(this.folder, 'lock');
    for (let looks = 0; !this.take(lock); looks += 1) {
      if (looks === 0) onWait();
      await setTimeout(LOCK_MS.look);
      if (signal.aborted) throw new UsageError('the build was interrupted');
    }
    const release = (): void => rmSync(lock, { force: true });
    const renewal = setInterval(() => touch(lock), LOCK_MS.renew);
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
      const renewedMs = statsOf(lock)?.mtimeMs ?? Date.now();
      if (Math.abs(Date.now() - renewedMs) > LOCK_MS.abandoned) rmSync(lock, { force: true });
      closeSync(openSync(lock, 'wx'));
      writeFileSync(join(this.folder, '.gitignore'), '*\n');
      return true;
    } catch (error) {
      const { code, path } = error as NodeJS.ErrnoException;
      if (code === 'EEXIST' && path === lock) return false;
      const why = code === 'EEXIST' ? 'a file is in its way' : systemReason(error, 'write');
      throw new UsageError(`cannot write to ${FOLDER}: ${why}`, HINT);
    }
  }
}

/** Gives a file the current time, if that is allowed. */
export function touch(path: string): void {
  try {
    const now = new Date();
    utimesSync(path, now, now);
  } catch {
    // It is gone, or somebody else's.
  }
}
