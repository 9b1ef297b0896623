// `whitewater init`, as far as Node alone can test it. test/install/ builds the projects.

import { chmodSync, existsSync, readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterEach, expect, test, vi } from 'vitest';
import { KIT_LANGUAGES } from '../../apps/cli/shared/kits/languages.ts';
import {
  FIRST_TEST_PATH,
  PROJECT_GUIDE_FILE,
  newProjectFiles,
} from '../../apps/cli/init/project.ts';
import { NIGHTLY_WORKFLOW_PATH, PUSH_WORKFLOW_PATH } from '../../apps/cli/init/workflows.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { readProjectFile } from '../../apps/system/project/project-file.ts';
import { workflowIn } from '../install/runner.ts';
import { afterStep, KIT_STEPS } from '../../tools/kits/steps.ts';
import { lastLines } from '../excerpts.ts';
import { slow } from '../setup/tier.ts';
import { needsUnix } from '../setup/unix.ts';

afterEach(() => vi.unstubAllEnvs());

/** Leaves only these programs on the PATH. Each runs a line of shell. */
function install(programs: Readonly<Record<string, string>>): void {
  if (Object.keys(programs).length > 0) needsUnix('scripts');
  const scripts = Object.entries(programs).map(([name, line]) => [name, `#!/bin/sh\n${line}\n`]);
  const folder = folderWith(Object.fromEntries(scripts) as Record<string, string>);
  for (const [name] of scripts) chmodSync(join(folder, name), 0o755);
  vi.stubEnv('PATH', folder);
}

const GO = { go: 'echo go version go1.27.5 linux/amd64' };

const SUPPORTED = Object.entries(KIT_LANGUAGES).filter(
  ([, { lacks }]) => !lacks?.(process.platform),
);

