// `replay` says if the built-in Raft has changed since its replay id was made.

import { readdirSync, readFileSync, existsSync } from 'node:fs';
import { expect, test } from 'vitest';
import { behaviourChangesSince } from '../../apps/cli/stored-version.ts';
import { packageVersion } from '../../apps/system/version.ts';
import { ticketOf } from '../../fuzz/index.ts';
import { folderWith, whitewater } from './surroundings.ts';

async function replayOf(version: string) {
  const spec = { seed: '1.0', profile: 'everything', overrides: { ticks: 5 } } as const;
  return whitewater(folderWith({}), ['replay', ticketOf(version, spec)]);
}

test('an id from before a change gets a note, and one of this release gets none', async () => {
  const old = await replayOf('1.0.0');
  expect(old.err).toContain('from 1.0.0, and the built-in Raft has changed since, in 1.1.0');
  expect(old.status).toBe(0);
  expect((await replayOf(packageVersion())).err).toBe('');
});

test('each release with a stored replay id whose run has changed gets the note', () => {
  const changed = readdirSync('fixtures/released').filter((release) => {
    const file = `fixtures/released/${release}/changes.jsonl`;
    return existsSync(file) && /"what":"ticket (?![^"]*:on=)/.test(readFileSync(file, 'utf8'));
  });
  expect(changed).toContain('1.0.0');
  expect(changed.filter((release) => behaviourChangesSince(release).length === 0)).toEqual([]);
});
