import { BroadcastChannel } from 'node:worker_threads';
import { expect, onTestFinished, test } from 'vitest';
import { type Running, watchThreads } from '../setup/watchdog.ts';

test('the watchdog names the last test of a thread that has not finished', async () => {
  const channel = new BroadcastChannel('own');
  onTestFinished(() => channel.close());
  const stuck = new Promise<string>((resolve) => onTestFinished(watchThreads(0, resolve, 'own')));
  const begun: Running[] = [
    { thread: 1, name: 'finished' },
    { thread: 2, name: 'earlier' },
    { thread: 1, name: null },
    { thread: 2, name: 'endless' },
  ];
  for (const running of begun) channel.postMessage(running);
  expect(await stuck).toBe('endless');
});
