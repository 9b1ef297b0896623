// `run --trace` writes events as they occur, and does not keep them.

import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { openReporter } from '../../apps/cli/shared/report/create.ts';
import type { RunOptions } from '../../apps/cli/shared/common/run-options.ts';
import { runFiles } from '../../apps/cli/shared/testing/run.ts';
import { loadEngine } from '../../apps/engine/load.ts';
import { collectFiles } from '../../apps/system/files/collect.ts';
import { start } from './built-command.ts';
import { type CapturedHost, folderWith, hostIn, until, whitewater } from './surroundings.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import { needsUnix } from '../setup/unix.ts';

async function run(
  host: CapturedHost,
  typed: Partial<RunOptions>,
): Promise<{ status: number; out: string }> {
  const engine = await loadEngine();
  const options = { seed: '1', ...typed };
  const { reporter } = openReporter(options, engine, host);
  const files = await collectFiles(['.'], host.folder);
  const progress = { update: () => undefined, hide: () => undefined };
  const secondRun = (): Promise<never> => Promise.reject(new Error('not asked for'));
  const tools = { host, engine, reporter, progress, secondRun };
  const { status } = await runFiles(files, options, tools);
  return { status, out: host.out.text() };
}

interface Line {
  readonly type: string;
  readonly i: number;
  readonly hash: string;
}

const LONG = 'test "long"\ncluster of 5\ntick 2000\n';
const FAILS = 'test "fails"\ncluster of 5\ntick 2000\ncheck 0.state is candidate\n';
/** The part of a report that lists events. */
const led = (out: string): string => /✗[\s\S]*reproduce/.exec(out)?.[0] ?? '';

describe('a trace', () => {
  slow.test('is written completely, before the line of its test', async () => {
    const { status, out } = await run(hostIn(folderWith({ 'a.raft': LONG })), { trace: true });
    expect(status).toBe(0);
    const lines = out.split('\n');
    expect(lines[0]).toMatchInlineSnapshot(`"trace of a.raft  long"`);
    const end = lines.findIndex((line) => line.startsWith('✓'));
    expect(end).toBeGreaterThan(10_000);
    lines.slice(1, end).forEach((line, i) => {
      if (!line.trimStart().startsWith(`#${i} `)) throw new Error(`event ${i}: ${line}`);
    });
  });

  slow.test('in JSON has an object on each line, before the object of its test', async () => {
    const files = {
      'a.raft': `${FAILS.replace('2000', String(sweep(2000, 200)))}${LONG.replace('2000', '20')}`,
    };
    const { out } = await run(hostIn(folderWith(files)), { trace: true, json: true });
    const objects = out
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as { type: string; test: string; i: number });
    const order = objects.map(({ type, test: name }) => `${type} ${name}`);
    expect([...new Set(order)]).toEqual([
      'trace fails',
      'event undefined',
      'test fails',
      'trace long',
      'test long',
      'summary undefined',
    ]);
    const begin = objects.findLastIndex(({ type }) => type === 'trace');
    const numbers = objects.slice(begin).filter(({ type }) => type === 'event');
    expect(numbers.length).toBeGreaterThan(0);
    expect(numbers.map(({ i }) => i)).toEqual(numbers.map((_, i) => i));
  });

  slow.test('does not change the report of a failure', async () => {
    const plain = await run(hostIn(folderWith({ 'a.raft': FAILS })), {});
    const traced = await run(hostIn(folderWith({ 'a.raft': FAILS })), { trace: true });
    expect(led(plain.out)).toContain('\n  tick ');
    expect(led(traced.out)).toBe(led(plain.out));
    expect(traced.out).toContain(plain.out.slice(0, plain.out.indexOf('(1 file')));
  });

  slow.test('does not change what `show` prints about the first events', async () => {
    const text = `cluster of 5\nclient 1 writes x = 5\n${'tick 300\n'.repeat(2)}show request c1.1\n`;
    const shown = async (typed: Partial<RunOptions>): Promise<string> => {
      const { out } = await run(hostIn(folderWith({ 'a.raft': text })), { ...typed, json: true });
      const test = out.split('\n').find((line) => line.startsWith('{"type":"test"')) ?? '{}';
      return JSON.stringify((JSON.parse(test) as { output?: unknown }).output);
    };
    const plain = await shown({});
    expect(plain).toContain('c1.1');
    expect(await shown({ trace: true })).toBe(plain);
  });

  test('and --update exclude each other', async () => {
    const { status, err } = await whitewater(folderWith({}), ['run', '--trace', '--update']);
    expect(err).toMatchInlineSnapshot(`
      "whitewater: option '-u, --update' cannot be used with option '--trace'
      hint: type whitewater run --help
      "
    `);
    expect(status).toBe(2);
  });
});

