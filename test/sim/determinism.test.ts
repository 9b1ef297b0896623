import { describe, expect, it } from 'vitest';
import { draw, drawBetween, drawChance, saltOf, type World } from '../../sim/index.ts';
import { plainState } from '../core/driver.ts';
import { memberTick, memberWorld, runWithChanges } from './random-members.ts';
import { runWithFaults, faultyTick, faultyWorld } from './random-faults.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

/** Everything that must be the same in two equal worlds. */
function fingerprint(world: World): unknown {
  return {
    now: world.now,
    hash: world.hash.toString(),
    nodes: world.nodes.map(({ core, state }) => [state, core === null ? null : plainState(core)]),
    violations: world.violations,
  };
}

const seeds = Array.from({ length: sweep(25, 3) }, (_, number) => `determinism-${number}`);

describe('a run', () => {
  it.each(seeds)(
    'with seed %s ends in the same state each time, with and without a trace',
    (seed) => {
      const first = fingerprint(runWithFaults(seed, 400));
      expect(fingerprint(runWithFaults(seed, 400))).toEqual(first);
      expect(fingerprint(runWithFaults(seed, 400, { trace: true }))).toEqual(first);
    },
  );

  it.each(seeds)('of %s reaches the same hash when it continues from a copy', (seed) => {
    const whole = runWithFaults(seed, 400);
    const world = faultyWorld(seed);
    const copyAt = drawBetween(saltOf(seed, 'copy'), 0, 0, 0, 399);
    for (let count = 0; count < copyAt; count++) faultyTick(world, seed);
    const copy = world.copy();
    const before = fingerprint(world);
    for (let count = copyAt; count < 400 && !copy.halted; count++) faultyTick(copy, seed);
    expect(fingerprint(copy)).toEqual(fingerprint(whole));
    // The copy did not affect the original.
    expect(fingerprint(world)).toEqual(before);
  });

  slow.it.each(seeds.slice(0, 12))(
    'of %s with membership changes reaches the same hash when it continues from a copy',
    (seed) => {
      const whole = runWithChanges(seed, 400);
      const world = memberWorld(seed);
      const copyAt = drawBetween(saltOf(seed, 'copy'), 0, 0, 0, 399);
      for (let count = 0; count < copyAt && !world.halted; count++) memberTick(world, seed);
      const copy = world.copy();
      const before = fingerprint(world);
      for (let count = copyAt; count < 400 && !copy.halted; count++) memberTick(copy, seed);
      expect(fingerprint(copy)).toEqual(fingerprint(whole));
      expect(fingerprint(world)).toEqual(before);
    },
  );

  it('is different for another seed', () => {
    const hashes = new Set(seeds.map((seed) => runWithFaults(seed, 200).hash.toString()));
    expect(hashes.size).toBe(seeds.length);
  });
});

describe('random draws', () => {
  it('depend on seed, stream, tick and ordinal, and on nothing else', () => {
    const salt = saltOf('7', 'timer/0');
    expect(saltOf('7', 'timer/0')).toBe(salt);
    expect(new Set([saltOf('7', 'timer/1'), saltOf('8', 'timer/0'), salt]).size).toBe(3);
    expect(draw(salt, 3, 1)).toBe(draw(salt, 3, 1));
  });

  it('are the same on every platform', () => {
    expect([saltOf('1', 'link/0/2'), draw(12345, 6, 7), drawBetween(-9, 1, 2, 10, 20)])
      .toMatchInlineSnapshot(`
      [
        -1574137823,
        3870295873,
        18,
      ]
    `);
  });

  it('are uniform over ticks, ordinals and salts', () => {
    const count = 20_000;
    const along: readonly ((step: number) => number)[] = [
      (step) => drawBetween(saltOf('1', 'x'), step, 0, 0, 9),
      (step) => drawBetween(saltOf('1', 'x'), 5, step, 0, 9),
      (step) => drawBetween(step, 5, 0, 0, 9),
    ];
    for (const value of along) {
      const seen = new Array<number>(10).fill(0);
      for (let step = 0; step < count; step++) seen[value(step)] = (seen[value(step)] ?? 0) + 1;
      const expected = count / 10;
      const chiSquare = seen.reduce((sum, one) => sum + (one - expected) ** 2 / expected, 0);
      // 9 degrees of freedom: 27.9 is exceeded once in a thousand.
      expect(chiSquare).toBeLessThan(27.9);
    }
  });

  it('of neighbouring ticks are independent', () => {
    const salt = saltOf('1', 'pairs');
    let same = 0;
    for (let tick = 0; tick < 10_000; tick++) {
      if (drawBetween(salt, tick, 0, 0, 9) === drawBetween(salt, tick + 1, 0, 0, 9)) same++;
    }
    expect(same).toBeGreaterThan(850);
    expect(same).toBeLessThan(1150);
  });

  it('stay within their bounds', () => {
    for (let tick = 0; tick < 1000; tick++) {
      const value = drawBetween(1, tick, 0, 10, 20);
      expect(value).toBeGreaterThanOrEqual(10);
      expect(value).toBeLessThanOrEqual(20);
    }
    expect(drawBetween(1, 1, 1, 4, 4)).toBe(4);
    expect(drawChance(1, 1, 1, 0)).toBe(false);
    expect(drawChance(1, 1, 1, 100)).toBe(true);
  });
});
