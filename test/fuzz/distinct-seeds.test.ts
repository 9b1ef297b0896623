import { expect, test } from 'vitest';
import { ended } from '../../dsl/index.ts';
import { FuzzRunner } from '../../fuzz/index.ts';
import { DISTINCT_RUNS, distinctSeedOf } from '../../fuzz/run/distinct-seeds.ts';
import { type EditionName, saltOf } from '../../sim/index.ts';
import { slow } from '../setup/tier.ts';

function hashOf(seed: string, edition: EditionName): string {
  const spec = { seed, edition, profile: 'everything', overrides: { ticks: 20 } } as const;
  return ended(new FuzzRunner().startRandom(spec)).result().hash;
}

test('two runs whose seeds collide differ since edition 2.0', () => {
  expect(hashOf('1.32848', '1.2')).toBe(hashOf('1.15669', '1.2'));
  expect(hashOf('1.32848', '2.0')).not.toBe(hashOf('1.15669', '2.0'));
});

test('a seed does not depend on the runs that this thread has made', () => {
  const seeds = ['1.32848', '1.15669', '1', 'a.b', '1.007', `1.${DISTINCT_RUNS}`];
  const first = seeds.map(distinctSeedOf);
  for (let session = 2; session < 20; session++) distinctSeedOf(`${session}.3`);
  expect(first).toEqual(['1.32848.1', ...seeds.slice(1)]);
  expect(seeds.toReversed().map(distinctSeedOf)).toEqual(first.toReversed());
});

slow.test('no two of the first million runs have the same draws', () => {
  const draws = new Set<string>();
  for (let run = 0; run < DISTINCT_RUNS; run++) {
    const seed = distinctSeedOf(`1.${run}`);
    draws.add(`${saltOf(seed, 'cluster')} ${saltOf(seed, 'random run')}`);
  }
  expect(draws.size).toBe(DISTINCT_RUNS);
});
