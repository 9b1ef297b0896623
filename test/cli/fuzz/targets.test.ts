// `replay --save` and `shrink --out` overwrite no other files.

import { lstatSync, mkdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import { runCommandLine } from '../../../apps/cli/program.ts';
import { formatReplayId } from '../../../fuzz/index.ts';
import { packageVersion } from '../../../apps/system/common/version.ts';
import { type CapturedHost, folderWith, hostIn } from '../surroundings.ts';
import { CAN_LINK } from '../../platform.ts';

const REPLAY_ID = formatReplayId(packageVersion(), {
  seed: '1.7',
  profile: 'clients',
  overrides: {},
});
const FAILS = 'cluster of 3\ntick 5\ncheck 0.term is 77\n';

async function typed(host: CapturedHost, ...words: string[]): Promise<number> {
  return runCommandLine(words, host);
}

describe('a file that must not be replaced is refused before the run', () => {
  test.runIf(CAN_LINK).each(['', 'mine.raft', 'link.raft', 'folder', '/dev/null', 'none/x.raft'])(
    '%j',
    async (name) => {
      const folder = folderWith({ 'mine.raft': FAILS });
      symlinkSync('mine.raft', join(folder, 'link.raft'));
      mkdirSync(join(folder, 'folder'));
      const host = hostIn(folder);
      expect(await typed(host, 'replay', REPLAY_ID, '--save', name)).toBe(2);
      expect(host.err.text()).toMatchSnapshot();
      expect(host.out.text()).toBe('');
      expect(readFileSync(join(folder, 'mine.raft'), 'utf8')).toBe(FAILS);
      expect(lstatSync(join(folder, 'link.raft')).isSymbolicLink()).toBe(true);
    },
  );

  test('such as the file to shrink', async () => {
    const folder = folderWith({ 'mine.raft': FAILS });
    const host = hostIn(folder);
    expect(await typed(host, 'shrink', 'mine.raft', '--out', './mine.raft')).toBe(2);
    expect(host.err.text()).toMatchInlineSnapshot(`
      "whitewater: --out ./mine.raft is the file that is to be shrunk
      hint: give another file, so that what it says is not lost
      "
    `);
    expect(readFileSync(join(folder, 'mine.raft'), 'utf8')).toBe(FAILS);
  });
});

test('a file saved earlier is replaced, and --json gives its path', async () => {
  const folder = folderWith({});
  for (const _time of ['first', 'second']) {
    const host = hostIn(folder);
    expect(await typed(host, 'replay', REPLAY_ID, '--save', 'x.raft', '--json')).toBe(0);
    const [, saved] = host.out.text().split('\n');
    expect(JSON.parse(saved ?? '')).toMatchObject({ type: 'saved', file: 'x.raft' });
  }
  expect(readFileSync(join(folder, 'x.raft'), 'utf8')).toContain(`# replay id ${REPLAY_ID}`);
});
