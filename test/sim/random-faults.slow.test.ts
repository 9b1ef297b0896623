// The built-in Raft violates nothing under random faults, and recovers when they are cleared.

import { describe, expect, it } from 'vitest';
import { Convergence } from '../../sim/index.ts';
import { runWithFaults } from './random-faults.ts';
import { sweep } from '../setup/sweep.ts';

const seeds = Array.from({ length: sweep(120, 8) }, (_, number) => `storm-${number}`);

describe('a random run', () => {
  it('violates nothing and ends in a working cluster', () => {
    let committed = 0;
    for (const seed of seeds) {
      const world = runWithFaults(seed, 800);
      expect(world.violations, seed).toEqual([]);
      const convergence = new Convergence(world);
      while (convergence.advance() === 'running');
      const reasons = convergence.advance() === 'converged' ? [] : convergence.why();
      expect([seed, convergence.advance(), reasons]).toEqual([seed, 'converged', []]);
      expect(world.violations, seed).toEqual([]);
      committed += world.checker.committedIndex;
    }
    // Runs in which nothing is committed would prove nothing.
    expect(committed).toBeGreaterThan(seeds.length * 20);
  });
});
