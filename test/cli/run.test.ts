import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { openReporter } from '../../apps/cli/shared/report/create.ts';
import type { RunOptions } from '../../apps/cli/shared/common/run-options.ts';
import { runFiles } from '../../apps/cli/shared/testing/run.ts';
import type { RunTestInIsolation } from '../../apps/cli/shared/session/second-run.ts';
import { parseFile, runTest } from '../../dsl/index.ts';
import type { ExitStatus } from '../../apps/system/common/exit.ts';
import { collectFiles } from '../../apps/system/files/collect.ts';
import {
  type CapturedHost,
  engineWith,
  failureOf,
  folderWith,
  hostIn,
  type Story,
} from './surroundings.ts';
import { readXml } from './xml.ts';

const NO_FILES = { read: (): undefined => undefined };

const TWO = 'test "first"\ncluster of 1\n\ntest "second \\"one\\""\ncluster of 1\ntick 20\n';
const passes: Story = () => ({});
const secondFails: Story = (item) =>
  item.name === 'first' ? {} : { verdict: 'failed', failure: failureOf(item) };

interface Ran {
  readonly status: ExitStatus;
  readonly host: CapturedHost;
  readonly out: string;
}

async function run(
  files: Readonly<Record<string, string | Uint8Array>>,
  story: Story,
  typed: Partial<RunOptions> = {},
  more: { secondRun?: RunTestInIsolation; host?: CapturedHost; advance?: () => boolean } = {},
): Promise<Ran> {
  const host = more.host ?? hostIn(folderWith(files));
  const engine = engineWith(story, more.advance);
  const options = { seed: '1', ...typed };
  const { reporter, close } = openReporter(options, engine, host);
  const found = await collectFiles(['.'], host.folder);
  const secondRun: RunTestInIsolation =
    more.secondRun ?? (() => Promise.reject(new Error('not asked for')));
  const progress = { update: () => undefined, hide: () => undefined };
  const end = await runFiles(found, options, { host, engine, reporter, progress, secondRun });
  close();
  if (end.mistake !== undefined) host.err.write(end.mistake.message);
  return { status: end.status, host, out: host.out.text() };
}

const objects = (text: string): Record<string, unknown>[] =>
  text
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as Record<string, unknown>);

