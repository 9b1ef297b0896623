// When a thread and its adapter are kept on one core, on a machine that the test makes up.

import { expect, test } from 'vitest';

const file = new URL('../../system/adapter/same-core.js', import.meta.url).href;
const { SameCore } = (await import(file)) as {
  SameCore: new (scheduler: object) => { look(): void; release(): void };
};

/** The two talk in so many turns between two looks, and get this share of the time. */
function machine() {
  const state = { turns: 2000, share: 0.95, partner: 'b', orders: [] as string[], fails: false };
  const used = Object.fromEntries(['own', 'a', 'b'].map((id) => [id, { id, ms: 0, turns: 0 }]));
  let at = 0;
  const sameCore = new SameCore({
    observe: () =>
      structuredClone({ at, core: '3', simulator: used.own, adapter: [used.a, used.b] }),
    bind(core: string, partner: string) {
      state.orders.push(`${partner} to ${core}`);
      if (state.fails) throw new Error('there is no taskset');
    },
    free: () => state.orders.push('free'),
  });
  /** Returns what was ordered in so many looks. */
  const look = (count: number, change: Partial<typeof state> = {}): string[] => {
    Object.assign(state, change, { orders: [] });
    for (let done = 0; done < count; done++) {
      at += 250;
      for (const thread of [used.own, used[state.partner]]) {
        thread.ms += 125 * state.share;
        thread.turns += state.turns;
      }
      sameCore.look();
    }
    return state.orders;
  };
  return { look, sameCore };
}

test('the thread that answers is bound once, for as long as the two have the core', () => {
  const { look } = machine();
  expect(look(100)).toEqual(['b to 3']);
  expect(look(100, { partner: 'a' })).toEqual(['free', 'a to 3']);
});

test('threads that hardly talk are not bound', () => {
  const { look } = machine();
  expect(look(100, { turns: 20, share: 0.01 })).toEqual([]);
  expect(look(1, { turns: 2000, share: 0.95 })).toEqual(['b to 3']);
  expect(look(100, { turns: 0, share: 0 })).toEqual(['free']);
});

test('on a busy machine, they are let go at once, and attempts become rare', () => {
  const { look } = machine();
  look(10);
  expect(look(1, { share: 0.5 })).toEqual(['free']);
  look(100);
  expect(look(340).filter((order) => order !== 'free')).toHaveLength(10);
  expect(look(40, { share: 0.95 }).at(-1)).toBe('b to 3');
});

test('they are let go when the adapter ends', () => {
  const { look, sameCore } = machine();
  const orders = look(10);
  sameCore.release();
  sameCore.release();
  expect(orders).toEqual(['b to 3', 'free']);
});

test('an order that fails is undone, and not tried again', () => {
  expect(machine().look(100, { fails: true })).toEqual(['b to 3', 'free']);
});
