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
