// The audit of determinism makes every run twice, with separate modules, in reverse order and
// traced. To test it, a random number generator is planted that depends on earlier draws.

import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { folderWith, hostIn } from '../surroundings.ts';
import { fuzzSession, localSetup, objectsIn } from './local-workers.ts';
import { long } from '../../setup/tier.ts';

/** Every hundredth draw in a thread differs, so a run depends on those before it. */
const LEAK = {
  id: 'leak',
  category: 'simulation',
  property: 'assertion',
  summary: 'Draws depend on how many were made before.',
  source: 'written for this test',
  edits: [
    {
      file: 'sim/common/determinism/random.ts',
      find: 'export function drawBetween(',
      replace: [
        'let asked = 0;',
        'export function drawBetween(salt: Salt, tick: number, ordinal: number, min: number, max: number) {',
        '  asked += 1;',
        '  return asked % 100 === 0 ? max : drawBetweenPurely(salt, tick, ordinal, min, max);',
        '}',
        'function drawBetweenPurely(',
      ].join('\n'),
    },
  ],
};

long.test(
  'random numbers that depend on earlier runs are detected, and the first different event is named',
  async () => {
    const folder = folderWith({});
    mkdirSync(join(folder, 'leak'));
    writeFileSync(join(folder, 'leak/bug.json'), JSON.stringify(LEAK));
    const options = {
      edition: '0.8' as const,
      runs: 4,
      profile: 'network',
      ticks: '40',
      bug: join(folder, 'leak'),
      shrink: false,
    };
    const setup = localSetup(undefined, true);
    const done = await fuzzSession(hostIn(folder), { ...options, checkDeterminism: true }, setup);
    // Which events differ depends on the number of all draws, so any new draw would change them.
    const named =
      /differ, first at tick \d+, \w+, event #\d+\n +first run +(tick .+)\n +second run +(tick .+)/g;
    const events = [...done.out.matchAll(named)];
    expect(events.length).toBeGreaterThan(0);
    for (const [, first, second] of events) expect(first).not.toBe(second);
    expect(done.out.match(/^! .*:network:1\.\d:.*bug=leak/gm)).toHaveLength(4);
    expect(done.out).toContain(
      '4 runs on the planted bug leak: 4 passed, 4 runs not deterministic',
    );
    expect(done.status).toBe(3);
  },
);

test('runs that depend only on their seeds are not reported', async () => {
  const options = { runs: 8, ticks: '30', checkDeterminism: true, json: true, jobs: 3 };
  const done = await fuzzSession(hostIn(folderWith({})), options);
  expect(objectsIn(done).at(-1)).toMatchObject({ runs: 8, failed: 0, different: 0, status: 0 });
});

test('runs count only after they are compared, even if a session is interrupted', async () => {
  const options = {
    runs: 24,
    nodes: '1',
    profile: 'clients',
    ticks: '10',
    checkDeterminism: true,
    json: true,
    jobs: 1,
  };
  const folder = folderWith({});
  const host = hostIn(folder);
  let repeats = 0;
  const setup = localSetup((task) => {
    if (task === 'repeat' && (repeats += 1) === 3) host.interrupt();
  });
  const cut = objectsIn(await fuzzSession(host, options, setup)).at(-1);
  expect(cut).toMatchObject({ interrupted: true, different: 0, status: 130 });
  expect(Number(cut?.runs)).toBeGreaterThan(0);
  const repeated: number[] = [];
  const rest = localSetup((task, order) => {
    if (task === 'repeat' && 'from' in order) repeated.push(order.from);
  });
  const done = objectsIn(await fuzzSession(hostIn(folder), options, rest)).at(-1);
  expect(done).toMatchObject({ runs: 24, different: 0, status: 0 });
  expect(Math.min(...repeated)).toBe(cut?.runs);
});

test('a resumed session remembers which runs differed', async () => {
  const options = {
    runs: 20,
    nodes: '1',
    profile: 'clients',
    ticks: '10',
    json: true,
    jobs: 1,
    checkDeterminism: true,
  };
  const folder = folderWith({});
  const host = hostIn(folder);
  let repeats = 0;
  const setup = localSetup((task, order) => {
    if (task !== 'repeat' || !('from' in order)) return undefined;
    if ((repeats += 1) === 2) host.interrupt();
    const others = Array.from({ length: order.to - order.from }, () => 'another hash');
    return { kind: 'answer', answer: others } as never;
  });
  const cut = objectsIn(await fuzzSession(host, options, setup));
  expect(cut.filter(({ type }) => type === 'difference')).toMatchObject([{ index: 0 }]);
  const done = objectsIn(await fuzzSession(hostIn(folder), options)).at(-1);
  expect(done).toMatchObject({ runs: 20, different: 1, status: 3 });
});
