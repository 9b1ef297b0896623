// Prepares a thread for the next test file, and tells the watchdog what it is running.

import { statSync } from 'node:fs';
import { relative } from 'node:path';
import { afterAll, beforeEach, expect } from 'vitest';
import { ADAPTER_LAUNCHER } from '../../apps/engine/load.ts';
import { RECHECK_BUDGETS } from '../../apps/bugs/failures/budget.ts';
import type { RaftFactory } from '../../sim/index.ts';
import { setCommandShell } from '../../apps/command-line/index.ts';
import { handOverFolders } from './remove-later.ts';
import { joinWatch } from './watchdog.ts';

// If the last file that Node examined was a named pipe, it follows no links in imports, and so loads a
// CommonJS package under two paths, one of them without exports.
statSync('.');

// Hundreds of runs for each fixed entry of a list would dominate the tests. Those of that search raise its budget.
RECHECK_BUDGETS.edits.runs = 0;
RECHECK_BUDGETS.related.runs = 0;

// A command may leave its adapter to the end of the process. Here, its guard would keep polling until the last test.
const real = { ...ADAPTER_LAUNCHER };
const opened: RaftFactory[] = [];
ADAPTER_LAUNCHER.open = async (...given) => {
  const adapter = await real.open(...given);
  opened.push(adapter);
  return adapter;
};

const file = relative('.', expect.getState().testPath ?? '').replaceAll('\\', '/');

// `npm run check` runs some files in the tier `slow`, and the others in `fast`.
const slowFiles = process.env.WHITEWATER_SLOW_FILES?.split(' ');
if (slowFiles) process.env.WHITEWATER_TIER = slowFiles.includes(file) ? 'slow' : 'fast';

const begin = joinWatch();
begin(file);
beforeEach(({ task }) => begin(task.fullName));
afterAll(() => {
  for (const adapter of opened.splice(0)) adapter.end();
  Object.assign(ADAPTER_LAUNCHER, real);
  // On Windows, the plugin for vitest changes the shell.
  setCommandShell('sh');
  handOverFolders();
  begin(null);
});
