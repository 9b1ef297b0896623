// No output replaces a user's work. The options come from the commands' own definitions.

import {
  chmodSync,
  existsSync,
  lstatSync,
  openSync,
  readdirSync,
  readFileSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { LabResultsFolder } from '../../apps/cli/lab/results.ts';
import { createProgram } from '../../apps/cli/program.ts';
import { FailureFolder } from '../../apps/bugs/failures/folder.ts';
import { withFingerprintComment } from '../../apps/system/files/fingerprint.ts';
import { replaceFile } from '../../apps/system/files/replace.ts';
import { withStatementChecksum } from '../../apps/system/files/seal.ts';
import { openOutputStream } from '../../apps/system/files/stream.ts';
import { whyFileMustBeKept } from '../../apps/system/files/users-work.ts';
import { packageRoot, packageVersion } from '../../apps/system/common/version.ts';
import { shellQuoted } from '../../apps/command-line/index.ts';
import { formatReplayId } from '../../fuzz/index.ts';
import { CAN_LINK, IS_WINDOWS } from '../platform.ts';
import { runProcess, startWriting } from './built-command.ts';
import { folderWith, hostIn, whitewater } from './surroundings.ts';

const REPLAY_ID = formatReplayId(packageVersion(), {
  seed: '1.7',
  profile: 'clients',
  overrides: { ticks: 20 },
});
const ADAPTER = `node ${shellQuoted(join(packageRoot(), 'adapters/javascript/main.mjs'))}`;
const FAILS = 'test "fails"\ncluster of 1\ntick 30\ncheck 0.term is 99\n';
const MINE = '# My own test.\ntest "mine"\ncluster of 3\ntick 30\n';
const SAVED = 'edition 1.1\ncluster of 1\ntick 5\n';
const SAVE = ['replay', REPLAY_ID, '--save'];

const read = (folder: string, name: string): string => readFileSync(join(folder, name), 'utf8');
const modeOf = (folder: string, name: string): number => statSync(join(folder, name)).mode & 0o777;

/** Options that name a file which is only read, or which `--update-known` edits in place. */
const INPUTS = ['--known', '--bug'];

/** The words with which a command gets as far as its outputs. */
const ARGUMENTS: Readonly<Record<string, readonly string[]>> = {
  run: ['fails.raft', '--no-cause'],
  suite: ['elections', '--grep', 'all nodes follow', '--jobs', '1'],
  fuzz: ['--runs', '1', '--ticks', '20', '--jobs', '1'],
  replay: [REPLAY_ID],
  view: ['fails.raft', '--no-open'],
  shrink: ['fails.raft', '--runs', '2'],
  diagram: ['fails.raft', '--format', 'text'],
  merge: ['shards'],
  worker: ['--queue', 'redis://127.0.0.1:1'],
};

const OUTPUTS = createProgram(hostIn('.'), () => undefined).commands.flatMap((command) =>
  command.options
    .filter(({ flags, long }) => /[<[](file|path)/.test(flags) && !INPUTS.includes(long!))
    .map(({ long }) => {
      const name = command.name();
      const adapter = /stderr|calls/.test(long!) ? ['--adapter', ADAPTER] : [];
      const given = name === 'check-adapter' ? [ADAPTER] : [...(ARGUMENTS[name] ?? []), ...adapter];
      return { name, option: long!, words: [name, ...given, long!] };
    }),
);

const USERS_WORK = {
  'mine.raft': MINE,
  'edited.raft': `# Why this matters.\n${withFingerprintComment(withStatementChecksum(SAVED))}`,
  'tests/whitewater.config.json': '{ "adapter": "node adapter.js" }\n',
  'known.json': readFileSync(join(packageRoot(), 'fixtures/released/1.1.0/known.json'), 'utf8'),
  'raft.go': 'package raft\n\nfunc main() {}\n',
  'index.html': '<!doctype html>\n<title>Whitewater</title>\n',
  'notes.txt': 'It printed:\n\n1 passed on the built-in Raft  (1 file, default seed 1, 0.10 s)\n',
};

/** Files of the user's that begin like an output, or have the name of one. */
const LOOKALIKES = {
  'design.mmd': 'sequenceDiagram\n  participant n1\n  participant n2\n  n1->>n2: by hand\n',
  'junit.xml': '<?xml version="1.0"?><testsuites><testsuite name="pytest"/></testsuites>\n',
  'server.log': 'panic: no entry 7\n',
};

test('the definitions have output options', () => {
  expect(OUTPUTS.map(({ name, option }) => `${name} ${option}`)).toEqual(
    expect.arrayContaining(['run --output', 'replay --save', 'view --out', 'repl --history']),
  );
});

test.each(OUTPUTS)('$name $option leaves a user’s work as it is', async ({ option, words }) => {
  // The history only grows, and any lines may have been typed.
  const work = { ...USERS_WORK, ...(option !== '--history' && LOOKALIKES) };
  const folder = folderWith({ ...work, 'fails.raft': FAILS });
  for (const [file, text] of Object.entries(work)) {
    const { status, out, err } = await whitewater(folder, [...words, file]);
    expect({ file, status, out }).toEqual({ file, status: 2, out: '' });
    expect(err).toContain(file);
    expect(err).toMatch(/name another file, as in|Use another file|needs the ending/);
    expect(read(folder, file)).toBe(text);
  }
});

// The others need a queue, a terminal, a course or a failure that takes a search.
test.each(
  OUTPUTS.filter(({ name }) => !['worker', 'repl', 'explore', 'merge', 'lab'].includes(name)),
)(
  '$name $option replaces an empty file and its own output, through a link and with the same mode',
  async ({ name, words }) => {
    const [file, link] = ['a', 'b'].map((stem) => `${stem}.${name === 'view' ? 'html' : 'txt'}`);
    const folder = folderWith({ 'fails.raft': FAILS, [file]: '' });
    chmodSync(join(folder, file), 0o640);
    const mode = modeOf(folder, file);
    if (CAN_LINK) symlinkSync(file, join(folder, link));
    const only = name === 'check-adapter' ? [name, '--grep', 'a new process'] : [name];
    // The built command has a viewer that needs no libraries.
    const type = name === 'view' ? runProcess : whitewater;
    for (const typed of [file, CAN_LINK ? link : file]) {
      const { status, err } = await type(folder, [...only, ...words.slice(1), typed]);
      expect(status, err).toBeLessThan(2);
      expect(read(folder, file)).not.toBe('');
      expect(modeOf(folder, file)).toBe(mode);
    }
    if (CAN_LINK) expect(lstatSync(join(folder, link)).isSymbolicLink()).toBe(true);
  },
);

test('a forgotten name of a report costs no test', async () => {
  const folder = folderWith({ 'a.raft': MINE, 'b.raft': MINE });
  const { err } = await whitewater(folder, [
    'run',
    '--reporter',
    'junit',
    '-o',
    'a.raft',
    'b.raft',
  ]);
  expect(err).toMatchInlineSnapshot(`
    "whitewater: a.raft is a scenario, so --output does not write to it
    hint: name another file, as in --output report.txt
    "
  `);
});

describe('an output may replace', () => {
  const files = { 'fails.raft': FAILS, 'passes.raft': 'cluster of 1\n', 'wrong.raft': 'clutser\n' };
  const reports = ['text', 'json', 'junit', 'tap', 'markdown'].flatMap((reporter) =>
    Object.keys(files).map((file) => `run ${file} --no-cause --reporter ${reporter}`),
  );
  const diagrams = ['text', 'svg', 'mermaid', 'plantuml', 'shiviz'].map(
    (format) => `diagram fails.raft --format ${format}`,
  );

  test.each([...reports, ...diagrams, 'run passes.raft --trace', 'run passes.raft --seed random'])(
    'what `%s` wrote',
    async (line) => {
      const folder = folderWith(files);
      await whitewater(folder, [...line.split(' '), '-o', 'out']);
      expect(read(folder, 'out')).not.toBe('');
      expect(
        whyFileMustBeKept(join(folder, 'out'), 'report', folder),
        read(folder, 'out'),
      ).toBeUndefined();
      const text = read(folder, 'out');
      const after = (edited: string): string | undefined => {
        writeFileSync(join(folder, 'out'), edited);
        return whyFileMustBeKept(join(folder, 'out'), 'report', folder);
      };
      expect(after(text.replaceAll('\n', '\r\n'))).toBeUndefined();
      expect(after(`${text}My analysis.\n`)).toBe('was edited after Whitewater wrote it');
      expect(after(`My analysis.\n${text}`)).toBeDefined();
      expect(after(text.replace(/\d/, 'x'))).toBeDefined();
    },
  );

  test('a report of the suite that begins with a waiver', async () => {
    const folder = folderWith({});
    const words = ['suite', ...ARGUMENTS.suite, '--waive', 'two-leaders', '-o', 'out'];
    expect((await whitewater(folder, words)).status).toBe(0);
    expect(
      whyFileMustBeKept(join(folder, 'out'), 'report', folder),
      read(folder, 'out'),
    ).toBeUndefined();
  });

  test.each(['TAP version 13\n', '{"type":"test"}\n', '✓ a\n'])(
    'the report %j of a command that was killed',
    (start) => {
      const folder = folderWith({});
      const stream = openOutputStream('out', '--output', folder);
      stream.write(start);
      expect(whyFileMustBeKept(join(folder, 'out'), 'report', folder)).toBeUndefined();
      stream.close();
    },
  );

  test('an unmarked file only in the folders of Whitewater, below the current one', () => {
    const names = [
      'a.xml',
      'whitewater-out/a.xml',
      'whitewater-pages/b/a.html',
      'whitewater-out/a.raft',
    ];
    const folder = folderWith(Object.fromEntries(names.map((name) => [name, '<testsuites/>\n'])));
    const isKept = (name: string, current = folder): boolean =>
      whyFileMustBeKept(join(folder, name), 'report', current) !== undefined;
    expect(names.map((name) => isKept(name))).toEqual([true, false, false, true]);
    expect(isKept(names[1], join(folder, 'whitewater-out'))).toBe(true);
  });

  test.skipIf(IS_WINDOWS)('nothing of a log to which /dev/stdout leads', async () => {
    const folder = folderWith({ 'a.raft': MINE, 'ci.txt': 'earlier steps\n' });
    const words = ['run', 'a.raft', '--reporter', 'tap', '-o', '/dev/stdout'];
    const { ended } = startWriting(folder, words, openSync(join(folder, 'ci.txt'), 'a'));
    expect((await ended).status).toBe(0);
    expect(read(folder, 'ci.txt')).toMatch(/^earlier steps\nTAP version/);
  });
});

describe('a scenario that Whitewater wrote', () => {
  test.each([
    ['git’s line endings', (text: string) => text.replaceAll('\n', '\r\n'), 0],
    ['a new comment', (text: string) => `${text}# mine\n`, 2],
    ['a new statement', (text: string) => text.replace('\nplan', '\nplan\nno convergence'), 2],
  ])('after %s', async (_, edit, status) => {
    const folder = folderWith({});
    await whitewater(folder, [...SAVE, 'a.raft']);
    writeFileSync(join(folder, 'a.raft'), edit(read(folder, 'a.raft')));
    expect((await whitewater(folder, [...SAVE, 'a.raft'])).status).toBe(status);
  });

  test('is not replaced by a report, because it may have become a test', async () => {
    const folder = folderWith({
      'a.raft': withFingerprintComment(withStatementChecksum(SAVED)),
      'b.raft': MINE,
    });
    expect((await whitewater(folder, ['run', '-o', 'a.raft', 'b.raft'])).status).toBe(2);
  });
});

describe('a generated name', () => {
  test('of `shrink` is the first that is free', async () => {
    const folder = folderWith({ 'fails.raft': FAILS, 'fails.shrunk.raft': MINE });
    for (const _time of ['first', 'second']) {
      const { out } = await whitewater(folder, ['shrink', 'fails.raft', '--runs', '2', '--json']);
      expect(JSON.parse(out)).toMatchObject({ out: 'fails-2.shrunk.raft' });
    }
    expect(read(folder, 'fails.shrunk.raft')).toBe(MINE);
  });

  test.runIf(CAN_LINK)('never follows a link', async () => {
    const folder = folderWith({ 'fails.raft': FAILS });
    const link = join(folder, 'fails.shrunk.raft');
    symlinkSync('elsewhere', link);
    expect((await whitewater(folder, ['shrink', 'fails.raft', '--runs', '2'])).status).toBe(0);
    expect(() => replaceFile(link, '', 'link')).toThrow('symbolic link');
    expect(existsSync(join(folder, 'elsewhere'))).toBe(false);
  });

  test('in a folder of failures passes over an edited one, which is not removed either', () => {
    const edited = `# Mine.\n${withFingerprintComment(withStatementChecksum(SAVED))}`;
    const path = folderWith({ 'edited.raft': edited, 'older.raft': withStatementChecksum(SAVED) });
    const folder = new FailureFolder('.', path);
    expect(folder.freeName('older.raft')).toBe('older.raft');
    expect(folder.freeName('edited.raft')).toBe('edited-2.raft');
    expect(folder.save('edited.raft', SAVED)).toContain('was not replaced');
    folder.remove('edited.raft');
    expect(read(path, 'edited.raft')).toBe(edited);
  });

  test('of `lab` leaves a student’s edits, also among the fixed bugs', () => {
    const folder = folderWith({ 'out/failures/a.raft': MINE, 'out/fixed/a.raft': MINE });
    const results = new LabResultsFolder('.', 'out', folder);
    expect(results.save('a', 'A bug', SAVED, {})).toBeUndefined();
    expect(readFileSync(results.savedFileOf('a'), 'utf8')).toContain('test "A bug"');
    results.markFixed('a');
    const fixed = readdirSync(join(folder, 'out/fixed'));
    expect(fixed.map((name) => read(folder, `out/fixed/${name}`))).toEqual([MINE, MINE]);
  });
});

describe.runIf(CAN_LINK && !IS_WINDOWS)('an edit in place keeps the mode and a named link', () => {
  test.each([
    ['fmt', 'cluster   of 1\n', ['fmt']],
    ['--update', 'seed 1\ncluster of 1\ntick 30\nshow log 0\n> old\n', ['run', '--update']],
  ])('%s', async (_, text, words) => {
    const folder = folderWith({ 'private.raft': text, 'target.txt': text });
    chmodSync(join(folder, 'private.raft'), 0o600);
    chmodSync(join(folder, 'target.txt'), 0o444);
    symlinkSync('target.txt', join(folder, 'link.raft'));
    await whitewater(folder, [...words, '.']);
    expect(read(folder, 'private.raft')).not.toBe(text);
    expect(read(folder, 'target.txt')).toBe(text);
    expect((await whitewater(folder, [...words, 'link.raft'])).status).toBe(0);
    expect(read(folder, 'target.txt')).toBe(read(folder, 'private.raft'));
    expect([modeOf(folder, 'private.raft'), modeOf(folder, 'target.txt')]).toEqual([0o600, 0o444]);
  });

  test('--update-known', async () => {
    const folder = folderWith({ 'a.raft': FAILS, 'b.raft': FAILS.replace('99', '98') });
    await whitewater(folder, ['run', 'a.raft', '--known', 'list.json', '--update-known']);
    chmodSync(join(folder, 'list.json'), 0o600);
    symlinkSync('list.json', join(folder, 'link.json'));
    await whitewater(folder, ['run', 'b.raft', '--known', 'link.json', '--update-known']);
    expect(read(folder, 'list.json')).toContain('0.term is 98');
    expect(modeOf(folder, 'list.json')).toBe(0o600);
  });
});