describe('a run', () => {
  test('prints a line for each test with its ticks, seed, hash, file and name, and ends with 0', async () => {
    const { status, out } = await run({ 'a.raft': TWO }, passes);
    expect(status).toBe(0);
    expect(out).toMatchInlineSnapshot(`
      "✓    100 ticks  seed 1   0123456789abcdef  a.raft  first
      ✓    100 ticks  seed 1   0123456789abcdef  a.raft  second "one"

      2 passed on the built-in Raft  (1 file, default seed 1, <time>)
      "
    `);
  });

  test('shows the line, the facts and the next command for a failed test, and ends with 1', async () => {
    const { status, out } = await run({ 'a.raft': TWO }, secondFails, { seed: '7' });
    expect(status).toBe(1);
    expect(out).toMatchSnapshot();
    expect(out).toContain('whitewater run a.raft:4 --seed 7\n');
  });

  test('--bail skips the tests after the first failure', async () => {
    const files = { 'a.raft': 'test "bad"\ncluster of 1\ncluster of 1\n', 'b.raft': TWO };
    const story: Story = (item) => ({ verdict: 'stalled', failure: failureOf(item) });
    const { status, out } = await run(files, story, { bail: true });
    expect(status).toBe(1);
    expect(out).toMatchSnapshot();
  });

  test('--grep ignores case, and lists the tests if none matches', async () => {
    const picked = await run({ 'a.raft': TWO }, passes, { grep: 'FIRST' });
    expect(picked.out).toMatchInlineSnapshot(`
      "✓    100 ticks  seed 1   0123456789abcdef  a.raft  first

      1 passed on the built-in Raft  (1 file, default seed 1, <time>)
      "
    `);
    const none = await run({ 'a.raft': TWO }, passes, { grep: 'nope' });
    expect(none).toMatchObject({ status: 2, out: '' });
    expect(none.host.err.text()).toMatchInlineSnapshot(`"no test's name contains "nope""`);
  });

  test('a long note continues on the next line, within the width', async () => {
    const story: Story = () => ({
      notes: [`convergence is not checked: ${'n0 is out; '.repeat(20)}`],
    });
    const { out } = await run({ 'a.raft': 'cluster of 1\n' }, story);
    const lines = out.split('\n').filter((line) => line.includes('is out'));
    expect(lines.length).toBeGreaterThan(1);
    for (const line of lines) expect(line.length).toBeLessThanOrEqual(100);
  });

  test('a file without tests is reported', async () => {
    const { status, host } = await run({ 'a.raft': '# nothing\n' }, passes);
    expect(status).toBe(2);
    expect(host.err.text()).toMatchInlineSnapshot(`"there are no tests in a.raft"`);
  });

  test('files with errors are reported, the others run, and the status is 2', async () => {
    const files = {
      'a.raft': 'clutser of 3\n',
      'b.raft': TWO,
      'c.raft': new Uint8Array([0, 1, 255]),
    };
    const { status, out } = await run(files, passes);
    expect(status).toBe(2);
    expect(out).toContain('a.raft:1:1: error:');
    expect(out).toMatchSnapshot();
  });

  test('an exception in the simulator breaks only one test, is reported in a sentence, and gives status 3', async () => {
    const story: Story = (item) => {
      if (item.name === 'first') throw new Error('commit index beyond the log');
      return {};
    };
    const { status, out } = await run({ 'a.raft': TWO }, story);
    expect(status).toBe(3);
    expect(out).toMatchSnapshot();
    expect(out).toContain('WHITEWATER_DEBUG=1');
    expect(out).not.toContain('run.test.ts');
  });

  test('an interruption ends the running test with status 130, and prints the results so far', async () => {
    const host = hostIn(folderWith({ 'a.raft': TWO }));
    let calls = 0;
    const advance = (): boolean => {
      if ((calls += 1) === 3) host.interrupt();
      return false;
    };
    const { status, out } = await run({}, passes, { json: true }, { host, advance });
    expect(status).toBe(130);
    const [first, summary] = objects(out);
    expect(first).toMatchObject({ type: 'test', verdict: 'interrupted' });
    expect(summary).toMatchObject({ type: 'summary', interrupted: true, notRun: 1, status: 130 });
  });

  test('a failed run without a trace is repeated with one', async () => {
    const traces: boolean[] = [];
    const story: Story = (item, settings) => {
      traces.push(settings.trace);
      return { verdict: 'failed', failure: failureOf(item) };
    };
    await run({ 'a.raft': 'cluster of 1\n' }, story);
    expect(traces).toEqual([false, true]);
  });

  test('on a narrow terminal, a line keeps the name and drops folders', async () => {
    const name = 'a candidate that lags the quorum cannot win';
    const files = { 'some/long/folder/election.raft': `test "${name}"\ncluster of 1\n` };
    const host = hostIn(folderWith(files), { terminal: true, columns: 80 });
    const { out } = await run({}, passes, {}, { host });
    const [line = ''] = out.split('\n');
    expect(line.length).toBeLessThanOrEqual(80);
    expect(line).toContain('election.raft');
  });
});

describe('a comparison of two runs', () => {
  const answer = { hash: 'f'.repeat(16), verdict: 'passed', ticks: 100 } as const;
  const event = { cause: -1, line: 0, request: null, message: null } as const;

  test('names the first event that differs, and the status is 3', async () => {
    const trace = (text: string) => [
      { ...event, i: 0, tick: 0, node: 0, kind: 'note', text: 'starts' } as const,
      { ...event, i: 1, tick: 9, node: 2, kind: 'role', text } as const,
    ];
    const story: Story = (_item, settings) =>
      settings.trace ? { trace: trace('becomes leader in term 1') } : {};
    const secondRun: RunTestInIsolation = async (_order, settings) => ({
      ...answer,
      trace: settings.trace ? trace('becomes follower in term 1') : [],
    });
    const typed = { checkDeterminism: true } as const;
    const { status, out } = await run({ 'a.raft': 'cluster of 3\n' }, story, typed, { secondRun });
    expect(status).toBe(3);
    expect(out).toMatchSnapshot();
  });

  test('says if both are the same', async () => {
    const secondRun: RunTestInIsolation = async () => ({
      ...answer,
      hash: '0123456789abcdef',
      trace: [],
    });
    const typed = { checkDeterminism: true } as const;
    const { status, out } = await run({ 'a.raft': TWO }, passes, typed, { secondRun });
    expect(status).toBe(0);
    expect(out).toMatchInlineSnapshot(`
      "✓    100 ticks  seed 1   0123456789abcdef  a.raft  first
      ✓    100 ticks  seed 1   0123456789abcdef  a.raft  second "one"

      2 passed, each run twice with the same hash on the built-in Raft  (1 file, default seed 1, <time>)
      "
    `);
  });
});

