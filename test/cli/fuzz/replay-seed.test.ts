// A seed is enough to repeat a run of `fuzz`, and a replay id never passes on something else unasked.

import { describe, expect, test } from 'vitest';
import { packageVersion } from '../../../apps/system/common/version.ts';
import { formatReplayId } from '../../../fuzz/index.ts';
import { NEWEST_EDITION } from '../../../sim/index.ts';
import { objectsOf, useOddLibrary } from '../odd-library.ts';
import { folderWith, whitewater } from '../surroundings.ts';
import { withoutThreads } from './local-workers.ts';

const typed = (line: string, folder = folderWith({})) => whitewater(folder, line.split(' '));
const SMALL = '--ticks 5 --nodes 3';

describe('a seed', () => {
  test.each([
    ['', { edition: NEWEST_EDITION }],
    [' --edition 0.5 --profile crash', { edition: '0.5', profile: 'crash' }],
    [' --fail-on act', { edition: NEWEST_EDITION, failOn: 'act' }],
  ] as const)('with%s is the run of the replay id that is printed', async (options, spec) => {
    const run = { seed: 'a.b.7', profile: 'everything', ...spec } as const;
    const { out, status } = await typed(`replay a.b.7 ${SMALL}${options}`);
    const printed = /bug reports: (\S+)\n/.exec(out)?.[1] ?? '';
    const again = await typed(`replay ${printed} --json`);
    const [{ hash }] = objectsOf(again);
    const whole = { ...run, overrides: { ticks: 5, nodes: 3 } };
    const id = formatReplayId(packageVersion(), whole, undefined, undefined, String(hash));
    expect([status, printed, again.err]).toEqual([0, id, '']);
    expect(out).toContain(hash);
  });

  test('in the report of `fuzz` comes with all that shaped the run', async () => {
    useOddLibrary('hides-vote');
    withoutThreads();
    const options = '--adapter odd -p clients --ticks 40 --nodes 2 --pace steady --edition 0.6';
    const line = `fuzz --runs 1 --seed w --no-shrink --no-cause ${options}`;
    const replay = /whitewater (replay .*)/.exec((await typed(line)).out)?.[1] ?? '';
    expect(replay).toMatch(/^replay w\.0 /);
    const found = objectsOf(await typed(`${line} --json`)).find(({ type }) => type === 'run');
    const again = await typed(`${replay} --no-cause --json`);
    expect(again.status).toBe(1);
    expect(objectsOf(again).at(-1)).toMatchObject({ hash: found?.hash, ticket: found?.ticket });
  });

  test('of a run gets a hint from `fuzz`, which makes its own runs', async () => {
    withoutThreads();
    const { out, err } = await typed(`fuzz --seed 1.47 --runs 1 ${SMALL} --json`);
    expect(err).toContain('whitewater replay 1.47 --nodes 3 --ticks 5\n');
    expect(objectsOf({ out })[0]).toMatchObject({ seed: '1.47' });
    expect((await typed(`fuzz --seed 147 --runs 1 ${SMALL}`)).err).toBe('');
  });

  test('that no run has is refused before an adapter starts', async () => {
    const seeds = ['47', '1.', '.47', '1,47', '1.-1', '1.4e7', '1.047', '1.1000000000', 'random.3'];
    const errors: string[] = [];
    for (const seed of [...seeds, '', `${'1'.repeat(51)}.2`, 'found.raft:3']) {
      const { status, out, err } = await typed(`replay ${seed} --adapter ./none`);
      expect([status, out]).toEqual([2, '']);
      errors.push(err);
    }
    expect(errors.join('')).toMatchSnapshot();
  });
});

describe('a replay id', () => {
  const spec = { seed: '1.47', profile: 'clients', overrides: { ticks: 5 } } as const;
  const ofLibrary = formatReplayId('0.6.0', spec, 'etcd raft 3.6.0');

  test.each(['replay', 'view', 'diagram'])('of a library needs its adapter in %s', async (name) => {
    const { status, out, err } = await typed(`${name} ${ofLibrary}`);
    expect([status, out]).toEqual([2, '']);
    expect(err).toContain(`whitewater replay ${ofLibrary} --anyway\n`);
  });

  test('of a library runs on the built-in Raft on request, and then has another id', async () => {
    const ended = await typed(`replay ${ofLibrary} --anyway --json`);
    expect(ended.status).toBe(0);
    const hash = String(objectsOf(ended)[0].hash);
    expect(objectsOf(ended)).toMatchObject([
      {
        ticket: formatReplayId(packageVersion(), spec, undefined, undefined, hash),
        warnings: [expect.stringContaining('etcd')],
      },
    ]);
  });

  test('takes options that shape a run only if they repeat its own', async () => {
    const id = formatReplayId('0.6.0', spec);
    const statuses = [];
    for (const options of ['--ticks 5 -p clients', '--ticks 6', '--nodes 3', '-p disk'])
      statuses.push((await typed(`replay ${id} ${options}`)).status);
    expect(statuses).toEqual([0, 2, 2, 2]);
  });
});
