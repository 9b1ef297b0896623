// A failure that an older release saved says that its run may differ, and never counts as fixed because it passes.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { withStatementChecksum } from '../../apps/system/files/seal.ts';
import { CORPORA, expectedOf, outcomesOf } from '../../tools/released/corpus.ts';
import { withoutThreads } from '../cli/fuzz/local-workers.ts';
import { withFewFaults } from '../cli/known/few-faults.ts';
import { inject } from '../cli/known/injected.ts';
import { objectsOf } from '../cli/odd-library.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import { runIn } from '../web/carried.ts';
import {
  adapterOptions,
  folderOf,
  isCorrected,
  released,
  releasesWith,
  textsIn,
  VERSION,
} from './samples.ts';

withFewFaults();

const MAY_DIFFER: unknown = expect.stringMatching(/may differ.* corrected since edition \d/);
const BODY = 'cluster of 1\ntick 3\n';
const FUZZ = 'fuzz -n 1 -j 1 -p clients --nodes 3 --ticks 5 --no-shrink --no-cause --out failures';

const savedBy = (release: string, edition: string): string =>
  withStatementChecksum(
    `edition ${edition}\n${BODY}# Bug: term-and-vote-monotone/term-falls\n`,
  ).replace(VERSION, release);

async function notesOf(folder: string, ...words: string[]): Promise<unknown[]> {
  const ended = await whitewater(folder, ['run', ...words, '--no-cause', '--json']);
  const tests = objectsOf(ended).filter(({ type }) => type === 'test');
  expect(tests, ended.out + ended.err).not.toEqual([]);
  return tests.map(({ notes = [] }) =>
    (notes as string[]).find((note) => note.includes('may differ')),
  );
}

describe('the note', () => {
  test.each([
    [true, 'a failure of 1.1.0', savedBy('1.1.0', '1.1')],
    [true, 'a failure of 1.2.0 in an older edition', savedBy('1.2.0', '1.1')],
    [false, 'a failure of edition 1.2', savedBy('1.2.0', '1.2')],
    [false, 'a new failure in an older edition', savedBy(VERSION, '0.9')],
    [
      true,
      'the result of an older `shrink`',
      `# A\n# Failed on the built-in Raft\nedition 1.0\n${BODY}`,
    ],
    [false, 'that result without its edition', `# A\n# Failed on the built-in Raft\n${BODY}`],
    [true, 'a shrunk failure of 0.5.0', `# Election safety breaks: two leaders.\n${BODY}`],
    [false, 'a written test with such a comment', `# If a link breaks: nothing.\n${BODY}`],
    [false, 'a written test of an older edition', `edition 0.9\n${BODY}`],
  ])('is %s for %s', async (isNoted, _, text) => {
    const notes = await notesOf(folderWith({ 'a.raft': text }), 'a.raft');
    expect(notes).toEqual([isNoted ? MAY_DIFFER : undefined]);
  });

  test.each(releasesWith('random.plan.raft'))(
    'is on the recorded run of %s, which runs whole',
    async (release) => {
      const text = released('random.plan.raft', release);
      const isRecent = isCorrected(release) || Number(/^edition (\S+)/m.exec(text)?.[1]) >= 1.2;
      const isKept =
        isRecent &&
        !(/^transfer /m.test(text) && /^(remove|demote|replace|reconfigure) /m.test(text));
      const folder = folderWith({ 'a.raft': text });
      const { status, out, err } = await whitewater(folder, ['run', 'a.raft', '--json']);
      expect(status, out + err).toBe(0);
      expect(out.includes('this run may differ from the saved one')).toBe(!isKept);
      expect(textsIn(folder)).toEqual({ 'a.raft': text });
    },
  );

  test('is not on what `shrink` makes of an older failure', async () => {
    inject(() => ['term-falls']);
    const folder = folderWith({ 'a.raft': savedBy('1.1.0', '1.1') });
    await whitewater(folder, ['shrink', 'a.raft', '--runs', '3', '--out', 'b.raft']);
    expect(readFileSync(join(folder, 'b.raft'), 'utf8')).toMatch(/^edition 1\.1 /m);
    expect(await notesOf(folder, 'a.raft', 'b.raft')).toEqual([MAY_DIFFER, undefined]);
  });

  slow.test('is printed by `diagram` and `view`, and shown by the page', async () => {
    const folder = folderWith({ 'a.raft': savedBy('1.1.0', '1.1') });
    expect((await whitewater(folder, ['diagram', 'a.raft'])).err).toEqual(MAY_DIFFER);
    const viewed = await whitewater(folder, 'view a.raft --no-open -o a.html --json'.split(' '));
    expect([viewed.err, objectsOf(viewed)[0].warnings]).toEqual([MAY_DIFFER, [MAY_DIFFER]]);
    expect((await runIn(folder, 'a.html')).notices).toEqual([MAY_DIFFER]);
  });
});

