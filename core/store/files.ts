/** Called once, now or later. It gets an error if the operation has failed. */
export type Done = (error?: unknown) => void;

/**
 * What a store needs of a file system. A method without `done` throws if it fails.
 *
 * A change can be read at once, but a power cut may undo any part of it until it is synced. Only an
 * overwrite within the first 512 bytes of a file must happen whole or not at all, as a sector's does.
 */
export interface Files {
  /** Null if there is no such file. */
  read(path: string): Uint8Array | null;
  /** Does nothing if the folder exists. Its parent does. */
  makeFolder(path: string): void;
  /** Makes an empty file, in place of any with this name. */
  create(path: string): void;
  /** Writes into a file that exists. The caller never changes `bytes` afterwards. */
  write(path: string, offset: number, bytes: Uint8Array): void;
  /** Replaces `to` atomically. Both are in one folder. */
  rename(from: string, to: string, done: Done): void;
  /**
   * Makes the content of a file durable. After a failure, what was written may stay readable, and yet
   * never reach the disk, even if a later sync succeeds. Linux does that.
   */
  sync(path: string, done: Done): void;
  /** Makes the names in a folder durable. */
  syncFolder(path: string, done: Done): void;
}
