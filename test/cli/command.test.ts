// The command: exit statuses, seeds, reports, signals, formatting, watching and completion.

import { spawnSync } from 'node:child_process';
import { cpSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { runCommandLine } from '../../apps/cli/program.ts';
import { slow } from '../setup/tier.ts';
import { runProcess, start } from './built-command.ts';
import { type Ended, folderWith, hostIn, until, whitewater } from './surroundings.ts';
import { readXml } from './xml.ts';
import { lastLines, linesWith } from '../excerpts.ts';
import { needsUnix } from '../setup/unix.ts';

const GOOD =
  'test "one leader"\ncluster of 3\nset 0.leaderTimeout to 0\ntick until 0.state is leader\n';
const BAD = `test "it's wrong"\ncluster of 1\ntick until 0.state is leader\ncheck 0.state is follower\n`;
const LONG = 'test "long"\ncluster of 3\ntick 9000000\n';

test('a package that is not built reports it', () => {
  const bare = folderWith({});
  for (const name of ['bin', 'package.json']) cpSync(name, join(bare, name), { recursive: true });
  const ended = spawnSync(process.execPath, [join(bare, 'bin/whitewater.js')], {
    encoding: 'utf8',
  });
  expect(ended.stderr).toContain('npm run build');
  expect(ended.status).toBe(2);
});

test.each(['whitewater', 'install'])('bin/%s.js names the Node that it needs', (name) => {
  const folder = folderWith({
    'package.json': '{ "engines": { "node": ">=100" } }',
    'tools/build/prepare.ts': '',
  });
  cpSync('bin', join(folder, 'bin'), { recursive: true });
  const { status, stderr } = spawnSync(process.execPath, [`bin/${name}.js`], {
    cwd: folder,
    encoding: 'utf8',
  });
  expect(stderr).toContain(`needs Node 100 or newer, but this is ${process.versions.node}`);
  expect(status).toBe(2);
});

describe('exit statuses', () => {
  test.each([
    ['everything holds', ['run', 'good.raft'], 0, 'out'],
    ['a check fails', ['run', 'bad.raft'], 1, 'out'],
    ['nothing is typed', [], 2, 'err'],
    ['an unknown command', ['rnu'], 2, 'err'],
    ['a file as a command', ['good.raft'], 2, 'err'],
    ['an unknown option', ['run', '--sed', '3'], 2, 'err'],
    ['help of an unknown command', ['help', 'rnu'], 2, 'err'],
    ['an unknown file', ['run', 'none.raft'], 2, 'err'],
    ['a forgotten ending', ['run', 'good'], 2, 'err'],
    ['an unknown folder', ['run', 'x/y.raft'], 2, 'err'],
    ['an empty folder', ['run', 'empty'], 2, 'err'],
    ['a glob without a match', ['run', 'q*.raft'], 2, 'err'],
    ['a file without tests', ['run', 'none/none.raft'], 2, 'err'],
    ['no seed', ['run', '--seed', ''], 2, 'err'],
    ['an option as a seed', ['run', '--seed', '--trace'], 2, 'err'],
    ['a mistyped seed', ['run', '--seed', 'randon'], 2, 'err'],
    ['a swapped seed', ['run', '--seed', 'ranodm'], 2, 'err'],
    ['a word as a seed', ['run', 'good.raft', '--seed', 'river'], 0, 'out'],
    ['a line of a test', ['run', 'good.raft:3'], 0, 'out'],
    ['a line after the end', ['run', 'late.raft:99'], 2, 'err'],
    ['a line above all tests', ['run', 'late.raft:1'], 2, 'err'],
    ['a line besides one of a test', ['run', 'good.raft:3', 'good.raft:99'], 2, 'err'],
    ['a missing path to watch', ['run', '--watch', 'x'], 2, 'err'],
    ['a line of no file', ['run', 'none.raft:3'], 2, 'err'],
    ['a line to check', ['check', 'good.raft:3'], 2, 'err'],
    ['check without a path', ['check'], 0, 'out'],
    ['check of no tests', ['check', 'none/none.raft'], 2, 'err'],
    ['check of definitions', ['check', 'lib.raft'], 0, 'out'],
    ['fmt without a path', ['fmt'], 2, 'err'],
    ['help of completion', ['complete', '--help'], 0, 'out'],
    ['input that is rewritten', ['run', '-', '--update'], 2, 'err'],
    ['a seed below 0', ['run', 'good.raft', '--seed=-1'], 0, 'out'],
    ['a text as a seed', ['run', 'good.raft', '--seed', '1 2'], 0, 'out'],
    ['a long seed', ['run', 'good.raft', '-s', '12345678901234567890'], 0, 'out'],
    ['help of seeds', ['run', '--help'], 0, 'out'],
    ['an unknown reporter', ['run', '--reporter', 'xml'], 2, 'err'],
    ['two kinds of report', ['run', '--json', '--reporter', 'tap'], 2, 'err'],
    ['an unknown shell', ['complete', 'tcsh'], 2, 'err'],
    ['a file that cannot be written', ['run', '-o', 'no/x', 'good.raft'], 2, 'err'],
    ['the version', ['--version'], 0, 'out'],
    ['help', ['help', 'run'], 0, 'out'],
  ] as const)('%s', async (_what, words, status, where) => {
    const folder = folderWith({
      'good.raft': GOOD,
      'bad.raft': BAD,
      'empty/readme.txt': '',
      'none/none.raft': '# nothing\n',
      'late.raft': `# A comment.\n${GOOD}`,
      'lib.raft': 'define go\n  tick 1\nend\n',
      'odd:3': GOOD,
    });
    const ended = await whitewater(folder, words);
    expect(ended[where]).toMatchSnapshot();
    expect(ended.status).toBe(status);
  });
});

describe('help', () => {
  const commands = [
    'run',
    'suite',
    'repl',
    'check',
    'fmt',
    'history',
    'fuzz',
    'merge',
    'worker',
    'replay',
    'shrink',
    'explore',
    'diagram',
  ];

  test.each(['', ...commands, 'complete'])('of `%s` fits into 80 columns', async (name) => {
    const { out } = await whitewater(folderWith({}), ['help', name].filter(Boolean));
    expect(lastLines(out, 4)).toMatchSnapshot();
    expect(out.split('\n').filter((line) => line.length > 80)).toEqual([]);
  });
});

test('the help lists each command once, under its job', async () => {
  const { out } = await whitewater(folderWith({}), ['--help']);
  const groups = [...out.matchAll(/^(\S.*):\n((?: {2}[a-z].*\n)+)/gm)].map(
    ([, heading, lines]) => `${heading}: ${lines.match(/(?<=^ {2})[a-z-]+/gm)!.join(' ')}`,
  );
  expect(groups).toEqual([
    'Write and run tests: init run repl check fmt lsp',
    'Search for bugs: fuzz explore merge worker',
    'Replay and debug a run: replay shrink view play diagram',
    'Test your own Raft: check-adapter suite lab history',
    'Other commands: complete help',
  ]);
});

test.each(['run', 'fuzz', 'replay'])('the help of %s has common flags first', async (name) => {
  const { out } = await whitewater(folderWith({}), [name, '--help']);
  const [common, ...others] = out.match(/^\S.*:\n {2}-[^]*?\n\n/gm) ?? [];
  const flags = common?.match(/(?<=^ {2}(?:-\w, )?)--[\w-]+/gm);
  expect(flags).toEqual(expect.arrayContaining(['--adapter', '--verbose']));
  expect(flags?.length).toBeLessThanOrEqual(12);
  expect(others.length).toBeGreaterThan(2);
});

describe('repeating a run', () => {
  slow.test('the same seed gives the same hash, also on two threads', async () => {
    const folder = folderWith({ 'good.raft': GOOD, 'lib/x.raft': 'define go\n  tick 1\nend\n' });
    writeFileSync(join(folder, 'uses.raft'), 'use "lib/x.raft"\ncluster of 3\ngo\n');
    const line = ({ out }: Ended): string | undefined => out.split('\n')[0];
    const first = await whitewater(folder, ['run', 'good.raft', '--seed', '7']);
    const second = await whitewater(folder, ['run', 'good.raft', '--seed=7']);
    expect(line(first)).toBe(line(second));
    const words = ['run', 'good.raft', 'uses.raft', '--seed', '7', '--check-determinism'];
    const checked = await runProcess(folder, words);
    expect(checked.out).toMatchInlineSnapshot(`
      "✓     14 ticks  seed 7   2046c234a978c9b8  good.raft  one leader
      ✓     24 ticks  seed 7   fc71e8ec1620cb1d  uses.raft  test at line 2

      2 passed, each run twice with the same hash on the built-in Raft  (2 files, default seed 7, <time>)
      "
    `);
    expect(checked.status).toBe(0);
    expect(line(checked)).toBe(line(first));
  });

  test('the first command below a failure works as printed', async () => {
    const folder = folderWith({ 'bad.raft': BAD + GOOD });
    const { out } = await whitewater(folder, ['run', 'bad.raft']);
    const typed = /^ +\w+ +whitewater (run .*)$/m.exec(out)?.[1] ?? '';
    expect(typed).toBe('run bad.raft:1 --seed 1');
    const again = await whitewater(folder, typed.split(' '));
    expect(again.status).toBe(1);
    expect(lastLines(again.out)).toMatchInlineSnapshot(
      `"0 passed, 1 failed on the built-in Raft  (1 file, default seed 1, <time>)"`,
    );
    expect(again.out).toMatch(/node +state/);
  });

  slow.test(
    'with --verbose, a command below a failure opens the prompt before the failed statement',
    async () => {
      const folder = folderWith({ 'bad.raft': GOOD + BAD });
      const { out } = await whitewater(folder, ['run', 'bad.raft', '--verbose']);
      const typed = /^ +\w+ +whitewater (run .* --repl-on-failure)$/m.exec(out)?.[1] ?? '';
      expect(typed).toBe('run bad.raft:5 --seed 1 --repl-on-failure');
      const lines = 'undo\nshow log 0\ncheck 0.state is leader\nsave mine.raft\nquit\ntikc\n';
      const prompt = await runProcess(folder, typed.split(' '), {}, lines);
      expect(prompt.status).toBe(1);
      expect(prompt.out).toMatchSnapshot();
      const hash = /saved.*hash ([0-9a-f]{16})/s.exec(prompt.out)?.[1];
      const saved = await whitewater(folder, ['run', 'mine.raft']);
      expect(saved.out).toContain(hash);
      expect(saved.status).toBe(0);
    },
  );

  slow.test.each([
    '12345678901234567890',
    '007',
    '-1',
    '"a $b"',
    'Été',
    'random',
    'randon',
    '"-w"',
  ])('the command below a failure works for any seed in the file: %s', async (seed) => {
    const folder = folderWith({
      'a.raft': `seed ${seed}\n${BAD.split('\n').slice(1).join('\n')}`,
    });
    const { out } = await whitewater(folder, ['run', 'a.raft']);
    const typed = /^ +\w+ +whitewater (run .*)$/m.exec(out)?.[1] ?? '';
    const words = typed.split(/ (?=--|a\.raft)/).flatMap((word) => word.split(/(?<=--seed) /));
    const bare = words.map((word) => word.replace(/^(["'])(.*)\1$/, '$2'));
    const again = await whitewater(folder, bare);
    expect(again.out.split('0 passed')[0]).toBe(out.split('0 passed')[0]);
    expect(again.err).toBe('');
  });

  test('a seed has the same effect in a `seed` line and on the command line', async () => {
    const text = 'cluster of 3\ntick 50\n';
    const folder = folderWith({ 'a.raft': `seed 12345678901234567890\n${text}`, 'b.raft': text });
    const { out } = await whitewater(folder, ['run', '--seed', '12345678901234567890']);
    const hashes = [...out.matchAll(/[0-9a-f]{16} {2}[ab]\.raft/g)].map(([found]) =>
      found.slice(0, 16),
    );
    expect(hashes).toHaveLength(2);
    expect(new Set(hashes).size).toBe(1);
  });

  test('--trace prints the events of a passed test', async () => {
    const { out } = await whitewater(folderWith({ 'a.raft': GOOD }), ['run', '--trace']);
    expect(linesWith(out, '#30 ')).toMatchInlineSnapshot(
      `"       #30  tick    5  n0  becomes leader in term 1"`,
    );
  });

  test('--seed random prints the chosen seed', async () => {
    const folder = folderWith({ 'a.raft': GOOD });
    const { out } = await whitewater(folder, ['run', '--seed', 'random']);
    const drawn = /^seed (\d+), drawn for this run/.exec(out)?.[1];
    expect(out).toContain(`seed ${drawn ?? 'none'} `);
  });
});

slow.describe('reports for programs', () => {
  test.each(['json', 'junit', 'tap'])('%s is well-formed for every kind of file', async (name) => {
    const folder = folderWith({ 'a.raft': GOOD, 'b.raft': BAD, 'c.raft': 'clutser of 3\n' });
    const { status, out } = await whitewater(folder, ['run', '--reporter', name]);
    expect(status).toBe(2);
    if (name === 'json') {
      const types = out
        .trim()
        .split('\n')
        .map((line) => (JSON.parse(line) as { type: string }).type);
      expect(types).toEqual(['test', 'test', 'diagnostic', 'summary']);
    } else if (name === 'junit') {
      expect(['testcase', 'failure', 'error'].map(readXml(out).count)).toEqual([3, 1, 1]);
    } else {
      expect(out.trim().split('\n').at(-1)).toBe('1..3');
    }
  });
});

describe('signals and pipes', () => {
  slow.test('Ctrl-C ends a long test at once with 130, and prints the results so far', async () => {
    needsUnix('signals');
    const folder = folderWith({ 'a.raft': GOOD, 'b.raft': LONG, 'c.raft': GOOD });
    const { child, ended, says } = start(folder, ['run']);
    await says(/one leader/);
    child.kill('SIGINT');
    const { status, out } = await ended;
    expect(status).toBe(130);
    // How far the second test got depends on the machine.
    expect(out.replace(/^-.*(?=b\.raft)/m, '- ')).toMatchInlineSnapshot(`
      "✓     14 ticks  seed 1   2046c234a978c9b8  a.raft  one leader
      - b.raft  interrupted: long

      1 passed, 1 file not reached, interrupted on the built-in Raft  (3 files, default seed 1, <time>)
      "
    `);
  });

  test.each(['json', 'junit', 'tap'])('Ctrl-C leaves a complete %s document', async (name) => {
    const folder = folderWith({ 'a.raft': GOOD, 'b.raft': LONG });
    const host = hostIn(folder);
    const ended = runCommandLine(['run', '--reporter', name, '--output', 'report'], host);
    await until(() => host.out.text().includes('one leader'));
    host.interrupt();
    expect(await ended).toBe(130);
    const report = readFileSync(join(folder, 'report'), 'utf8');
    if (name === 'json') {
      expect(JSON.parse(report.trim().split('\n').at(-1)!)).toMatchObject({ interrupted: true });
    } else if (name === 'junit') {
      expect(readXml(report).count('skipped')).toBe(1);
    } else {
      expect(report).toMatch(/\nBail out! interrupted\n$/);
      expect(report).not.toMatch(/^1\.\./m);
    }
  });
});

describe('check and fmt', () => {
  test('check prints every mistake of every file and runs nothing', async () => {
    const folder = folderWith({ 'a.raft': 'clutser of 3\ncluster of 3\ntik 4\n', 'b.raft': LONG });
    const { status, out } = await whitewater(folder, ['check', '.']);
    expect(status).toBe(2);
    expect(out).toContain('a.raft:1:1: error:');
    expect(out).toContain('a.raft:3:1: error:');
    expect(out).toMatchSnapshot();
    expect((await whitewater(folder, ['check', 'b.raft'])).status).toBe(0);
  });

  test('fmt --check lists the files that fmt would change, and none after fmt', async () => {
    const untidy = 'CLUSTER   of 3 # three\n   tick    5\n';
    const folder = folderWith({ 'a.raft': untidy, 'b.raft': GOOD });
    const before = await whitewater(folder, ['fmt', '--check', '.']);
    expect(before).toMatchObject({ status: 1, out: 'a.raft\n' });
    expect(readFileSync(join(folder, 'a.raft'), 'utf8')).toBe(untidy);
    expect((await whitewater(folder, ['fmt', '.'])).status).toBe(0);
    expect(readFileSync(join(folder, 'a.raft'), 'utf8')).toBe('cluster of 3  # three\ntick 5\n');
    expect(await whitewater(folder, ['fmt', '--check', '.'])).toMatchObject({ status: 0, out: '' });
  });

  test('fmt writes the reading with which an ambiguous line ran, and says so', async () => {
    const [folder, text] = [folderWith({}), 'cluster of 5\nsplit 2/3\n'];
    const undated = await whitewater(folder, ['fmt', '-'], text);
    expect(undated).toMatchObject({ status: 0, out: 'cluster of 5\npartition 2 | 3\n' });
    expect(undated.err).toContain('<stdin>:2');
    const rejected = await whitewater(folder, ['fmt', '-'], `edition 0.7\n${text}`);
    expect(rejected).toMatchObject({ status: 2, out: '' });
  });

  test('fmt - formats standard input to standard output', async () => {
    const folder = folderWith({});
    const good = await whitewater(folder, ['fmt', '-'], 'cluster   of 3\n');
    expect(good).toMatchObject({ status: 0, out: 'cluster of 3\n' });
    const bad = await whitewater(folder, ['fmt', '-'], 'clutser of 3\n');
    expect(bad).toMatchObject({ status: 2, out: '' });
    expect(bad.err).toContain('<stdin>:1:1: error:');
  });
});

slow.describe('colour', () => {
  test('is off in a pipe, unless FORCE_COLOR is set without --no-color', async () => {
    const folder = folderWith({ 'a.raft': GOOD });
    const words = ['run', 'a.raft'];
    const escape = String.fromCharCode(27);
    expect((await runProcess(folder, words)).out).not.toContain(escape);
    const forced = { FORCE_COLOR: '1' };
    expect((await runProcess(folder, words, forced)).out).toContain(escape);
    const refused = await runProcess(folder, [...words, '--no-color'], forced);
    expect(refused.out).not.toContain(escape);
  });
});

/** The output of `complete`, whose library writes directly to the console. */
async function completed(folder: string, words: readonly string[]): Promise<string> {
  const log = vi.spyOn(console, 'log').mockReturnValue();
  const { status } = await whitewater(folder, ['complete', ...words]);
  const lines = log.mock.calls.map((call) => call.join(' '));
  log.mockRestore();
  expect(status).toBe(0);
  return lines.join('\n');
}

describe('watching and completing', () => {
  slow.test(
    '--watch runs again when a file or one that it uses changes, and Ctrl-C ends it',
    async () => {
      needsUnix('signals');
      const folder = folderWith({
        'a.raft': 'use "lib/x.raft"\ncluster of 1\ngo\n',
        'lib/x.raft': 'define go\n  tick 1\nend\n',
      });
      const { child, ended, says } = start(folder, ['run', 'a.raft', '--watch']);
      await says(/Ctrl-C/);
      writeFileSync(join(folder, 'lib/x.raft'), 'define go\n  check 0.state is candidate\nend\n');
      await says(/✗[\s\S]*── \d\d:\d\d:\d\d {2}lib\/x\.raft .*─+\n[\s\S]*Ctrl-C/);
      writeFileSync(join(folder, 'a.raft'), GOOD);
      await says(/✗[\s\S]*✓[\s\S]*Ctrl-C/);
      child.kill('SIGINT');
      expect((await ended).status).toBe(130);
    },
  );

  test.each(['bash', 'zsh', 'fish', 'powershell'])('there is a script for %s', async (shell) => {
    expect(await completed(folderWith({}), [shell])).toMatch(/whitewater complete '?--'?/);
  });

  test('commands, options, values and scenario files are suggested', async () => {
    const folder = folderWith({ 'good.raft': GOOD, 'notes.txt': '', 'sub/x.raft': GOOD });
    const proposals = async (...words: string[]): Promise<string[]> => {
      const out = await completed(folder, ['--', ...words]);
      const lines = out.split('\n').filter((line) => line !== '' && !line.startsWith(':'));
      return lines.map((line) => line.split('\t')[0] ?? '');
    };
    expect(await proposals('')).toEqual([
      ...['init', 'run', 'fuzz', 'replay', 'view', 'suite', 'check-adapter', 'lab'],
      ...['shrink', 'play', 'repl', 'check', 'fmt', 'lsp', 'explore', 'diagram', 'history'],
      ...['merge', 'worker', 'complete', 'help'],
    ]);
    expect(await proposals('fuzz', '--profile', 'c')).toEqual(['clients', 'crash', 'clock']);
    expect(await proposals('replay', '')).toEqual([]);
    expect(await proposals('shrink', 'g')).toEqual(['good.raft']);
    expect(await proposals('repl', 'g')).toEqual(['good.raft']);
    expect(await proposals('run', '--rep')).toEqual(['--reporter', '--repl-on-failure']);
    expect(await proposals('run', '--reporter', 'j')).toEqual(['json', 'junit']);
    expect(await proposals('run', '')).toEqual(['good.raft', 'sub/']);
    expect(await proposals('run', 'sub/')).toEqual(['sub/x.raft']);
  });
});

test('`check` does not blame only the first of several files without tests', async () => {
  const folder = folderWith({ 'a.raft': '# nothing\n', 'b.raft': '# nothing\n' });
  const { status, err } = await whitewater(folder, ['check', 'a.raft', 'b.raft']);
  expect([status, err]).toEqual([2, expect.stringContaining('no tests in these files')]);
});
