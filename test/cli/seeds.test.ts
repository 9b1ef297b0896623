import { describe, expect, it } from 'vitest';
import type { TestOutcome } from '../../apps/cli/report/reporter.ts';
import { folderWith, whitewater } from './surroundings.ts';
import { IS_LONG } from '../setup/sweep.ts';

/** Some seeds have no leader to crash. The last line fails if the crash is skipped. */
const HASTY =
  'cluster of 3\nno convergence\nclient foo\nlose 1%\ntick 19\ncrash leader\ncheck one node is down\n';

describe('run --seeds', () => {
  it('reports a line for each test, and runs a test with a seed line once', async () => {
    const folder = folderWith({ 'a.raft': 'cluster of 3\nshow state\n\nseed 5\ncluster of 1\n' });
    const { status, out } = await whitewater(folder, ['run', '--seeds', '3..22']);
    expect(status).toBe(0);
    expect(out.trimEnd().split('\n')).toEqual([
      expect.stringContaining('20 seeds'),
      expect.stringContaining('seed 5'),
      '',
      expect.stringContaining(
        '2 passed, 1 test with a `seed` line ran once  (1 file, seeds 3..22, 21 runs',
      ),
    ]);
  });

  if (IS_LONG)
    it('stops at the first failure, and saves a smaller test that fails in the same way', async () => {
      const folder = folderWith({ 'a.raft': HASTY });
      const { status, out } = await whitewater(folder, ['run', '--seeds', '1..999', '--json']);
      const { seeds, shrunk } = JSON.parse(out.split('\n')[0]) as TestOutcome;
      expect(status).toBe(1);
      expect(shrunk?.after).toBeLessThan(6);
      expect(
        (await whitewater(folder, ['run', '--seeds', `1..${seeds?.passed ?? 0}`])).status,
      ).toBe(0);
      expect((await whitewater(folder, ['run', '--seed', `${seeds?.last ?? 0}`])).status).toBe(1);
      expect((await whitewater(folder, ['run', shrunk?.file ?? ''])).out).toContain(
        'there is no leader',
      );
    });

  it('prints the shrunk test if it cannot be saved', async () => {
    const folder = folderWith({
      'a.raft': 'cluster of 1\nno convergence\ncrash leader',
      'whitewater-out': '',
    });
    const { status, out } = await whitewater(folder, ['run', '--seeds', '1..999']);
    expect(status).toBe(1);
    expect(out).toMatch(/crash leader\n\n +not saved: /);
  });

  it.each([
    ['100', '--seeds 1..100'],
    ['5-9', '--seeds 5..9'],
    ['9..5', '--seeds 5..9'],
    ['1..5 --seed 2', 'cannot be used with'],
  ])('refuses %s', async (words, hint) => {
    const { status, err } = await whitewater(folderWith({}), [
      'run',
      '--seeds',
      ...words.split(' '),
    ]);
    expect(status).toBe(2);
    expect(err).toContain(hint);
  });
});
