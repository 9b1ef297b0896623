import { expect, it } from 'vitest';
import { loadBug, loadCleanEngine, plantBug } from '../../tools/planting/index.ts';
import { runText } from './planted.ts';

function verdictsOf(engine: Parameters<typeof runText>[0]): Set<string> {
  const random = engine.createRandomPort();
  const verdicts = Array.from({ length: 60 }, (_, seed) => {
    const text = `seed ${seed}\ncluster of 3 with noOp off\nrun random 10 ticks with second-terms`;
    return runText(engine, text, { random, lenient: true }).verdict;
  });
  return new Set(verdicts);
}

it('a second term shows a batch that a leader kept from its first', async () => {
  const planted = await plantBug(loadBug('fixtures/bugs/stale-batch-sent-again'));
  expect(verdictsOf(planted)).toContain('violated');
  expect(verdictsOf(await loadCleanEngine())).toEqual(new Set(['passed']));
});
