// Outputs that cannot be written: full disks, and readers that go away.

import { existsSync, openSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { start, startWriting } from './built-command.ts';
import { folderWith, whitewater } from './surroundings.ts';
import { readXml } from './xml.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

const GOOD = 'test "good"\ncluster of 1\ntick 5\n';
const LONG = 'test "long"\ncluster of 3\ntick 9000000\n';
const BAD = 'clutser of 3\n';

describe.skipIf(!existsSync('/dev/full'))('a full disk', () => {
  test.each(['text', 'json', 'junit', 'tap', 'markdown'])(
    'for a %s report gives status 2',
    async (name) => {
      const folder = folderWith({ 'a.raft': GOOD });
      const words = ['run', '--reporter', name, '-o', '/dev/full'];
      for (const more of [[], ['--trace']]) {
        const { status, err } = await whitewater(folder, [...words, ...more]);
        expect(err).toMatchInlineSnapshot(`
          "whitewater: cannot write /dev/full: the disk is full
          "
        `);
        expect(status).toBe(2);
      }
    },
  );

  slow.test.each(sampleOf([[['run', '--trace']], [['--help']]], 1))(
    'for standard output gives status 2 with %s',
    async (words) => {
      const folder = folderWith({ 'a.raft': GOOD });
      const { ended } = startWriting(folder, words, openSync('/dev/full', 'w'));
      const { status, err } = await ended;
      expect(err).toMatchInlineSnapshot(`
        "whitewater: cannot write the output: the disk is full
        "
      `);
      expect(status).toBe(2);
    },
  );
});

slow.describe('a closed pipe', () => {
  test.each(sampleOf([[['run', '--trace']], [['check', '.']], [['run', '--help']]], 1))(
    'ends %s silently with status 130',
    async (words) => {
      const folder = folderWith({
        'a.raft': GOOD,
        'b.raft': words[0] === 'run' ? LONG : BAD,
      });
      const { child, ended } = start(folder, words);
      child.stdout?.destroy();
      const { status, err } = await ended;
      expect(err).toBe('');
      expect(status).toBe(130);
    },
  );

  test('leaves a complete report in the file', async () => {
    const folder = folderWith({ 'a.raft': GOOD, 'b.raft': LONG, 'c.raft': GOOD });
    const { child, ended } = start(folder, ['run', '--reporter', 'junit', '-o', 'report.xml']);
    child.stdout?.destroy();
    expect((await ended).status).toBe(130);
    const xml = readXml(readFileSync(join(folder, 'report.xml'), 'utf8'));
    expect(xml.count('testcase')).toBeGreaterThan(0);
  });
});
