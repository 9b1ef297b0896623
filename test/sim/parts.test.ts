// The parts of a world own their state, and copy it themselves.

import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { parseFile, TestRun } from '../../dsl/index.ts';
import { faults, type Packet, type Part, World } from '../../sim/index.ts';

/** Between them, these use the operator, clients, chaos, load, slow disks, a recovery, marks and later nodes. */
const SCENARIOS = [
  'keep 2 clients busy\nchaos leader dies every 30..50 ticks\ntick 120\ncalm\ntick 30',
  'set disk.bandwidth to 40\nshuffle on\nclient 1 writes x = 1\npause 1\ntick 30\nresume 1\ntick 30',
  'wipe 2\nadd 2\ntick 60\nadd 3\nremove 1\ntick 80',
  'mark 0\nclient 1 writes x = 1\ntick 10\ncrash 1\ncrash 2\nrecover 0 as sole voter\ntick 60\nassert 0.term >= marked.term',
].map((lines) => `cluster of 3\nelect 0\n${lines}`);

function finish(run: TestRun) {
  while (!run.advance(1_000)) continue;
  const { verdict, hash, notes } = run.result();
  return { verdict, hash, notes };
}

test.each(SCENARIOS)('a copy at a random tick reaches the same hash: %#', async (text) => {
  const { tests, diagnostics } = parseFile('a.raft', text);
  expect(diagnostics).toEqual([]);
  const whole = new TestRun(tests[0]);
  const expected = finish(whole);
  expect(expected.verdict).toBe('passed');
  const property = fc.property(fc.integer({ min: 1, max: 60 }), (tick) => {
    const original = new TestRun(tests[0]);
    original.advance(tick);
    // The copy goes first, so that any state that it shares would spoil the original.
    expect([original.copy(), original].map(finish)).toEqual([expected, expected]);
  });
  await fc.assert(property, { numRuns: 6, seed: 1 });
});

/** A fault that `World` does not know: it drops the first three packets that a node gets after each start. */
class SlowWaking implements Part<World> {
  left: readonly number[] = [];
  ticks = 0;

  started({ id }: { readonly id: number }): void {
    this.left = Object.assign([...this.left], { [id]: 3 });
  }

  drops({ to }: Packet): boolean {
    if (!(this.left[to] > 0)) return false;
    this.left = this.left.with(to, this.left[to] - 1);
    return true;
  }

  act(): void {
    this.ticks += 1;
  }

  calm(): void {
    this.left = [];
  }

  copy(): SlowWaking {
    return Object.assign(new SlowWaking(), this);
  }
}

test('a new part keeps state for each node, acts, drops packets, is copied, and ends with calm', () => {
  const world = new World({ nodes: 3, seed: '1' });
  expect(world.findPart(SlowWaking)).toBeUndefined();
  const part = world.part(SlowWaking);
  faults.crash(world, 2);
  faults.restart(world, 2);
  const [copy, calmed] = [world.copy(), world.copy()];
  faults.clearFaults(calmed);
  expect(calmed.part(SlowWaking).left).toEqual([]);
  for (let tick = 0; tick < 60; tick++) world.tick();
  expect([part.left[2], part.ticks, world.lastFaultAt > 0]).toEqual([0, 60, true]);
  expect(copy.part(SlowWaking).left[2]).toBe(3);
  for (let tick = 0; tick < 60; tick++) copy.tick();
  expect(String(copy.hash)).toBe(String(world.hash));
});
