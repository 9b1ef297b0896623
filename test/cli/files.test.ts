// Which files the command accepts, and the errors for those that it refuses.

import { chmodSync, symlinkSync, truncateSync, writeFileSync } from 'node:fs';
import { basename, join, resolve } from 'node:path';
import { describe, expect, test } from 'vitest';
import { slow } from '../setup/tier.ts';
import { asNobody } from './built-command.ts';
import { folderWith, whitewater } from './surroundings.ts';
import { CAN_LINK } from '../platform.ts';
import { lastLines } from '../excerpts.ts';
import { needsUnix } from '../setup/unix.ts';

const GOOD =
  'test "one leader"\ncluster of 3\nset 0.leaderTimeout to 0\ntick until 0.state is leader\n';
const BAD = `test "it's wrong"\ncluster of 1\ntick until 0.state is leader\ncheck 0.state is follower\n`;

describe('unreadable or misleading files', () => {
  test('garbage and large files are refused by name, and a folder named like a file is searched', async () => {
    const folder = folderWith({
      'garbage.raft': Uint8Array.from({ length: 4096 }, (_, place) => (place * 37) % 256),
      'latin.raft': Uint8Array.from([0x63, 0xe9, 0x0a]),
      'large.raft': '',
      'sub.raft/good.raft': GOOD,
    });
    truncateSync(join(folder, 'large.raft'), 50_000_000);
    const { status, out } = await whitewater(folder, ['run']);
    expect(status).toBe(2);
    expect(out).toMatchSnapshot();
  });

  slow.test('a file without read permission is refused', async () => {
    needsUnix('permissions');
    const folder = folderWith({ 'secret.raft': GOOD });
    chmodSync(folder, 0o755);
    chmodSync(join(folder, 'secret.raft'), 0);
    const { status, out } = await asNobody(folder, ['run', 'secret.raft']);
    expect(status).toBe(2);
    expect(out).toMatchInlineSnapshot(`
      "error: cannot read secret.raft: this user may not read it

      0 passed, 1 file with errors on the built-in Raft  (1 file, default seed 1, <time>)
      "
    `);
  });

  test.runIf(CAN_LINK)(
    '`use` cannot leave the folder of the run through a path or a link',
    async () => {
      const outside = folderWith({ 'secret.raft': 'define go\n  tick 1\nend\n' });
      const folder = folderWith({
        'up.raft': `use "../${basename(outside)}/secret.raft"\ncluster of 1\n`,
        'link.raft': 'use "inner.raft"\ncluster of 1\n',
      });
      symlinkSync(join(outside, 'secret.raft'), join(folder, 'inner.raft'));
      const up = await whitewater(folder, ['run', 'up.raft']);
      expect(up.status).toBe(2);
      expect(up.out).toContain('up.raft:1');
      const link = await whitewater(folder, ['run', 'link.raft']);
      expect(link.status).toBe(2);
      expect(link.out).toMatchSnapshot();
    },
  );

  test.each(['', '.', './', 'lib/..'])(
    '`use "%s"` is refused, because it names a folder',
    async (path) => {
      const folder = folderWith({ 'a.raft': `use "${path}"\ncluster of 1\n`, 'lib/b.raft': '' });
      const { status, out } = await whitewater(folder, ['run', 'a.raft']);
      expect(status).toBe(2);
      expect(out).toMatchSnapshot();
      expect(out).not.toContain('note:');
    },
  );

  slow.test.each([
    ['as an argument', ['closed']],
    ['in a search', ['.']],
    ['in a glob', ['**/*.raft']],
  ])('a folder without read permission is named: %s', async (_how, paths) => {
    needsUnix('permissions');
    const folder = folderWith({ 'a.raft': GOOD, 'closed/b.raft': GOOD });
    chmodSync(folder, 0o755);
    chmodSync(join(folder, 'closed'), 0);
    const { status, out, err } = await asNobody(folder, ['run', ...paths]);
    expect(err).toBe('');
    expect(out).toMatchSnapshot();
    expect(status).toBe(2);
    chmodSync(join(folder, 'closed'), 0o755);
  });

  test('a file outside the current folder can use files next to it', async () => {
    const folder = folderWith({
      'main.raft': 'use "lib.raft"\ncluster of 1\ngo\n',
      'lib.raft': 'define go\n  tick 1\nend\n',
    });
    const { status, out } = await whitewater(resolve('.'), ['run', join(folder, 'main.raft')]);
    expect(out).toMatchInlineSnapshot(`
      "✓     20 ticks  seed 1   da6884526fe0b696  <folder>/main.raft  test at line 2

      1 passed on the built-in Raft  (1 file, default seed 1, <time>)
      "
    `);
    expect(status).toBe(0);
  });
});

