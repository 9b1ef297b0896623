// Speculative calls save round trips to an adapter, even one that does not describe its messages,
// and change no run.

import { expect, onTestFinished, test } from 'vitest';
import { AdapterProcess } from '../../apps/system/adapter/process.ts';
import { RandomRun } from '../../fuzz/index.ts';
import { type Connection, connectionTo } from '../../sim/protocol/index.ts';
import { countingAdapter } from '../../tools/bench/count-calls.ts';
import { templateAfter } from '../kits/typescript-template.ts';
import { full } from '../setup/tier.ts';
import { partialAnswerer } from './partial-adapter.ts';

function fuzz(open: () => Connection, seeds: readonly string[]) {
  const { adapter: raft, counts } = countingAdapter(open);
  onTestFinished(() => void raft.end());
  const results = seeds.map((seed) => {
    const run = new RandomRun(
      { seed, profile: 'everything', overrides: {}, edition: '0.8' },
      { raft },
    );
    while (!run.advance(10_000)) continue;
    return run.result();
  });
  const ticks = results.reduce((sum, result) => sum + result.ticks, 0);
  return { hashes: results.map(({ hash }) => hash), perTick: counts.roundTrips / ticks };
}

/** A session's budget for speculative calls starts at zero, so its first runs need more round trips. */
const SEEDS = Array.from({ length: 20 }, (_, at) => `1.${at + 1}`);

function fuzzTemplate(steps: number) {
  const command = templateAfter(steps);
  return fuzz(() => new AdapterProcess(command, 60_000), SEEDS);
}

test('the TypeScript template needs at most two round trips per tick, and keeps the hashes of edition 0.8', () => {
  const { hashes, perTick } = fuzzTemplate(0);
  expect(hashes.map((hash) => hash.slice(0, 2)).join('')).toMatch(/^47fddd76f9a6c7434879bb5a/);
  expect(perTick).toBeLessThanOrEqual(2);
});

full.test.each([1, 2, 3])(
  'the TypeScript template needs at most two round trips per tick after step %i of its README',
  (steps) => {
    expect(fuzzTemplate(steps).perTick).toBeLessThanOrEqual(2);
  },
);

test('a black box with ReadIndex keeps the hashes of edition 0.8', () => {
  const open = () => connectionTo(() => partialAnswerer([], { hasReads: true }));
  expect(fuzz(open, SEEDS.slice(0, 4)).hashes).toMatchInlineSnapshot(`
    [
      "666091f1473a234e",
      "d8910e8cc9e2cdd6",
      "8980a62ebb19fd79",
      "6567371e4ba7f594",
    ]
  `);
});
