// `whitewater init --update`, and the warning about a server kit. tools/released/ runs updated projects.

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
import { checkInstalledKits } from '../../apps/cli/shared/kits/check-kits.ts';
import {
  checksumsOfTexts,
  isKitPath,
  type KitManifest,
  kitManifestPath,
  shortTextChecksum,
} from '../../apps/cli/shared/kits/kit.ts';
import { withServerExample, KIT_LANGUAGES } from '../../apps/cli/shared/kits/languages.ts';
import { newProjectFiles, TOP_LEVEL_LAYOUT } from '../../apps/cli/init/project.ts';
import { PROJECT_FILE_NAME } from '../../apps/system/files/users-work.ts';
import { packageRoot, packageVersion } from '../../apps/system/common/version.ts';
import { start } from '../cli/built-command.ts';
import { folderWith, hostIn, whitewater } from '../cli/surroundings.ts';
import { CAN_LINK, IS_WINDOWS } from '../platform.ts';
import { slow } from '../setup/tier.ts';
import { needsUnix } from '../setup/unix.ts';

type Files = Readonly<Record<string, string>>;

const STAMP = 'kit/whitewater-kit.json';

const today = (name: string): Files => Object.fromEntries(newProjectFiles(KIT_LANGUAGES[name]));
const update = (folder: string, ...words: string[]) =>
  whitewater(folder, ['init', '--update', ...words]);
const changed = (files: Files, change: (text: string) => string): Files =>
  Object.fromEntries(Object.entries(files).map(([file, text]) => [file, change(text)]));
const only = (files: Files, isKept: (file: string) => boolean): Files =>
  Object.fromEntries(Object.entries(files).filter(([file]) => isKept(file)));
const inFolder = (below: string, files: Files): Files =>
  Object.fromEntries(Object.entries(files).map(([file, text]) => [`${below}/${file}`, text]));

/** A project whose kit differs from today's in every file, and has none of the paths in `lacking`. */
function older(name: string, lacking = /^$/, files = today(name), below = ''): Files {
  const language = KIT_LANGUAGES[name];
  const stampFile = kitManifestPath(language);
  const prefix = below && `${below}/`;
  const isKit = (file: string): boolean => isKitPath(language, file.slice(prefix.length));
  const kit = Object.entries(only(files, isKit))
    .map(([file, text]) => [file.slice(prefix.length), `${text}\n`] as const)
    .filter(([file]) => file !== stampFile && !lacking.test(file));
  const stamp: KitManifest = {
    kit: language.folder,
    release: '1.1.0',
    files: checksumsOfTexts(kit),
  };
  const all = [...kit, [stampFile, JSON.stringify(stamp)]];
  return {
    ...only(files, (file) => !isKit(file)),
    ...Object.fromEntries(all.map(([file, text]) => [prefix + file, text])),
  };
}

/** The project that `init --server` wrote in a release. */
function serverProjectOf(release: string, name: string): Files {
  const folder = folderWith({});
  const archive = `fixtures/released/${release}/server-projects.tar.gz`;
  execFileSync('tar', ['xzf', archive, '-C', folder, `server-projects/${name}`]);
  return filesIn(join(folder, 'server-projects', name));
}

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

const LAYOUTS = [
  TOP_LEVEL_LAYOUT,
  { below: '', readme: 'ADAPTER.md' },
  { below: 'whitewater-adapter', readme: 'README.md' },
];

slow.test.each(
  Object.entries(KIT_LANGUAGES).flatMap(([name, library]) =>
    [library, withServerExample(library) ?? []]
      .flat()
      .flatMap((language) =>
        LAYOUTS.map((layout) => ({ name, language, layout, edit: language.programs[0].edit })),
      ),
  ),
)(
  'a project with $edit gets today’s kit for $name, also with CRLF: $layout',
  async ({ name, language, layout }) => {
    const fresh = Object.fromEntries(newProjectFiles(language, 'linux', layout));
    const before = changed(older(name, /^$/, fresh, layout.below), (text) =>
      text.replaceAll('\n', '\r\n'),
    );
    const folder = folderWith(before);
    expect(await update(folder)).toMatchObject({ status: 0, err: '' });

    const isKit = (file: string) => isKitPath(language, file.replace('whitewater-adapter/', ''));
    const after = filesIn(folder);
    expect(only(after, (file) => !isKit(file))).toEqual(only(before, (file) => !isKit(file)));
    expect(only(after, isKit)).toEqual(only(fresh, isKit));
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

  slow.test.each(['', 'whitewater-adapter'])(
    'keeps tsc’s copy of the kit in "%s"',
    async (below) => {
      const layout = { ...TOP_LEVEL_LAYOUT, below };
      const fresh = Object.fromEntries(newProjectFiles(KIT_LANGUAGES.typescript, 'linux', layout));
      const files = older('typescript', /^$/, fresh, below);
      const folder = built({ 'package.json': '{}', ...files }, below);
      const output = filesIn(join(folder, below, 'dist'));
      const { status, out, err } = await update(folder, '--json');
      expect([status, err]).toEqual([0, '']);
      expect(JSON.parse(out)).toMatchObject({ kits: [{ folder: join(folder, below) }] });
      expect(filesIn(join(folder, below, 'dist'))).toEqual(output);
      const { adapter } = JSON.parse(files[PROJECT_FILE_NAME]) as { adapter: string };
      expect(warningsIn(folder, adapter)).toBe('');
    },
  );

  slow.test('may have any output folder, and is still refused if its kit was edited', async () => {
    const config = JSON.stringify({ adapter: 'node lib/src/adapter.js' });
    const folder = built({ ...today('typescript'), [PROJECT_FILE_NAME]: config }, '', 'lib');
    expect((await update(folder)).status).toBe(0);
    appendFileSync(join(folder, 'kit/plain.mjs'), '// mine\n');
    expect((await update(folder)).err).toContain('edited: kit/plain.mjs\n');
  });
});

