// The JavaScript kit for servers. It replaces much of Node, so all programs here run in one other process.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { beforeAll, expect, test } from 'vitest';

const KIT = new URL('../../adapters/javascript/kit/server.mjs', import.meta.url).href;

interface Answer {
  readonly log?: string[];
  readonly write?: { state: string };
  readonly messages?: { to: number; name: string; body: { leads?: number } }[];
  readonly status?: { leader: number };
  readonly adapterError?: string;
  readonly applied?: string[];
  readonly violations?: { rule: string }[];
  readonly panic?: string;
  readonly outputs?: Answer[];
}

const ECHO = `import http from 'node:http';
  http.createServer(async (request, response) => {
    if (request.url === '/old') return response.writeHead(307, { location: '/new' }).end();
    if (request.url === '/broken') return request.socket.destroy();
    response.writeHead(201, { 'X-Path': request.url });
    request.pipe(response);
  }).listen(8000);`;

/** Programs, and what each prints. Each runs twice, so a state that nodes share would show. */
const PRINTING: Record<string, [source: string, ...printed: string[]]> = {
  'fresh.cjs': [
    `global.count = (global.count ?? 0) + 1; process.env.COUNT += 1;
    const { log } = console; console.log = (...all) => log('>', ...all);
    console.log(count, ++require('counter').count, process.env.COUNT, process.argv[2], require.main === module);
    import('modern').then(({ next }) => console.log(next()));`,
    '> 1 1 01 7 true',
    '> 1',
  ],
  'fresh.mjs': [
    `import counter from 'counter'; import { next } from 'modern'; import { createRequire } from 'node:module';
    await new Promise((go) => setTimeout(go, 50));
    console.log(++counter.count, next(), createRequire(import.meta.url)('counter').count);`,
    '1 1 1',
  ],
  'variables.cjs': [`let hidden = 1; setTimeout(() => console.log(hidden), 1);`, '2'],
  'variables.mjs': [`let hidden = 1; setTimeout(() => console.log(hidden), 1);`, '2'],
  'fetch.mjs': [
    `${ECHO} for (const body of ['é€', Buffer.from('bytes')]) {
      const response = await fetch('http://127.0.0.1:8000/old', { method: 'POST', body });
      console.log(response.status, response.headers.get('x-path'), response.headers.has('date'), await response.text());
    }`,
    '201 /new false é€',
    '201 /new false bytes',
  ],
  'request.mjs': [
    `${ECHO} const request = http.request('http://n0:8000/', { method: 'PUT' }, (response) =>
      response.on('data', (part) => console.log(response.statusCode, String(part))));
    request.write('é'); setTimeout(() => request.end('€'), 1);`,
    '201 é€',
  ],
  'errors.mjs': [
    `${ECHO} for (const url of ['nowhere.invalid', 'localhost:8009', 'n0:8000/broken'])
      await fetch('http://' + url).catch((error) => console.log(error.cause.code));`,
    ...['ENOTFOUND', 'ECONNREFUSED', 'ECONNRESET'],
  ],
  'lost.mjs': [
    `import http from 'node:http'; const say = (what) => console.log(what, performance.now());
    http.get('http://n1:8001', { timeout: 200 }).on('timeout', () => say('timeout')).on('error', ({ code }) => say(code));
    fetch('http://localhost:8002', { signal: AbortSignal.timeout(300) }).catch(({ name }) => say(name));`,
    ...['timeout 200', 'TimeoutError 300', 'ETIMEDOUT 1000'],
  ],
  'files.mjs': [
    `import fs from 'node:fs'; import { open, readFile, rename } from 'node:fs/promises';
    fs.mkdirSync('a/b', { recursive: true });
    await new Promise((go) => fs.createWriteStream('a/b/c', { flags: 'a' }).end('é12', go));
    const file = await open('a/b/c', 'r+');
    await file.write('x', 2); await file.close(); await rename('a/b', 'a/d');
    for await (const part of fs.createReadStream('a/d/c', 'utf8')) console.log(part, fs.statSync('a/d/c').size, ...fs.readdirSync('a'));
    console.log(await readFile('real.txt', 'utf8'), await readFile('a/b/c').catch(({ code }) => code));`,
    ...['éx2 4 d', 'real ENOENT'],
  ],
  'outside.cjs': [
    `const fs = require('fs'); fs.writeFileSync('../outside', 'x'); fs.unlinkSync('real.txt');
    console.log(fs.existsSync('../outside'), fs.existsSync('real.txt'));`,
    'true false',
  ],
  'delays.cjs': [`setTimeout(() => console.log(performance.now()), 77);`, '500'],
  'handled.cjs': [
    `process.on('uncaughtException', ({ message }) => console.log(message));
    Promise.reject(new Error('a')); setTimeout(() => { throw new Error('b'); }, 1);`,
    ...['a', 'b'],
  ],
};

