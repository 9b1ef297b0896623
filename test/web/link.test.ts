import { readFileSync } from 'node:fs';
import { deflateSync } from 'node:zlib';
import * as fc from 'fast-check';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { parseFile, runTest } from '../../dsl/index.ts';
import {
  decodeLink,
  embedCode,
  encodeLink,
  type Scenario,
  scenarioOf,
  shareText,
  withMoment,
} from '../../apps/page-data/index.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const VERSION = '1.2.3';

function shipped(file = 'scenarios/commit/figure-8.raft'): Scenario {
  return { file, text: readFileSync(file, 'utf8'), used: [], test: 0, seed: '1' };
}

test('every shipped scenario comes back from its link', async () => {
  const files = globSync('scenarios/**/*.raft');
  expect(files.length).toBeGreaterThan(100);
  for (const scenario of sampleOf(files, 20).map((file) => shipped(file))) {
    const fragment = await encodeLink({ scenario }, VERSION);
    expect(await decodeLink(fragment, VERSION)).toMatchObject({
      link: { scenario },
      problem: null,
    });
  }
});

test('a test that uses files has the same hash from its link, which is safe in a shell', async () => {
  const files = new Map([
    ['a/lib/one.raft', 'use "two.raft"\n'],
    ['a/lib/two.raft', 'define elect\n  tick until one leader\nend\n'],
  ]);
  const text = 'use "lib/one.raft"\ncluster of 1\ntest "größer 🌊"\ncluster of 3\nelect\n';
  const original = parseFile('a/my.raft', text, { read: (path) => files.get(path) }).tests[1];
  const seed = '$(x) "`&#!\'';
  const given = { scenario: scenarioOf(original, seed), at: 0, bug: 'some-bug', embed: true };
  const fragment = await encodeLink(given, VERSION);
  expect(shareText('', fragment)).toMatch(/^whitewater play "#[\w=&%+.-]+"$/);
  const { link } = await decodeLink(shareText('https://example.org/#old', fragment), VERSION);
  expect(link).toEqual(given);
  const { file, used, test: index } = link.scenario!;
  const again = parseFile(file, text, { read: (path) => new Map(used).get(path) }).tests[index];
  expect(runTest(again, { seed }).hash).toBe(runTest(original, { seed }).hash);
});

test('a link takes another moment, and still ends with its scenario', async () => {
  const link = { scenario: shipped(), hash: '0123ab' };
  const fragment = withMoment(await encodeLink({ ...link, at: 3, tick: 9 }, VERSION), { at: 5 });
  expect(fragment).toMatch(/&run=[^&]+$/);
  expect(await decodeLink(fragment, VERSION)).toEqual({
    link: { ...link, at: 5, embed: false },
    problem: null,
  });
});

slow.test('a link that is cut off says so, and keeps whole lines', async () => {
  const scenario = shipped();
  const fragment = await encodeLink({ scenario }, VERSION);
  for (let length = fragment.length - 1; length > 1; length -= 7) {
    const { link, problem } = await decodeLink(fragment.slice(0, length), VERSION);
    const text = link.scenario?.text ?? '';
    expect(problem?.kind).toBe('cut-off');
    expect(scenario.text.startsWith(text)).toBe(true);
    if (length > fragment.length / 2) expect(text).toMatch(/\n$/);
  }
});

test('a link from before 0.5.0 opens with a warning', async () => {
  const { link, problem } = await decodeLink(
    await encodeLink({ scenario: shipped() }, '0.4.0'),
    VERSION,
  );
  expect(link.scenario).toEqual({ ...shipped(), text: `edition 0.5\n${shipped().text}` });
  expect(problem?.sentence).toMatch(/Whitewater 0\.4\.0, and this run may differ/);
});

test('a huge scenario is refused in both directions', async () => {
  const bomb = deflateSync(Buffer.alloc(20_000_000)).toString('base64url');
  expect((await decodeLink(`#run=${bomb}`, VERSION)).problem?.kind).toBe('huge');
  const scenario = { ...shipped(), text: 'tick\n'.repeat(200_001) };
  await expect(encodeLink({ scenario }, VERSION)).rejects.toThrowErrorMatchingInlineSnapshot(
    `[Error: This scenario is larger than 1 MB, so it does not fit into a link.]`,
  );
});

test('any other text gets a sentence', async () => {
  const starts = fc.constantFrom('#run=', '#run=eJ', '#v=', '#%');
  const property = fc.property(starts, fc.string(), async (start, text) => {
    expect((await decodeLink(start + text, VERSION)).problem?.sentence).toMatch(/^This link/);
  });
  await fc.assert(property, { seed: 1 });
});

test('an embedded page cannot reach the page around it', () => {
  const code = embedCode('https://example.org/"x', 'story=election&embed=1');
  expect(code).toContain('src="https://example.org/&quot;x#story=election&amp;embed=1"');
  expect(code).toContain('sandbox="allow-scripts');
  expect(code).not.toMatch(/same-origin|top-navigation/);
});
