// Random runs include every fault and operation.

import { expect, test } from 'vitest';
import { RANDOM_FAULTS } from '../../../dsl/index.ts';
import { folderWith, hostIn } from '../surroundings.ts';
import { fuzzSession, objectsIn } from './local-workers.ts';

test('the default campaign has every situation, and each fault and operation in three runs', async () => {
  const options = { runs: 1000, coverage: true, json: true, seed: '1' };
  const done = await fuzzSession(hostIn(folderWith({})), options);
  expect(done.status).toBe(0);
  const coverage = objectsIn(done).find(({ type }) => type === 'coverage');
  const kinds = Object.entries(coverage?.faults as Record<string, number>);
  // The built-in Raft has no operations of its own, and is no server.
  const impossible = ['own-operations', 'failing-calls', 'thin-links', 'crashes-in-pauses'];
  const drawn = RANDOM_FAULTS.filter((kind) => !impossible.includes(kind));
  expect(kinds.map(([kind]) => kind)).toEqual(drawn);
  expect(kinds.filter(([, runs]) => runs < 3)).toEqual([]);
  expect(coverage).toMatchObject({ runs: 1000, isRequired: true, missing: [] });
});
