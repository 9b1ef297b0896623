// The world drives nodes through one object, which another implementation can replace.

import { expect, test } from 'vitest';
import { CORE, faults, type Raft, submit, World } from '../../sim/index.ts';

/** An election, a write, a crash and a restart, with a copy on the way. */
function run(raft: Raft): World {
  const world = new World({ nodes: 3, seed: '1', raft });
  for (let tick = 0; tick < 40; tick++) world.tick();
  submit(world, 1, { ask: { kind: 'command', command: 'x' }, to: null, redirects: true });
  const copy = world.copy();
  faults.crash(copy, 1);
  faults.restart(copy, 1, 5);
  for (let tick = 0; tick < 40; tick++) copy.tick();
  return copy;
}

test('a world and its copies run the implementation they were given', () => {
  const called = new Set<string>();
  const counting = new Proxy(CORE, {
    get(target, name) {
      called.add(String(name));
      return Reflect.get(target, name) as unknown;
    },
  });
  const world = run(counting);
  expect(world.raft).toBe(counting);
  expect([...called]).toEqual(
    expect.arrayContaining(['restoreNode', 'copyNode', 'step', 'tick', 'propose']),
  );
  expect(String(world.hash)).toBe(String(run(CORE).hash));
});

test('a world elects no leader if the Raft that it was given ignores ticks', () => {
  const patient: Raft = { ...CORE, tick: () => undefined };
  expect(run(patient).checker.elections).toBe(0);
  expect(run(CORE).checker.elections).toBeGreaterThan(0);
});
