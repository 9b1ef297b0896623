// Tells the watchdog what this thread is running.

import { relative } from 'node:path';
import { BroadcastChannel, threadId } from 'node:worker_threads';
import { afterAll, beforeEach, expect } from 'vitest';
import { CHANNEL, type Running } from './watchdog.ts';

const channel = new BroadcastChannel(CHANNEL).unref();
const begin = (name: string | null): void =>
  channel.postMessage({ thread: threadId, name } satisfies Running);

begin(relative('.', expect.getState().testPath ?? ''));
beforeEach(({ task }) => begin(task.fullName));
afterAll(() => {
  begin(null);
  channel.close();
});
