// Locks a folder for one process. Node has no `flock`, and a file with a process id would outlive a
// killed process, whose id can be reused. So the lock is a Unix socket in the folder, which accepts
// connections exactly as long as its process exists.

import { randomBytes, randomInt } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, readdirSync, rmSync, symlinkSync } from 'node:fs';
import { connect, createServer } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { codeOf } from './files.ts';

const ATTEMPTS = 5;
/** The path of a socket can have only about 100 bytes, with its name. */
const FOLDER_BYTES_MAX = 75;

export interface Lock {
  /** False once the folder or the lock has been deleted, moved or replaced. */
  isHeld(): boolean;
  unlock(): void;
}

/** Takes an absolute path. Errors: rejects if it is locked. */
export async function lockFolder(folder: string): Promise<Lock> {
  const isLong = Buffer.byteLength(folder) > FOLDER_BYTES_MAX;
  const shortcut = isLong ? `/tmp/whitewater-${randomBytes(8).toString('hex')}` : folder;
  if (isLong) symlinkSync(folder, shortcut);
  try {
    for (let attempt = 0; attempt < ATTEMPTS; attempt += 1) {
      const name = `lock-${randomBytes(8).toString('hex')}`;
      const server = createServer((socket) => socket.destroy()).unref();
      // In a worker of `node:cluster`, the primary would otherwise own the socket, and close it at a reload.
      await once(server.listen({ path: join(shortcut, name), exclusive: true }), 'listening');
      const unlock = (): void => {
        rmSync(join(folder, name), { force: true });
        server.close();
      };
      // Each process listens before it looks for others, so two cannot miss each other. If both
      // withdraw, the random pause decides.
      const path = join(folder, name);
      if (await isAlone(shortcut, name)) return { isHeld: () => existsSync(path), unlock };
      unlock();
      await sleep(randomInt(50));
    }
  } finally {
    if (isLong) rmSync(shortcut);
  }
  throw new Error(`another process is using ${folder}; stop it, or choose another folder`);
}

/** Removes abandoned locks, and returns whether `own` is the only one left. */
async function isAlone(folder: string, own: string): Promise<boolean> {
  for (const name of readdirSync(folder)) {
    if (name === own || !/^lock-[0-9a-f]{16}$/.test(name)) continue;
    const socket = connect(join(folder, name));
    const isAbandoned = await once(socket, 'connect').then(
      () => false,
      (error: unknown) => ['ECONNREFUSED', 'ENOENT'].includes(codeOf(error)),
    );
    socket.destroy();
    if (!isAbandoned) return false;
    rmSync(join(folder, name), { force: true });
  }
  return existsSync(join(folder, own));
}