describe('`fuzz`', () => {
  async function fuzzed(text: string, ...more: string[]) {
    withoutThreads();
    return whitewater(folderWith({ 'failures/a.raft': text }), [...FUZZ.split(' '), ...more]);
  }

  test.each([
    ['1.1.0', '1.1', 'cannot-tell'],
    ['1.2.0', '1.1', 'cannot-tell'],
    ['1.2.0', '1.2', 'fixed'],
    [VERSION, '1.1', 'fixed'],
  ])('calls a passing failure of %s in edition %s %s', async (release, edition, answer) => {
    const ended = await fuzzed(savedBy(release, edition), '--json');
    expect(objectsOf(ended).filter(({ type }) => type === 'recheck')).toMatchObject([{ answer }]);
  });

  test('says why it cannot tell, and what to do', async () => {
    const { status, out } = await fuzzed(savedBy('1.1.0', '1.1'));
    expect(status).toBe(0);
    expect(out.replaceAll('\\', '/').split('\n').slice(0, 4)).toMatchInlineSnapshot(`
      [
        "✓ saved scenarios: 1 passing now",
        "- saved before: failures/a.raft passes, but its bug may still be there: its run may differ, as the built-in Raft, the simulated host and some statements have been corrected since edition 1.1",
        "  to find out, type whitewater fuzz failures/a.raft",
        "  if you know that it is fixed, delete the file",
      ]
    `);
  });

  test('still finds the bug of an older failure on another seed', async () => {
    inject(({ setup }) => (setup.seed === '4' ? ['term-falls'] : []));
    const { status, out } = await fuzzed(savedBy('1.1.0', '1.1'));
    expect([status, out]).toEqual([1, expect.stringContaining('still fails with seed 4')]);
  });
});

/** `npm run released` also runs the failures of each. */
const RELEASES = releasesWith('failures');

slow.describe.each([RELEASES[0], ...sampleOf(RELEASES.slice(1, -1), 1), ...RELEASES.slice(-1)])(
  'the failures of %s',
  (release) => {
    const isKept = Number(released('edition.txt', release)) >= 1.2;

    test('still fail on their library, and stay as they are', async () => {
      const folder = folderOf(release, 'failures');
      const before = textsIn(join(folder, 'failures'));
      const words = ['run', 'failures', '--no-cause', '--json', ...adapterOptions('forgetful')];
      const tests = objectsOf(await whitewater(folder, words)).filter(
        ({ type }) => type === 'test',
      );
      expect(tests).toHaveLength(Object.keys(before).length);
      // The corpus has the property of each, with the stricter rules that have been accepted since.
      const corpus = join(CORPORA, release);
      const results = Object.fromEntries(
        tests.map(({ file, test: name, verdict, property }) => [
          `saved failure ${String(file).replaceAll('\\', '/')}: ${String(name)}`,
          `${String(verdict)} ${String(property)}`,
        ]),
      );
      const outcomes = outcomesOf(corpus, expectedOf(corpus).adapter, { names: {}, results });
      expect(outcomes.filter(({ what, was, is }) => what in results && was !== is)).toEqual([]);
      for (const { verdict, notes = [] } of tests)
        expect([verdict, String(notes).includes('may differ')]).toEqual(['violated', !isKept]);
      expect(textsIn(join(folder, 'failures'))).toEqual(before);
    });

    test.skipIf(isKept)('are not called fixed when they pass, and stay as they are', async () => {
      withoutThreads();
      const folder = folderOf(release, 'failures');
      const before = textsIn(folder);
      const ended = await whitewater(folder, [
        ...FUZZ.split(' '),
        '--json',
        ...adapterOptions('main'),
      ]);
      const rechecks = objectsOf(ended).filter(({ type }) => type === 'recheck');
      expect(rechecks).not.toEqual([]);
      for (const recheck of rechecks)
        expect(recheck).toMatchObject({ answer: 'cannot-tell', reason: MAY_DIFFER });
      expect(textsIn(folder)).toEqual(before);
    });
  },
);
