// Removes temporary folders in vitest's main thread, while the tests go on. A test's own thread
// would spend a tenth of its time waiting for the disk.

import { rmSync } from 'node:fs';
import { BroadcastChannel } from 'node:worker_threads';

const CHANNEL = 'folders to remove';

const unused: string[] = [];

export function removeLater(folder: string): void {
  unused.push(folder);
}

/** Runs after each test file, because one message for each folder would add up. */
export function handOverFolders(): void {
  if (unused.length === 0) return;
  const channel = new BroadcastChannel(CHANNEL);
  channel.postMessage(unused.splice(0));
  channel.close();
}

/** Serves `removeLater`. Returns the function that stops. */
export function removeFolders(): () => void {
  const channel = new BroadcastChannel(CHANNEL).unref();
  const errors: unknown[] = [];
  channel.onmessage = (event) => {
    for (const folder of (event as { data: string[] }).data) {
      try {
        rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
      } catch (error) {
        errors.push(error);
      }
    }
  };
  return () => {
    channel.close();
    if (errors.length > 0) throw new AggregateError(errors, 'temporary folders are left behind');
  };
}
