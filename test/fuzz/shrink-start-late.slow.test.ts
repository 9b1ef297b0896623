// The shrinker replaces the beginning of a long run with a new cluster in the same state.

import { expect, it } from 'vitest';
import * as dsl from '../../dsl/index.ts';
import { Shrinker } from '../../fuzz/index.ts';

it('the shrinker replaces a long prefix with a fresh cluster that has the same leader and members, renumbered', () => {
  const text = [
    'cluster of 4 with unsafe rejoin',
    'elect 3',
    'remove 0',
    ...Array.from({ length: 100 }, (_, at) => `client v${at}\ntick 3`),
    'isolate 1',
    'client lost to 3',
    'tick 5',
    'crash 3',
    'wipe 2',
    'restart 2',
    'heal',
    'elect 1',
  ].join('\n');
  const shrinker = new Shrinker(dsl, text, { budgetWork: 1_000_000 });
  const { property } = shrinker.best.failure ?? {};
  expect(property).toBeDefined();
  while (shrinker.progress.statements > 200 && !shrinker.advance(1)) continue;
  const { best } = shrinker;
  expect(best.failure?.property).toEqual(property);
  expect(best.text).toContain('cluster of 3 with unsafe rejoin\nelect 2\n');
  expect(best.statements).toBeLessThan(20);
});
