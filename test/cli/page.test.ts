import { readdirSync, readFileSync } from 'node:fs';
import { request } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { loadEngine } from '../../apps/engine/load.ts';
import { executeTest } from '../../apps/system/runs/execute.ts';
import { prepareRunForPage } from '../../apps/system/page/carry.ts';
import { servePageFiles } from '../../apps/system/page/server.ts';
import { replayOf } from '../../apps/command-line/index.ts';
import { decodeLink } from '../../apps/page-data/index.ts';
import { runIn } from '../web/carried.ts';
import { slow } from '../setup/tier.ts';
import { runProcess, start } from './built-command.ts';
import { folderWith, whitewater } from './surroundings.ts';
import { needsUnix } from '../setup/unix.ts';

const FILES = {
  'lib.raft': 'define fail\n  check 0.term is 99\nend\n',
  'my.raft':
    'use "lib.raft"\ncluster of 1\ntest "</script><img>"\nfor $n in 1 3\ncluster of $n\ntick 30\nfail\n',
};

test('`view` writes the first failing test, with what it uses', async () => {
  const folder = folderWith(FILES);
  const words = ['view', 'my.raft', '-s', '7', '-o', 'a/b.html'];
  const { status } = await start(folder, words, { BROWSER: 'no-such-browser' }).ended;
  expect(status).toBe(0);
  expect(readFileSync(join(folder, 'a/b.html'), 'utf8')).not.toContain('<img');
  expect(await runIn(folder, 'a/b.html')).toMatchObject({
    scenario: {
      text: FILES['my.raft'],
      used: [['lib.raft', FILES['lib.raft']]],
      test: 1,
      seed: '7',
    },
    recorded: null,
  });
});

slow.test('`run --html` writes a page for each failure, and names it in the report', async () => {
  const folder = folderWith(FILES);
  const { status, out } = await runProcess(folder, ['run', 'my.raft', '--html', 'pages']);
  const pages = readdirSync(join(folder, 'pages')).filter((name) => name !== 'index.html');
  expect([status, pages.length]).toEqual([1, 2]);
  for (const page of pages) expect(out).toContain(`view      ${join('pages', page)}\n`);
});

slow.test('the `view` command of a strict report shows the same failure', async () => {
  const folder = folderWith({ 'my.raft': 'cluster of 3\nheal\neventually one leader\n' });
  const { out } = await whitewater(folder, ['run', 'my.raft', '--strict']);
  const words = /view +whitewater (.*)/.exec(out)![1].split(' ');
  await runProcess(folder, [...words, '--no-open', '-o', 'a.html']);
  expect((await runIn(folder, 'a.html')).recorded?.result.failure?.span.line).toBe(2);
});

slow.test('the page of a planted bug carries the events', async () => {
  const tested = { bug: 'fixtures/bugs/vote-not-persisted' };
  const engine = await loadEngine(tested);
  const text = 'cluster of 3\ntick until one leader\nadd 5\n';
  const { tests } = engine.parseFile('my.raft', text, { read: () => undefined });
  const { signal } = new AbortController();
  const result = await executeTest(engine, tests[0], { seed: '1', trace: true }, signal);
  const replay = replayOf(result, tests[0], tests, tested);
  expect(await prepareRunForPage({ test: tests[0], result, replay }, engine, signal)).toMatchObject(
    {
      implementation: 'planted bug vote-not-persisted',
      reproduce: `whitewater run my.raft --seed 1 --bug ${tested.bug}`,
      recorded: { nodes: 3, events: result.trace, result: { hash: result.hash } },
    },
  );
});

test.each([
  'view other.json',
  'view other.json --seed 2',
  'view my.raft --out my.raft',
  'view my.raft:99',
  'run --html my.raft',
  'run my.raft --html other.json',
  'play trace.jsonl',
])('`%s` is refused', async (line) => {
  const { status, err } = await whitewater(
    folderWith({ ...FILES, 'other.json': '{}' }),
    line.split(' '),
  );
  expect(err).toMatchSnapshot();
  expect(status).toBe(2);
});

test('`play` prints a link to the test, and ends on Ctrl-C', async () => {
  needsUnix('signals');
  const { child, says, ended } = start(folderWith(FILES), [
    'play',
    'my.raft:3',
    '--port',
    '0',
    '--no-open',
  ]);
  await Promise.race([says(/Ctrl-C/), ended]);
  child.kill('SIGINT');
  const { out, status } = await ended;
  expect(status).toBe(130);
  expect((await decodeLink(out, '')).link.scenario).toMatchObject({
    text: FILES['my.raft'],
    test: 1,
  });
});

test('the server gives only its own files, and only to this machine', async () => {
  const server = await servePageFiles(new Map([['index.html', '']]), 0);
  onTestFinished(() => server.close().closeAllConnections());
  const { address, port } = server.address() as AddressInfo;
  const statusOf = (path: string, host = 'localhost', method = 'GET'): Promise<unknown> =>
    new Promise((done) => {
      request({ host: address, port, path, method, headers: { host } }, (answer) =>
        done(answer.resume().statusCode),
      ).end();
    });
  expect(address).toBe('127.0.0.1');
  expect(await statusOf('/?x')).toBe(200);
  for (const path of ['/package.json', '/../package.json', '/%2e%2e/package.json', '/%'])
    expect(await statusOf(path)).toBe(404);
  expect(await statusOf('/', 'localhost.example.org')).toBe(403);
  expect(await statusOf('/', 'localhost', 'POST')).toBe(405);
});
