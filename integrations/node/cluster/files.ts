// Node's files for core/store. Only their owner can read them.

import {
  appendFileSync,
  chmodSync,
  closeSync,
  existsSync,
  fdatasync,
  fstatSync,
  fsync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  readSync,
  rename,
  rmSync,
  writeSync,
} from 'node:fs';
import { dirname, join } from 'node:path';
import type { Done, Files } from '../../../core/store/index.ts';

export const PRIVATE_FILE = 0o600;
const PRIVATE_FOLDER = 0o700;
const PIECE_BYTES = 2 ** 30;

/** Only syncs and renames wait for the disk. The rest takes less time than a trip to Node's threads. */
export class NodeFiles implements Files {
  /** A file stays open from a write to its sync, because Linux may forget the error of a closed one. */
  private readonly unsynced = new Map<string, number>();

  /** Throws if the files are no longer this process's. It runs before each change. */
  checkOwnership: () => void = () => undefined;

  /** In pieces, because Node reads at most 2 GiB at once. */
  read(path: string): Uint8Array | null {
    let file: number;
    try {
      file = openSync(path, 'r');
    } catch (error) {
      if (codeOf(error) === 'ENOENT') return null;
      throw error;
    }
    try {
      const bytes = new Uint8Array(fstatSync(file).size);
      let at = 0;
      for (let count = 1; count > 0 && at < bytes.length; at += count)
        count = readSync(file, bytes, at, Math.min(PIECE_BYTES, bytes.length - at), at);
      return bytes.subarray(0, at);
    } finally {
      closeSync(file);
    }
  }

  makeFolder(path: string): void {
    mkdirSync(path, { recursive: true, mode: PRIVATE_FOLDER });
    chmodSync(path, PRIVATE_FOLDER);
  }

  create(path: string): void {
    this.checkOwnership();
    rmSync(path, { force: true });
    this.unsynced.set(path, openSync(path, 'wx', PRIVATE_FILE));
  }

  write(path: string, offset: number, bytes: Uint8Array): void {
    this.checkOwnership();
    const file = this.open(path);
    for (let at = 0; at < bytes.length;)
      at += writeSync(file, bytes, at, Math.min(PIECE_BYTES, bytes.length - at), offset + at);
  }

  rename(from: string, to: string, done: Done): void {
    try {
      this.checkOwnership();
    } catch (error) {
      return done(error);
    }
    rename(from, to, done);
  }

  sync(path: string, done: Done): void {
    this.finish(path, 'r+', fdatasync, done);
  }

  syncFolder(path: string, done: Done): void {
    this.finish(path, 'r', fsync, done);
  }

  /** Deletes the files that were created, and never synced. */
  dropDrafts(): void {
    for (const path of this.unsynced.keys()) rmSync(path, { force: true });
  }

  close(): void {
    for (const file of this.unsynced.values()) closeSync(file);
    this.unsynced.clear();
  }

  /** It never creates the file, so a node whose log is deleted stops at its next write. */
  private open(path: string, flags = 'r+'): number {
    const file = this.unsynced.get(path) ?? openSync(path, flags);
    this.unsynced.set(path, file);
    return file;
  }

  private finish(
    path: string,
    flags: string,
    sync: (file: number, done: Done) => void,
    done: Done,
  ): void {
    let file: number;
    try {
      file = this.open(path, flags);
    } catch (error) {
      return done(error);
    }
    this.unsynced.delete(path);
    sync(file, (error) => {
      closeSync(file);
      done(error);
    });
  }
}

/** Creates a folder and its parents, and makes their names durable. One that exists keeps its mode. */
export function makeDurableFolder(folder: string): void {
  const parent = dirname(folder);
  if (!existsSync(parent)) makeDurableFolder(parent);
  mkdirSync(folder, { recursive: true, mode: PRIVATE_FOLDER });
  try {
    syncFolder(parent);
  } catch (error) {
    // Such a parent belongs to someone else, who has also made the folder.
    if (!['EACCES', 'EROFS', 'EINVAL'].includes(codeOf(error))) throw error;
  }
}

export function syncFolder(folder: string): void {
  const file = openSync(folder, 'r');
  try {
    fsyncSync(file);
  } finally {
    closeSync(file);
  }
}

/** Only these names, because the folder may be one with other files of the user's. */
const IGNORED = ['/cluster.key*', '/n[0-9]*/', '/n[0-9]*.port*', '/synced/'];

/** A cluster's folder often lies in a repository, and `git add .` must publish neither the key nor a log. */
export function keepOutOfGit(folder: string): void {
  const path = join(folder, '.gitignore');
  const lines = existsSync(path) ? readFileSync(path, 'utf8').split(/\r?\n/) : [];
  const missing = IGNORED.filter((line) => !lines.includes(line));
  if (missing.length > 0) appendFileSync(path, `\n${missing.join('\n')}\n`, { mode: PRIVATE_FILE });
}

export function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException | undefined)?.code ?? '';
}
