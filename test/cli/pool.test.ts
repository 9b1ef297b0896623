import { expect, test } from 'vitest';
import { RunPool, sourceOf } from '../../apps/cli/shared/session/pool.ts';

const turn = () => new Promise((resolve) => setImmediate(resolve));

/** A pool of two, whose order 0 lasts until it is released or stopped. */
function withSlowFirst(limits = {}, fails = -1) {
  const seen = { begun: [] as number[], taken: [] as number[], stops: 0 };
  let release = (): void => undefined;
  const slow = new Promise<void>((resolve) => (release = resolve));
  const pool = new RunPool(sourceOf([0, 1, 2, 3, 4]), {
    width: 2,
    ...limits,
    async make(order) {
      seen.begun.push(order);
      await (order === 0 ? slow : turn());
      if (order === fails) throw new Error(`${order} fails`);
      return order;
    },
    stop() {
      seen.stops += 1;
      release();
    },
  });
  return { pool, seen, release, take: (answer: number) => void seen.taken.push(answer) };
}

async function idle() {
  for (let turns = 0; turns < 20; turns++) await turn();
}

test('the other workers go on behind a slow run, and answers keep their order', async () => {
  const { pool, seen, release, take } = withSlowFirst();
  const done = pool.inOrder(take);
  await idle();
  expect(seen).toEqual({ begun: [0, 1, 2, 3, 4], taken: [], stops: 0 });
  release();
  await done;
  expect(seen.taken).toEqual([0, 1, 2, 3, 4]);
});

test('`asReady` does not wait for an earlier, slower run', async () => {
  const { pool, seen, release, take } = withSlowFirst();
  const done = pool.asReady(take);
  await idle();
  release();
  await done;
  expect(seen.taken).toEqual([1, 2, 3, 4, 0]);
});

test('only `aheadMax` answers wait, until the caller has passed some', async () => {
  const { pool, seen } = withSlowFirst({ aheadMax: 3 });
  pool.skip(() => false);
  await idle();
  expect(seen.begun).toEqual([0, 1, 2]);
  expect(pool.skip((order) => order < 1)?.order).toBe(1);
  await idle();
  expect(seen.begun).toEqual([0, 1, 2, 3]);
});

test('an error stops the workers, and nothing is begun or taken after it', async () => {
  const { pool, seen, take } = withSlowFirst({}, 1);
  await expect(pool.inOrder(take)).rejects.toThrow('1 fails');
  await idle();
  expect(seen).toEqual({ begun: [0, 1], taken: [], stops: 1 });
});
