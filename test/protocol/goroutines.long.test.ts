// A library with goroutines and timers of its own, once `npm run adapters` has built it.

import { existsSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { parseFile, TestRun } from '../../dsl/index.ts';
import { RandomRun } from '../../fuzz/index.ts';
import { openAdapter } from '../../apps/system/adapter/command.ts';

const PROGRAM = 'adapters/bin/hashicorp-1.8.0';
const PROCESSES = Number(process.env['PROCESSES'] ?? 4);

describe.skipIf(!existsSync(PROGRAM))('hashicorp/raft', () => {
  test('a seed has the same hash in every process, with or without a trace', () => {
    const hashes = Array.from({ length: PROCESSES }, (_, number) => hashOf(number === 0));
    expect(new Set(hashes).size).toBe(1);
  });

  test('a recorded run with preset logs is skipped, so that the shrinker cannot introduce them', () => {
    const raft = openAdapter({ adapter: PROGRAM });
    const [plan] = parseFile('plan.raft', 'plan\ncluster of 1 with logs [1]\ntick 1\n').tests;
    const run = new TestRun(plan, { raft });
    while (!run.advance(1000)) continue;
    raft.end();
    expect(run.result().verdict).toBe('skipped');
  });
});

function hashOf(trace: boolean): string {
  const raft = openAdapter({ adapter: PROGRAM });
  const run = new RandomRun(
    { seed: '1.2', profile: 'everything', overrides: { ticks: 200, nodes: 5 } },
    { raft, trace },
  );
  while (!run.advance(1000)) continue;
  raft.end();
  const { hash, ticks } = run.result();
  expect(ticks).toBeGreaterThanOrEqual(200);
  return hash;
}
