// Ends a build and removes its lock if the command that started the build dies without a chance to
// do so: by SIGKILL, or as a worker of vitest. Standard input brings the build's process group, and
// closes when the command dies. A command that outlives its build kills this process.

import { readFileSync, rmSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';

const LOOK_MS = 50;

const [graceMs, lock] = process.argv.slice(2);
const group = Number(readFileSync(0, 'utf8'));

// A build tool deletes a file that it has half written, if it gets the chance.
signal('SIGTERM');
for (let waited = 0; waited < Number(graceMs) && signal(0); waited += LOOK_MS)
  await setTimeout(LOOK_MS);
signal('SIGKILL');
rmSync(lock, { force: true });

/** Whether a process was left to get it. @param {string | number} name */
function signal(name) {
  try {
    return group !== 0 && process.kill(group, name);
  } catch {
    return false;
  }
}
