import { expect, it } from 'vitest';
import { loadBug, plantBug } from '../../tools/planting/index.ts';
import { runText } from './planted.ts';

it('a second term shows what a leader kept of a log that was as long as today’s', async () => {
  const engine = await plantBug(loadBug('fixtures/bugs/stale-batch-sent-again'));
  const random = engine.createRandomPort();
  const verdicts = Array.from({ length: 60 }, (_, seed) => {
    const text = `seed ${seed}\ncluster of 3 with noOp off\nrun random 10 ticks with second-terms`;
    return runText(engine, text, { random, lenient: true }).verdict;
  });
  expect(new Set(verdicts)).toEqual(new Set(['passed', 'violated']));
});