/** Programs whose second line is an adapter error. Sockets name a path in the test's own folder. */
const REFUSED: Record<string, string> = {
  'connect.cjs': `try { require('net').connect('own.sock'); } catch {}`,
  'listen.cjs': `require('net').createServer().listen('own.sock');`,
  'udp.cjs': `require('dgram').createSocket('udp4').bind(0, '127.0.0.1');`,
  'worker.cjs': `new (require('worker_threads').Worker)('', { eval: true });`,
  'link.cjs': `require('fs').symlinkSync('real.txt', 'link');`,
  'leftover.cjs': `const fs = require('fs'); fs.writeFileSync('real.txt', fs.readFileSync('real.txt'));`,
  'throws.mjs': `throw new Error('no peers');`,
  'exits.cjs': `process.exit(1);`,
  'syntax.cjs': `let let;`,
  'imports.mjs': `import 'absent';`,
};

const OTHERS: Record<string, string> = {
  'renames.cjs': `const fs = require('fs'); for (const text of 'ab') { fs.writeFileSync('t', text); fs.renameSync('t', 'f'); }`,
  'hasty.cjs': `fetch('http://n1', { signal: AbortSignal.timeout(20) }).catch(() => {});`,
  'saves.cjs': `const fs = require('fs'); fs.writeFileSync('f', 'a', { flush: true }); fs.writeFileSync('f', 'b');`,
  'loses.cjs': `const log = [{ data: 'a' }, {}, { data: 'b' }]; let last = 0;
    exports.adapt = (host) => ({ report: () => host.applyUpTo(last++, (index) => log[index - 1], ({ data }) => data) });`,
  'restores.cjs': `exports.adapt = (host) => { host.restore(['a'], 2); return { report: () => host.applyUpTo(3, String, String) }; };`,
  'confirms.cjs': `exports.adapt = (host) => ({ async propose({ data }) {
    if (data === 'waits') await fetch('http://n1/append?term=1');
    host.confirmWrite(data); host.apply(data);
  } });`,
  'leads.cjs': `let status = { role: 'follower', term: 2 };
    exports.adapt = () => ({ report(out) { out.status = status; }, propose({ data }) {
      status = data; fetch('http://n1').catch(() => {});
    } });`,
  'restarts.cjs': `JSON.parse(require('fs').readFileSync('f', 'utf8'));`,
};

const CALLS: Record<string, object[] | undefined> = {
  'leads.cjs': [
    ...[1, 2].map((from) => ({ call: 'step', body: { response: '', from, leads: from } })),
    { call: 'propose', data: { role: 'follower', term: 2, leader: -1 } },
    { call: 'propose', data: { role: 'leader', term: 3 } },
  ],
  'confirms.cjs': [
    ...['early', 'early', 'waits'].map((data) => ({ call: 'propose', data })),
    { call: 'step', body: { response: '0.1.1', body: { status: 200, headers: {}, body: '' } } },
  ],
};

let folder: string;
let answers: Record<string, Answer[]>;

beforeAll(() => {
  const programs = {
    ...Object.fromEntries(Object.entries(PRINTING).map(([file, [source]]) => [file, source])),
    ...Object.fromEntries(Object.entries(REFUSED).map(([file, line]) => [file, `\n${line}`])),
    ...OTHERS,
  };
  const files = {
    ...programs,
    'real.txt': 'real',
    'node_modules/counter/index.js': 'exports.count = 0;',
    'node_modules/modern/package.json': '{ "type": "module", "exports": { "import": "./a.js" } }',
    'node_modules/modern/a.js': 'let count = 0; export const next = () => ++count;',
    'adapter.mjs': `import { connect, run } from '${KIT}';
      const about = { reports: process.argv.slice(3), describe: (path) => path === '/' ? { name: path } : undefined,
        electionMilliseconds: 100, heartbeatMilliseconds: 10, delays: { 77: 500 },
        address: (id) => 'localhost:' + (8000 + id), powerCuts: process.argv[2] === 'true' };
      await connect(about, async (host, { file }) => {
        process.env.COUNT ??= 0;
        const variables = await run(file, 7);
        if (file.startsWith('variables')) variables.hidden += 1;
        return /^(loses|restores|confirms|leads)/.test(file) ? variables.adapt(host) : {};
      });`,
  };
  folder = join(mkdtempSync(join(tmpdir(), 'whitewater-server-')), 'project');
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
  answers = answersOf([...Object.keys(programs), ...Object.keys(PRINTING)], false);
  return () => rmSync(dirname(folder), { recursive: true });
});

