// `whitewater suite`, in an empty folder.

import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { expect, test } from 'vitest';
import { suiteSummaryLines } from '../../apps/cli/shared/report/suite.ts';
import { PLAIN } from '../../sim/view/index.ts';
import { runProcess } from './built-command.ts';
import { folderWith, whitewater } from './surroundings.ts';
import { lastLines, linesWith } from '../excerpts.ts';
import { sampleOf } from '../setup/sweep.ts';
import { long, slow } from '../setup/tier.ts';

const [{ text: DESIGNS }] = buildSync({
  entryPoints: ['tools/designs/adapter.ts'],
  bundle: true,
  write: false,
  platform: 'node',
  format: 'esm',
}).outputFiles;

/** A folder with an adapter of a design, and a way to run the suite on it. */
function library(design: string, source = DESIGNS) {
  const folder = folderWith({ 'adapter.mjs': source });
  const adapter = `"${process.execPath}" "${join(folder, 'adapter.mjs')}" ${design}`;
  const suite = (...words: string[]) =>
    whitewater(folder, ['suite', '--adapter', adapter, '--no-cause', ...words]);
  return { folder, suite };
}

const withBug = () =>
  library('no-no-op', DESIGNS.replace(/ \|\| log\w*\.termAt\(index\w*\) !== node\w*\.term/, ''));
const FIGURE_8 = ['commit', '--grep', 'Figure 8: an entry'];
const objectsIn = (out: string) =>
  out
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Record<string, unknown>);

slow.test('an installed package has the suite', async () => {
  const { status, out } = await runProcess(folderWith({}), ['suite', 'requirements']);
  expect(out).toMatch(/^topic +passed +failed +skipped\nrequirements +3 +- +-$/m);
  expect(status).toBe(0);
});

test('it takes the options of run', async () => {
  const optionsOf = async (name: string) =>
    (await whitewater(folderWith({}), ['help', name])).out.match(/^ {2}(-\w, )?--[\w-]+/gm);
  const own = await optionsOf('suite');
  expect(own).toEqual(await optionsOf('run'));
});

slow.test('it leaves out the tests of the core', async () => {
  const { out } = await whitewater(folderWith({}), ['suite', 'commit', '--json']);
  const names = objectsIn(out).map(({ scenario }) => scenario);
  expect(names).toContain('commit/figure-8.raft');
  expect(names).not.toContain('commit/figure-8-from-given-logs.raft');
});

test('it takes one test, as a report names it', async () => {
  const words = ['suite', 'learners/never-campaign.raft:28', '--json'];
  const [first, ...rest] = objectsIn((await whitewater(folderWith({}), words)).out);
  expect(first.test).toBe('a learner that is told to campaign does not');
  expect(rest).toHaveLength(1);
});

slow.test(
  'it names what would unlock skipped tests, and a state that was not reached',
  async () => {
    const { status, out } = await library('required-calls').suite('commit', 'requirements');
    expect(out).toMatchSnapshot();
    expect(status).toBe(0);
  },
);

slow.test('the headline in Markdown counts missed aims', async () => {
  const { out } = await library('required-calls').suite('commit', '--reporter', 'markdown');
  expect(out.split('\n')[0]).toMatch(/passed \(\d+ with a missed aim\)/);
});

long.test.each([
  ['reconfiguration/removed-leader-counts-without-itself.raft', 'change', 'remove itself'],
  ['transfer/target-lags.raft', 'transfer', 'a follower that is behind'],
  // Its target has the whole log.
  ['transfer/two-nodes.raft', 'transfer', undefined],
])('%s is skipped only if Raft allows the refusal', async (scenario, call, reason) => {
  const refusing = DESIGNS.replace(
    /if \(role\w*\.transfer !== null\) return "leadership/,
    `if (request.call === "${call}") return "no"; $&`,
  );
  const [, result] = objectsIn((await library('paper', refusing).suite(scenario, '--json')).out);
  if (reason === undefined) expect(result.verdict).toBe('failed');
  else expect(result.skipped).toMatchObject({ reason: expect.stringContaining(reason) as unknown });
});

