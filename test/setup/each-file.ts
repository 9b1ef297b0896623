// Prepares a thread for the next test file, and tells the watchdog what it is running.

import { statSync } from 'node:fs';
import { relative } from 'node:path';
import { BroadcastChannel, threadId } from 'node:worker_threads';
import { afterAll, beforeEach, expect } from 'vitest';
import { BUDGETS } from '../../apps/system/failures/budget.ts';
import { CHANNEL, type Running } from './watchdog.ts';

// If the last file that Node examined was a named pipe, it follows no links in imports, and so loads a
// CommonJS package under two paths, one of them without exports.
statSync('.');

// Hundreds of runs for each fixed entry of a list would dominate the tests. Those of that search raise its budget.
BUDGETS.edits.runs = 0;
BUDGETS.related.runs = 0;

const channel = new BroadcastChannel(CHANNEL).unref();
const begin = (name: string | null): void =>
  channel.postMessage({ thread: threadId, name } satisfies Running);

begin(relative('.', expect.getState().testPath ?? ''));
beforeEach(({ task }) => begin(task.fullName));
afterAll(() => {
  begin(null);
  channel.close();
});
