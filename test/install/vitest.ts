// The package in a project that runs its scenarios with vitest, and that imports it.

import assert from 'node:assert/strict';
import { cpSync, readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { readXml } from '../cli/xml.ts';
import { blocksOf } from '../../tools/docs/pages.ts';
import { runIn } from '../web/carried.ts';
import type { Shell } from './shell.ts';

/** What vitest's reporter for programs says of a test. */
interface Told {
  readonly title: string;
  readonly status: string;
  readonly location?: { readonly line: number };
  readonly meta: {
    readonly whitewater?: { readonly hash: string; readonly raft: string; readonly page?: string };
  };
}

/** What `whitewater run --json` says of a test. */
interface Ran {
  readonly test: string;
  readonly hash: string;
  readonly verdict: string;
}

const COMPILER = resolve('node_modules/typescript/bin/tsc');
const STRICT = '--noEmit --strict --module nodenext --target es2022 --types node';

/** A configuration with types. Its second use of the plugin has a slip: so it is known that the types are seen. */
const TYPED = `import { whitewater, type WhitewaterTaskMeta } from 'whitewater/vitest';
import { defineConfig } from 'vitest/config';
import type { TestModule } from 'vitest/node';

export default defineConfig({ plugins: [whitewater({ seed: 7, limits: { ticks: 1000 } })] });
export const slip = whitewater({ sead: 7 });
export function hashesOf(module: TestModule): (string | undefined)[] {
  const metas = [...module.children.allTests()].map((test) => test.meta().whitewater);
  return metas.map((meta: WhitewaterTaskMeta | undefined) => meta?.hash);
}
`;

export async function checkVitest(packed: string, version: string, shell: Shell): Promise<void> {
  const project = shell.with({ CI: '1' });
  cpSync('fixtures/vitest-project', project.folder, { recursive: true });
  await project.run(`npm install --save-dev '${packed}' vitest@${version} @types/node@26`);
  await checkTypes(project);
  await checkReports(project);
  await checkLineFilters(project);
  await checkPages(project);
  await checkImports(project);
  await checkAdapter(project);
}

function inProject(project: Shell, name: string): string {
  return readFileSync(project.path(name), 'utf8');
}

/** The package brings its types: options, and what reporters read. */
async function checkTypes(project: Shell): Promise<void> {
  project.write('typed.config.ts', TYPED);
  const said = await project.run(`node '${COMPILER}' ${STRICT} --skipLibCheck typed.config.ts`, 2);
  assert.match(said, /^typed\.config\.ts\(6,\d+\): error TS2353: [^\n]*'sead'[^\n]*\n$/);
}

/** Each entry point loads as the first one, and its types compile without `skipLibCheck`. */
async function checkImports(project: Shell): Promise<void> {
  const { exports } = JSON.parse(readFileSync('package.json', 'utf8')) as {
    exports: Record<string, { types: string }>;
  };
  for (const [path, { types }] of Object.entries(exports)) {
    assert.match(inProject(project, `node_modules/whitewater/${types}`), /export /);
    await project.run(`node --input-type=module -e "import 'whitewater${path.slice(1)}'"`);
  }
  const imports = Object.keys(exports).map((path) => `import 'whitewater${path.slice(1)}';\n`);
  project.write('entries.ts', imports.join(''));
  await project.run(`node '${COMPILER}' ${STRICT} entries.ts`);
}

/** A whole run: what people see, and what programs read, is the same as what the command says. */
async function checkReports(project: Shell): Promise<void> {
  const reporters = ['default', 'json', 'junit'].map((name) => `--reporter=${name}`);
  const shown = await project.run(
    `npx vitest run ${reporters.join(' ')} --outputFile.json=all.json --outputFile.junit=all.xml`,
    1,
  );
  const page = blocksOf('docs/reference/api.md').filter(({ word }) => word === 'vitest');
  assert(page.length > 0);
  for (const { text } of page) assertShows(shown, text);
  // Another file's line, two mistakes of one file, golden lines.
  assertShows(shown, ' ❯ scenarios/common.raft:8:3\n      6|\n      7| define demand $value\n');
  assertShows(shown, ' ❯ scenarios/mistaken.raft:2:6\n      1| cluster of 3\n');
  assertShows(shown, ' ❯ scenarios/mistaken.raft:3:7\n');
  assertShows(shown, '  npx whitewater run scenarios/failing.raft --update\n');
  assertShows(shown, ' Test Files  3 failed | 2 passed | 1 skipped (6)\n');
  assertShows(shown, '      Tests  6 failed | 12 passed | 1 skipped (19)\n');
  const told = testsIn(project, 'all.json');
  for (const { test, hash, verdict } of await commandRuns(project)) {
    const same = told.find(({ title }) => title === test);
    assert.equal(same?.meta.whitewater?.hash, hash, test);
    assert.equal(same.status, verdict === 'passed' ? 'passed' : 'failed', test);
  }
  assert.equal(readXml(inProject(project, 'all.xml')).count('testcase'), 19);
}

function testsIn(project: Shell, file: string): readonly Told[] {
  const { testResults } = JSON.parse(inProject(project, file)) as {
    testResults: readonly { readonly assertionResults: readonly Told[] }[];
  };
  return testResults.flatMap(({ assertionResults }) => assertionResults);
}

/** The same files, run by the command that was installed. */
async function commandRuns(project: Shell): Promise<readonly Ran[]> {
  const files = ['passing', 'failing', 'nasty'].map((name) => `scenarios/${name}.raft`);
  const said = await project.run(`node_modules/.bin/whitewater run --json ${files.join(' ')}`, 1);
  const lines = said.trim().split('\n');
  const runs = lines.map((line) => JSON.parse(line) as Ran).filter(({ test }) => test);
  assert.equal(runs.length, 15, said);
  return runs;
}

/** A line of a file runs the test that begins in it, with all values of its `for`. */
async function checkLineFilters(project: Shell): Promise<void> {
  await project.run(
    'npx vitest run scenarios/passing.raft:12 --reporter=json --outputFile=line.json',
  );
  const tests = testsIn(project, 'line.json').filter(({ status }) => status === 'passed');
  const sizes = [1, 3, 5].map((nodes) => `every size elects [nodes=${nodes}]`);
  assert.deepEqual(
    tests.map(({ title }) => title),
    sizes,
  );
  for (const { location } of tests) assert.equal(location?.line, 12);
}

/** The plugin starts its own adapter or the project's, and takes saved failures only if `include` names their folder. */
async function checkAdapter(project: Shell): Promise<void> {
  const own = project.in('own');
  const adapter = 'node ../node_modules/whitewater/adapters/javascript/main.mjs';
  own.write('a.raft', 'test "written"\ncluster of 1\n');
  own.write('b.raft', 'test "skipped"\nneeds step-down\ncluster of 2\nstep down leader\n');
  own.write('whitewater-out/c.raft', 'test "saved"\ncluster of 1\n');
  const run = async (options: object): Promise<string[]> => {
    const plugin = `whitewater(${JSON.stringify({ adapter, ...options })})`;
    own.write(
      'vitest.config.mjs',
      `import { whitewater } from 'whitewater/vitest';\nexport default { plugins: [${plugin}] };\n`,
    );
    await own.run('../node_modules/.bin/vitest run --reporter=json --outputFile=all.json');
    const told = testsIn(own, 'all.json');
    for (const { meta } of told) assert.equal(meta.whitewater?.raft, 'raft.mjs 1');
    return told.map(({ title, status }) => `${title}: ${status}`).sort();
  };
  assert.deepEqual(await run({}), ['skipped: skipped', 'written: passed']);
  assert.deepEqual(await run({ include: ['whitewater-out/*.raft'] }), ['saved: passed']);
  own.write('whitewater.config.json', JSON.stringify({ adapter }));
  assert.deepEqual(await run({ adapter: undefined }), ['skipped: skipped', 'written: passed']);
}

/** The package has the page ready-built, for the plugin and for programs. */
async function checkPages(project: Shell): Promise<void> {
  const failed = testsIn(project, 'all.json').filter(
    ({ status, meta }) => status === 'failed' && meta.whitewater,
  );
  assert(failed.length > 0);
  for (const { meta } of failed) {
    assert.match(
      (await runIn(project.folder, meta.whitewater?.page ?? '')).reproduce,
      /failing|nasty/,
    );
  }
  const program = blocksOf('docs/reference/viewer.md').find(({ language }) => language === 'js');
  project.write('page.mjs', program?.text ?? '');
  assert.equal(await project.run('node page.mjs'), '');
  assert.equal((await runIn(project.folder, 'failure.html')).recorded?.result.verdict, 'violated');
}

function assertShows(shown: string, part: string): void {
  let at = 0;
  for (const piece of part.split('…')) {
    const found = shown.indexOf(piece, at);
    assert(found >= 0, `there is no\n${piece}\nin\n${shown}`);
    at = found + piece.length;
  }
}
