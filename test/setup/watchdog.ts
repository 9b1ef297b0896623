// Ends a run in which a test never yields, and names that test. The timeout of vitest cannot, because its
// timer is in the same thread. The threads share memory, because a message costs as much as a short test.

import { BroadcastChannel } from 'node:worker_threads';

const CHANNEL = 'running tests';
/** The memory has the time at which the thread began something, or 0, and then its name. */
const TIME_BYTES = 8;
const NAME_BYTES = 1_000;
const POLL_MS = 1_000;

/** Returns the function by which a thread says what it begins: a file, a test, or nothing more. */
export function joinWatch(channelName = CHANNEL): (name: string | null) => void {
  const memory = Buffer.from(new SharedArrayBuffer(TIME_BYTES + NAME_BYTES));
  const channel = new BroadcastChannel(channelName);
  channel.postMessage(memory.buffer);
  channel.close();
  return (name) => {
    memory.fill(0, TIME_BYTES).write(name ?? '', TIME_BYTES);
    Atomics.store(timeIn(memory.buffer), 0, name === null ? 0n : process.hrtime.bigint());
  };
}

/** Calls `onStuck` when a thread has begun nothing else for so long. Returns the function that ends the watch. */
export function watchThreads(
  limitMs: number,
  onStuck: (name: string) => void,
  channelName = CHANNEL,
): () => void {
  const memories: SharedArrayBuffer[] = [];
  const channel = new BroadcastChannel(channelName).unref();
  channel.onmessage = (event) => memories.push((event as { data: SharedArrayBuffer }).data);
  const poll = (): void => {
    for (const memory of memories) {
      const began = Atomics.load(timeIn(memory), 0);
      if (began !== 0n && process.hrtime.bigint() - began >= limitMs * 1e6)
        onStuck(Buffer.from(memory, TIME_BYTES).toString().replaceAll('\0', ''));
    }
  };
  const timer = setInterval(poll, Math.min(limitMs, POLL_MS)).unref();
  return () => {
    channel.close();
    clearInterval(timer);
  };
}

function timeIn(memory: SharedArrayBuffer): BigInt64Array {
  return new BigInt64Array(memory, 0, 1);
}
