import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { afterAll, describe, expect, test } from 'vitest';
import { CodeCache } from '../../../tools/detection/planting/code-cache.ts';
import type { Bug, BugEdit } from '../../../tools/detection/planting/index.ts';
import {
  findSourceRoot,
  loadCleanEngine,
  plantBug,
} from '../../../tools/detection/planting/index.ts';

/** The exports of the tiny engine below. */
interface TinyEngine {
  votes(): number;
  draw(seed: string): number;
  seedrandomIsAFunction: boolean;
  chevrotainVersion: string;
  startedTimes: number;
}

const sources: Record<string, string> = {
  'package.json': '{ "name": "tiny" }',
  'core/index.ts':
    "export { countVotes } from './vote.ts';\nexport type { Vote } from './vote.ts';",
  'core/vote.ts': [
    "import { state } from './state.ts';",
    'export interface Vote { readonly term: number }',
    'export function countVotes(vote: Vote): number {',
    '  state.votes += 1; // one vote',
    '  return state.votes + vote.term; // one vote',
    '}',
  ].join('\n'),
  'core/state.ts': 'export const state = { votes: 0 };',
  'core/unused.ts': 'export const unused = 1;',
  'sim/index.ts': [
    "import seedrandom from 'seedrandom';",
    "import { countVotes, type Vote } from '../core/index.ts';",
    'const vote: Vote = { term: 10 };',
    'export const votes = (): number => countVotes(vote);',
    'export const draw = (seed: string): number => seedrandom.alea(seed).int32();',
    "export const seedrandomIsAFunction = typeof seedrandom === 'function';",
  ].join('\n'),
  'dsl/index.ts': [
    "import { VERSION } from 'chevrotain';",
    "import type { Vote } from '../core/index.ts';",
    "export * from '../sim/index.ts';",
    'export type { Vote };',
    'export const chevrotainVersion = VERSION;',
  ].join('\n'),
  'fuzz/index.ts': 'export const startedTimes = 1;',
};

const folders: string[] = [];
afterAll(() => folders.forEach((folder) => rmSync(folder, { recursive: true, force: true })));

function writeSources(files: Record<string, string>): string {
  const root = mkdtempSync(join(tmpdir(), 'whitewater-planting-'));
  folders.push(root);
  for (const [file, text] of Object.entries(files)) {
    mkdirSync(dirname(join(root, file)), { recursive: true });
    writeFileSync(join(root, file), text);
  }
  return root;
}

const root = writeSources(sources);
const plant = async (bug: Bug): Promise<TinyEngine> =>
  (await plantBug(bug, root)) as unknown as TinyEngine;
const clean = async (): Promise<TinyEngine> =>
  (await loadCleanEngine(root)) as unknown as TinyEngine;

function bugWith(...edits: BugEdit[]): Bug {
  const words = { category: 'election', property: 'p', summary: 's', source: 'paper 5.2' };
  return { id: 'tiny', ...words, edits };
}

const twoVotes: BugEdit = {
  file: 'core/vote.ts',
  find: 'state.votes += 1;',
  replace: 'state.votes += 2;',
};

describe('an engine', () => {
  test('supports relative imports, re-exports and type imports', async () => {
    expect((await clean()).votes()).toBe(11);
  });

  test('uses the real packages, including the default import of a CommonJS package', async () => {
    const engine = await clean();
    expect(engine.seedrandomIsAFunction).toBe(true);
    expect(engine.draw('hello')).toBe(engine.draw('hello'));
    expect(engine.chevrotainVersion).toBe('13.6.0');
  });

  test('has the bug', async () => {
    expect((await plant(bugWith(twoVotes))).votes()).toBe(12);
  });

  test('has every edit of the bug, also several in one file, in any order', async () => {
    const later = { file: 'core/vote.ts', find: 'return state.votes +', replace: 'return 100 *' };
    const other = { file: 'sim/index.ts', find: 'term: 10', replace: 'term: 20' };
    expect((await plant(bugWith(other, later, twoVotes))).votes()).toBe(2000);
  });

  test('inserts a replacement literally', async () => {
    const odd = { ...twoVotes, replace: "state.votes += '$&$1$$'.length;" };
    expect((await plant(bugWith(odd))).votes()).toBe(16);
  });

  test('shares neither state nor code with another one', async () => {
    const [one, other, again] = [
      await plant(bugWith(twoVotes)),
      await plant(bugWith({ ...twoVotes, replace: 'state.votes += 3;' })),
      await clean(),
    ];
    expect([one.votes(), other.votes(), again.votes()]).toEqual([12, 13, 11]);
    expect([one.votes(), other.votes(), again.votes()]).toEqual([14, 16, 12]);
    expect((await clean()).votes()).toBe(11);
  });
});

