// A link with `hash=` tells exactly whether it still opens the same run. An older one says that it may not.

import { describe, expect, test } from 'vitest';
import { decodeLink, encodeLink, otherRunSentence } from '../../apps/page-data/index.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import { isCorrected, released, releasesWith, VERSION } from './samples.ts';

const TEXT = 'cluster of 3\ntick 30\n';
const HASH = '3f9a1c0123456789';

const scenarioOf = (text: string) => ({ file: 'a.raft', text, used: [], test: 0, seed: '1' });

async function openedFrom(release: string, text: string) {
  return decodeLink(await encodeLink({ scenario: scenarioOf(text) }, release), VERSION);
}

describe('a new link', () => {
  const made = () => encodeLink({ scenario: scenarioOf(TEXT), hash: HASH }, VERSION);

  test('is silent about its own run, and says so of another', async () => {
    expect(await made()).toContain('&hash=3f9a1c&');
    const { link, problem } = await decodeLink(await made(), VERSION);
    expect([problem, link.scenario?.text]).toEqual([null, TEXT]);
    expect(otherRunSentence(link, HASH)).toBeUndefined();
    expect(otherRunSentence(link, undefined)).toBeUndefined();
    expect(otherRunSentence(link, `0${HASH}`)).toMatchInlineSnapshot(
      `"This is another run than the link’s, whose hash begins with 3f9a1c. Whitewater has changed since the link was made, so a pass shows no fix."`,
    );
  });

  test.each(['hash=3f9a1d&', 'hash=3f9a&', 'hash=call+us&', ''])(
    'with `%s` for its hash is damaged, and blames no other run',
    async (field) => {
      const { link, problem } = await decodeLink(
        (await made()).replace('hash=3f9a1c&', field),
        VERSION,
      );
      expect(problem?.kind).toBe('cut-off');
      expect(otherRunSentence(link, HASH)).toBeUndefined();
    },
  );
});

describe('an older link', () => {
  test.each(releasesWith('link.txt'))('of %s opens whole, and runs', async (release) => {
    const { link, problem } = await decodeLink(released('link.txt', release).trim(), VERSION);
    const { file = '', text = '', used = [], test: index = 0, seed = '1' } = link.scenario ?? {};
    const files = new Map(used);
    const { tests, diagnostics } = parseFile(file, text, { read: (path) => files.get(path) });
    expect([link.at, diagnostics]).toEqual([20, []]);
    expect(runTest(tests[index], { seed }).ticks).toBeGreaterThan(0);
    const edition = tests[index].edition ?? '';
    expect(problem?.sentence).toEqual(
      isCorrected(release) || Number(edition) >= 1.2
        ? undefined
        : expect.stringMatching(
            `from Whitewater ${release}.* may differ .* since edition ${edition}`,
          ),
    );
  });

  test('without an edition keeps edition 0.5, and says why its run may differ', async () => {
    const { link, problem } = await openedFrom('1.2.0', TEXT);
    expect(link.scenario?.text).toBe(`edition 0.5\n${TEXT}`);
    expect(problem).toMatchInlineSnapshot(`
      {
        "kind": "other-version",
        "sentence": "This link is from Whitewater 1.2.0, and this run may differ from the one that it showed, because the built-in Raft, the simulated host and some statements have been corrected since edition 0.5, so a pass shows no fix.",
      }
    `);
  });

  test('of edition 1.2 is silent, unless a later test in it has an older edition', async () => {
    const text = `edition 1.2\n${TEXT}`;
    expect(await openedFrom('1.2.0', text)).toMatchObject({
      link: { scenario: { text } },
      problem: null,
    });
    const { problem } = await openedFrom('1.2.0', `${text}edition 0.9\n${TEXT}`);
    expect(problem?.sentence).toContain('since edition 0.9');
  });

  test('may have any number of blank lines', async () => {
    const { problem } = await openedFrom('1.2.0', `${'\n'.repeat(900_000)}# nothing\n`);
    expect(problem?.kind).toBe('other-version');
  });
});
