// whitewater.config.json: what reads it, what ignores it, the commands that are printed, and its mistakes.

import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { splitCommandIntoWords } from '../../apps/system/adapter/command.ts';
import { ADAPTER_LAUNCHER } from '../../apps/engine/load.ts';
import { withStatementChecksum } from '../../apps/system/files/seal.ts';
import { readProjectFile } from '../../apps/system/project/project-file.ts';
import { PROJECT_FILE_NAME } from '../../apps/system/files/users-work.ts';
import { formatReplayId } from '../../fuzz/index.ts';
import { slow } from '../setup/tier.ts';
import { withoutThreads } from './fuzz/local-workers.ts';
import { objectsOf, useOddLibrary } from './odd-library.ts';
import { folderWith, whitewater } from './surroundings.ts';

const BUILT_IN = 'the built-in Raft';
const ODD = { name: 'odd', version: '1' } as const;
const TESTS = {
  /** Only the library fails it. */
  'vote.raft': 'cluster of 3\nelect 0\n',
  'wrong.raft': 'cluster of 1\ncheck 0.term is 99\n',
};

function project(text: string | Uint8Array = '{ "adapter": "./odd" }'): string {
  return folderWith({ ...TESTS, [PROJECT_FILE_NAME]: text });
}

/** What the summary says of a command line. */
async function ran(folder: string, line: string): Promise<Record<string, unknown>> {
  const ended = await whitewater(folder, [...splitCommandIntoWords(line), '--json']);
  expect(ended.out, ended.err).not.toBe('');
  return objectsOf(ended).at(-1)!;
}

/** The Raft that the end of a report names. */
async function raftOf(folder: string, line: string): Promise<string | undefined> {
  const { out } = await whitewater(folder, splitCommandIntoWords(line));
  return [...out.matchAll(/\b(?:on|tests)\s(odd\s1|the\sbuilt-in\sRaft)/g)]
    .at(-1)?.[1]
    .replaceAll('\n', ' ');
}

/** The words after `whitewater` in the line that repeats a failure. */
async function printed(folder: string, line: string): Promise<string> {
  const { out } = await whitewater(folder, [...splitCommandIntoWords(line), '--no-cause']);
  return /^ *reproduce whitewater (.*)$/m.exec(out)?.[1] ?? out;
}

describe('the file of 0.8.0', () => {
  const text = readFileSync('fixtures/stored/0.8.0.whitewater.config.json', 'utf8');

  test.each([
    ['as it was stored', text],
    ['with a byte order mark and CRLF', `\ufeff${text.replaceAll('\n', '\r\n')}`],
    ['in UTF-16', Buffer.from(`\ufeff${text}`, 'utf16le')],
  ])('opens %s', (_, saved) => {
    expect(readProjectFile(project(saved), false)).toEqual({
      adapter: './odd --flag "two words"',
      known: 'lists/known.json',
      line: 2,
    });
  });
});

test('each value has its line', () => {
  const lines = [
    '{ "adapter": "./odd \\"[\\"",',
    '"build": "make", "sources": ["src/*.{c,h}",',
    '"Makefile"], "edition": "0.8",',
    '"stage"',
    ': "elections" }',
  ];
  expect(readProjectFile(project(lines.join('\r\n')), false)).toEqual({
    adapter: './odd "["',
    line: 1,
    build: { value: 'make', line: 2 },
    sources: [
      { value: 'src/*.{c,h}', line: 2 },
      { value: 'Makefile', line: 3 },
    ],
    edition: { value: '0.8', line: 3 },
    stage: { value: 'elections', line: 4 },
  });
});