describe('which tests run', () => {
  slow.test('ignored files in a folder run only if they are named explicitly', async () => {
    const folder = folderWith({
      'a.raft': GOOD,
      'bugs/b.raft': BAD,
      'bugs/deep/c.raft': BAD,
      'sub/d.raft': GOOD,
      'sub/draft-1.raft': BAD,
      '.whitewaterignore': '# there to fail\n\nbugs/\n',
      'sub/.whitewaterignore': 'draft-*.raft\r\n',
    });
    expect(lastLines((await whitewater(folder, ['run'])).out)).toMatchInlineSnapshot(
      `"2 passed on the built-in Raft  (2 files, default seed 1, <time>)"`,
    );
    expect(lastLines((await whitewater(folder, ['run', 'bugs'])).out)).toMatchInlineSnapshot(
      `"0 passed, 2 failed on the built-in Raft  (2 files, default seed 1, <time>)"`,
    );
    expect((await whitewater(folder, ['run', 'bugs/b.raft'])).status).toBe(1);
    expect(lastLines((await whitewater(folder, ['run', 'sub/*.raft'])).out)).toMatchInlineSnapshot(
      `"1 passed, 1 failed on the built-in Raft  (2 files, default seed 1, <time>)"`,
    );
    writeFileSync(join(folder, '.whitewaterignore'), '**/*.raft\n');
    const none = await whitewater(folder, ['run']);
    expect(none.err).toMatchInlineSnapshot(`
      "whitewater: no .raft files in . or below it that .whitewaterignore does not leave out
      hint: name a folder that has some, or a file
      "
    `);
    expect(none.status).toBe(2);
  });

  test('a line selects one of several tests with similar names, with all values of its `for`', async () => {
    const three = `test "a"\ncluster of 1\n\ntest "ab"\nfor $x in 1 10\ncluster of 1\ntick $x\n\ntest "a"\ncluster of 1\n`;
    const folder = folderWith({ 'a.raft': three });
    const names = async (...words: string[]): Promise<string[]> => {
      const { out } = await whitewater(folder, ['run', ...words]);
      return [...out.matchAll(/a\.raft {2}(.*)$/gm)].map((match) => match[1] ?? '');
    };
    expect(await names('a.raft:1')).toEqual(['a']);
    expect(await names('a.raft:7')).toEqual(['ab [x=1]', 'ab [x=10]']);
    expect(await names('a.raft:4', '--grep', 'ab [x=1]')).toEqual(['ab [x=1]']);
    expect(await names('a.raft:2', 'a.raft:99')).toEqual([]);
    expect(await names('a.raft:1', 'a.raft')).toHaveLength(4);
  });

  test('`-` is standard input, for run and for check', async () => {
    const folder = folderWith({});
    const ran = await whitewater(folder, ['run', '-'], BAD);
    expect(ran.status).toBe(1);
    expect(ran.out).toMatchSnapshot();
    expect(ran.out).toContain('whitewater run - --seed 1\n');
    expect((await whitewater(folder, ['check', '-'], 'clutser of 3\n')).status).toBe(2);
  });

  test('outdated golden lines are compared with the new ones, with the command to update them', async () => {
    const text = 'seed 1\ncluster of 1\ntick 30\nshow state\n> n0@1 leader  log 1@1  commit 9\n';
    const folder = folderWith({ 'gold.raft': text });
    const { out } = await whitewater(folder, ['run', 'gold.raft']);
    expect(out).toMatchSnapshot();
    const typed = /^ +\w+ +whitewater (run .* --update)$/m.exec(out)?.[1] ?? '';
    await whitewater(folder, typed.split(' '));
    expect((await whitewater(folder, ['run', 'gold.raft'])).status).toBe(0);
  });
});