slow.test('it says what is fixed even if all chosen tests are skipped', async () => {
  const { folder, suite } = library('required-calls');
  const alone = ['requirements/alone.raft', '--known', 'known.json'];
  await suite(...alone, '--update-known');
  const path = join(folder, 'known.json');
  const scenario = `whitewater:scenarios/${alone[0]}`;
  const findings = [
    { reason: 'A', cases: [{ property: 'election-safety', scenario, seenWith: '2.0.0' }] },
  ];
  writeFileSync(path, JSON.stringify({ ...JSON.parse(readFileSync(path, 'utf8')), findings }));
  const { status, out } = await suite('learners/never-campaign.raft', '--known', 'known.json');
  expect(out).toMatch(/^fixed: A \(/m);
  expect(status).toBe(2);
});

slow.describe('a defect', () => {
  test('has its topic, its section and its level', async () => {
    const { status, out } = await withBug().suite(...FIGURE_8);
    expect(lastLines(out, 4)).toMatchInlineSnapshot(`
      "did not pass:
        commit: Figure 8: an entry of an older term may still be replaced (paper 5.4.2, Figure 8; invariant violation)

      0 passed, 1 violated on design no-no-op  (25 files, default seed 1, <time>)"
    `);
    expect(status).toBe(1);
  });

  test.each(
    sampleOf(
      [
        ['json', /"topic":"commit","scenario":"commit\/figure-8.raft","source":"paper 5.4.2/],
        ['tap', /^not ok 1 .*Figure 8/m],
        ['junit', /<failure /],
        ['markdown', /```text\ntopic +passed/],
      ],
      1,
      'long',
    ),
  )('is in the report for %s', async (reporter, pattern) => {
    const { status, out } = await withBug().suite(...FIGURE_8, '--reporter', reporter);
    expect(out).toMatch(pattern);
    expect(status).toBe(1);
  });

  long.test('can be known, wherever the package is', async () => {
    const { folder, suite } = withBug();
    await suite(...FIGURE_8, '--known', 'known.json', '--update-known');
    expect(readFileSync(join(folder, 'known.json'), 'utf8')).toContain(
      '"whitewater:scenarios/commit/figure-8.raft"',
    );
    const { status, out } = await suite(...FIGURE_8, '--known', 'known.json');
    expect(out).toMatch(/^topic +passed +failed +known +skipped\ncommit +- +- +1 +-$/m);
    expect(status).toBe(0);
  });
});

test.each([[['elektions']], [['read-only']], [['commit', '--grep', 'logs of the paper']]])(
  '%s is a mistake',
  async (words) => {
    const { status, err } = await whitewater(folderWith({}), ['suite', ...words]);
    // The list of tests is left out.
    expect(err.replace(/^.*\.raft:\d+ .*\n/gm, '')).toMatchSnapshot();
    expect(status).toBe(2);
  },
);

test('the summary fits a screen even if everything fails', () => {
  const names = Array.from({ length: 16 }, (_, at) => `topic-${at}`);
  const lines = suiteSummaryLines(
    {
      topics: names.map((topic) => ({
        topic,
        passed: 0,
        failed: 20,
        known: 0,
        inconclusive: 0,
        skipped: 5,
      })),
      inconclusive: [],
      missedAims: [],
      failures: names.flatMap((topic) =>
        Array.from({ length: 20 }, (_, at) => ({
          topic,
          scenario: `${topic}/${at}.raft`,
          test: `test ${at}`,
          source: `paper 5.${at % 5}`,
          level: 'rule',
        })),
      ),
      lacks: names.map((code) => ({ code, reason: 'it cannot', tests: 5, unlocks: 5 })),
    },
    PLAIN,
    80,
  );
  expect(linesWith(lines.join('\n'), 'topic-3:')).toMatchInlineSnapshot(
    `"  topic-3: 20 tests (paper 5.0; paper 5.1; paper 5.2; paper 5.3; paper 5.4)"`,
  );
  expect(lines.length).toBeLessThanOrEqual(44);
});

test('it names the given files that it leaves out', async () => {
  const files = ['reads/minority-confirms-nothing.raft', 'recovery/after-entries-were-lost.raft'];
  const { out } = await whitewater(folderWith({}), ['suite', ...files, '--json', '--jobs', '1']);
  expect(objectsIn(out).at(-1)?.optionNotes).toEqual([expect.stringContaining(`: ${files[1]}`)]);
});

test('the help lists the topics, and a project with an adapter is not asked for one', async () => {
  const folder = folderWith({ 'whitewater.config.json': '{ "adapter": "./adapter" }' });
  expect((await whitewater(folder, ['suite', '--help'])).out).toContain('Topics: clients, commit');
  const { err } = await whitewater(folder, ['suite', 'nosuch']);
  expect(err).toContain('the topics are');
  expect(err).not.toContain('--adapter');
});
