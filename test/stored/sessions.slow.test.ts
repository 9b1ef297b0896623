// The interrupted sessions and the shards of every release open. No session mixes runs that differ today.

import { describe, expect, test } from 'vitest';
import { objectsIn, withoutThreads } from '../cli/fuzz/local-workers.ts';
import { objectsOf } from '../cli/odd-library.ts';
import { whitewater } from '../cli/surroundings.ts';
import { sampleOf } from '../setup/sweep.ts';
import { folderOf, fuzz, released, releasesWith, textsIn, VERSION, warningsOf } from './samples.ts';

const isOlder = (release: string): boolean => Number(released('edition.txt', release)) < 1.2;

test.each(sampleOf(releasesWith('campaign').filter(isOlder), 2))(
  'an interrupted session of %s starts again, and names the upgrade',
  async (release) => {
    const done = await fuzz(folderOf(release, 'campaign'), {
      runs: 40,
      out: 'campaign',
      json: true,
    });
    expect(objectsIn(done)[0]).toMatchObject({ resumed: 0 });
    expect(done.out + done.err).toContain(
      `since the upgrade from Whitewater ${release} to ${VERSION}`,
    );
  },
);

describe.each(sampleOf(releasesWith('shards'), 2, 'long'))('the shards of %s', (release) => {
  test('merge, stay as they are, and keep the replay ids of their release', async () => {
    withoutThreads();
    const folder = folderOf(release, 'shards');
    const before = textsIn(`${folder}/shards`);
    const merge = (name: string) =>
      whitewater(folder, ['merge', `shards/${name}`, '--out', name, '--json']);
    expect((await merge('passing')).status).toBe(0);
    const failing = await merge('failing');
    expect(failing.status, failing.err).toBe(1);
    const ids = objectsOf(failing).flatMap(({ type, ticket }) =>
      type === 'run' ? String(ticket) : [],
    );
    expect(ids).not.toEqual([]);
    for (const id of ids) {
      expect(id).toMatch(new RegExp(`^${release}:`));
      expect(await warningsOf(id)).toHaveLength(isOlder(release) ? 1 : 0);
    }
    expect(textsIn(`${folder}/shards`)).toEqual(before);
  });
});
