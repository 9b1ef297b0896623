// What changes during a command is not lost, outputs do not garble each other, and files that get
// uploaded have no secrets.

import { spawnSync } from 'node:child_process';
import { appendFileSync, openSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { loadTests } from '../../apps/cli/shared/session/load.ts';
import { rewriteGolden } from '../../apps/cli/shared/testing/update.ts';
import { loadEngine } from '../../apps/engine/load.ts';
import { withoutAdapterArguments } from '../../apps/system/files/adapter-arguments.ts';
import { freeDraftPath } from '../../apps/system/files/drafts.ts';
import { editFile, replaceFile } from '../../apps/system/files/replace.ts';
import { saveOutput } from '../../apps/system/files/save-output.ts';
import { quotedCommand } from '../../apps/command-line/index.ts';
import { IS_WINDOWS } from '../platform.ts';
import { slow } from '../setup/tier.ts';
import { runIn } from '../web/carried.ts';
import { runProcess, startWriting } from './built-command.ts';
import { folderWith, hostIn, whitewater } from './surroundings.ts';

const PASSES = 'test "a"\ncluster of 1\ntick 1\n';
const read = (folder: string, name: string): string => readFileSync(join(folder, name), 'utf8');

test('--update keeps what was saved while the tests ran', async () => {
  const folder = folderWith({ 'a.raft': 'seed 1\ncluster of 1\nshow log 0\n> old\n' });
  const file = { path: join(folder, 'a.raft'), shown: 'a.raft' };
  const loaded = loadTests(await loadEngine(), file, hostIn(folder));
  appendFileSync(file.path, '# mine\n');
  const update = { file: 'a.raft', from: 4, to: 4, lines: ['> new'] };
  expect(() => [...rewriteGolden(loaded, [update], folder)]).toThrow('has changed since');
  expect(read(folder, 'a.raft')).toBe('seed 1\ncluster of 1\nshow log 0\n> old\n# mine\n');
});

test('an edit of a text that is out of date leaves the file, and no draft', () => {
  const folder = folderWith({ a: 'mine' });
  expect(() => editFile(join(folder, 'a'), 'read', 'new', 'a')).toThrow('has changed since');
  expect([readdirSync(folder), read(folder, 'a')]).toEqual([['a'], 'mine']);
});

test.each(['scenario', 'report'] as const)(
  'a %s goes beside a file that came meanwhile',
  (kind) => {
    const folder = folderWith({ 'a.txt': 'mine\n' });
    expect(() => saveOutput('a.txt', kind, PASSES, folder)).toThrow(
      expect.objectContaining({ hint: ['the new one is in a-2.txt'] }),
    );
    expect(read(folder, 'a.txt')).toBe('mine\n');
    expect(read(folder, 'a-2.txt')).toContain(PASSES);
  },
);

test('the next write removes the drafts of killed commands, and only those', () => {
  const [folder, other] = [folderWith({ 'b.2024.tmp': 'mine' }), folderWith({})];
  const running = freeDraftPath(join(other, 'b')).slice(other.length + 1);
  const killed = running.replace(/\d+\.tmp$/, `${spawnSync(process.execPath, ['-v']).pid}.tmp`);
  for (const name of [running, killed]) writeFileSync(join(folder, name), '');
  replaceFile(join(folder, 'a'), '', 'a');
  expect(readdirSync(folder).sort()).toEqual(['a', 'b.2024.tmp', running]);
});

test.each(['--json -o out --trace-out ./out', '-o known.json --known known.json --update-known'])(
  'two options cannot name one file: %s',
  async (options) => {
    const folder = folderWith({ 'a.raft': PASSES });
    const { status, err } = await whitewater(folder, ['run', 'a.raft', ...options.split(' ')]);
    expect([status, readdirSync(folder)]).toEqual([2, ['a.raft']]);
    expect(err).toContain('both name');
  },
);

slow.test.skipIf(IS_WINDOWS)('standard output as a file gets only the report', async () => {
  const folder = folderWith({ 'a.raft': PASSES });
  const words = ['run', 'a.raft', '--reporter', 'tap'];
  const { out } = await runProcess(folder, words);
  expect(await runProcess(folder, [...words, '-o', '/dev/stdout'])).toMatchObject({
    status: 0,
    out,
  });
  for (const name of ['/dev/stdout', 'out']) {
    await startWriting(folder, [...words, '-o', name], openSync(join(folder, 'out'), 'w')).ended;
    expect(read(folder, 'out')).toBe(out);
  }
});

test('a deeply nested list of known bugs is a mistake in the input', async () => {
  const known = `{"version":3,"findings":${'['.repeat(1e5)}${']'.repeat(1e5)}}`;
  const folder = folderWith({ 'a.raft': PASSES, 'known.json': known });
  const { status, err } = await whitewater(folder, ['run', 'a.raft', '--known', 'known.json']);
  expect(status).toBe(2);
  expect(err).toContain('line 1, column 124: it is nested more than 100 levels deep');
});

test.each([
  ['./raft', './raft'],
  ['node js/main.mjs', '"node js/main.mjs"'],
  ['node js/main.mjs --token SECRET', '"node js/main.mjs …"'],
  ['java -jar a.jar SECRET', '"java -jar a.jar …"'],
  ['env KEY=SECRET.js ./raft', '"env …"'],
  [`./raft "a" 'SECRET' $SECRET`, `'./raft …'`],
  [`./raft '\nSECRET'`, `'./raft …'`],
  [`"my raft" SECRET`, `'…'`],
])('a file shows the adapter %j as %s', (adapter, shown) => {
  const escapes = [
    (text: string) => text,
    (text: string) => JSON.stringify(text),
    (text: string) => text.replaceAll('"', '&quot;').replaceAll("'", '&apos;'),
  ];
  const line = (quoted: string): string => `whitewater run --adapter ${quoted} --grep "it's"`;
  for (const escape of IS_WINDOWS ? [] : escapes)
    expect(withoutAdapterArguments(escape(line(quotedCommand(adapter))))).toBe(escape(line(shown)));
});

slow.test('no file of a failure has the arguments of the adapter', async () => {
  const folder = folderWith({ 'a.raft': 'cluster of 1\ncheck 0.term is 99\n' });
  const adapter = `node ${join(process.cwd(), 'adapters/javascript/main.mjs')} --token SECRET`;
  const words = ['run', 'a.raft', '--no-cause', '--adapter', adapter.replaceAll('\\', '/')];
  const files = ['--html', '.', '--trace-out', 'trace', '--reporter', 'junit', '-o', 'report'];
  expect((await runProcess(folder, [...words, ...files])).out).toContain('--token SECRET');
  const names = readdirSync(folder);
  expect(names.filter((name) => read(folder, name).includes('SECRET'))).toEqual([]);
  const run = await runIn(
    folder,
    names.find((name) => /^a-.*\.html$/.test(name))!,
  );
  expect(run.reproduce).toContain('main.mjs …');
  expect(JSON.stringify(run)).not.toContain('SECRET');
});