const SHORT = 'test "short"\nseed 1\ncluster of 3\nclient 1 writes x = 5\ntick 60\n';

describe('a trace for people', () => {
  const shown = async (
    out: { terminal: boolean; columns: number },
    typed: Partial<RunOptions> = { trace: true },
  ): Promise<string> => (await run(hostIn(folderWith({ 'a.raft': SHORT }), out), typed)).out;

  test.each([20, 100])('is a diagram on a terminal of %i columns', async (columns) => {
    const out = await shown({ terminal: true, columns });
    expect(out).toMatch(/^tick .*n0 +n1 +n2$/m);
    const trace = out.slice(0, out.indexOf('✓')).split('\n');
    expect(trace.length).toBeGreaterThan(100);
    expect(trace.every((line) => [...line].length <= columns)).toBe(true);
  });

  test('is one event per line in a pipe', async () => {
    expect(await shown({ terminal: false, columns: 200 })).toMatch(/^ +#0 +tick +0 {2}c1/m);
  });

  test('has the requested form', async () => {
    const lines = await shown({ terminal: true, columns: 200 }, { traceForm: 'lines' });
    expect(lines).toMatch(/^ +#0 +tick +0 {2}c1/m);
    const columns = await shown({ terminal: false, columns: 80 }, { traceForm: 'columns' });
    expect(columns).toMatch(/^tick .*n0 +n1 +n2$/m);
  });
});

describe('--trace-out', () => {
  test('writes every event of every test, and leaves the report as it is', async () => {
    const folder = folderWith({
      'a.raft': SHORT.replace('test', 'for $n in 1 2 # keep: two tests\ntest'),
    });
    const args = ['run', 'a.raft', '--trace-out', 'trace.jsonl'];
    const { status, out, err } = await whitewater(folder, args);
    expect({ status, err }).toEqual({ status: 0, err: '' });
    expect(out).not.toContain('#0');
    const text = readFileSync(join(folder, 'trace.jsonl'), 'utf8');
    const objects = text
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as Line);
    const starts = objects.flatMap(({ type }, at) => (type === 'trace' ? [at] : []));
    expect(starts).toHaveLength(2);
    expect(objects[0]).toMatchObject({ test: 'short [n=1]', seed: '1', nodes: 3, format: 1 });
    const end = objects[starts[1] - 1];
    expect(end).toMatchObject({ type: 'end', verdict: 'passed', events: starts[1] - 2 });
    expect(out).toContain(end.hash);
    const events = objects.slice(1, starts[1] - 1);
    expect(events.map(({ i }) => i)).toEqual(events.map((_, i) => i));
  });

  test.each(['', 'a.raft'])('cannot be written to %j', async (file) => {
    const { status, err } = await whitewater(folderWith({}), ['run', '--trace-out', file]);
    expect(err).toMatchSnapshot();
    expect(status).toBe(2);
  });

  test('is refused if its folder does not exist', async () => {
    const folder = folderWith({ 'a.raft': SHORT });
    const { status, err } = await whitewater(folder, ['run', '--trace-out', 'none/trace.jsonl']);
    expect(status).toBe(2);
    expect(err).toMatchInlineSnapshot(`
      "whitewater: cannot write none/trace.jsonl: there is no such file or folder
      "
    `);
  });
});

/** The lines below `request:` in a diagnostic block. */
const requestOfTap = (out: string): string[] =>
  [
    ...(/^ {2}request:\n((?: {4}- .*\n)+) {2}\.\.\.$/m.exec(out)?.[1] ?? '').matchAll(/- (.*)/g),
  ].map(([, line]) => JSON.parse(line ?? '') as string);

/** The lines of the first `system-out`. */
const systemOutOf = (out: string): string[] =>
  (/<system-out>([^<]*)<\/system-out>/.exec(out)?.[1] ?? '')
    .replaceAll('&lt;', '<')
    .replaceAll('&gt;', '>')
    .replaceAll('&amp;', '&')
    .split('\n');

describe('--request', () => {
  test('shows only the path of one request', async () => {
    const { out } = await run(hostIn(folderWith({ 'a.raft': SHORT })), { request: 'c1.1' });
    expect(out.split('\n\n')[0]).toMatchSnapshot();
    expect(out).not.toContain('#0');
    const other = await run(hostIn(folderWith({ 'a.raft': SHORT })), { request: 'c7.1' });
    expect(other.out.split('\n')[1]).toMatchInlineSnapshot(`"    c7.1 was never made"`);
  });

  test('is a part of the JSON report', async () => {
    const typed = { request: 'c1.1', json: true } as const;
    const { out } = await run(hostIn(folderWith({ 'a.raft': SHORT })), typed);
    expect(JSON.parse(out.split('\n')[0])).toMatchObject({
      type: 'test',
      request: { name: 'c1.1', outcome: 'done' },
    });
  });

  test.each([['junit'], ['tap']] as const)(
    'is shown in %s as in the text report',
    async (reporter) => {
      const value = 'a <b> & "c" # \\d';
      const text = `${SHORT.replace('x = 5', `x = ${JSON.stringify(value)}`)}\n`;
      const shown = async (typed: Partial<RunOptions>): Promise<string> =>
        (await run(hostIn(folderWith({ 'a.raft': text })), typed)).out;
      for (const request of ['c1.1', 'c7.1']) {
        const people = (await shown({ request })).split('\n').slice(1);
        const path = people.slice(0, people.indexOf('')).map((line) => line.trim());
        expect(path.length).toBeGreaterThan(request === 'c1.1' ? 10 : 0);
        const out = await shown({ request, reporter });
        const followed = reporter === 'tap' ? requestOfTap(out) : systemOutOf(out).slice(2);
        expect(followed.map((line) => line.trim())).toEqual(path);
      }
      expect(await shown({ reporter })).not.toMatch(/request|was never made/);
    },
  );

  test.each(['c1', 'n1.1', 'c1.0', 'c1.1.1', ''])('of %j is refused', async (request) => {
    const folder = folderWith({ 'a.raft': SHORT });
    const { status, err } = await whitewater(folder, ['run', '--request', request]);
    expect(status).toBe(2);
    expect(err).toMatchSnapshot();
  });
});

describe('a traced run', () => {
  test('waits for a slow reader, and can be interrupted while waiting', async () => {
    let waits = 0;
    const host: CapturedHost = hostIn(folderWith({ 'a.raft': LONG }), {
      ready: () =>
        new Promise((resolve) => {
          waits += 1;
          host.interrupted.addEventListener('abort', () => resolve(), { once: true });
        }),
    });
    const ended = run(host, { trace: true });
    await until(() => waits > 0);
    const written = host.out.text().length;
    for (let turn = 0; turn < 100; turn += 1) await setImmediate();
    expect(host.out.text()).toHaveLength(written);
    host.interrupt();
    const { status, out } = await ended;
    expect(status).toBe(130);
    expect(out.trimEnd().split('\n').at(-1)).toMatchInlineSnapshot(
      `"0 passed, interrupted on the built-in Raft  (1 file, default seed 1, <time>)"`,
    );
  });
});

slow.test('a traced run ends at once with 130 on Ctrl-C', async () => {
  needsUnix('signals');
  const folder = folderWith({ 'a.raft': LONG.replace('2000', '400000') });
  const { child, ended, says } = start(folder, ['run', '--trace']);
  await says(/term 1/);
  child.kill('SIGINT');
  const { status, out } = await ended;
  expect(status).toBe(130);
  expect(out).toMatch(/interrupted/);
});
