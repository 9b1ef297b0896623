// Ends a run in which a test never yields, and names that test. The timeout of vitest cannot, because its
// timer is in the same thread.

import { BroadcastChannel } from 'node:worker_threads';

export const CHANNEL = 'running tests';

/** What a thread begins: a file, a test, or nothing more. */
export interface Running {
  readonly thread: number;
  readonly name: string | null;
}

/** Calls `onStuck` when a thread has begun nothing else for so long. Returns the function that ends the watch. */
export function watchThreads(
  limitMs: number,
  onStuck: (name: string) => void,
  channelName = CHANNEL,
): () => void {
  const timers = new Map<number, NodeJS.Timeout>();
  const channel = new BroadcastChannel(channelName).unref();
  channel.onmessage = (event) => {
    const { thread, name } = (event as { data: Running }).data;
    clearTimeout(timers.get(thread));
    if (name !== null) timers.set(thread, setTimeout(onStuck, limitMs, name).unref());
  };
  return () => {
    channel.close();
    timers.forEach((timer) => clearTimeout(timer));
  };
}
