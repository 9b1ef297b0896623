// The pool of threads: answers, crashes, hanging threads and stopping.

import { setTimeout } from 'node:timers/promises';
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { WorkerPool, threadEntryUrl } from '../../../apps/system/workers/index.ts';
import type { Order } from './answering-worker.ts';
import { long } from '../../setup/tier.ts';

// The pool checks its threads only when a test asks for it.
beforeEach(() => void vi.useFakeTimers({ toFake: ['setInterval', 'clearInterval'] }));
afterEach(() => void vi.useRealTimers());

function pool(jobs: number, patienceMs = 60_000, growthMax?: number): WorkerPool<Order, string> {
  const worker = threadEntryUrl('answering-worker', import.meta.url);
  const made = new WorkerPool<Order, string>({
    ...{ worker, jobs, patienceMs },
    ...(growthMax === undefined ? {} : { growthMax }),
  });
  onTestFinished(() => made.close());
  return made;
}

/** Makes the pool check its threads until an order is answered, independently of real time. */
async function watched<Answer>(order: Promise<Answer>): Promise<Answer> {
  let isAnswered = false;
  void order.finally(() => (isAnswered = true));
  while (!isAnswered) {
    vi.advanceTimersByTime(6_000);
    await setTimeout(2);
  }
  return order;
}

test('an order that throws or ends its thread is lost, but the others are answered', async () => {
  const threads = pool(2);
  const orders: Order[] = ['double', 'throw', 'exit', 'double', 'double'];
  const answers = await Promise.all(orders.map((order) => threads.run(order)));
  expect(answers.map(({ kind }) => kind)).toEqual(['answer', 'lost', 'lost', 'answer', 'answer']);
  expect(answers[0]).toEqual({ kind: 'answer', answer: 'doubledouble' });
  expect(answers[1]).toMatchObject({ error: { message: 'this order is too much' } });
});

test('an order that hangs is abandoned, and the next one is answered', async () => {
  const threads = pool(1);
  expect(await watched(threads.run('hang'))).toEqual({ kind: 'stuck', megabytes: null });
  expect(await threads.run('double')).toMatchObject({ kind: 'answer' });
});

long.test(
  'an order whose list grows without end is abandoned before the list is too long',
  async () => {
    const threads = pool(1, 1e9, 30 * 2 ** 20);
    expect(await watched(threads.run('grow'))).toEqual({ kind: 'stuck', megabytes: 30 });
    expect(await threads.run('double')).toMatchObject({ kind: 'answer' });
  },
);

test('an order that is still working is not abandoned, and answers when asked to stop', async () => {
  // The thread reports that it is still working before each check.
  const threads = pool(1, 100);
  const beats = new Int32Array(new SharedArrayBuffer(4));
  const waiting = threads.run({ beats });
  for (let looks = 0; looks < 50; looks += 1) {
    const before = Atomics.load(beats, 0);
    while (Atomics.load(beats, 0) === before) await setTimeout(1);
    vi.advanceTimersByTime(10);
  }
  threads.stop();
  expect(await waiting).toEqual({ kind: 'answer', answer: 'stopped' });
});
