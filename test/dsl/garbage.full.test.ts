// Ten thousand texts: half of them are random characters, and half are damaged files.

import { expect, it } from 'vitest';
import { exercise, mutation, noise } from './garbage.ts';

const TEXTS = 5_000;

it('5,000 random texts crash neither the parser nor the interpreter', () => {
  for (let seed = 0; seed < TEXTS; seed += 1) exercise(noise(seed), `noise ${seed}`);
});

it('damaged scenario files cause no crash, including 5,000 that still run', () => {
  let ran = 0;
  for (let seed = 0; ran < TEXTS; seed += 1) {
    expect(seed, 'damage is too heavy to leave anything that runs').toBeLessThan(6 * TEXTS);
    if (exercise(mutation(seed), `mutation ${seed}`) > 0) ran += 1;
  }
});
