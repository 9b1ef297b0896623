// `whitewater init --update`, and the warning that leads to it. test/install/ builds updated projects.

import { execFileSync } from 'node:child_process';
import {
  appendFileSync,
  chmodSync,
  existsSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { globSync } from 'tinyglobby';
import { describe, expect, test } from 'vitest';
import { checkInstalledKits } from '../../apps/cli/init/check-kits.ts';
import { shortTextChecksum, isKitPath, type KitManifest } from '../../apps/cli/init/kit.ts';
import { withServerExample, KIT_LANGUAGES } from '../../apps/cli/init/languages.ts';
import { newProjectFiles } from '../../apps/cli/init/project.ts';
import { PROJECT_FILE_NAME } from '../../apps/system/files/users-work.ts';
import { packageRoot, packageVersion } from '../../apps/system/common/version.ts';
import { start } from '../cli/built-command.ts';
import { folderWith, hostIn, whitewater } from '../cli/surroundings.ts';
import { CAN_LINK, IS_WINDOWS } from '../platform.ts';
import { slow } from '../setup/tier.ts';
import { needsUnix } from '../setup/unix.ts';
import { oldProjects } from './old-projects.ts';

type Files = Readonly<Record<string, string>>;

const OLD = oldProjects();
const STAMP = 'kit/whitewater-kit.json';

const old = (language: string, release: string, kind = 'library'): Files =>
  OLD.find((one) => one.language === language && one.release === release && one.kind === kind)!
    .files;
const today = (name: string): Files => Object.fromEntries(newProjectFiles(KIT_LANGUAGES[name]));
const update = (folder: string, ...words: string[]) =>
  whitewater(folder, ['init', '--update', ...words]);
const changed = (files: Files, change: (text: string) => string): Files =>
  Object.fromEntries(Object.entries(files).map(([file, text]) => [file, change(text)]));
const only = (files: Files, isKept: (file: string) => boolean): Files =>
  Object.fromEntries(Object.entries(files).filter(([file]) => isKept(file)));
const withoutFailOnWarning = (err: string): string =>
  err.replace(/^warning: if your adapter .*\n/, '');

function filesIn(cwd: string): Files {
  const files = globSync('**', { cwd, dot: true });
  return Object.fromEntries(files.map((file) => [file, readFileSync(join(cwd, file), 'utf8')]));
}

function warningsIn(folder: string, adapter = 'adapter'): string {
  const host = hostIn(folder);
  checkInstalledKits(adapter, host);
  return host.err.text();
}

/** Also asserts that nothing has changed. */
async function refusal(files: Files, ...words: string[]): Promise<string> {
  const folder = folderWith(files);
  const { status, out, err } = await update(folder, ...words);
  expect({ status, out }).toEqual({ status: 2, out: '' });
  expect(filesIn(folder)).toEqual(files);
  return err;
}

slow.test.each(
  OLD.filter(({ release, language }) => release !== '0.5.0' || /go|typescript/.test(language)),
)(
  '$language of $release gets today’s kit, also with CRLF: $kind',
  async ({ language: name, kind, files }) => {
    const before = changed(files, (text) => text.replaceAll('\n', '\r\n'));
    const folder = folderWith(before);
    const { status, err } = await update(folder);
    expect([status, withoutFailOnWarning(err)]).toEqual([0, '']);

    const language = kind.startsWith('server')
      ? withServerExample(KIT_LANGUAGES[name])!
      : KIT_LANGUAGES[name];
    const below = kind.endsWith('subfolder') ? 'whitewater-adapter' : '';
    const readme = kind.endsWith('README') ? 'ADAPTER.md' : 'README.md';
    const fresh = Object.fromEntries(newProjectFiles(language, 'linux', { below, readme }));
    const isKit = (file: string) => isKitPath(language, file.replace('whitewater-adapter/', ''));
    const after = filesIn(folder);
    expect(only(after, (file) => !isKit(file))).toEqual(only(before, (file) => !isKit(file)));
    expect(changed(only(after, isKit), (text) => text.replaceAll('\r\n', '\n'))).toEqual({
      ...only(fresh, isKit),
      ...('protocol.mjs' in files && {
        'protocol.mjs': expect.stringContaining("export * from './kit/plain.mjs'") as string,
        [STAMP]: expect.stringContaining('"protocol.mjs"') as string,
      }),
    });
    expect(warningsIn(folder)).toBe('');
  },
);

slow.describe('a built project', () => {
  const built = (files: Files, below = '', outDir = 'dist'): string => {
    const folder = folderWith(files);
    const tsc = join(packageRoot(), 'node_modules/typescript-7/bin/tsc');
    const types = ['--typeRoots', join(packageRoot(), 'node_modules/@types')];
    const cwd = join(folder, below);
    execFileSync(process.execPath, [tsc, ...types, '--noCheck', '--outDir', outDir], { cwd });
    expect(existsSync(join(cwd, outDir, below, 'kit/plain.mjs'))).toBe(true);
    return folder;
  };
  const projects = [
    ...OLD.filter(({ language, files }) => language === 'typescript' && PROJECT_FILE_NAME in files),
    { release: 'today', kind: 'library', files: today('typescript') },
  ].filter(({ kind }) => !kind.startsWith('server') && !kind.endsWith('README'));

  slow.test.each(projects)('of $release keeps tsc’s copy of the kit: $kind', async (project) => {
    const below = project.kind.endsWith('subfolder') ? 'whitewater-adapter' : '';
    const folder = built({ 'package.json': '{}', ...project.files }, below);
    const output = filesIn(join(folder, below, 'dist'));
    const { status, out, err } = await update(folder, '--json');
    expect([status, withoutFailOnWarning(err)]).toEqual([0, '']);
    expect(JSON.parse(out)).toMatchObject({ kits: [{ folder: join(folder, below) }] });
    expect(filesIn(join(folder, below, 'dist'))).toEqual(output);
    const { adapter } = JSON.parse(project.files[PROJECT_FILE_NAME]) as { adapter: string };
    expect(warningsIn(folder, adapter)).toBe('');
  });

  slow.test('may have any output folder, and is still refused if its kit was edited', async () => {
    const config = JSON.stringify({ adapter: 'node lib/src/adapter.js' });
    const folder = built({ ...today('typescript'), [PROJECT_FILE_NAME]: config }, '', 'lib');
    expect((await update(folder)).status).toBe(0);
    appendFileSync(join(folder, 'kit/plain.mjs'), '// mine\n');
    expect((await update(folder)).err).toContain('edited: kit/plain.mjs\n');
  });
});

test.skipIf(IS_WINDOWS)('a file of the kit keeps its mode', async () => {
  const folder = folderWith(old('python', '0.6.0'));
  chmodSync(join(folder, 'kit/plain.py'), 0o750);
  expect((await update(folder, '--json')).out).toContain('"kit/plain.py"');
  expect(statSync(join(folder, 'kit/plain.py')).mode & 0o777).toBe(0o750);
});

test.each(Object.keys(KIT_LANGUAGES))(
  'a new kit for %s carries its release, and needs no update',
  async (name) => {
    const files = today(name);
    const [stamp] = Object.values(only(files, (file) => file.endsWith('whitewater-kit.json')));
    expect(JSON.parse(stamp)).toMatchObject({ release: packageVersion() });
    expect(JSON.parse((await update(folderWith(files), '--json')).out)).toMatchObject({
      type: 'update',
      release: packageVersion(),
      kits: [{ language: name, written: [], removed: [] }],
    });
  },
);

test.each([
  ['go', '0.5.0', 'FailOn: "convention"'],
  ['go', '1.0.0', 'FailOn: "convention"'],
  ['rust', '0.6.0', 'fail_on: Some(Evidence::Convention)'],
  ['typescript', '1.0.0', "failOn: 'convention'"],
])(
  'replacing the kit for %s of %s, which named an older protocol, says once to declare `%s`',
  async (name, release, declaration) => {
    const folder = folderWith(old(name, release));
    expect((await update(folder, '--json')).err).toContain(`add \`${declaration}\``);
    expect((await update(folder)).err).toBe('');
  },
);

test('replacing a kit that named no protocol itself gives no warning', async () => {
  expect(await update(folderWith(old('python', '0.6.0')))).toMatchObject({ status: 0, err: '' });
});

test('every package that the Go kit imports is part of the kit', () => {
  const code = only(
    today('go'),
    (file) => isKitPath(KIT_LANGUAGES.go, file) && file.endsWith('.go'),
  );
  const imported = Object.values(code)
    .join('')
    .match(/(?<=^\t(\w+ )?"whitewater\/)\w+/gm)!;
  expect(KIT_LANGUAGES.go.kitFolders).toEqual(expect.arrayContaining(imported));
});

test('a stamp vouches for files that no table knows, and the user’s files in the kit stay', async () => {
  const files = { ...today('python'), 'kit/mine.py': 'mine', 'server/kit.py': 'mine' } as Files;
  const theirs = { 'kit/plain.py': 'older', 'kit/gone.py': 'gone' };
  const stamp: KitManifest = {
    kit: 'python',
    release: '1.0.1',
    files: changed({ ...theirs, 'raft.py': files['raft.py'] }, shortTextChecksum),
  };
  const folder = folderWith({ ...files, ...theirs, [STAMP]: JSON.stringify(stamp) });
  expect((await update(folder)).out.replace(packageVersion(), 'TODAY')).toMatchSnapshot();
  expect(filesIn(folder)).toEqual(files);
});

describe('it stops, and changes nothing', () => {
  test.each([
    ['go', '0.7.0', 'protocol/run.go'],
    ['java', '0.9.0', 'threads/README.md'],
    ['typescript', '0.5.0', 'protocol.mjs'],
    ['c', 'today', 'kit/serve.c'],
  ])('at an edit in %s of %s', async (name, release, file) => {
    const files = release === 'today' ? today(name) : old(name, release);
    expect(await refusal({ ...files, [file]: `${files[file]}// mine\n` })).toMatchSnapshot();
  });

  test.each([
    ['a package with the name of a new one', { 'sockets/mine.go': 'mine' }],
    ['a file with the name of a new one', { 'protocol/own.go': 'mine' }],
    ['a stamp that is cut off', { 'protocol/whitewater-kit.json': '{ "kit": ' }],
    [
      'a stamp that names a file outside the kit',
      {
        'protocol/whitewater-kit.json':
          '{"kit":"go","release":"1.0.1","files":{"protocol/../main.go":""}}',
      },
    ],
    [
      'a newer kit',
      { 'protocol/whitewater-kit.json': '{"kit":"go","release":"10.0.0","files":{}}' },
    ],
  ])('at %s', async (_, more) => {
    const said = await refusal({ ...old('go', '0.6.0'), ...more });
    expect(said.replace(packageVersion(), 'TODAY')).toMatchSnapshot();
  });

  test('if a file is where a folder belongs', async () => {
    expect(await refusal({ ...old('python', '0.6.0'), 'kit/server': 'mine' })).toContain(
      'your own code has: kit/server\n',
    );
  });

  test('while another update runs', async () => {
    const files = { ...old('python', '0.6.0'), '.whitewater-update/pid': String(process.ppid) };
    expect(await refusal(files)).toContain(`process ${process.ppid}`);
  });

  test.each(['', 'go', 'missing', 'cobol .', '--server'])('without a kit: "%s"', async (words) => {
    const own = { 'protocol/run.go': 'mine', 'kit/__init__.py': '', 'protocol.mjs': 'mine' };
    expect(await refusal(own, ...words.split(' ').filter(Boolean))).toMatchSnapshot();
  });

  test('at the Rust skeleton of 0.5.0', async () => {
    expect(await refusal(old('rust', '0.5.0'))).toMatchSnapshot();
  });

  test.runIf(CAN_LINK)('at a link', async () => {
    const folder = folderWith(old('python', '0.6.0'));
    renameSync(join(folder, 'kit'), join(folder, 'shared'));
    symlinkSync('shared', join(folder, 'kit'));
    const before = filesIn(folder);
    expect((await update(folder)).err).toContain('symbolic link: kit\n');
    expect(filesIn(folder)).toEqual(before);
  });
});

test('a kit that a formatter has changed is replaced once the named files are gone', async () => {
  const folder = folderWith(changed(old('python', '0.9.0'), (text) => `${text}\n`));
  for (const file of (await update(folder)).err.match(/kit\/[\w.]+/g)!) rmSync(join(folder, file));
  expect((await update(folder, 'py', '.')).status).toBe(0);
  expect(filesIn(folder)).toMatchObject(only(today('python'), (file) => file.startsWith('kit/')));
});

describe('the warning about a server kit', () => {
  slow.test.each(['go', 'python', 'typescript'])('is for %s of 1.0.0, even if edited', (name) => {
    const files = old(name, '1.0.0', 'server');
    for (const some of [files, changed(files, (text) => `${text}\n`)])
      expect(warningsIn(folderWith(some))).toMatch(/^warning: .*1\.0\.0.* init --update\n$/);
    for (const some of [old(name, '0.9.0'), today(name)])
      expect(warningsIn(folderWith(some))).toBe('');
    expect(warningsIn(join(packageRoot(), 'adapters', KIT_LANGUAGES[name].folder))).toBe('');
  });

  test.each(['whitewater-adapter', 'go', 'test/raft'])(
    'has a command that updates %s',
    async (below) => {
      const files = Object.entries(old('python', '1.0.0', 'server'));
      const folder = folderWith(
        Object.fromEntries(files.map(([file, text]) => [`${below}/${file}`, text])),
      );
      const adapter = `./${below}/bin/not-built`;
      const { err } = await whitewater(folder, ['check-adapter', adapter]);
      const words = /^warning: .*: whitewater (.*)/.exec(err)![1].split(' ');
      expect((await whitewater(folder, words)).status).toBe(0);
      expect(warningsIn(folder, adapter)).toBe('');
    },
  );
});

slow.describe('an interrupted update leaves the old kit whole', () => {
  const files: Files = { ...old('go', '0.6.0'), 'protocol/mine.go': 'mine' };

  /** Does something before a call of `node:fs`, in a real process. */
  async function interrupted(call: string, count: number, action: string) {
    needsUnix('signals');
    const script = `const fs = require('fs'), real = fs.${call};
      let count = 0;
      fs.${call} = (...all) => {
        if (all.slice(0, 2).join().includes('.whitewater-update') && ++count === ${count}) ${action};
        return real(...all);
      };`;
    const hook = join(folderWith({ 'hook.cjs': script }), 'hook.cjs');
    const cwd = folderWith(files);
    const { child, ended } = start(cwd, ['init', '--update'], { NODE_OPTIONS: `-r "${hook}"` });
    return { cwd, ...(await ended), signal: child.signalCode };
  }
  const kill = (signal: string) => `process.kill(process.pid, '${signal}')`;
  const FULL = "throw Object.assign(new Error(), { code: 'ENOSPC' })";

  test.each([
    ['openSync', 5, FULL, 2],
    ['renameSync', 30, FULL, 2],
    ['openSync', 5, kill('SIGTERM'), 130],
    ['renameSync', 30, kill('SIGINT'), 130],
  ])('at once, at %s %i: %s', async (call, count, action, expected) => {
    const { cwd, status } = await interrupted(call, count, action);
    expect(status).toBe(expected);
    expect(filesIn(cwd)).toEqual(files);
  });

  test.each([
    ['openSync', 1],
    ['renameSync', 5],
    ['renameSync', 30],
    ['rmSync', 1],
  ])('by the next command, after a kill at %s %i', async (call, count) => {
    const { cwd, signal } = await interrupted(call, count, kill('SIGKILL'));
    expect(signal).toBe('SIGKILL');
    warningsIn(cwd);
    expect(filesIn(cwd)).toEqual(files);
  });

  test('but an edit after the kill is not lost', async () => {
    const { cwd } = await interrupted('rmSync', 1, kill('SIGKILL'));
    writeFileSync(join(cwd, 'protocol/run.go'), 'mine');
    expect((await update(cwd)).err).toContain('edited: protocol/run.go\n');
    expect(filesIn(cwd)).toEqual({ ...files, 'protocol/run.go': 'mine' });
  });
});
