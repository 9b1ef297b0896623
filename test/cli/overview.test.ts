// The overview of `--html`, as text. `apps/web/check/overview.ts` tries it in a browser.

import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { writeSessionOverview } from '../../apps/cli/shared/fuzzing/reports/overview.ts';
import type { FuzzSessionSummary } from '../../apps/cli/shared/fuzzing/reports/report.ts';
import type { SessionContext } from '../../apps/cli/shared/fuzzing/run-session.ts';
import { EMPTY_TOTALS } from '../../apps/cli/shared/session/totals.ts';
import { bugCards } from '../../apps/cli/shared/overview/bugs.ts';
import { markup } from '../../apps/cli/shared/overview/markup.ts';
import { discoveryPlots } from '../../apps/cli/shared/overview/growth.ts';
import { testRowOf } from '../../apps/cli/shared/overview/outcome.ts';
import { renderTestList } from '../../apps/cli/shared/overview/tests.ts';
import type { TestOutcome } from '../../apps/cli/shared/report/reporter.ts';
import { OverviewReporter } from '../../apps/cli/shared/overview/of-tests.ts';
import type { RunOptions } from '../../apps/cli/shared/common/run-options.ts';
import { runFiles } from '../../apps/cli/shared/testing/run.ts';
import { loadEngine } from '../../apps/engine/load.ts';
import { collectFiles } from '../../apps/system/files/collect.ts';
import { SITUATIONS } from '../../sim/index.ts';
import { long } from '../setup/tier.ts';
import { merge, shards } from './shards/sharded.ts';
import { folderWith, hostIn } from './surroundings.ts';

const PASSING = 'test "index"\ncluster of 1\ntick 1\n';
const failing = (name: string): string => `test "${name}"\ncluster of 1\ncheck 0.term is 9\n`;

/** As `run . --html pages`, but without viewers, which would have to be built. */
async function run(folder: string, more: Partial<RunOptions> = {}) {
  const [host, options] = [hostIn(folder), { seed: '1', cause: false, ...more }];
  const engine = await loadEngine(options);
  const reporter = new OverviewReporter('pages', { options, engine, host, command: 'run .' });
  const progress = { update: () => undefined, hide: () => undefined };
  const secondRun = (): Promise<never> => Promise.reject(new Error('not asked for'));
  const files = await collectFiles(['.'], folder);
  await runFiles(files, options, { host, engine, reporter, progress, secondRun });
  return { out: host.out.text(), err: host.err.text() };
}

const read = (folder: string, file = 'index.html'): string =>
  readFileSync(join(folder, 'pages', file), 'utf8');
const titleIn = (html: string): string[] | undefined =>
  /<h1 class="(\w+)">(.*?)</.exec(html)?.slice(1);
/** The words of the coverage plot. */
const coverageIn = (html: string): string | undefined =>
  /Coverage points.*?<\/figure>/.exec(html)?.[0];

test('a card has the lines of its own test, and foreign text stays text', async () => {
  const folder = folderWith({ 'a.raft': `${failing('<img> --> \u202e')}\n# Next.\n${PASSING}` });
  await run(folder);
  const html = read(folder);
  expect(titleIn(html)).toEqual(['failed', '1 of 2 tests failed']);
  const lines = [...html.matchAll(/<li value="(\d)"( class="failed")?/g)];
  expect(lines.map(([, number, mark]) => (mark ? `${number}!` : number))).toEqual(['1', '2', '3!']);
  expect(html).toContain('&#60;img&#62; --&#62; ‹202E›');
  expect(html).not.toMatch(/<img|\u202e/);
});

test('a file with errors is not green, and a report for programs stays clean', async () => {
  const folder = folderWith({ 'a.raft': PASSING, 'b.raft': 'cluster of 1\nfly\n' });
  expect((await run(folder, { json: true })).out).toBe('');
  expect(titleIn(read(folder))).toEqual(['failed', '1 test passed, 1 file with errors']);
  expect(read(folder)).toContain('b.raft:2: ');
});

test('the warning of a passed test does not have the colour of a pass', () => {
  const result = { file: 'a.raft', line: 1, test: 'a', verdict: 'passed' };
  const outcome = { result: { ...result, warnings: [{ rule: 'some-rule' }] }, replay: {} };
  const { html } = renderTestList([testRowOf(outcome as unknown as TestOutcome, 'topic')]);
  expect(html).toMatch(/<li class="passed">.*<p class="warned">Warning: some-rule/);
});