test.skipIf(IS_WINDOWS)('a file of the kit keeps its mode', async () => {
  const folder = folderWith(older('python'));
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

test('the files in a stamp are replaced or removed, and the user’s files in the kit stay', async () => {
  const files = { ...today('python'), 'kit/mine.py': 'mine', 'server/kit.py': 'mine' } as Files;
  const theirs = { 'kit/plain.py': 'older', 'kit/gone.py': 'gone' };
  const stamp: KitManifest = {
    kit: 'python',
    release: '1.1.0',
    files: changed({ ...theirs, 'raft.py': files['raft.py'] }, shortTextChecksum),
  };
  const folder = folderWith({ ...files, ...theirs, [STAMP]: JSON.stringify(stamp) });
  expect((await update(folder)).out.replace(packageVersion(), 'TODAY')).toMatchSnapshot();
  expect(filesIn(folder)).toEqual(files);
});

describe('it stops, and changes nothing', () => {
  test.each([
    ['an older kit', older('go'), 'protocol/run.go'],
    ['today’s kit', today('c'), 'kit/serve.c'],
  ])('at an edit in %s', async (_, files, file) => {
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
          '{"kit":"go","release":"1.1.0","files":{"protocol/../main.go":""}}',
      },
    ],
    [
      'a newer kit',
      { 'protocol/whitewater-kit.json': '{"kit":"go","release":"10.0.0","files":{}}' },
    ],
  ])('at %s', async (_, more) => {
    const said = await refusal({ ...older('go', /^sockets\/|^protocol\/own\.go/), ...more });
    expect(said.replace(packageVersion(), 'TODAY')).toMatchSnapshot();
  });

  test('if a file is where a folder belongs', async () => {
    expect(await refusal({ ...older('python', /^kit\/server\//), 'kit/server': 'mine' })).toContain(
      'your own code has: kit/server\n',
    );
  });

  test('while another update runs', async () => {
    const files = { ...older('python'), '.whitewater-update/pid': String(process.ppid) };
    expect(await refusal(files)).toContain(`process ${process.ppid}`);
  });

  test.each(['', 'go', 'missing', 'cobol .', '--server'])('without a kit: "%s"', async (words) => {
    const own = { 'protocol/mine.go': 'mine', kit: 'mine' };
    expect(await refusal(own, ...words.split(' ').filter(Boolean))).toMatchSnapshot();
  });

  test.each(Object.keys(KIT_LANGUAGES))('at a kit for %s without a stamp', async (name) => {
    const files = only(older(name), (file) => !file.endsWith('whitewater-kit.json'));
    expect(await refusal(files)).toContain(`whitewater init ${name} whitewater-adapter\n`);
  });

  test('at a server project of 1.0.0', async () => {
    const files = inFolder('whitewater-adapter', serverProjectOf('1.0.0', 'python'));
    expect(await refusal(files)).toMatchSnapshot();
  });

  test.runIf(CAN_LINK)('at a link', async () => {
    const folder = folderWith(older('python'));
    renameSync(join(folder, 'kit'), join(folder, 'shared'));
    symlinkSync('shared', join(folder, 'kit'));
    const before = filesIn(folder);
    expect((await update(folder)).err).toContain('symbolic link: kit\n');
    expect(filesIn(folder)).toEqual(before);
  });
});

test('a kit that a formatter has changed is replaced once the named files are gone', async () => {
  const folder = folderWith(changed(older('python'), (text) => `${text}\n\n`));
  for (const file of (await update(folder)).err.match(/kit\/[\w./]+/g)!) rmSync(join(folder, file));
  expect((await update(folder, 'py', '.')).status).toBe(0);
  expect(filesIn(folder)).toMatchObject(only(today('python'), (file) => file.startsWith('kit/')));
});

describe('the warning about a server kit', () => {
  slow.test.each(['go', 'python', 'typescript'])('is for %s of 1.0.0, even if edited', (name) => {
    const files = serverProjectOf('1.0.0', name);
    for (const some of [files, changed(files, (text) => `${text}\n`)])
      expect(warningsIn(folderWith(some))).toMatch(/^warning: .* your real files .* --server\n$/);
    const library = only(files, (file) => !/server|sockets/.test(file));
    const copied = only(today(name), (file) => !file.endsWith('whitewater-kit.json'));
    for (const some of [library, serverProjectOf('1.1.0', name), today(name), copied])
      expect(warningsIn(folderWith(some))).toBe('');
    expect(warningsIn(join(packageRoot(), 'adapters', KIT_LANGUAGES[name].folder))).toBe('');
  });

  test.each(['whitewater-adapter', 'go', 'test/raft'])(
    'names %s, and a command that writes a kit without that fault',
    async (below) => {
      const files = inFolder(below, serverProjectOf('1.0.0', 'python'));
      const folder = folderWith(files);
      const { err } = await whitewater(folder, ['check-adapter', `./${below}/bin/not-built`]);
      const [, named, command] = /^warning: the kit in (\S+) .*: whitewater (.*)/.exec(err)!;
      expect(named).toBe(below);
      const { out } = await whitewater(folder, [...command.split(' '), '--json']);
      const written = (JSON.parse(out) as { folder: string }).folder;
      expect(existsSync(join(written, 'server/adapter.py'))).toBe(true);
      expect(warningsIn(written)).toBe('');
      expect(filesIn(folder)).toMatchObject(files);
    },
  );
});

slow.describe('an interrupted update leaves the old kit whole', () => {
  const files: Files = { ...older('go', /^sockets\//), 'protocol/mine.go': 'mine' };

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
