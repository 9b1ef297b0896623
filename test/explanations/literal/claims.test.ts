// What a report claims about a changed test holds for a user who tries it. `measure.ts` tries more.

import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { BUGS, withoutExpectation, scenarioOf } from '../../bugs/planted.ts';
import { withoutThreads } from '../../cli/fuzz/local-workers.ts';
import { useOddLibrary } from '../../cli/odd-library.ts';
import { folderWith } from '../../cli/surroundings.ts';
import { sweep } from '../../setup/sweep.ts';
import { long } from '../../setup/tier.ts';
import { claimsIn } from './claims.ts';
import { failingScenarios } from './spoilt.ts';
import { User } from './user.ts';

const ETCD = resolve('adapters/bin/etcd-3.6.0');

/** The kinds of claims that a user has tried, all of which must hold. */
async function kindsAfter(use: (user: User) => Promise<void>): Promise<string[]> {
  const user = new User(folderWith({}));
  await use(user);
  expect(user.tried.filter(({ isTrue }) => !isTrue)).toEqual([]);
  return [...new Set(user.tried.map(({ kind }) => kind))].sort();
}

test('a report’s "passes without" claim is turned into the edited scenario, and an unrecognized claim into none', () => {
  const scenario = 'cluster of 3 with preVote off, noOp off\ncrash 0\nrestart 0\ncheck one leader';
  const textsOf = (sentence: string): unknown[] =>
    claimsIn(`✗ Oops\n  tried     ${sentence}`, scenario).map(({ text }) => text);
  expect(
    textsOf(
      'the test passes without `crash 0` (line 2) and line 3, which depends on it, or without\n' +
        '              the option `preVote off`',
    ),
  ).toEqual([
    'cluster of 3 with preVote off, noOp off\ncheck one leader',
    'cluster of 3 with noOp off\ncrash 0\nrestart 0\ncheck one leader',
  ]);
  expect(textsOf('the test passes without `crash 1` (line 2)')).toEqual([undefined]);
  expect(textsOf('the cause is line 4 itself')).toEqual([undefined]);
});

test('a report’s claims about edits to the test hold when tried on the built-in Raft', async () => {
  const waits = 'cluster of 1\ntick 2\ncheck one leader';
  const kinds = await kindsAfter(async (user) =>
    user.run([waits, ...(await failingScenarios(user, sweep(20, sweep(5, 0, 'long')), {}))]),
  );
  expect(kinds).toContain('passes with a wait');
});

long.test('a report’s claims about reruns hold when tried behind an adapter', async () => {
  useOddLibrary('hides-vote', { failOn: 'convention' });
  const options = ['--adapter', 'odd'];
  const kinds = await kindsAfter(async (user) =>
    user.run(await failingScenarios(user, 6, { options, start: 500 }), options),
  );
  expect(kinds).toContain('the built-in Raft passes');
});

long.test(
  'the claims in reports of `run` and `fuzz` hold when tried with a planted bug',
  async () => {
    withoutThreads();
    const id = 'ack-append-before-fsync';
    const options = ['--bug', join(BUGS, id)];
    const inRun = await kindsAfter((user) =>
      user.run([withoutExpectation(scenarioOf(id))], options),
    );
    const inFuzz = await kindsAfter((user) => user.fuzz(['--runs', '4'], options));
    for (const kinds of [inRun, inFuzz])
      expect(kinds).toEqual(expect.arrayContaining(['the built-in Raft passes']));
  },
);

long.test.runIf(existsSync(ETCD))(
  'a report’s claims about reruns hold when tried on etcd’s raft',
  async () => {
    const rejected = 'edition 0.6\ncluster of 1\ntick 20\nremove 0';
    const skipped = 'edition 0.6\ncluster of 2 with setting asyncWrites 1\nset disk.latency to 1';
    const kinds = await kindsAfter((user) => user.run([rejected, skipped], ['--adapter', ETCD]));
    expect(kinds).toEqual([
      'needs an option',
      'passes without lines',
      'the built-in Raft cannot',
      'the built-in Raft rejects',
    ]);
  },
);
