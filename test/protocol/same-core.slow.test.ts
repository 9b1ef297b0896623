// When the simulator's thread and its adapter are pinned to one CPU core.

import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';

const file = new URL('../../apps/system/adapter/same-core.js', import.meta.url).href;
const { CorePinner, linuxScheduler } = (await import(file)) as {
  linuxScheduler: (
    simulator: number,
    thread: string,
    adapter: ChildProcess,
  ) => {
    observe(): { core: string; idle: number; adapter: { id: string; turns: number }[] };
    bind(core: string, partner: string): void;
    free(): void;
  };
  CorePinner: new (scheduler: object) => { look(): void; release(): void };
};

/**
 * A fake scheduler. Between two samples, the simulator and the adapter each run `turns` times, and
 * together get `share` of the time.
 */
function machine() {
  const state = {
    turns: 2000,
    share: 0.95,
    idle: 1,
    partner: 'b',
    orders: [] as string[],
    fails: false,
  };
  const used = Object.fromEntries(['own', 'a', 'b'].map((id) => [id, { id, ms: 0, turns: 0 }]));
  let at = 0;
  let idle = 0;
  const sameCore = new CorePinner({
    observe: () =>
      structuredClone({ at, idle, core: '3', simulator: used.own, adapter: [used.a, used.b] }),
    bind(core: string, partner: string) {
      state.orders.push(`${partner} to ${core}`);
      if (state.fails) throw new Error('there is no taskset');
    },
    free: () => state.orders.push('free'),
  });
  /** Takes `count` samples, and returns the requests to pin and unpin that they caused. */
  const look = (count: number, change: Partial<typeof state> = {}): string[] => {
    Object.assign(state, change, { orders: [] });
    for (let done = 0; done < count; done++) {
      at += 250;
      idle += 250 * state.idle;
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

test('the adapter’s active thread is pinned to the simulator’s CPU core once, until another thread takes over', () => {
  const { look } = machine();
  expect(look(100)).toEqual(['b to 3']);
  expect(look(100, { partner: 'a' })).toEqual(['free', 'a to 3']);
});

test('threads that exchange few calls are not pinned to a CPU core', () => {
  const { look } = machine();
  expect(look(100, { turns: 20, share: 0.01 })).toEqual([]);
  expect(look(1, { turns: 2000, share: 0.95 })).toEqual(['b to 3']);
  expect(look(100, { turns: 0, share: 0 })).toEqual(['free']);
});

test('threads are not pinned if no CPU core is idle', () => {
  expect(machine().look(100, { idle: 0.1 })).toEqual([]);
});

test('threads are unpinned at once from a busy CPU core, and pinning is retried only rarely', () => {
  const { look } = machine();
  look(10);
  expect(look(1, { share: 0.5 })).toEqual(['free']);
  look(100);
  expect(look(180).filter((order) => order !== 'free')).toHaveLength(10);
  expect(look(40, { share: 0.95 }).at(-1)).toBe('b to 3');
});

test('threads are unpinned once when the adapter ends', () => {
  const { look, sameCore } = machine();
  const orders = look(10);
  sameCore.release();
  sameCore.release();
  expect(orders).toEqual(['b to 3', 'free']);
});

test('a failed attempt to pin threads is undone, and not retried', () => {
  expect(machine().look(100, { fails: true })).toEqual(['b to 3', 'free']);
});

const hasTaskset = process.platform === 'linux' && spawnSync('taskset', ['-V']).status === 0;

test.runIf(hasTaskset)(
  'on Linux, both processes are pinned to one CPU core, and get their affinity back afterwards',
  () => {
    const both = [spawn('sleep', ['600']), spawn('sleep', ['600'])];
    onTestFinished(() => both.forEach((each) => each.kill()));
    const cores = (): (string | undefined)[] =>
      both.map(
        ({ pid }) => /allowed_list:\s*(.*)/.exec(readFileSync(`/proc/${pid!}/status`, 'utf8'))?.[1],
      );
    const before = cores();
    const scheduler = linuxScheduler(both[0].pid!, `${both[0].pid!}`, both[1]);
    const { core, idle, adapter } = scheduler.observe();
    expect(idle).toBeGreaterThanOrEqual(0);
    expect(adapter.map(({ id }) => id)).toEqual([`${both[1].pid!}`]);
    scheduler.bind(core, adapter[0].id);
    expect(cores()).toEqual([core, core]);
    scheduler.free();
    expect(cores()).toEqual(before);
  },
);
