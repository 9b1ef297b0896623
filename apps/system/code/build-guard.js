// Ends a build and removes its lock if the command that started the build dies without a chance to
// do so: by SIGKILL, or as a worker of vitest. The command writes the build's process group to
// standard input, which closes when the command dies. A command that outlives its build kills this
// process.

import { readFileSync, rmSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';

const POLL_MS = 50;

const [graceMs, lock] = process.argv.slice(2);
const group = Number(readFileSync(0, 'utf8'));

// SIGTERM comes first, so that the build tool can delete a half-written file.
signal('SIGTERM');
for (let waited = 0; waited < Number(graceMs) && signal(0); waited += POLL_MS)
  await setTimeout(POLL_MS);
signal('SIGKILL');
rmSync(lock, { force: true });

/**
 * Signals the build, and returns whether any of its processes was left.
 *
 * @param {string | number} name
 */
function signal(name) {
  try {
    return group !== 0 && process.kill(group, name);
  } catch {
    return false;
  }
}
