// No check accuses a legal design. `npm run designs` makes many more runs.

import { expect, test } from 'vitest';
import { createDesign, DESIGNS } from '../../tools/designs/designs.ts';
import { failedConversations, randomRun } from '../../tools/designs/trial.ts';

test.each(DESIGNS)('%s passes check-adapter and a random run', (design) => {
  const create = () => createDesign(design);
  expect(failedConversations(create)).toEqual([]);
  const { verdict, failure } = randomRun(create, `${design}-0`, { ticks: 150 }).result;
  expect(verdict, failure?.message).toBe('passed');
});

test('an unknown design is an error that lists the known ones', () => {
  expect(() => createDesign('rpc+chunk')).toThrow('there is no design "chunk"; choose from paper,');
});
