// Ends a build and removes its lock if the command that started the build dies without a chance to
// do so: by SIGKILL, or as a worker of vitest. The command writes the build's process group to
// standard input, which closes when the command dies. A command that outlives its build kills this
// process.

import { readFileSync, rmSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';

const BUILD_EXIT_POLL_MS = 50;

const [graceMs, lock] = process.argv.slice(2);
const buildProcessGroup = Number(readFileSync(0, 'utf8'));

// SIGTERM comes first, so that the build tool can delete a half-written file.
signalBuild('SIGTERM');
for (let waited = 0; waited < Number(graceMs) && signalBuild(0); waited += BUILD_EXIT_POLL_MS)
  await setTimeout(BUILD_EXIT_POLL_MS);
signalBuild('SIGKILL');
rmSync(lock, { force: true });

/**
 * Signals the build, and returns whether any of its processes was left.
 *
 * @param {string | number} name
 */
function signalBuild(name) {
  try {
    return buildProcessGroup !== 0 && process.kill(buildProcessGroup, name);
  } catch {
    return false;
  }
}
