// The cluster's key. Whoever has it can read, write and change the members, and nobody else can connect.

import { randomBytes, randomUUID } from 'node:crypto';
import { existsSync, linkSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { keepOutOfGit, PRIVATE_FILE } from './files.ts';

const KEY_BYTES = 32;

/** Errors: throws a `TypeError` unless it is a key. */
export function checkedKey(key: unknown): Buffer {
  if (key instanceof Uint8Array && key.length === KEY_BYTES) return Buffer.from(key);
  throw new TypeError(
    `key must be ${KEY_BYTES} random bytes in a Buffer, such as those of crypto.randomBytes(${KEY_BYTES})`,
  );
}

/** Errors: throws if the key is missing or damaged, or if other users can use it. */
export function readKey(folder: string): Buffer {
  const path = pathIn(folder);
  const stats = statSync(path, { throwIfNoEntry: false });
  if (stats === undefined) {
    throw new Error(
      `${path} is missing. Copy it from another node. For a new cluster, make one with \`(umask 077; head -c ${KEY_BYTES} /dev/urandom > ${path})\``,
    );
  }
  if (process.platform !== 'win32' && (stats.mode & 0o077) !== 0)
    throw new Error(
      `other users have access to ${path}. Type \`chmod 600 ${path}\`. If it is a mounted secret, read it yourself, and pass it as the setting \`key\``,
    );
  const key = readFileSync(path);
  if (key.length === KEY_BYTES) return key;
  throw new Error(
    `${path} has ${key.length} bytes instead of ${KEY_BYTES}. Copy it from another node, or give all nodes a new one`,
  );
}

/** Makes a key, unless the folder has one. Unlike renaming, linking fails if another node was faster. */
export function provideKey(folder: string): void {
  const path = pathIn(folder);
  if (existsSync(path)) return;
  keepOutOfGit(folder);
  const draft = `${path}.${randomUUID()}`;
  writeFileSync(draft, randomBytes(KEY_BYTES), { mode: PRIVATE_FILE, flush: true });
  try {
    linkSync(draft, path);
  } catch (error) {
    if (!existsSync(path)) throw error;
  } finally {
    rmSync(draft);
  }
}

function pathIn(folder: string): string {
  return join(folder, 'cluster.key');
}
