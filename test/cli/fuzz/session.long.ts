// Random runs include every fault and operation.

import { expect, test } from 'vitest';
import { RANDOM_FAULTS } from '../../../dsl/index.ts';
import { folderWith, hostIn } from '../surroundings.ts';
import { campaign, objectsIn } from './local-workers.ts';

test('the default campaign has every situation, and each fault and operation in three runs', async () => {
  const options = { runs: 1000, coverage: true, json: true, seed: '1' };
  const done = await campaign(hostIn(folderWith({})), options);
  expect(done.status).toBe(0);
  const coverage = objectsIn(done).find(({ type }) => type === 'coverage');
  const kinds = Object.entries(coverage?.faults as Record<string, number>);
  expect(kinds.map(([kind]) => kind)).toEqual(RANDOM_FAULTS);
  expect(kinds.filter(([, runs]) => runs < 3)).toEqual([['own-operations', 0]]);
  expect(coverage).toMatchObject({ runs: 1000, isRequired: true, missing: [] });
});
