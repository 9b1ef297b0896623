// Ten thousand texts: half of them are random characters, and half are damaged files.

import { expect, it } from 'vitest';
import { exercise, mutation, noise } from './garbage.ts';

const TEXTS = 5_000;

it('noise crashes nothing', () => {
  for (let seed = 0; seed < TEXTS; seed += 1) exercise(noise(seed), `noise ${seed}`);
});

it('damaged files crash nothing, and as many of them still run', () => {
  let ran = 0;
  for (let seed = 0; ran < TEXTS; seed += 1) {
    expect(seed, 'damage is too heavy to leave anything that runs').toBeLessThan(6 * TEXTS);
    if (exercise(mutation(seed), `mutation ${seed}`) > 0) ran += 1;
  }
});