/** Runs each program as n0 of three nodes, and delivers none of its messages. */
function answersOf(
  files: readonly string[],
  powerCuts: boolean,
  reports: readonly string[] = [],
): Record<string, Answer[]> {
  const start = {
    call: 'start',
    choices: { interleavesIo: false, splitsStreams: false },
    id: 0,
    seed: 1,
    verbose: true,
    members: { voters: [0, 1, 2] },
    options: { electionTimeoutTicksMin: 1 },
  };
  const calls = files.flatMap((file, node) =>
    [
      { ...start, ...(file === 'restarts.cjs' && { state: '[["f",0]]\n' }) },
      ...(CALLS[file] ?? []),
      ...Array.from({ length: 8 }, () => ({ call: 'written' })),
      ...Array.from({ length: 3 }, () => ({ call: 'tick', nodes: [node], count: 10 })),
      { call: 'stop' },
    ].map((call) => ({ ...call, node, file })),
  );
  const input = calls.map((call) => `${JSON.stringify(call)}\n`).join('');
  const words = ['--experimental-vm-modules', 'adapter.mjs', String(powerCuts), ...reports];
  const { stdout, stderr, status } = spawnSync(process.execPath, words, {
    cwd: folder,
    input,
    encoding: 'utf8',
  });
  expect(status, stderr).toBe(0);
  const byFile: Record<string, Answer[]> = {};
  for (const [at, line] of stdout.trim().split('\n').entries()) {
    const answer = JSON.parse(line) as Answer;
    (byFile[calls[at].file] ??= []).push(...(answer.outputs ?? [answer]));
  }
  return byFile;
}

test.each(Object.entries(PRINTING))(
  '%s runs as in a process of its own',
  (file, [, ...printed]) => {
    const lines = answers[file].flatMap((one) => one.panic ?? one.adapterError ?? one.log ?? []);
    // The kit's own remarks are in brackets.
    expect(lines.filter((line) => !line.startsWith('('))).toEqual([...printed, ...printed]);
  },
);

test('a request is one message, unless a node sends it to itself', () => {
  expect(answers['lost.mjs'][0].messages?.map(({ to, name }) => `${to}${name}`).sort()).toEqual([
    '1/',
    '2/',
  ]);
  expect(answers['fetch.mjs'].flatMap(({ messages = [] }) => messages)).toEqual([]);
});

test('a message that the adapter does not describe is named after its route', () => {
  expect(answers['confirms.cjs'][3].messages?.[0].name).toBe('GET /append');
});

test.each([
  ['loses.cjs', ['a', 'b', 'applied-entry-lost']],
  ['restores.cjs', ['3']],
  ['confirms.cjs', ['early', 'success-before-commit', 'early', 'waits']],
])('%s applies commands and breaks rules: %j', (file, expected) => {
  const events = answers[file].flatMap(
    ({ applied = [], violations = [], adapterError }) =>
      adapterError ?? [...applied, ...violations.map(({ rule }) => rule)],
  );
  expect(events).toEqual(expected);
});

test('a status without a leader gets the one that the node has heard from in its term', () => {
  const all = answersOf(['leads.cjs'], false, ['status'])['leads.cjs'];
  expect(all.flatMap(({ status }) => status?.leader ?? [])).toEqual([-1, 2, -1, 0]);
  const sent = all.flatMap(({ messages = [] }) => messages);
  expect(sent.map(({ body }) => body.leads)).toEqual([undefined, 3]);
});

test('what cannot run is one adapter error, with its line', () => {
  const errors = Object.keys(REFUSED).flatMap((file) =>
    answers[file].flatMap((one) => one.adapterError ?? []),
  );
  expect(errors.map((error) => /(\S+):2\b/.exec(error)?.[1])).toEqual(Object.keys(REFUSED));
  expect(errors).toMatchSnapshot();
});

test('a server that cannot read its own disk panics', () => {
  expect(answers['restarts.cjs'][0].panic).toContain('SyntaxError');
});

test('a timeout that no round trip can meet gets a remark with the remedy', () => {
  expect(answers['hasty.cjs'].flatMap(({ log = [] }) => log).join()).toContain(
    'delays: { 20: 100 }',
  );
});

test('a temporary file can be left behind once, and is then part of one atomic write', () => {
  const states = answers['renames.cjs'].flatMap(({ write }) => write?.state ?? []);
  const withoutTimes = states.map((state) => state.replace(/,\d+]]/, ']]'));
  expect(withoutTimes).toEqual(['[["t",0]]\n', '[["t",1]]\na', '[["f",1]]\na', '[["f",1]]\nb']);
});

test('no real file changes', () => {
  expect(readdirSync(join(folder, '..'))).toEqual(['project']);
  expect(readdirSync(folder).filter((name) => !name.endsWith('js'))).toEqual([
    'node_modules',
    'real.txt',
  ]);
  expect(readFileSync(join(folder, 'real.txt'), 'utf8')).toBe('real');
});

test('each step of a write survives a crash, but a power cut may keep only a part of what was not synced', () => {
  const contents = (all: Record<string, Answer[]>) =>
    all['saves.cjs'].flatMap(({ write }) => (write ? write.state.split('\n')[1] : []));
  expect(contents(answers)).toEqual(['', 'a', '', 'b']);
  // The sync stores `a`. With this seed, the next truncation survives without its data.
  expect(contents(answersOf(['saves.cjs'], true))).toEqual(['a', '']);
});
