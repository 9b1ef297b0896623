// What `npm start`, `npm test` and `npm run adapters` do in a clone, with scripts in the place of the tools.

import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import {
  executableOf,
  LIBRARIES,
  type Program,
  SERVERS,
} from '../../tools/implementations/programs.ts';
import { folderWith } from '../cli/surroundings.ts';
import { IS_WINDOWS } from '../platform.ts';

type Texts = Record<string, string>;

function run([script, ...words]: string[], files: Texts, tools: Texts) {
  const programs = Object.entries(tools).map(
    ([name, text]) => [`path/${name}`, `#!/bin/sh\n${text}\n`] as const,
  );
  const cwd = folderWith({ ...files, ...Object.fromEntries(programs) });
  for (const [file] of programs) chmodSync(join(cwd, file), 0o755);
  const env = { PATH: join(cwd, 'path') };
  return spawnSync(process.execPath, [resolve(script), ...words], { cwd, env, encoding: 'utf8' });
}

describe.skipIf(IS_WINDOWS)('before `npm start` and `npm test` (needs sh)', () => {
  const LOCK = 'node_modules/.package-lock.json';
  const lock = (version: string, more = {}): string =>
    JSON.stringify({ packages: { 'node_modules/a': { version }, ...more } });
  const clone = {
    'package-lock.json': lock('2', { '': {}, 'node_modules/other-system': { optional: true } }),
    'tools/build/prepare.ts': '',
    'bin/prepare.js': 'console.log("BUILD")',
  };
  const unpacked = { ...clone, 'node_modules/a/package.json': '' };
  const installed = { ...unpacked, [LOCK]: lock('2') };
  const built = { 'dist/command/main.js': '', 'dist/build.stamp': '' };

  test.each<[string, Texts, string[]]>([
    ['a fresh clone', clone, ['INSTALL', 'BUILD']],
    ['an interrupted install', { ...unpacked, ...built }, ['INSTALL']],
    ['a deleted package', { ...clone, [LOCK]: lock('2'), ...built }, ['INSTALL']],
    ['an older package', { ...unpacked, [LOCK]: lock('1'), ...built }, ['INSTALL']],
    ['an interrupted build', { ...installed, 'dist/command/main.js': '' }, ['BUILD']],
    ['a whole clone', { ...installed, ...built }, []],
  ])('%s gets what is missing', (_, files, steps) => {
    const { status, stderr } = run(['bin/install.js'], files, { npm: 'echo INSTALL' });
    expect([status, stderr.match(/INSTALL|BUILD/g) ?? []]).toEqual([0, steps]);
  });

  test('a failed install stops the command', () => {
    expect(run(['bin/install.js'], clone, { npm: 'exit 1' }).status).toBe(2);
  });
});

describe.skipIf(IS_WINDOWS)('`npm run adapters` (needs bash)', () => {
  const files = { 'adapters/build.sh': readFileSync('adapters/build.sh', 'utf8') };

  test.each([
    ['1.19.8', [], 0, ['too old', 'NPM']],
    ['1.22.2', [], 1, ['GO', 'NPM']],
    ['1.19.8', ['--all'], 1, ['too old']],
    ['1.22.2', ['--all'], 1, ['GO']],
  ])('with a Go %s that cannot build, and %j', (version, words, ending, said) => {
    const { status, stderr } = run(['bin/adapters.js', ...words], files, {
      bash: 'exec /bin/bash "$@"',
      dirname: 'echo adapters',
      mkdir: '',
      ln: '',
      node: '',
      npm: 'echo NPM >&2',
      go: `case $1 in version) echo go version go${version} linux/amd64;; *) echo GO >&2; exit 1;; esac`,
    });
    expect([status, stderr.match(/too old|GO|NPM/g)]).toEqual([ending, said]);
  });

  /** Each tool only says how it was called. */
  function build(...words: string[]) {
    const logged = ['mkdir', 'cp', 'ln', 'chmod', 'cargo', 'npm', 'mvn', 'pip3', 'cmake'];
    return run(['bin/adapters.js', ...words], files, {
      ...Object.fromEntries(logged.map((tool) => [tool, `echo ${tool} "$@" >&2`])),
      bash: 'exec /bin/bash "$@"',
      cat: 'exec /bin/cat "$@"',
      env: 'shift 2; exec "$@"',
      dirname: 'echo adapters',
      node: '',
      go: 'case $1 in version) echo go version go1.27.0 linux/amd64;; *) echo go "$@" >&2;; esac',
    });
  }

  test.each([[['--help']], [['-h']], [['etcd', 'nonsense', '--help']]])(
    '%j lists the adapters, and builds nothing',
    (words) => {
      const { status, stdout, stderr } = build(...words);
      const [servers, libraries] = stdout.split('only by name:')[1].split('Adapters:');
      const namesIn = (text: string) => text.trim().split(/\s+/).sort();
      const namesOf = (programs: readonly Program[]) =>
        [...new Set(programs.map((program) => basename(executableOf(program))))].sort();
      expect(stderr).toBe('');
      expect(status).toBe(0);
      expect(stdout).toContain('Usage: npm run adapters');
      expect(namesIn(libraries)).toEqual(namesOf(LIBRARIES));
      expect(namesIn(servers)).toEqual(expect.arrayContaining(namesOf(SERVERS)));
    },
  );

  test.each([
    ['option', '--al'],
    ['adapter', 'raft'],
    ['adapter', 'etcd-3'],
    ['adapter', '*'],
    ['adapter', ''],
  ])('the unknown %s %j is an error, and nothing is built', (kind, word) => {
    const { status, stderr } = build('etcd', word);
    expect(stderr.split('\n')).toEqual([
      expect.stringContaining(`no ${kind} \`${word}\``),
      expect.stringContaining('npm run adapters -- --help'),
      '',
    ]);
    expect(status).toBe(2);
  });

  test.each([
    [['etcd'], ['etcd-3.7.0', 'etcd-3.5.4', 'etcd-3.6.0']],
    [['etcd-3.6.0'], ['etcd-3.6.0']],
    [['etcd-server'], ['etcd-server-3.7.5', 'etcd-server-3.5.2']],
    [
      ['coaty', 'hashicorp'],
      ['hashicorp-1.8.0', 'coaty-1.0.0'],
    ],
    [['raft-rs'], ['raft-rs-0.7.0']],
    [['--all', 'openraft-0.10.0-alpha.37'], ['openraft-0.10.0-alpha.37']],
  ])('%j builds only %j', (words, built) => {
    const { status, stderr } = build(...words);
    expect(stderr.match(/(?<=bin\/)\S+/g)).toEqual(built);
    expect(stderr).not.toMatch(/mvn|pip3|cmake|left out/);
    expect(status).toBe(0);
  });

  test('a named adapter whose tool is missing is an error', () => {
    const { status, stderr } = build('kraft');
    expect(stderr).toContain('`javac` is missing');
    expect(status).toBe(1);
  });

  test('says that it needs bash', () => {
    expect(run(['bin/adapters.js'], files, {}).stderr).toContain('needs bash');
  });
});
