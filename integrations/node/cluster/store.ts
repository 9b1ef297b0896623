// The store of core/store in real files, for one process at a time.

import { existsSync } from 'node:fs';
import { resolve } from 'node:path';
import {
  type FileStore,
  inspect,
  openStore,
  pathsOf,
  type StoreSettings,
} from '../../../core/store/index.ts';
import { checkFolder, checkId } from './directory.ts';
import { codeOf, keepOutOfGit, makeDurableFolder, NodeFiles } from './files.ts';
import { lockFolder } from './lock.ts';

/** A store for a `Host`, which has locked its files. */
export interface OpenFileStore extends FileStore {
  /** Waits for a write in progress, and unlocks the files. */
  close(): Promise<void>;
}

/**
 * Locks and checks the files of a node, and makes them durable. Creates the folder of a new node.
 * Errors: rejects if the node must not start with them, or another process has them.
 */
export async function openFileStore(given: StoreSettings): Promise<OpenFileStore> {
  if (process.platform === 'win32')
    throw new Error('the file store needs Linux or macOS. On Windows, run the node in WSL');
  checkId(given.id);
  checkFolder(given.folder);
  const settings = { ...given, folder: resolve(given.folder) };
  const files = new NodeFiles();
  const { logFolder } = pathsOf(settings.folder, settings.id);
  // A mistyped folder is refused before the lock creates it.
  if (!existsSync(logFolder)) inspect(files, settings);
  makeDurableFolder(settings.folder);
  files.makeFolder(logFolder);
  const lock = await lockFolder(logFolder);
  files.checkOwnership = () => {
    if (lock.isHeld()) return;
    throw new Error(
      `${logFolder} or its lock was deleted, moved or replaced while n${settings.id} ran, so it stops without another write. Stop a node before you touch its folder`,
    );
  };
  const release = (): void => {
    files.close();
    lock.unlock();
  };
  const opened = await new Promise<{ store: FileStore } | { error: unknown }>((done) =>
    openStore(files, settings, done),
  );
  if ('store' in opened) {
    keepOutOfGit(settings.folder);
    return closable(opened.store, release);
  }
  files.dropDrafts();
  release();
  if (!['ENOSPC', 'EDQUOT'].includes(codeOf(opened.error))) throw opened.error;
  throw new Error(
    `the disk of ${logFolder} is full, and a start needs room for a second copy of state.log. The data is unchanged. Free some space, and start n${settings.id} again`,
    { cause: opened.error },
  );
}

function closable(store: FileStore, release: () => void): OpenFileStore {
  let written = Promise.resolve();
  let closed: Promise<void> | undefined;
  const closedError = (): Error => new Error('the store is closed; open it again');
  return {
    repairs: store.repairs,
    read() {
      if (closed !== undefined) throw closedError();
      return store.read();
    },
    write(record, done) {
      if (closed !== undefined) return done(closedError());
      const { promise, resolve: settle } = Promise.withResolvers<void>();
      written = promise;
      const write = (): void =>
        store.write(record, (error) => {
          settle();
          done(error);
        });
      // The host has just spent time on its snapshot, so let its messages go first.
      if (record.kind === 'checkpoint') setImmediate(write);
      else write();
    },
    close: () => (closed ??= written.then(release)),
  };
}
