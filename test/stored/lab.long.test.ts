// `lab` repeats the failures that an older release saved. This needs Go.

import { execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { objectsOf } from '../cli/odd-library.ts';
import { whitewater } from '../cli/surroundings.ts';
import { full } from '../setup/tier.ts';
import { folderOf, released, VERSION } from './samples.ts';

const PASSING = 'lab/failures/vote-not-saved.raft';

/** The course of a corpus still has the panic, but saves its votes now. */
async function labOf(release: string, ...more: readonly string[]) {
  const folder = folderOf(release, 'lab');
  execFileSync('tar', ['xzf', `fixtures/released/${release}/course.tar.gz`, '-C', folder]);
  const objects = objectsOf(
    await whitewater(folder, [...'lab course --runs 2 --out lab --json'.split(' '), ...more]),
  );
  return { folder, of: (type: string) => objects.filter((one) => one.type === type) };
}

full.test('a failure of 1.1.0 that passes is kept, and one that fails is saved anew', async () => {
  const { folder, of } = await labOf('1.1.0');
  const reason: unknown = expect.stringMatching(/may differ.* since edition 1\.1/);
  expect(of('saved')).toMatchObject([
    { fails: 1, passes: 0, undecided: [{ id: 'vote-not-saved', reason }] },
  ]);
  expect(of('fixed')).toEqual([]);
  expect(readFileSync(join(folder, PASSING), 'utf8')).toBe(released(PASSING, '1.1.0'));
  expect(readFileSync(join(folder, 'lab/failures/panic_raft-131.raft'), 'utf8')).toContain(
    `saved by Whitewater ${VERSION}`,
  );
});

test('a failure of 1.2.0 that passes is fixed', async () => {
  const { folder, of } = await labOf('1.2.0');
  expect(of('fixed')).toMatchObject([{ id: 'vote-not-saved' }]);
  expect(existsSync(join(folder, PASSING))).toBe(false);
});

test('a failure is not called fixed if fewer parts are tested than when it failed', async () => {
  const { folder, of } = await labOf('1.2.0', '--part', 'A');
  const reason: unknown = expect.stringContaining('`--part D`');
  expect(of('saved')[0].undecided).toContainEqual({ id: 'vote-not-saved', file: PASSING, reason });
  expect([of('fixed'), existsSync(join(folder, PASSING))]).toEqual([[], true]);
});
