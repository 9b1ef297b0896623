// The built-in Raft passes random runs at every step of an adapter. WHITEWATER_BLACK_BOX_RUNS=5000 makes that many
// runs on the black box.

import { expect, it } from 'vitest';
import { RandomRun } from '../../fuzz/index.ts';
import type { AdapterReport } from '../../sim/index.ts';
import { sweep } from '../setup/sweep.ts';
import { partialAdapter } from './partial-adapter.ts';

const RUNS = sweep(20, 7);

it.each<[string, readonly AdapterReport[], boolean, number]>([
  ['a black box', [], false, Number(process.env.WHITEWATER_BLACK_BOX_RUNS ?? 2 * RUNS)],
  ['a black box that confirms reads', [], true, RUNS],
  ['status', ['status'], false, RUNS],
  ['status and messages', ['status', 'messages'], true, RUNS],
  ['status and writes', ['status', 'writes'], true, RUNS],
])(
  'the built-in Raft passes random runs behind an adapter with limited reports: %s',
  (_name, reports, hasReads, runs) => {
    const raft = partialAdapter(reports, { hasReads });
    const failures = Array.from({ length: runs }, (_, at) => `1.${at + 1}`).flatMap((seed) => {
      const run = new RandomRun({ seed, profile: 'everything', overrides: {} }, { raft });
      while (!run.advance(10_000)) continue;
      const { verdict, failure } = run.result();
      return verdict === 'passed' ? [] : `${seed}: ${failure?.message ?? verdict}`;
    });
    expect(failures).toEqual([]);
  },
);
