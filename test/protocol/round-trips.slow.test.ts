// Speculative calls save round trips to an adapter, even one that does not describe its messages,
// and change no run.

import { expect, onTestFinished, test } from 'vitest';
import { AdapterProcess } from '../../apps/system/adapter/process.ts';
import { RandomRun } from '../../fuzz/index.ts';
import type { EditionName } from '../../sim/index.ts';
import { type Connection, connectionTo } from '../../sim/protocol/index.ts';
import { countingAdapter } from '../../tools/bench/count-calls.ts';
import { templateAfter } from '../kits/typescript-template.ts';
import { type Shape, viewedServer } from '../servers/kit.ts';
import { full } from '../setup/tier.ts';
import { partialAnswerer } from './partial-adapter.ts';

function fuzz(
  open: () => Connection,
  seeds: readonly string[],
  edition: EditionName,
  allowsGuesses = true,
) {
  const { adapter: raft, counts } = countingAdapter(open);
  raft.budget.allowsGuesses = allowsGuesses;
  onTestFinished(() => void raft.end());
  const results = seeds.map((seed) => {
    const run = new RandomRun({ seed, profile: 'everything', overrides: {}, edition }, { raft });
    while (!run.advance(10_000)) continue;
    return run.result();
  });
  const ticks = results.reduce((sum, result) => sum + result.ticks, 0);
  return { hashes: results.map(({ hash }) => hash), perTick: counts.roundTrips / ticks };
}

/** A session's budget for speculative calls starts at zero, so its first runs need more round trips. */
const SEEDS = Array.from({ length: 20 }, (_, at) => `1.${at + 1}`);

function fuzzTemplate(steps: number, edition: EditionName, seeds = SEEDS) {
  const command = templateAfter(steps);
  return fuzz(() => new AdapterProcess(command, 60_000), seeds, edition);
}

/** The cost depends on what the runs draw, so the generator is pinned. That of 1.2 needs a quarter more. */
const roundTripsPerTick = (steps: number): number => fuzzTemplate(steps, '0.8').perTick;

test('the TypeScript template needs at most two round trips per tick', () => {
  expect(roundTripsPerTick(0)).toBeLessThanOrEqual(2);
});

test('the TypeScript template keeps the hashes of edition 1.2', () => {
  const { hashes } = fuzzTemplate(0, '1.2', SEEDS.slice(0, 12));
  expect(hashes.map((hash) => hash.slice(0, 2)).join('')).toBe('30e390712907eab2fab3427b');
});

full.test.each([1, 2, 3])(
  'the TypeScript template needs at most two round trips per tick after step %i of its README',
  (steps) => {
    expect(roundTripsPerTick(steps)).toBeLessThanOrEqual(2);
  },
);

test('the JavaScript example server needs at most four round trips per tick', () => {
  const command = [
    process.execPath,
    '--experimental-vm-modules',
    'adapters/javascript/server/adapter.mjs',
  ];
  const { perTick } = fuzz(() => new AdapterProcess(command, 60_000), SEEDS.slice(0, 6), '1.2');
  expect(perTick).toBeLessThanOrEqual(4);
});

test.each<Shape>([{}, { reads: 'log', inMemory: true }])(
  'guesses change no run of the server %j',
  (shape) => {
    const [guessed, plain] = [true, false].map((allowsGuesses) =>
      fuzz(() => connectionTo(viewedServer(shape)), SEEDS.slice(0, 3), '1.2', allowsGuesses),
    );
    expect(guessed.hashes).toEqual(plain.hashes);
    expect(guessed.perTick).toBeLessThan(0.7 * plain.perTick);
  },
);

test('a black box with ReadIndex keeps the hashes of edition 1.2', () => {
  const open = () => connectionTo(() => partialAnswerer([], { hasReads: true }));
  expect(fuzz(open, SEEDS.slice(0, 4), '1.2').hashes).toMatchInlineSnapshot(`
    [
      "0d26fa3e1fc0698f",
      "4a9088921d1a4099",
      "f2dc53d46136d2b8",
      "6c78ecea3666a1b7",
    ]
  `);
});
