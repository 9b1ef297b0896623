import { expect, it } from 'vitest';
import * as dsl from '../../dsl/index.ts';
import * as fuzz from '../../fuzz/index.ts';
import { loadBug, plantBug } from '../../tools/detection/planting/index.ts';
import { runText } from './planted.ts';
import { sweep } from '../setup/sweep.ts';

function* verdictsOf(engine: Parameters<typeof runText>[0], seeds: number): Generator<string> {
  const random = engine.createRandomPort();
  for (let seed = 0; seed < seeds; seed += 1) {
    const text = `seed ${seed}\ncluster of 3 with noOp off\nrun random 10 ticks with second-terms`;
    yield runText(engine, text, { random, lenient: true }).verdict;
  }
}

it('the random fault `second-terms` catches a re-elected leader that resends a batch of its earlier term', async () => {
  const planted = await plantBug(loadBug('fixtures/bugs/stale-batch-sent-again'));
  let verdict;
  for (verdict of verdictsOf(planted, 60)) if (verdict === 'violated') break;
  expect(verdict).toBe('violated');
  expect(new Set(verdictsOf({ ...dsl, ...fuzz }, sweep(60, 6, 'long')))).toEqual(
    new Set(['passed']),
  );
});

it.each([
  ['lost-promotions', 'learner-outruns-first-commit', 'stalled'],
  ['weak-sources', 'ro-peer-keeps-removed-source', 'stalled'],
  ['weak-sources', 'fetch-makes-entries-durable', 'violated'],
])('the random fault `%s` catches the planted bug %s', async (fault, id, verdict) => {
  const planted = await plantBug(loadBug(`fixtures/bugs/${id}`));
  const run = (engine: Parameters<typeof runText>[0], seed: number): string => {
    const text = `seed ${seed}\ncluster of 3\nrun random 20 ticks with ${fault}`;
    return runText(engine, text, { random: engine.createRandomPort(), lenient: true }).verdict;
  };
  const seeds = Array.from({ length: 30 }, (_, seed) => seed);
  const found = seeds.find((seed) => run(planted, seed) === verdict);
  expect(found).toBeDefined();
  expect(run({ ...dsl, ...fuzz }, found!)).toBe('passed');
});
