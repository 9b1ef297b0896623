// The JavaScript kit for servers leaves real files alone. Each test has a project and a process of its own.

import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { isBuiltin } from 'node:module';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';

const KIT = new URL('../../adapters/javascript/kit/server.mjs', import.meta.url).href;
const HEAD = `const fs = require('fs'), { resolve } = require('path');\n`;

interface Project {
  /** Each is the second line of a server, and runs on a node of its own. */
  readonly servers: readonly string[];
  /** The package `shared`. */
  readonly shared?: string;
  /** Modules that the adapter imports before and after the kit. */
  readonly first?: string;
  readonly imported?: string;
  readonly adapter?: string;
}

/** Returns what each node has said. Fails if the folder `data` changes, or a scratch folder is left. */
function run({ servers, shared = '', first = '', imported = '', adapter = '' }: Project) {
  const folder = mkdtempSync(join(tmpdir(), 'whitewater-real-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  const files = {
    ...Object.fromEntries(servers.map((line, node) => [`${node}.cjs`, HEAD + line])),
    'data/term.json': '42',
    'node_modules/shared/index.js': HEAD + shared,
    'first.cjs': HEAD + first,
    'imported.cjs': HEAD + imported,
    'adapter.mjs': `import './first.cjs'; import { connect, run } from '${KIT}';
      import './imported.cjs'; import fs from 'node:fs'; ${adapter}
      const about = { reports: [], electionMilliseconds: 100, heartbeatMilliseconds: 10, sharedPackages: ['shared'] };
      await connect(about, async (_, { node }) => (await run(node + '.cjs'), {}));`,
  };
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, file)), { recursive: true });
    writeFileSync(join(folder, file), text);
  }
  const start = {
    call: 'start',
    choices: { interleavesIo: false, splitsStreams: false },
    id: 0,
    seed: 1,
    verbose: true,
    members: { voters: [0] },
    options: { electionTimeoutTicksMin: 1 },
  };
  const { stdout, stderr } = spawnSync(process.execPath, ['adapter.mjs'], {
    cwd: folder,
    env: { ...process.env, WHITEWATER_SCRATCH: join(folder, 'scratch') },
    input: servers.map((_, node) => `${JSON.stringify({ ...start, node })}\n`).join(''),
    encoding: 'utf8',
  });
  expect(readdirSync(join(folder, 'data'))).toEqual(['term.json']);
  expect(readFileSync(join(folder, 'data/term.json'), 'utf8')).toBe('42');
  expect(readdirSync(folder)).not.toContain('scratch');
  const said = stdout
    .split('\n')
    .slice(0, -1)
    .map((line) => {
      const { adapterError, log = [] } = JSON.parse(line) as {
        adapterError?: string;
        log?: string[];
      };
      return adapterError ?? log.join('\n');
    });
  return { said, stderr, folder };
}

const refusals = (servers: readonly string[]): unknown[] =>
  servers.map((_, node): unknown => expect.stringContaining(`is not simulated, at ${node}.cjs:2`));

test('a server that the adapter imports cannot remove real files', () => {
  const { stderr } = run({ servers: [], imported: `fs.rmSync('data', { recursive: true });` });
  expect(stderr).toContain('the real data outside a node is not simulated, at imported.cjs:2');
});

test('nor can a shared package, even if it catches the error', () => {
  const servers = [`require('shared');`];
  const { said } = run({ servers, shared: `try { fs.renameSync('data', 'old'); } catch {}` });
  expect(said).toEqual(refusals(servers));
});

test('what is written outside a node goes to the scratch folder, unless the adapter writes it', () => {
  const { said, folder } = run({
    imported: `fs.mkdirSync('data/logs'); fs.createWriteStream('data/logs/a').end('a');`,
    shared: `fs.writeFileSync(resolve('data/term.json'), '1'); exports.term = fs.readFileSync('data/term.json', 'utf8');`,
    adapter: `fs.writeFileSync('own', 'own');`,
    servers: [`console.log(require('shared').term);`],
  });
  expect(said).toEqual(['1']);
  expect(readFileSync(join(folder, 'own'), 'utf8')).toBe('own');
});

test('a callback of the server cannot write once its node has stopped running', () => {
  const { stderr } = run({
    adapter: `process.on('exit', () => fs.flush());`,
    servers: [
      `fs.flush = () => { try { fs.writeFileSync('data/term.json', '1'); } catch (error) { console.error(error.message); } };`,
    ],
  });
  expect(stderr).toContain('outside a node is not simulated, at 0.cjs:2');
});

test('a relative path that escapes the kit leads into the scratch folder', () => {
  const { said } = run({
    first: `fs._unseen = fs.unlinkSync;`,
    servers: [
      `try { fs._unseen('data/term.json'); } catch ({ code }) { console.log(code, process.cwd() === __dirname); }`,
    ],
  });
  expect(said).toEqual(['ENOENT true']);
});

test('real data that is read without a node’s `fs` is named, and cannot change', () => {
  const change = `fs.writeFileSync('data/term.json', '1');`;
  const refusal: unknown = expect.stringContaining(
    '1.cjs:2 changes data/term.json, which it has read',
  );
  const load = `console.log(require('./data/term.json'));`;
  expect(run({ servers: [load, load + change] }).said).toEqual([
    '(reads data/term.json from the real disk)\n42',
    refusal,
  ]);
  expect(
    run({ imported: `fs.readFileSync('data/term.json');`, servers: ['', change] }).said,
  ).toEqual(['(imported.cjs:2 has read data/term.json from the real disk)', refusal]);
});

const WITH_FILES = [
  `new Database('data/raft.db');`,
  `try { new Database(resolve('data/raft.db')); } catch {}`,
  `new Database(':memory:').exec("SELECT ';'; /* old */ attach '" + resolve('data/raft.db') + "' AS old");`,
  `new Database(':memory:').prepare('VACUUM main INTO ?').run(resolve('data/raft.db'));`,
];
const IN_MEMORY = `new Database(':memory:').exec("ATTACH ':memory:' AS a; SELECT '; attach x'; VACUUM"); console.log('ok');`;

test.runIf(isBuiltin('node:sqlite'))('node:sqlite has only memory, and copies to read', () => {
  const head = `const { DatabaseSync: Database } = require('node:sqlite'); `;
  const reads = `console.log(new Database('peers.db', { readOnly: true }).prepare('SELECT n FROM peers').get().n);`;
  const { said } = run({
    first: `${head} new Database('peers.db').exec('CREATE TABLE peers AS SELECT 3 AS n');`,
    servers: [...WITH_FILES, IN_MEMORY, reads].map((line) => head + line),
  });
  expect(said).toEqual([...refusals(WITH_FILES), 'ok', '(reads peers.db from the real disk)\n3']);
});

test('a native store is guarded even in a shared package', () => {
  const refused = [...WITH_FILES, `process.dlopen({}, '/node_modules/classic-level/a.node');`];
  const { said } = run({
    first: `process.dlopen = ({ exports }) => { exports.Database = class { exec() {} prepare() {} }; };`,
    shared: `process.dlopen(module, 'better_sqlite3.node');`,
    servers: [...refused, IN_MEMORY].map(
      (line) => `const { Database } = require('shared'); ${line}`,
    ),
  });
  expect(said).toEqual([...refusals(refused), 'ok']);
});
