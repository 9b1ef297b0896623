// Node's files for core/store. Only their owner can read them.

import {
  chmodSync,
  closeSync,
  existsSync,
  fdatasync,
  fsync,
  fsyncSync,
  mkdirSync,
  openSync,
  readFileSync,
  rename,
  rmSync,
  writeSync,
} from 'node:fs';
import { dirname } from 'node:path';
import type { Done, Files } from '../../../core/store/index.ts';

export const PRIVATE_FILE = 0o600;
const PRIVATE_FOLDER = 0o700;

/** Only syncs and renames wait for the disk. The rest takes less time than a trip to Node's threads. */
export class NodeFiles implements Files {
  /** A file stays open from a write to its sync, because Linux may forget the error of a closed one. */
  private readonly unsynced = new Map<string, number>();

  read(path: string): Uint8Array | null {
    try {
      return readFileSync(path);
    } catch (error) {
      if (codeOf(error) === 'ENOENT') return null;
      throw error;
    }
  }

  makeFolder(path: string): void {
    mkdirSync(path, { recursive: true, mode: PRIVATE_FOLDER });
    chmodSync(path, PRIVATE_FOLDER);
  }

  create(path: string): void {
    rmSync(path, { force: true });
    this.unsynced.set(path, openSync(path, 'wx', PRIVATE_FILE));
  }

  write(path: string, offset: number, bytes: Uint8Array): void {
    const file = this.open(path);
    for (let at = 0; at < bytes.length;)
      at += writeSync(file, bytes, at, bytes.length - at, offset + at);
  }

  rename(from: string, to: string, done: Done): void {
    rename(from, to, done);
  }

  sync(path: string, done: Done): void {
    this.finish(path, 'r+', fdatasync, done);
  }

  syncFolder(path: string, done: Done): void {
    this.finish(path, 'r', fsync, done);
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
    const file = openSync(parent, 'r');
    try {
      fsyncSync(file);
    } finally {
      closeSync(file);
    }
  } catch (error) {
    // Such a parent belongs to someone else, who has also made the folder.
    if (!['EACCES', 'EROFS', 'EINVAL'].includes(codeOf(error))) throw error;
  }
}

export function codeOf(error: unknown): string {
  return (error as NodeJS.ErrnoException | undefined)?.code ?? '';
}