describe('reports for programs', () => {
  test('JSON has a line for each test, with a replay id, and a summary', async () => {
    const { out } = await run({ 'a.raft': TWO }, secondFails, { json: true });
    const [first, second, summary] = objects(out);
    expect(first).toEqual({
      type: 'test',
      file: 'a.raft',
      test: 'first',
      line: 1,
      seed: '1',
      verdict: 'passed',
      ticks: 100,
      hash: '0123456789abcdef',
      ticket: 'whitewater run a.raft:1 --seed 1 --trace',
    });
    expect(second).toMatchObject({ verdict: 'failed', failure: { message: 'n0 is not leader' } });
    expect(summary).toMatchObject({ type: 'summary', passed: 1, failed: 1, status: 1 });
  });

  test('JSON has numbers for numbers in the state, and null for missing values', async () => {
    const { tests } = parseFile('a.raft', 'cluster of 1\ncheck 0.state is leader\n', NO_FILES);
    const [item] = tests;
    if (item === undefined) throw new Error('no test');
    const { failure } = runTest(item);
    const story: Story = () => ({
      verdict: 'failed',
      ...(failure === undefined ? {} : { failure }),
    });
    const { out } = await run({ 'a.raft': 'cluster of 1\n' }, story, { json: true });
    const [{ failure: reported } = { failure: undefined }] = objects(out);
    expect(reported).toMatchObject({
      state: [
        { node: 'n0', term: 0, commit: 0, applied: 0, vote: null, leader: null, timer: '0/?' },
      ],
    });
  });

  test('JSON names the violated property', async () => {
    const property = { name: 'election safety', statement: 'One leader.', source: 'paper 5.2' };
    const story: Story = (item) => ({
      verdict: 'violated',
      failure: { ...failureOf(item), property },
    });
    const { out } = await run({ 'a.raft': 'cluster of 1\n' }, story, { json: true });
    expect(objects(out)[0]).toMatchObject({ verdict: 'violated', property: 'election-safety' });
  });

  test('JUnit is well-formed XML with correct counts, whatever the names of tests', async () => {
    const files = { 'a.raft': TWO + 'test "<&]]>"\ncluster of 1\n', 'b.raft': 'nonsense\n' };
    const story: Story = (item) =>
      item.name === 'first'
        ? {}
        : { verdict: 'failed', failure: { ...failureOf(item), observed: '\u0001 \ud800' } };
    const { out } = await run(files, story, { reporter: 'junit' });
    const xml = readXml(out);
    expect(xml.count('testcase')).toBe(4);
    expect(xml.count('failure')).toBe(2);
    expect(xml.count('error')).toBe(1);
    expect(xml.first('testsuite')).toMatchObject({ tests: '3', failures: '2', errors: '0' });
    expect(xml.first('testsuite')?.timestamp).toMatch(/^\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d$/);
    expect(xml.first('testcase')?.time).toMatch(/^\d+\.\d{3}$/);
    expect(xml.first('failure')).toMatchObject({ message: 'n0 is not leader', type: 'failed' });
  });

  test('TAP has a line for each test and a plan', async () => {
    const { out } = await run({ 'a.raft': TWO }, secondFails, { reporter: 'tap' });
    const lines = out.trim().split('\n');
    expect(lines[0]).toBe('TAP version 13');
    expect(lines).toContain('ok 1 - a.raft: first');
    expect(lines).toContain('not ok 2 - a.raft: second "one"');
    expect(lines.at(-1)).toBe('1..2');
  });

  test('Markdown tells what went wrong first, in at most 15 lines', async () => {
    const text = `${TWO}${'\ntest "_one_ more"\ncluster of 1\ntick 1\n'.repeat(6)}`;
    const { out } = await run({ 'a.raft': text }, secondFails, { reporter: 'markdown' });
    const lines = out.trimEnd().split('\n');
    expect(lines.length).toBeLessThanOrEqual(15);
    expect(lines[0]).toBe('### ✗ 7 tests failed, 1 passed on the built-in Raft');
    expect(lines).toMatchInlineSnapshot(`
      [
        "### ✗ 7 tests failed, 1 passed on the built-in Raft",
        "",
        "**second "one"** n0 is not leader (\`a.raft:5\`)",
        "- observed: n0.state is follower",
        "- why: n0 has 1 of 2 votes",
        "- see it again: \`whitewater run a.raft:4 --seed 1 --trace\`",
        "- also failed: \`a.raft:8\`, \`a.raft:12\`, \`a.raft:16\`, 3 more",
      ]
    `);
    expect(lines.at(-1)).toMatchInlineSnapshot(
      `"- also failed: \`a.raft:8\`, \`a.raft:12\`, \`a.raft:16\`, 3 more"`,
    );
    const { out: good } = await run({ 'a.raft': TWO }, passes, { reporter: 'markdown' });
    expect(good).toBe('### ✓ 2 tests passed on the built-in Raft\n');
  });

  test('--output writes the report to a file, and the text report is still printed', async () => {
    const host = hostIn(folderWith({ 'a.raft': TWO }));
    const output = join(host.folder, 'report.xml');
    const { out } = await run({}, passes, { reporter: 'junit', output }, { host });
    expect(readXml(readFileSync(output, 'utf8')).count('testcase')).toBe(2);
    expect(out).toMatchInlineSnapshot(`
      "✓    100 ticks  seed 1   0123456789abcdef  a.raft  first
      ✓    100 ticks  seed 1   0123456789abcdef  a.raft  second "one"

      2 passed on the built-in Raft  (1 file, default seed 1, <time>)
      "
    `);
  });
});

