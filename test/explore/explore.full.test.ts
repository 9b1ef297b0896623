// Each planted bug of fixtures/explore/bugs.json is found, and larger searches agree with and without whole worlds.

import { describe, expect, it } from 'vitest';
import { loadBug, plantBug } from '../../tools/detection/planting/index.ts';
import { bothWays, BUGS, explored, PLAIN } from './helpers.ts';

describe.each(BUGS.found)('explore $scope', ({ cluster, scope, worlds, bugs }) => {
  it.each(bugs)(
    'finds the planted bug %s, with a scenario that replays and that passes without the bug',
    async (id) => {
      const engine = await plantBug(loadBug(`fixtures/bugs/${id}`));
      const { search, result, plan } = explored(
        `${cluster}; explore ${scope}`,
        { explore: { worlds } },
        engine,
      );
      expect(search.status).toBe('found');
      expect(result.failure?.property).toBeDefined();
      expect(explored(plan, {}, engine).result.hash).toBe(result.hash);
      expect(explored(plan).result.verdict).toBe('passed');
    },
  );
});

it.each([
  `${PLAIN}; explore 2 terms, partitions`,
  `${PLAIN}, batchEntriesMax 1; explore 2 terms, 1 command, 1 crash, 2 changes, 1 snapshot, 1 race, partitions, 4 lines`,
  'cluster of 4 with jointConsensus off; explore 2 campaigns, 1 change, 1 partition, 4 lines',
])(
  'searches over the built-in Raft alone and over whole worlds have the same counts: %s',
  (text) => {
    const [core, worlds] = bothWays(text);
    expect(core).toEqual({ ...worlds, over: 'the core', status: 'exhausted', abandoned: 0 });
  },
);