test('cards with one title have different headings', () => {
  const card = { count: '1 run', tags: [], scenario: [], steps: [], facts: [], commands: [] };
  const bugs = [
    ['Stale read', 'of x'],
    ['Stale read', 'of y'],
    ['Stall', 'no leader'],
    ['Stall', 'no leader'],
    ['Two leaders', 'in term 1'],
  ].map(([title, story], at) => ({ ...card, title, story: [story], caption: `${at}.raft` }));
  const headings = markup`${bugCards(bugs)}`.html.match(/(?<=<h3>).*?(?=<\/h3>)/g);
  expect(headings?.map((heading) => heading.replace(/<.*?>/g, ' ').trim())).toEqual([
    'Stale read of x',
    'Stale read of y',
    'Stall 2.raft',
    'Stall 3.raft',
    'Two leaders',
  ]);
});

test('an index.html of the user stays', async () => {
  const folder = folderWith({ 'a.raft': PASSING, 'pages/index.html': 'mine' });
  const { out, err } = await run(folder);
  expect([read(folder), titleIn(read(folder, 'index-run.html'))?.[0]]).toEqual(['mine', 'passed']);
  expect(out).toContain('index-run.html');
  expect(err).toMatch(/^warning: .*index\.html/);
  writeFileSync(join(folder, 'pages/index-run.html'), 'also mine');
  expect((await run(folder)).err).toContain('--html');
  expect(read(folder, 'index-run.html')).toBe('also mine');
});

test('a command that passes links to the one that failed in the same folder', async () => {
  const folder = folderWith({ 'a.raft': failing('a'), 'b.raft': PASSING });
  await run(folder, { isSuite: true });
  await run(folder, { grep: 'index' });
  expect(read(folder)).toContain('<a href="index-suite.html">suite: 1 of 2 tests failed</a>');
  await run(folder, { isSuite: true });
  expect(readdirSync(join(folder, 'pages')).sort()).toEqual(['index-run.html', 'index.html']);
  expect(read(folder, 'index-run.html')).not.toContain('index-suite.html');
});

test.each([
  [[0, 49], 3, 'Flat.</b> No new coverage point in the last 50 runs.'],
  [[0, 50], 3, 'Still rising.</b> 1 new in the last 50 runs'],
  [[0, 99], 2, 'Complete.</b> All were reached after 100 runs.'],
])('runs %j of 100 reach some of %i coverage points: %s', (found, possible, words) => {
  const points = SITUATIONS.slice(0, possible);
  const firstReached = Object.fromEntries(found.map((run, at) => [points[at].id, 300 + run]));
  const { html } = discoveryPlots({ from: 300, runs: 100, points, firstReached }, []);
  expect(coverageIn(html)).toContain(words);
});

// A real session with `--html` would build the viewer.
test.each([
  [{}, 10, 'profile disk · seed 7 · edition 1.0'],
  [{}, 7, 'profile disk · seed 7 · edition 1.0 · resumed after 3 runs'],
  [{}, 0, 'profile disk · seed 7 · edition 1.0 · resumed after 10 runs'],
  [{ stage: 'elections' }, 10, 'stage elections · profile disk · seed 7 · edition 1.0'],
  [{ failOn: 'act' }, 10, 'profile disk · seed 7 · edition 1.0 · --fail-on act'],
])('a fuzz session with %j that made %i of its 10 runs says: %s', (more, runsHere, facts) => {
  const folder = folderWith({});
  const summary = {
    session: { profile: 'disk', seed: '7', edition: '1.0', ...more },
    totals: { ...EMPTY_TOTALS, runs: 10, ticks: 50 },
    ...{ gaps: [], rules: [] },
    ...{ runsHere, command: 'fuzz', status: 0, bugs: 0, savedFailing: 0, different: 0 },
  } as unknown as FuzzSessionSummary;
  const context = {
    host: hostIn(folder),
    options: { range: { from: 0 } },
    bugChecker: { reach: { situations: [] } },
  } as unknown as SessionContext;
  writeSessionOverview('pages', summary, { reports: [], saved: [] }, context);
  expect(titleIn(read(folder))).toEqual(['passed', '10 runs passed']);
  expect(read(folder)).toContain(`<p>the built-in Raft · ${facts} · 50 ticks`);
});

long.test('a merge without the implementation has bugs and plots', async () => {
  const folder = folderWith({});
  const bug = resolve('fixtures/bugs/quorum-too-small');
  const names = await shards(folder, 2, { runs: 3, ticks: '60', shrink: false, bug, cause: false });
  expect((await merge(folder, names, { html: 'pages' })).status).toBe(1);
  const html = read(folder);
  expect(titleIn(html)?.[1]).toMatch(/^\d bugs? in 3 runs$/);
  expect(html).toMatch(/<li value="\d+"><code>cluster of/);
  expect(coverageIn(html)).toContain('<svg');
});

test('shards of 0.6.0 get an overview that says what they did not record', async () => {
  const folder = folderWith({});
  await merge(folder, [resolve('fixtures/released/0.6.0/shards/failing')], { html: 'pages' });
  expect(titleIn(read(folder))?.[0]).toBe('failed');
  expect(coverageIn(read(folder))).toContain('did not record');
});