describe('the Raft that runs', () => {
  slow.test.each([
    'run vote.raft --no-cause',
    'suite commit/figure-8.raft --no-cause',
    'replay 1.0 --ticks 20 --no-cause',
    'explore --nodes 1 --scope "1 lines" --no-cause',
  ])('is the project’s for `%s`, unless --built-in is given', async (line) => {
    useOddLibrary('hides-vote', ODD);
    const folder = project();
    expect(await raftOf(folder, line)).toBe('odd 1');
    expect(await raftOf(folder, `${line} --built-in`)).toBe(BUILT_IN);
  });

  test('is named by every form of the summary', async () => {
    useOddLibrary('hides-vote', ODD);
    const folder = project();
    for (const reporter of ['text', 'markdown', 'tap', 'json']) {
      const words = ['run', 'vote.raft', '--no-cause', '--reporter', reporter];
      expect((await whitewater(folder, words)).out).toMatch(/(on |implementation: |"raft":")odd 1/);
      expect((await whitewater(folder, [...words, '--built-in'])).out).toContain(BUILT_IN);
    }
  });

  test('is not named by a file beside the scenario, or in a folder above', async () => {
    const file = '{ "adapter": "./odd" }';
    const folder = folderWith({
      [PROJECT_FILE_NAME]: file,
      [`here/theirs/${PROJECT_FILE_NAME}`]: file,
      'here/theirs/a.raft': TESTS['vote.raft'],
    });
    const open = vi.spyOn(ADAPTER_LAUNCHER, 'open');
    onTestFinished(() => open.mockRestore());
    const ended = await whitewater(join(folder, 'here'), ['run', 'theirs']);
    expect([ended.status, ended.out, open.mock.calls]).toEqual([2, '', []]);
    expect(ended.err).toContain('counts only in its own folder');
    expect(await ran(join(folder, 'here'), 'run theirs --built-in')).toMatchObject({
      raft: BUILT_IN,
    });
  });

  const spec = { profile: 'clients', seed: '1.0', overrides: { ticks: 20 } } as const;
  test.each([
    ['run vote.raft --built-in', BUILT_IN],
    ['run vote.raft --adapter ./other --no-cause', 'odd 1'],
    [`replay ${formatReplayId('0.5.0', spec)}`, BUILT_IN],
    [`replay ${formatReplayId('0.5.0', spec, 'odd 1')} --anyway`, BUILT_IN],
  ])('`%s` ignores the whole file', async (line, raft) => {
    useOddLibrary('hides-vote', ODD);
    expect(await raftOf(project('not even JSON'), line)).toBe(raft);
  });

  test.each([
    ['whitewater-adapter', 'run vote.raft'],
    ['whitewater-adapter', 'fuzz --runs 1'],
    ['inner', 'run .'],
    ['inner', 'run "**/*.raft"'],
  ])('is not the built-in one beside a project in %s: %s', async (name, line) => {
    const inner = {
      [`${name}/${PROJECT_FILE_NAME}`]: '{ "adapter": "./odd" }',
      [`${name}/a.raft`]: TESTS['vote.raft'],
    };
    const folder = folderWith({ 'vote.raft': TESTS['vote.raft'], ...inner });
    const { status, out, err } = await whitewater(folder, splitCommandIntoWords(line));
    expect([status, out]).toEqual([2, '']);
    expect(err).toContain(`(cd ${name})`);
    expect(await raftOf(folder, 'run . --built-in')).toBe(BUILT_IN);
  });

  test('is not the outer project’s for a test of an inner one, but shares the outer tests', async () => {
    useOddLibrary('hides-vote', ODD);
    const file = '{ "adapter": "./odd" }';
    const inner = { [`inner/${PROJECT_FILE_NAME}`]: file, 'inner/a.raft': TESTS['vote.raft'] };
    const folder = folderWith({ ...TESTS, [PROJECT_FILE_NAME]: file, ...inner });
    expect((await whitewater(folder, ['run', '.'])).err).toContain('(cd inner)');
    expect(await raftOf(join(folder, 'inner'), 'run ../vote.raft --no-cause')).toBe('odd 1');
  });

  test('a library’s replay id runs on the project’s adapter', async () => {
    useOddLibrary('hides-vote', ODD);
    const line = `replay ${formatReplayId('0.5.0', spec, 'odd 1')} --no-cause`;
    expect(await raftOf(project(), line)).toBe('odd 1');
    expect(vi.mocked(ADAPTER_LAUNCHER).open.mock.calls[0][0].adapter).toBe('./odd');
  });

  test.each(['check', 'fmt . --check', 'lsp --grammar', 'lab missing', 'init'])(
    '`%s` ignores a file without an edition',
    async (line) => {
      const { out, err } = await whitewater(project('not even JSON'), line.split(' '));
      expect(out + err).not.toContain(PROJECT_FILE_NAME);
    },
  );
});

describe('printed commands', () => {
  test.each(['', ' --built-in', ' --adapter ./odd', ' --adapter ./other'])(
    'have what was typed, and no more: `%s`',
    async (flags) => {
      useOddLibrary('no-entry', ODD);
      const line = `run wrong.raft --seed 1${flags}`;
      expect(await printed(project(), line)).toBe(line);
    },
  );

  test('ask for the built-in Raft after one of its replay ids', async () => {
    const id = formatReplayId('0.5.0', {
      profile: 'clients',
      seed: '1.0',
      overrides: { ticks: 20 },
    });
    const words = ['replay', id, '--save', 'a.raft'];
    expect((await whitewater(project(), words)).out).toContain(' run a.raft --built-in\n');
    expect((await whitewater(folderWith({}), words)).out).toContain(' run a.raft\n');
  });
});

slow.test(
  '`merge` takes the project’s Raft, and names the flag for shards of the built-in one',
  async () => {
    useOddLibrary('no-entry', ODD);
    const folder = project();
    withoutThreads();
    const shard = 'fuzz -n 2 -j 1 --ticks 20 --built-in --out parts --shard'.split(' ');
    const { out } = await whitewater(folder, [...shard, '1/2']);
    expect(out).toContain(' merge parts OTHER_FOLDERS --built-in\n');
    expect((await whitewater(folder, ['merge', 'parts'])).err).toMatch(/ fuzz .* --built-in\n/);
    await whitewater(folder, [...shard, '2/2']);
    expect((await whitewater(folder, ['merge', 'parts'])).err).toContain('had: --built-in\n');
    expect(await ran(folder, 'merge parts --built-in')).toMatchObject({
      raft: BUILT_IN,
      status: 0,
    });
  },
);

test('`fuzz` does not call the saved failure of another library fixed', async () => {
  withoutThreads();
  const saved = withStatementChecksum('# Failed on odd 1\nedition 0.8\ncluster of 1\n');
  const folder = folderWith({ 'whitewater-out/election-safety-1.0-abcd.raft': saved });
  const { out } = await whitewater(folder, 'fuzz -n 1 -j 1 --ticks 20'.split(' '));
  expect(out.replace(/\s+/g, ' ')).toContain(
    'may still be there: this failure was saved from odd 1',
  );
});

slow.test('the list of known bugs is created, used and overridden', async () => {
  useOddLibrary('hides-vote', ODD);
  const folder = project('{\n  "adapter": "./odd",\n  "known": "known.json"\n}');
  const missing = await whitewater(folder, ['run', 'vote.raft']);
  expect(missing.status).toBe(2);
  expect(missing.err).toMatch(/json:3: there is no file known\.json\n.*--update-known/);

  const other = 'run vote.raft --no-cause --known other.json --update-known';
  await ran(folder, other);
  expect(existsSync(join(folder, 'other.json'))).toBe(true);
  expect(existsSync(join(folder, 'known.json'))).toBe(false);
  const line = 'run wrong.raft --seed 1';
  expect(await printed(folder, `${line} --known other.json`)).toBe(`${line} --known other.json`);

  await ran(folder, 'run vote.raft --no-cause --update-known');
  expect(await ran(folder, 'run vote.raft')).toMatchObject({ status: 0 });
  expect(await printed(folder, line)).toBe(line);
  expect(await ran(folder, 'run vote.raft --no-cause --adapter ./odd')).toMatchObject({
    status: 1,
  });
});

test.each([
  ['# Failed on etcd raft 3.7.0', '', 'etcd raft 3.7.0, but ran on odd 1'],
  ['# Failed on odd 1', '--built-in', `odd 1, but ran on ${BUILT_IN}`],
  [`# Failed on ${BUILT_IN}`, '', `${BUILT_IN}, but ran on odd 1`],
  ['# Failed on odd one 1', '', 'odd one 1, but ran on odd 1'],
  ['# ticket 0.5.0:crash:1.2:on=odd-rs-1:a81e', '', 'odd-rs-1, but ran on odd 1'],
  ['# replay id 0.7.0:crash:1.2:a81e', '', `${BUILT_IN}, but ran on odd 1`],
  ['# replay id 0.7.0:crash:1.2:a81e', '--built-in', undefined],
  ['# replay id 0.7.0:crash:1.2:on=odd-0.9:a81e', '', undefined],
  ['# Failed on odd main', '', undefined],
  ['# Written by hand.', '', undefined],
])('a file with `%s`, run with `%s`, gets the note: %s', async (comment, flag, words) => {
  useOddLibrary('no-entry', ODD);
  const folder = project();
  writeFileSync(
    join(folder, 'a.raft'),
    `${comment}\nedition 2.0\ncluster of 1\nno convergence\ntick 1\n`,
  );
  const ended = await whitewater(folder, splitCommandIntoWords(`run a.raft --json ${flag}`));
  const { notes } = objectsOf(ended).find(({ type }) => type === 'test')!;
  expect(notes).toEqual(words && [`this failure was saved from ${words}`]);
});

describe('a mistake', () => {
  test.each([
    ['', 1],
    ['[]', 1],
    ['{}', 1],
    ['{\n"adapter": "./a",\n}', 2],
    ['{\r\n"adapter": "./a"\r\n"known": "k"\r\n}', 2],
    ['{\n// ours\n"adapter": "./a"\n}', 2],
    ["{\n'adapter': './a'\n}", 2],
    ['{\n"adapter": "bin\\adapter.exe"\n}', 2],
    ['{\n"adapter": "./a"\n', 2],
    ['{\n"adapter": "./a",\n"knwon": "k"\n}', 3],
    ['{\n"adapter": "./a",\n"adapter": "./b"\n}', 3],
    ['{\n"adapter": ["node", "a.js"]\n}', 2],
    ['{"adapter": "./a",\n"build": ["make"]}', 2],
    ['{"adapter": "./a",\n"sources": "src/**"}', 2],
    ['{"adapter": "./a",\n"sources": []}', 2],
    ['{"adapter": "./a",\n"stage": null}', 2],
    ['{"adapter": "./a",\n"edition": 0.8}', 2],
    ['{"adapter": "./a",\n"edition": "v0.8.0"}', 2],
    ['{"adapter": "./a",\n"edition": "99.0"}', 2],
    ['{"adapter": "./a",\n"stage": "Election"}', 2],
    ['{\n"adapter": "make && ./a"\n}', 2],
    ['{\n\n"adapter": "bin/not-built"\n}', 3],
    ['{\n"adapter": "node dist/not-built.js"\n}', 2],
  ])('in %j is in line %i', async (text, line) => {
    const { status, out, err } = await whitewater(project(text), ['run']);
    expect({ status, out }).toEqual({ status: 2, out: '' });
    expect(err).toMatch(new RegExp(`^whitewater: ${PROJECT_FILE_NAME}:${line}: .*\\nhint: `));
    expect(err).toMatchSnapshot();
  });

  test('`check-adapter` takes the adapter from the file, and needs one', async () => {
    const named = await whitewater(project('{ "adapter": "bin/none" }'), ['check-adapter']);
    expect(named.err).toMatch(/json:1: .*there is no program bin\/none/);
    expect(await whitewater(folderWith({}), ['check-adapter'])).toMatchObject({ status: 2 });
  });
});
