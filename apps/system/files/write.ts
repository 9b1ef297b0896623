// The one place where a command opens a file to write to it.

import {
  closeSync,
  fchmodSync,
  fchownSync,
  fsyncSync,
  lstatSync,
  openSync,
  renameSync,
  rmSync,
  type Stats,
  writeFileSync,
  writeSync,
} from 'node:fs';
import { UsageError } from '../common/exit.ts';
import { freeDraftPath } from './drafts.ts';

/**
 * What becomes of a file that is there. It keeps its mode in every case.
 * - `create`: it is an error.
 * - `replace`: `close` replaces it in one step, so even a power cut leaves the old or the new text.
 * - `truncate`, `append`: it is written in place, and may be a device or a pipe.
 *
 * The first two never follow a symbolic link. The others do, so they are only for the user's paths.
 */
type ExistingFilePolicy = 'create' | 'replace' | 'truncate' | 'append';

interface WriteOptions {
  readonly existing: ExistingFilePolicy;
  /** The path as messages write it. */
  readonly shown?: string;
  /** The mode of a new file. */
  readonly mode?: number;
  /** The stats of a file that the new file will replace later, and whose mode and owner it gets. */
  readonly accessOf?: Stats | undefined;
  /** Whether `close` waits for the disk. It always does before it replaces a file. */
  readonly syncs?: boolean;
  /** Called just before a file is replaced. If it throws, the file stays. */
  readonly beforeReplacing?: (() => void) | undefined;
}

interface WritableFile {
  write(data: string | Uint8Array): void;
  /** Writes over earlier bytes of a regular file. */
  overwrite(text: string, position: number): void;
  close(): void;
  /** Closes the file after an error, and removes it if it is new. */
  abandon(): void;
}

const OPEN_FLAGS_BY_POLICY = { create: 'wx', replace: 'wx', truncate: 'w', append: 'a' } as const;

/**
 * Opens a file for writing. Errors: the system's, or a `UsageError` if the path to replace is not a
 * regular file.
 */
export function openToWrite(path: string, options: WriteOptions): WritableFile {
  const { existing, shown = path, mode, syncs = false } = options;
  const isDraft = existing === 'replace';
  const old = isDraft ? requireRegularFile(path, shown) : options.accessOf;
  const opened = isDraft ? freeDraftPath(path) : path;
  const descriptor = openSync(
    opened,
    OPEN_FLAGS_BY_POLICY[existing],
    old === undefined ? mode : 0o600,
  );
  let isOpen = true;
  const release = (): void => {
    if (!isOpen) return;
    isOpen = false;
    closeSync(descriptor);
  };
  return {
    write: (data) => writeFileSync(descriptor, data),
    overwrite: (text, position) => void writeSync(descriptor, text, position),
    close() {
      if (old !== undefined) copyOwnerAndMode(old, descriptor);
      if (syncs || (isDraft && old !== undefined)) fsyncSync(descriptor);
      release();
      options.beforeReplacing?.();
      if (isDraft) renameSync(opened, path);
    },
    abandon() {
      release();
      if (OPEN_FLAGS_BY_POLICY[existing] === 'wx') rmSync(opened, { force: true });
    },
  };
}

/** Opens, writes and closes a file. Errors: those of `openToWrite`. */
export function writeText(path: string, text: string, options: WriteOptions): void {
  const file = openToWrite(path, options);
  try {
    file.write(text);
    file.close();
  } catch (error) {
    file.abandon();
    throw error;
  }
}

/** Returns the path's stats, if it exists. Errors: a `UsageError` if it is not a regular file. */
export function requireRegularFile(path: string, shown: string): Stats | undefined {
  const found = lstatSync(path, { throwIfNoEntry: false });
  if (found === undefined || found.isFile()) return found;
  throw new UsageError(
    `cannot write ${shown}: it is ${fileKindText(found)}, and an ordinary file would take its place`,
    'name an ordinary file, or one that is not there yet',
  );
}

function fileKindText(found: Stats): string {
  if (found.isDirectory()) return 'a folder';
  if (found.isSymbolicLink()) return 'a symbolic link';
  return found.isFIFO() ? 'a pipe' : 'a device';
}

/**
 * Copies a file's owner and mode where possible. Only root may change the owner, and some file
 * systems have no modes. Neither should make the write fail.
 */
function copyOwnerAndMode({ uid, gid, mode }: Stats, descriptor: number): void {
  const steps = [
    () => fchownSync(descriptor, -1, gid),
    () => fchownSync(descriptor, uid, -1),
    () => fchmodSync(descriptor, mode & 0o7777),
  ];
  for (const step of steps) {
    try {
      step();
    } catch {
      continue;
    }
  }
}