test.each(SUPPORTED)('the project for %s is whole', async (name, language) => {
  install({});
  const { out } = await whitewater(folderWith({}), ['init', name, 'a/b', '--json']);
  const { folder, files } = JSON.parse(out) as { folder: string; files: string[] };
  const textOf = (file: string) => readFileSync(join(folder, file), 'utf8');
  expect(files).toEqual(expect.arrayContaining(['.gitignore', 'README.md', 'WHITEWATER.md']));
  expect(files.filter((file) => /_test\.go$|(^|\/)(target|dist|tests?)\//.test(file))).toEqual([]);
  for (const { edit } of language.programs) expect(existsSync(join(folder, edit)), edit).toBe(true);
  for (const page of files.filter((file) => file.endsWith('.md'))) {
    for (const [, link] of textOf(page).matchAll(/\]\((?!https:)([^)#]+)/g)) {
      expect(existsSync(join(folder, dirname(page), link)), `${page}: ${link}`).toBe(true);
    }
  }
  // test/install builds what the steps make of the black box.
  const blackBox = textOf(language.programs[0].edit);
  const full = KIT_STEPS.reduce((text, one) => afterStep(text, textOf('README.md'), one), blackBox);
  const reportsWrites = /reports.*writes/i;
  expect([blackBox, full].map((text) => reportsWrites.test(text))).toEqual([false, true]);
  expect(readProjectFile(folder, false).adapter).toBe(language.programs[0].adapter);
  const [push, nightly] = [PUSH_WORKFLOW_PATH, NIGHTLY_WORKFLOW_PATH].map((file) =>
    workflowIn(textOf(file)),
  );
  for (const { permissions, install } of [push, nightly]) {
    expect(permissions).toEqual({ contents: 'read' });
    expect(install.slice(0, 2)).toMatchObject([
      { with: { 'persist-credentials': false } },
      { with: { 'node-version': 26 } },
    ]);
  }
  expect(push.events).toEqual(['push', 'pull_request']);
  expect(push.action.with).toMatchObject({
    seed: 1,
    runs: 200,
    minutes: 360,
    cache: false,
  });
  expect(nightly).toMatchObject({ events: ['schedule', 'workflow_dispatch'], mayFail: false });
  expect(nightly.action.with).toMatchObject({ 'one-more-fault': 15 });
  expect(nightly.action.with).not.toHaveProperty('seed');
});

test('without a language, it writes a first test that passes, and never replaces it', async () => {
  const folder = folderWith({});
  const { status, out } = await whitewater(folder, ['init']);
  expect(status).toBe(0);
  expect(readdirSync(folder, { recursive: true })).toEqual(['scenarios', 'scenarios/first.raft']);
  const words = /^ {2}whitewater (run .*)/m.exec(out)![1].split(' ');
  expect(lastLines((await whitewater(folder, [...words, '--strict'])).out)).toMatchInlineSnapshot(
    `"1 passed on the built-in Raft  (1 file, default seed 1, <time>)"`,
  );

  const mine = folderWith({ 'scenarios/first.raft': 'mine' });
  const refused = await whitewater(mine, ['init', '--json']);
  expect(refused).toMatchObject({ status: 2, out: '' });
  expect(refused.err).toMatchInlineSnapshot(`
    "whitewater: this folder already has scenarios/first.raft, so nothing was written
    hint: to run it: whitewater run scenarios/first.raft
    "
  `);
});

slow.test(
  'the project for TypeScript has an adapter that passes its first test without a build',
  async () => {
    const folder = folderWith({});
    expect((await whitewater(folder, ['init', 'TS', '.'])).status).toBe(0);
    const adapter = ['--adapter', `node ${folder}/main.mjs`];
    const { status, out } = await whitewater(folder, ['run', 'scenarios', ...adapter]);
    expect(out).toMatchSnapshot();
    expect(status).toBe(0);
  },
);

test('it says what to type next', async () => {
  install(GO);
  const { status, out, err } = await whitewater(folderWith({}), ['init', 'go', 'my raft']);
  expect({ status, err }).toEqual({ status: 0, err: '' });
  expect(out).toContain('\n  cd "my raft" && whitewater check-adapter\n');
});

test('it writes the project file, which names the adapter for all', async () => {
  install(GO);
  const folder = folderWith({});
  const textOf = (file: string) => readFileSync(join(folder, file), 'utf8');
  const { out } = await whitewater(folder, ['init', 'go', 'new']);
  expect(out).toContain(' && whitewater check-adapter\n');
  expect(textOf('new/whitewater.config.json')).toMatchInlineSnapshot(`
    "{
      "adapter": "bin/adapter",
      "build": "go build -o bin/adapter",
      "sources": ["**/*.go", "**/go.{mod,sum,work}", "!**/*_test.go"]
    }
    "
  `);
  // The first adapter is a black box, on which `suite` would end with an error.
  const guide = textOf('new/WHITEWATER.md');
  expect(guide).toContain('$ whitewater run scenarios\n$ whitewater fuzz --minutes 5\n');
  expect(guide).toContain(
    'take step 1 of [README.md](README.md)\nbefore you run `whitewater suite`',
  );
  expect(guide).toContain('$ whitewater suite --adapter bin/lab\n');
  for (const file of [PUSH_WORKFLOW_PATH, NIGHTLY_WORKFLOW_PATH])
    expect(workflowIn(textOf(`new/${file}`)).action.with).not.toHaveProperty('adapter');
});

test('other files stay, and a second init changes nothing', async () => {
  install(GO);
  const folder = folderWith({ 'whitewater-adapter/notes.txt': 'mine' });
  const first = await whitewater(folder, ['init', 'go']);
  expect(first.status).toBe(0);
  expect(await whitewater(folder, ['init', 'go'])).toEqual(first);
  expect(readFileSync(join(folder, 'whitewater-adapter/notes.txt'), 'utf8')).toBe('mine');
});

test.each(['lab', 'lab/below'])('a file where a folder belongs: %s', async (name) => {
  const folder = folderWith({ lab: 'mine' });
  const { status, err } = await whitewater(folder, ['init', 'go', name]);
  expect(status).toBe(2);
  expect(err).toMatchSnapshot();
  expect(readdirSync(folder)).toEqual(['lab']);
});

test.each([{}, { go: 'echo go version go1.9.7 linux/amd64' }, { go: 'echo 2 errors; exit 1' }])(
  'a toolchain that does not do is named: %j',
  async (programs) => {
    install(programs);
    const folder = folderWith({});
    const { status, err } = await whitewater(folder, ['init', 'go', '.']);
    expect(status).toBe(1);
    expect(err).toMatchSnapshot();
    expect(existsSync(join(folder, 'main.go'))).toBe(true);
  },
);

test.each(['cobol', 'constructor'])('%s has no kit', async (name) => {
  const { status, err } = await whitewater(folderWith({}), ['init', name]);
  expect(status).toBe(2);
  expect(err).toMatchSnapshot();
});

test('the project file, the first test, the guide and the workflow name no edition', () => {
  const files = newProjectFiles(KIT_LANGUAGES.python);
  for (const file of [
    'whitewater.config.json',
    FIRST_TEST_PATH,
    PROJECT_GUIDE_FILE,
    PUSH_WORKFLOW_PATH,
  ])
    expect(files.get(file), file).not.toMatch(/edition/i);
});

test.each([
  [{ 'go.mod': 'module x\n\ngo 1.27.5\n' }, 'go-version-file: go.mod'],
  [{ 'go.mod': 'module x\ngo 1.22\ntoolchain go1.27.5\n' }, 'go-version-file: go.mod'],
  [{ 'go.mod': 'module x\ngo 1.25\n', 'go.work': 'go 1.27\n' }, 'go-version-file: go.work'],
  [{ 'go.mod': 'module x\ngo 1.26\n' }, "go-version: '1.27'"],
])('the workflows of %j have %s', async (files, version) => {
  install(GO);
  const folder = folderWith(files);
  await whitewater(folder, ['init', 'go', '.']);
  for (const file of [PUSH_WORKFLOW_PATH, NIGHTLY_WORKFLOW_PATH])
    expect(readFileSync(join(folder, file), 'utf8')).toContain(version);
});
