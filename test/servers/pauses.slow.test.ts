// Which pauses the random runs of a server draw. tools/go-servers tests them on real goroutines.

import { expect } from 'vitest';
import { RandomRun } from '../../fuzz/index.ts';
import { NEWEST_EDITION } from '../../sim/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { slow } from '../setup/tier.ts';
import { viewedServer } from './kit.ts';

const PLACES = Array.from({ length: 8 }, (_, at) => ({ name: `f/${at + 1}`, where: 'f.go:1' }));

/** For each of some runs: the most places that one node had to pause at once. */
function placesAtOnce(edition = NEWEST_EDITION): number[] {
  return Array.from({ length: 12 }, (_, seed) => {
    let most = 0;
    let row = 0;
    let last = -1;
    const create = () => {
      const answer = viewedServer()();
      return (call: Call): unknown => {
        const begins = call.call === 'pause' && call.goroutines !== 'none';
        row = begins ? 1 + (call.node === last ? row : 0) : 0;
        last = begins ? call.node : -1;
        most = Math.max(most, row);
        return call.call === 'hello'
          ? { ...(answer(call) as object), places: PLACES }
          : answer(call);
      };
    };
    const spec = {
      seed: `${seed}`,
      edition,
      profile: 'everything',
      overrides: { ticks: 30 },
    } as const;
    const run = new RandomRun(spec, { raft: new Adapter(() => connectionTo(create)) });
    while (!run.advance(1000)) continue;
    return most;
  });
}

slow.test('a run has no pauses, pauses at one place, or pauses at half of the places', () => {
  expect(placesAtOnce()).toEqual(expect.arrayContaining([0, 1, 4]));
});

slow.test('runs of edition 1.1 have none', () => {
  expect(new Set(placesAtOnce('1.1'))).toEqual(new Set([0]));
});