describe('a bug that cannot be planted is refused with a reason', () => {
  test.each<[what: string, edit: BugEdit]>([
    ['a text that is not there', { ...twoVotes, find: 'state.votes -= 1;' }],
    ['a text that is there twice', { ...twoVotes, find: '// one vote' }],
    ['a file that is not there', { ...twoVotes, file: 'core/gone.ts' }],
    ['a file without importers', { file: 'core/unused.ts', find: '1', replace: '2' }],
    ['an edit that does not parse', { ...twoVotes, replace: 'state.votes += ;' }],
  ])('%s', async (_what, edit) => {
    await expect(plant(bugWith(edit))).rejects.toThrowErrorMatchingSnapshot();
  });

  test('edits that overlap', async () => {
    const overlapping = { ...twoVotes, find: 'votes += 1; // one', replace: '' };
    await expect(plant(bugWith(twoVotes, overlapping))).rejects.toThrowErrorMatchingInlineSnapshot(
      `[BugError: planted bug tiny: two edits of core/vote.ts touch the same text]`,
    );
  });

  test('all problems at once', async () => {
    const bug = bugWith({ ...twoVotes, find: 'x1' }, { ...twoVotes, find: 'x2' });
    await expect(plant(bug)).rejects.toThrowErrorMatchingInlineSnapshot(`
      [BugError: planted bug tiny: find matches never in core/vote.ts, it must match exactly once: "x1"
      planted bug tiny: find matches never in core/vote.ts, it must match exactly once: "x2"]
    `);
  });
});

test('a `find` of several lines matches files with other line endings', async () => {
  const other = writeSources({
    ...sources,
    'core/vote.ts': sources['core/vote.ts'].replaceAll('\n', '\r\n'),
  });
  const find = 'state.votes += 1; // one vote\n  return state.votes';
  const edit = { file: 'core/vote.ts', find, replace: 'return 5' };
  const engine = (await plantBug(bugWith(edit), other)) as unknown as TinyEngine;
  expect(engine.votes()).toBe(15);
});

test('the next engine uses a source edited on disk', async () => {
  const other = writeSources(sources);
  await loadCleanEngine(other);
  writeFileSync(join(other, 'core/state.ts'), 'export const state = { votes: 5 };');
  const engine = (await loadCleanEngine(other)) as unknown as TinyEngine;
  expect(engine.votes()).toBe(16);
});

test('a cache never gives the code of an older source, or of another bug', async () => {
  const other = writeSources(sources);
  const votesWith = async (replace: string): Promise<number> => {
    const cache = new CodeCache(join(other, 'cache'));
    const engine = await plantBug(bugWith({ ...twoVotes, replace }), other, cache);
    cache.save();
    return (engine as unknown as TinyEngine).votes();
  };
  expect(await votesWith('state.votes += 2;')).toBe(12);
  expect(await votesWith('state.votes += 3;')).toBe(13);
  writeFileSync(join(other, 'core/state.ts'), 'export const state = { votes: 7 };');
  expect(await votesWith('state.votes += 3;')).toBe(20);
});

test('an engine that needs a module of Node is refused', async () => {
  const other = writeSources({ ...sources, 'core/state.ts': "import 'node:fs';" });
  await expect(loadCleanEngine(other)).rejects.toThrowErrorMatchingInlineSnapshot(
    `[Error: an engine must not import node:fs, a module of Node's own]`,
  );
});

test('the sources are found from inside the clone, and reported as missing elsewhere', () => {
  mkdirSync(join(root, 'dist/cli/planting'), { recursive: true });
  expect(findSourceRoot(join(root, 'dist/cli/planting'))).toBe(root);
  const installed = writeSources({ 'package.json': '{}', 'dist/cli/index.js': '' });
  expect(() => findSourceRoot(join(installed, 'dist/cli'))).toThrowErrorMatchingInlineSnapshot(
    `[Error: planting bugs needs Whitewater's sources (core/, sim/, dsl/, fuzz/), which the installed package does not carry: use a clone of the repository]`,
  );
});
