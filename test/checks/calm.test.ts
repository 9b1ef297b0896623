// A retry, a later write or a new election does not hide a failure of a calm cluster.

import { expect, it } from 'vitest';
import { isThorough } from '../../sim/liveness/calm-trial.ts';
import type { Shape } from '../servers/kit.ts';
import { outcomeOf, runCase } from './case.ts';
import { REST } from './cases/calm.ts';

const THOROUGH_SEED = '17';
const WRITE = 'client 1 writes x = 1 to 0';
const WRITTEN = `${WRITE}; tick 9`;
const CHANGES = { functions: ['change', 'snapshot'] } as const satisfies Shape['declares'];

const run = (server: Shape, lines: string, seed = '1') =>
  runCase({ given: 'cluster of 3; elect 0', lines, server }, 'adapter', { seed });

it.each<[string, Shape, string, string, string?]>([
  [
    'a read after an election, which no test line sends',
    { bug: 'read waits for a write' },
    `${WRITTEN}; crash 0; tick until one leader`,
    'first-try-fails',
  ],
  [
    'a read after a membership change',
    { bug: 'read waits for a write', declares: CHANGES },
    `${WRITTEN}; add 3; tick 30`,
    'first-try-fails',
  ],
  [
    'a stalled read that a later write would cure',
    { bug: 'read waits for a write' },
    `${REST}; client 2 reads x from 0; tick 15; ${WRITTEN}`,
    'first-try-fails',
  ],
  [
    'a rejected delete whose retry succeeds',
    { bug: 'rejects its first delete' },
    `${REST}; client 1 deletes x to 0; tick 20`,
    'first-try-fails',
  ],
  [
    'a write that is never answered, although its leader soon crashes',
    { bug: 'misses its first write' },
    `${WRITE}; tick 16; crash 0`,
    'applied-write-unconfirmed',
  ],
  [
    'a write that times out long after it was applied',
    { bug: 'misses its first write', givesUpAfter: 50 },
    `${WRITE}; tick 30`,
    'applied-write-unconfirmed',
  ],
  [
    'a change that only an isolated leader has',
    { bug: 'confirms at once', declares: CHANGES },
    'tick 9; isolate 0; remove 2 through 0; tick 3; crash 0; tick until one leader',
    'uncommitted-change-confirmed',
  ],
  [
    'a leader that rests after the last test line',
    { bug: 'rests when idle', reads: 'log' },
    WRITTEN,
    'idle-leader-deposed',
    THOROUGH_SEED,
  ],
])('%s is reported, and passes without the bug', (_, shape, lines, rule, seed) => {
  const { bug: __, ...sound } = shape;
  const outcomes = [shape, sound].map((one) => outcomeOf(run(one, lines, seed)));
  expect(outcomes).toEqual([rule, 'passed']);
});

it.each<[string, Shape, string]>([
  ['answers late', { answersAfter: 18 }, `${REST}; ${WRITE}; tick 40`],
  [
    'gives up while its messages are held',
    { givesUpAfter: 8 },
    `${REST}; hold append-response; ${WRITE}; tick 12; release; tick 30`,
  ],
  [
    'waits for an RPC that was lost',
    { bug: 'misses its first write' },
    `tick 9; drop next append-request to 2; ${WRITE}; tick 40`,
  ],
  [
    'rejects a request soon after a fault',
    { bug: 'rejects its first delete' },
    `${REST}; crash 2; restart 2; tick 20; client 1 deletes x to 0; tick 20`,
  ],
  [
    'rejects a request under load',
    { bug: 'rejects its first delete' },
    `${REST}; ${WRITE}; client 2 deletes x to 0; tick 20`,
  ],
  [
    'rejects a request while messages are slow',
    { bug: 'rejects its first delete' },
    `set network.latency to 2; ${REST}; client 1 deletes x to 0; tick 20`,
  ],
])('a server that %s passes', (_, shape, lines) => {
  expect(outcomeOf(run(shape, lines))).toBe('passed');
});

it('a leader may hand over with `maxLeaderTicks`, and reject a write meanwhile', () => {
  const given = 'cluster of 3 with maxLeaderTicks 100; campaign 0; settle; tick 100';
  const lines = 'client 1 sends a to 0; tick 120; check 0.term > 2';
  expect(outcomeOf(runCase({ given, lines }))).toBe('passed');
});

it('the report of a stalled read names the no-op that it waits for', () => {
  const { failure } = run({ bug: 'read waits for a write' }, 'tick');
  expect(failure?.message).toMatch(/tries a calm cluster, n0 never answers a new read/);
  expect(failure?.why.join()).toContain('n0’s last committed entry, 1, is a no-op');
});

it('the trial of a calm cluster leaves a run’s hash as it is', () => {
  const [sound, faulty] = [{}, { bug: 'rejects its first delete' } as const].map((one) =>
    run(one, WRITTEN),
  );
  expect(sound.hash).toBe(faulty.hash);
});

it('the default seed has no thorough trial, which would slow down the whole suite', () => {
  expect(['1', THOROUGH_SEED].map(isThorough)).toEqual([false, true]);
});
