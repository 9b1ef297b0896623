// Removes temporary folders in vitest's main thread, while the tests go on. A test's own thread
// would spend a tenth of its time waiting for the disk.

import { rm } from 'node:fs/promises';
import { BroadcastChannel } from 'node:worker_threads';

const CHANNEL = 'folders to remove';

export function removeLater(folder: string): void {
  const channel = new BroadcastChannel(CHANNEL);
  channel.postMessage(folder);
  channel.close();
}

/** Serves `removeLater`. Returns the function that stops, and waits for the last removal. */
export function removeFolders(): () => Promise<void> {
  const channel = new BroadcastChannel(CHANNEL).unref();
  const errors: unknown[] = [];
  let last = Promise.resolve();
  channel.onmessage = (event) => {
    const folder = (event as { data: string }).data;
    last = last
      .then(() => rm(folder, { recursive: true, force: true, maxRetries: 3 }))
      .catch((error: unknown) => void errors.push(error));
  };
  return async () => {
    channel.close();
    await last;
    if (errors.length > 0) throw new AggregateError(errors, 'temporary folders are left behind');
  };
}
