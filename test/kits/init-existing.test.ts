// `whitewater init` in a folder that has files of its own, and the project file that it writes.

import { execFileSync } from 'node:child_process';
import {
  existsSync,
  mkdirSync,
  readFileSync,
  readlinkSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, resolve } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { LinesToAdd } from '../../apps/cli/init/additions.ts';
import { KIT_LANGUAGES } from '../../apps/cli/shared/kits/languages.ts';
import { splitCommandIntoWords } from '../../apps/system/adapter/command.ts';
import { checkSourcePatterns, sourceFiles } from '../../apps/system/code/sources.ts';
import { readProjectFile } from '../../apps/system/project/project-file.ts';
import { PROJECT_FILE_NAME } from '../../apps/system/files/users-work.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { CAN_LINK } from '../platform.ts';
import { slow } from '../setup/tier.ts';

// No tool is asked for its version.
beforeEach(() => void vi.stubEnv('PATH', folderWith({})));
afterEach(() => vi.unstubAllEnvs());

type Files = Readonly<Record<string, string>>;

/** Also asserts that the files that were there have not changed. */
async function init(language: string, own: Files, folder = folderWith(own)) {
  const { out, err } = await whitewater(folder, ['init', language, '.', '--json']);
  expect(out, err).not.toBe('');
  for (const [file, text] of Object.entries(own))
    expect(readFileSync(join(folder, file), 'utf8')).toBe(text);
  return JSON.parse(out) as { folder: string; files: string[]; additions: LinesToAdd[] };
}

/** For each language: a build file, a source, and what a build leaves behind. */
const PROJECTS: Readonly<Record<string, readonly [string, string, string]>> = {
  go: ['go.mod', 'raft/raft.go', 'bin/adapter'],
  rust: ['Cargo.toml', 'src/lib.rs', 'target/release/build/out.rs'],
  java: ['build.gradle', 'src/main/java/my/Raft.java', 'target/generated-sources/A.java'],
  python: ['pyproject.toml', 'my/raft.py', '__pycache__/raft.pyc'],
  typescript: ['package.json', 'src/raft.js', 'dist/src/adapter.js'],
  c: ['Makefile', 'raft.c', 'build/CMakeFiles/test.c'],
};

slow.test.each(
  Object.keys(KIT_LANGUAGES)
    .filter((name) => !KIT_LANGUAGES[name].lacks?.(process.platform))
    .flatMap((name) => [
      [name, ''],
      [name, 'whitewater-adapter/'],
    ]),
)(
  'the project file for %s covers the code and no output, with the kit in "%s"',
  async (name, below) => {
    const [manifest, source, output] = PROJECTS[name];
    const own = below === '' ? {} : { [manifest]: '{}', [source]: 'mine', 'README.md': 'mine' };
    const { folder, files } = await init(name, own);
    mkdirSync(dirname(join(folder, below + output)), { recursive: true });
    writeFileSync(join(folder, below + output), '');
    const { adapter, build, edition, sources = [] } = readProjectFile(folder, false);
    expect(edition).toBeUndefined();
    expect(adapter).toContain(below);
    expect(splitCommandIntoWords(build?.value ?? adapter!).join(' ')).toContain(below.slice(0, -1));
    checkSourcePatterns(sources, folder);
    const isCode = (file: string) =>
      !/\.(md|raft|yml)$|\.gitignore$|(config|kit)\.json$|rustfmt/.test(file);
    const code = [...files.filter(isCode), ...(below === '' ? [] : [source])];
    expect(code).toContain(below + KIT_LANGUAGES[name].kitFile);
    const covered = sourceFiles(sources, folder);
    expect(code.filter((file) => !covered.includes(file))).toEqual([]);
    expect(covered).not.toContain(below + output);
  },
);

test.each(Object.keys(KIT_LANGUAGES))('beside any code, %s adds one folder', async (name) => {
  const { folder, files, additions } = await init(name, { [`deep/${PROJECTS[name][1]}`]: 'mine' });
  expect(files.filter((file) => !file.startsWith('whitewater-adapter/'))).toEqual([
    '.github/workflows/whitewater-nightly.yml',
    '.github/workflows/whitewater.yml',
    'scenarios/first.raft',
    PROJECT_FILE_NAME,
  ]);
  expect(additions).toEqual([
    { file: '.gitignore', lines: ['whitewater-out/', 'whitewater-pages/'] },
  ]);
  const below = join(folder, 'whitewater-adapter');
  for (const [, link] of readFileSync(join(below, 'WHITEWATER.md'), 'utf8').matchAll(
    /\]\((.*?)\)/g,
  ))
    expect(existsSync(join(below, link)), link).toBe(true);

  await whitewater(folder, ['init', name, '.']);
  expect(existsSync(join(folder, KIT_LANGUAGES[name].kitFile))).toBe(false);
  expect(existsSync(`${below}-2`)).toBe(false);
});