describe('--update', () => {
  test('rewrites golden lines until they match, and keeps everything else', async () => {
    const text = 'seed 1\ncluster of 1\nshow state # now\n> old\r\n> older\ntick 1\n';
    const host = hostIn(folderWith({ 'a.raft': text.replaceAll('\r', '') }));
    const story: Story = (item) =>
      (item.sources.get('a.raft') ?? '').includes('> old')
        ? {
            verdict: 'failed',
            failure: failureOf(item),
            golden: [{ file: 'a.raft', from: 4, to: 5, lines: ['> new'] }],
          }
        : {};
    const { status, out } = await run({}, story, { update: true }, { host });
    expect(status).toBe(0);
    expect(out).toMatchInlineSnapshot(`
      "✓    100 ticks  seed 1   0123456789abcdef  a.raft  test at line 2

      rewrote the golden lines of a.raft
      1 passed on the built-in Raft  (1 file, default seed 1, <time>)
      "
    `);
    expect(readFileSync(join(host.folder, 'a.raft'), 'utf8')).toBe(
      'seed 1\ncluster of 1\nshow state # now\n> new\ntick 1\n',
    );
  });

  test('names the golden lines that it did not reach', async () => {
    const story: Story = (item) => ({ verdict: 'failed', failure: failureOf(item), unshown: [9] });
    const { out } = await run({ 'a.raft': 'cluster of 1\n' }, story, { update: true });
    expect(out).toMatchSnapshot();
  });

  test('refuses two different texts for the same golden lines', async () => {
    const story: Story = (item) => ({
      golden: [{ file: 'a.raft', from: 4, to: 3, lines: [`> ${item.name}`] }],
    });
    const text = 'seed 1\nfor $x in 1 2\ncluster of 1\nshow state\n';
    const { status, host } = await run({ 'a.raft': text }, story, { update: true });
    expect(status).toBe(2);
    expect(host.err.text()).toMatchInlineSnapshot(
      `"a.raft:4: two runs print different lines here, so no golden lines fit both"`,
    );
    expect(readFileSync(join(host.folder, 'a.raft'), 'utf8')).toBe(text);
  });
});
