// An older list of known bugs accepts what it did. A case whose run may have changed is never fixed because it
// passes, until `--update-known` has seen it fail with this release.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test } from 'vitest';
import { RECHECK_BUDGETS } from '../../apps/bugs/failures/budget.ts';
import { KNOWN_BUGS_FILE_FORMAT, type KnownBugListFile } from '../../apps/bugs/known/format.ts';
import type { KnownBugSummary } from '../../apps/bugs/known/summary.ts';
import { inject } from '../cli/known/injected.ts';
import { objectsOf } from '../cli/odd-library.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import { adapterOptions, folderOf, released, releasesWith, textsIn, VERSION } from './samples.ts';

const MAY_DIFFER: unknown = expect.stringMatching(/may differ.* corrected since edition \d/);
const CASE = { property: 'term-and-vote-monotone', rule: 'term-falls', scenario: 'a.raft' };

function projectIn(folder: string) {
  const before = structuredClone(RECHECK_BUDGETS);
  for (const budget of Object.values(RECHECK_BUDGETS)) budget.runs = 2;
  onTestFinished(() => void Object.assign(RECHECK_BUDGETS, before));
  const run = (...words: string[]) =>
    whitewater(folder, ['run', ...words, '--known', 'known.json', '--no-cause']);
  const summary = async (...words: string[]) => {
    const ended = await run(...words, '--json');
    expect(ended.out, ended.err).not.toBe('');
    return { status: ended.status, ...(objectsOf(ended).at(-1)!.knownFindings as KnownBugSummary) };
  };
  const list = () =>
    JSON.parse(readFileSync(join(folder, 'known.json'), 'utf8')) as KnownBugListFile;
  const stamps = () => list().findings.map(({ cases }) => cases.map(({ seenWith }) => seenWith));
  return { folder, run, summary, list, stamps };
}

/** A list with one entry, for the built-in Raft. */
function project(cases: object[], version = 3, above = '') {
  const findings = [{ title: 'A', reason: 'a reason', cases }];
  const list = {
    ...KNOWN_BUGS_FILE_FORMAT,
    version,
    implementation: { name: 'whitewater' },
    findings,
  };
  return projectIn(
    folderWith({
      'a.raft': `${above}cluster of 1\ntick 3\n`,
      'b.raft': 'cluster of 2\ntick 3\n',
      'known.json': JSON.stringify(list),
    }),
  );
}

describe('a case that passes', () => {
  test.each([
    [false, {}, ''],
    [false, { edition: '1.1' }, ''],
    [false, { edition: '1.1', seenWith: '1.2.0' }, ''],
    [false, { edition: '1.2' }, 'edition 1.1\n'],
    [true, { edition: '1.2' }, ''],
    [true, {}, 'edition 1.2\n'],
    [true, { seenWith: VERSION }, 'edition 0.6\n'],
    [true, {}, `edition 0.6  # saved by Whitewater ${VERSION}\n`],
  ])('is fixed: %s, with %j and a scenario that begins with %j', async (isFixed, more, above) => {
    const { summary, list } = project([{ ...CASE, ...more }], 3, above);
    const { fixed, undecided } = await summary('a.raft', '--update-known');
    expect([fixed?.length, undecided]).toMatchObject(
      isFixed ? [1, undefined] : [0, [{ why: MAY_DIFFER }]],
    );
    expect(list().findings.flatMap(({ cases }) => cases)).toEqual(
      isFixed ? [] : [{ ...CASE, ...more }],
    );
  });

  test('says why it cannot tell, and what to do', async () => {
    const { status, out } = await project([{ ...CASE, edition: '1.1' }]).run('a.raft');
    expect(status).toBe(0);
    expect(out.split('\n').slice(2, 5)).toMatchInlineSnapshot(`
      [
        "cannot tell: A (its run may differ, as the built-in Raft, the simulated host and some statements have been corrected since edition 1.1)",
        "to find out, type whitewater fuzz a.raft --known known.json",
        "if you know that such a bug is fixed, delete its entry from known.json",
      ]
    `);
  });

  test.each([1, 2, 3])(
    'in version %i is fixed once an update has seen it fail',
    async (version) => {
      const { summary, stamps, list } = project([CASE], version);
      expect(await summary('a.raft')).toMatchObject({
        fixed: [],
        undecided: [{ why: MAY_DIFFER }],
      });
      inject(() => [CASE.rule]);
      await summary('a.raft');
      expect(stamps()).toEqual([[undefined]]);
      await summary('a.raft', '--update-known');
      expect(stamps()).toEqual([[VERSION]]);
      inject(() => []);
      expect(await summary('a.raft', '--update-known')).toMatchObject({ fixed: [{ entry: 0 }] });
      expect(list().findings).toEqual([]);
    },
  );

  test('is not dated with its neighbour, and keeps their entry open', async () => {
    const { summary, stamps } = project([CASE, { ...CASE, scenario: 'b.raft' }]);
    inject(({ nodes }) => (nodes.length === 1 ? [CASE.rule] : []));
    await summary('a.raft', '--update-known');
    expect(stamps()).toEqual([[VERSION, undefined]]);
    inject(() => []);
    const { fixed, undecided } = await summary('a.raft', '--update-known');
    expect([fixed, undecided]).toMatchObject([[], [{ why: MAY_DIFFER }]]);
    expect(stamps()).toEqual([[VERSION, undefined]]);
  });
});

test('a list that a newer release has seen names that release, and stays as it is', async () => {
  const { folder, run } = project([{ ...CASE, seenWith: '9.1.2', later: true }]);
  const before = textsIn(folder);
  const { status, err } = await run('a.raft', '--update-known');
  expect([status, textsIn(folder)]).toEqual([2, before]);
  expect(err).toMatchInlineSnapshot(`
    "whitewater: known.json was updated by a newer release, and needs Whitewater 9.1.2 or newer, and this is <version>
    hint: upgrade Whitewater
    "
  `);
});

// The lists of these releases have versions 1, 2 and 3.
const RELEASES = sweep(releasesWith('known.json'), ['0.6.0', '0.7.0', '1.1.0'], 'long');

slow.describe.each(RELEASES)('the list of %s', (release) => {
  const stored = () =>
    projectIn(folderOf(release, 'known.json', 'known', 'failing.raft', 'one-write.raft'));
  const isKept = Number(released('edition.txt', release)) >= 1.2;

  test('accepts its failures, and stays as it is', async () => {
    const { folder, summary } = stored();
    const before = textsIn(folder);
    const { status, seen, stale } = await summary(
      'known',
      'failing.raft',
      ...adapterOptions('forgetful'),
    );
    expect([status, seen.length, stale]).toEqual([0, 2, []]);
    expect(textsIn(folder)).toEqual(before);
  });

  test.skipIf(isKept)(
    'keeps the entry whose scenario passes, and dates only what fails',
    async () => {
      const { folder, summary, stamps } = stored();
      const scenarios = textsIn(join(folder, 'known'));
      const update = (kind: 'main' | 'forgetful') =>
        summary('one-write.raft', '--update-known', ...adapterOptions(kind));
      expect(await update('main')).toMatchObject({
        fixed: [],
        undecided: [{ entry: 1, why: MAY_DIFFER }],
      });
      expect(stamps()).toEqual([[VERSION], [undefined]]);
      await update('forgetful');
      expect(stamps()).toEqual([[VERSION], [VERSION]]);
      expect(textsIn(join(folder, 'known'))).toEqual(scenarios);
    },
  );
});
