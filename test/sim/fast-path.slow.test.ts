// The fast path and the general path produce the same run, and leave the checks in the same state.

import { expect, it } from 'vitest';
import { type TestCase, TestRun } from '../../dsl/index.ts';
import { createRandomPort, RandomRun } from '../../fuzz/index.ts';
import { World } from '../../sim/index.ts';
import { scenarios } from '../scenarios/scenarios.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';

function endOf(test: TestCase, path: 'fast' | 'general') {
  const run = new TestRun(test, { random: createRandomPort() });
  const { world } = run.scope;
  // Copies of the world keep this listener, so they take the general path too.
  const guest = { called: () => undefined, copy: () => guest };
  if (path === 'general') world.listen(guest);
  while (!run.advance(10_000)) continue;
  const known = JSON.stringify(world.checks, (key, value: unknown) => {
    if (key === 'world' || key === 'ledger' || key === 'rule') return undefined;
    return value instanceof Map ? [...value] : value;
  });
  const { hash, verdict, notes } = run.result();
  return { hash, verdict, notes, known };
}

it('a world takes the fast path only without a trace, coverage or an extra listener', () => {
  const setup = { nodes: 3, seed: '1' };
  const world = new World(setup);
  expect(world.isFast).toBe(true);
  expect(world.copy().isFast).toBe(true);
  world.listen({ called: () => undefined, copy: () => null });
  expect(world.isFast).toBe(false);
  expect(new World({ ...setup, trace: true }).isFast).toBe(false);
  expect(new World({ ...setup, coverage: true }).isFast).toBe(false);
});

it('the fast and the general path give the same hash, verdict and state of the checks on bundled scenarios', () => {
  for (const test of sampleOf(scenarios, 20).flatMap(({ tests }) => tests)) {
    expect(endOf(test, 'fast'), test.name).toEqual(endOf(test, 'general'));
  }
});

it('the fast and the general path give the same hash, verdict and state of the checks on random runs', () => {
  for (let seed = 0; seed < sweep(100, 3); seed++) {
    const { test } = new RandomRun({ seed: `twin.${seed}`, profile: 'everything', overrides: {} });
    expect(endOf(test, 'fast'), `seed ${seed}`).toEqual(endOf(test, 'general'));
  }
});