slow.test.each([{}, { 'package.json': '{}' }])(
  'tsc takes each package.json that exists: %j',
  async (own) => {
    const { folder } = await init('ts', { ...own, 'raft.ts': '' });
    const words = [resolve('node_modules/typescript-7/bin/tsc'), '--showConfig'];
    const shown = execFileSync(process.execPath, words, {
      cwd: join(folder, 'whitewater-adapter'),
    });
    const { files } = JSON.parse(String(shown)) as { files: string[] };
    expect(files.filter((file) => file.endsWith('.json'))).toEqual([
      './package.json',
      ...Object.keys(own).map((file) => `../${file}`),
    ]);
  },
);

test('beside other code, the project file names the adapter in the subfolder', async () => {
  const folder = folderWith({ 'node.py': 'mine' });
  await whitewater(folder, ['init', 'python', '.']);
  expect(readProjectFile(folder, false).adapter).toContain('whitewater-adapter/adapter.py');
});

test('the kit of a separate project in the subfolder is not reused', async () => {
  const folder = folderWith({ 'node.py': 'mine' });
  await whitewater(folder, ['init', 'python']);
  expect((await init('python', {}, folder)).files).toContain('whitewater-adapter-2/adapter.py');
});

test('it prints what to add, and how to reach the library', async () => {
  const own = {
    'go.mod': 'module a.example/raft\n',
    'go.work': 'use .\n',
    '.gitignore': '/whitewater-out\r\n',
  };
  const { out } = await whitewater(folderWith(own), ['init', 'go', '.']);
  expect(out.slice(out.indexOf('Left as they were'), out.indexOf('The CI'))).toMatchSnapshot();
});

test('a package without code gets the example itself, and keeps its README', async () => {
  const manifest = '{ "type": "commonjs", "dependencies": { "typescript": "5" } }';
  const { files, additions } = await init('ts', { 'package.json': manifest, 'README.md': 'mine' });
  expect(files).toEqual(expect.arrayContaining(['src/adapter.ts', 'ADAPTER.md']));
  expect(
    additions.map(({ file, lines }) => [
      file,
      ...lines.map((line) => line.replace(/\d[\d.]+/, 'N')),
    ]),
  ).toEqual([
    [
      'package.json',
      '"type": "module"',
      '"scripts": { "build": "tsc" }',
      '"devDependencies": { "@types/node": "N" }',
    ],
  ]);
});

slow.test('a project file for the same adapter gains nothing by itself', async () => {
  const { additions } = await init('go', { [PROJECT_FILE_NAME]: '{"adapter":"bin/adapter"}' });
  expect(additions.map(({ file }) => file)).toEqual([PROJECT_FILE_NAME]);
  expect(additions[0].lines.map((line) => line.split('"')[1])).toEqual(['build', 'sources']);
});

slow.test('a project file for another adapter needs no additions', async () => {
  const { additions } = await init('go', { [PROJECT_FILE_NAME]: '{"adapter":"./another"}' });
  expect(additions).toEqual([]);
});

test.each([{}, { 'go.mod': 'mine' }])('a second init keeps an edited kit: %j', async (own) => {
  const { folder, files, additions } = await init('go', own);
  const adapter = files.find((file) => /^(whitewater-adapter\/)?main\.go$/.test(file))!;
  writeFileSync(join(folder, adapter), 'edited');
  const again = await init('go', { ...own, [adapter]: 'edited' }, folder);
  expect(again.additions).toEqual(additions);
  expect(again.files.filter((file) => file.endsWith('.go') || !files.includes(file))).toEqual([]);
});

test('a subfolder of that name stays as it is', async () => {
  const { files } = await init('go', { lab: 'mine', 'whitewater-adapter/x': '' });
  expect(files).toContain('whitewater-adapter-2/main.go');
});

test.runIf(CAN_LINK)('nothing is written through a link that leads nowhere', async () => {
  const folder = folderWith({});
  symlinkSync('elsewhere', join(folder, 'main.go'));
  expect((await init('go', {}, folder)).files).toContain('whitewater-adapter/main.go');
  expect(readlinkSync(join(folder, 'main.go'))).toBe('elsewhere');
  expect(existsSync(join(folder, 'elsewhere'))).toBe(false);
});
