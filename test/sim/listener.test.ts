// A listener observes a world without changing it.

import { expect, expectTypeOf, test } from 'vitest';
import type { Listener } from '../../sim/index.ts';
import { commandAsk, faults, submit, World } from '../../sim/index.ts';

/** Counts packets and applied entries. */
class Counter implements Listener {
  sentSoFar = 0;
  gone = 0;
  entries = 0;

  sent(): void {
    this.sentSoFar += 1;
  }

  delivered(): void {
    this.gone += 1;
  }

  lost(): void {
    this.gone += 1;
  }

  applied(): void {
    this.entries += 1;
  }

  copy(): Counter {
    return Object.assign(new Counter(), this);
  }
}

function run(world: World, ticks: number): void {
  for (let tick = 0; tick < ticks; tick++) {
    if (tick === 30) submit(world, 1, { ask: commandAsk(FOO), to: null, redirects: true });
    if (tick === 40) faults.crash(world, 2);
    world.tick();
  }
}

const FOO = { kind: 'value', value: 'foo' } as const;

test('a listener receives every event once, and does not change the run', () => {
  const [watched, plain] = [1, 2].map(() => new World({ nodes: 3, seed: '1' }));
  const counter = new Counter();
  watched.listen(counter);
  run(watched, 60);
  run(plain, 60);
  expect(counter.sentSoFar).toBe(counter.gone + watched.network.wheel.count);
  const applied = watched.nodes.slice(0, 2).map(({ machine }) => machine.lastApplied);
  expect(counter.entries).toBeGreaterThan(applied[0] + applied[1]);
  expect(String(watched.hash)).toBe(String(plain.hash));
});

test('a copy of the world has a copy of its listener', () => {
  const world = new World({ nodes: 3, seed: '1' });
  const counter = new Counter();
  world.listen(counter);
  run(world, 20);
  const before = counter.sentSoFar;
  const copy = world.copy();
  run(copy, 20);
  expect(counter.sentSoFar).toBe(before);
  expect(copy.on.sent.filter((each) => each instanceof Counter)).toMatchObject([
    { sentSoFar: expect.any(Number) as number },
  ]);
  run(world, 20);
  expect(copy.on.sent).toContainEqual(counter);
  expect(String(copy.hash)).toBe(String(world.hash));
});

test('by default, a world takes the fast path, and its optional events have no listeners', () => {
  const { on, isFast } = new World({ nodes: 3, seed: '1' });
  expect(isFast).toBe(true);
  const heard = [on.diverted, on.called, on.writing, on.held];
  expect(heard.flat()).toEqual([]);
});

test('the compiler refuses a listener that asks for the whole world in `copy`', () => {
  interface Steering {
    copy(world: World): null;
  }
  expectTypeOf<Steering>().not.toExtend<Parameters<World['listen']>[0]>();
  expectTypeOf<Counter>().toExtend<Parameters<World['listen']>[0]>();
});
