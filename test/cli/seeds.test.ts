import { describe, expect, it } from 'vitest';
import type { TestOutcome } from '../../apps/cli/shared/report/reporter.ts';
import { folderWith, whitewater } from './surroundings.ts';
import { long, slow } from '../setup/tier.ts';
import { linesWith } from '../excerpts.ts';

/** Some seeds have no leader to crash. The last line fails if the crash is skipped. */
const HASTY =
  'cluster of 3\nno convergence\nclient foo\nlose 1%\ntick 19\ncrash leader\ncheck one node is down\n';

describe('run --seeds', () => {
  it('reports a line for each test, and runs a test with a seed line once', async () => {
    const folder = folderWith({ 'a.raft': 'cluster of 3\nshow state\n\nseed 5\ncluster of 1\n' });
    const { status, out } = await whitewater(folder, ['run', '--seeds', '3..22']);
    expect(status).toBe(0);
    expect(out.trimEnd().split('\n')).toMatchInlineSnapshot(`
      [
        "✓     20 seeds  a.raft  test at line 1",
        "✓     17 ticks  seed 5   fc54f8995b45f947  a.raft  test at line 5",
        "",
        "2 passed, 1 test with a \`seed\` line ran once on the built-in Raft  (1 file, seeds 3..22, 21 runs, <time>)",
      ]
    `);
  });

  long.it(
    'stops at the first failure, and saves a smaller test that fails in the same way',
    async () => {
      const folder = folderWith({ 'a.raft': HASTY });
      const { status, out } = await whitewater(folder, ['run', '--seeds', '1..999', '--json']);
      const { seeds, shrunk } = JSON.parse(out.split('\n')[0]) as TestOutcome;
      expect(status).toBe(1);
      expect(shrunk?.after).toBeLessThan(6);
      expect(
        (await whitewater(folder, ['run', '--seeds', `1..${seeds?.passed ?? 0}`])).status,
      ).toBe(0);
      expect((await whitewater(folder, ['run', '--seed', `${seeds?.last ?? 0}`])).status).toBe(1);
      expect(
        linesWith((await whitewater(folder, ['run', shrunk?.file ?? ''])).out, '✗').replace(
          shrunk?.file ?? '',
          '<file>',
        ),
      ).toMatchInlineSnapshot(`"✗ Statement failed: crash leader"`);
    },
  );

  slow.it('prints the shrunk test if it cannot be saved', async () => {
    const folder = folderWith({
      'a.raft': 'cluster of 1\nno convergence\ncrash leader',
      'whitewater-out': '',
    });
    const { status, out } = await whitewater(folder, ['run', '--seeds', '1..999']);
    expect(status).toBe(1);
    expect(out).toMatchSnapshot();
  });

  it.each(['100', '5-9', '9..5', '1..5 --seed 2'])('refuses %s', async (words) => {
    const { status, err } = await whitewater(folderWith({}), [
      'run',
      '--seeds',
      ...words.split(' '),
    ]);
    expect(status).toBe(2);
    expect(err).toMatchSnapshot();
  });
});
