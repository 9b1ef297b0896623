// The planted bugs of the core are also found if the checks see only what the protocol reports.

import { expect, test } from 'vitest';
import * as dsl from '../../dsl/index.ts';
import * as fuzz from '../../fuzz/index.ts';
import { plantInCore } from '../../tools/detection/planting/index.ts';
import { falseSentences } from '../explanations/planted-runs.ts';
import { coreAdapter } from '../protocol/core-adapter.ts';
import { slow } from '../setup/tier.ts';
import { bugIds, withoutExpectation, runText, scenarioOf } from './planted.ts';
import { bugs, leftOut } from './protocol-bugs.ts';
import { sampleOf, sweep } from '../setup/sweep.ts';

const MISSED = {
  'forwarded-read-carries-term-and-is-dropped': 'a message does not say which read it forwards',
  'lagging-learner-promoted': 'a library cannot claim that it refuses such a promotion',
  'reads-dropped-on-stepdown': 'the host refuses the reads of a node that loses its leader',
  'truncate-below-commit': 'it shortens the log only in memory, and the protocol shows writes',
};

const engine = { ...dsl, ...fuzz };

const toPlant = sampleOf(bugs, sweep(Math.ceil(bugs.length / 6), 3, 'long'));

slow.test.each(toPlant)(
  'the planted bug $id is also found behind an adapter, unless it is listed as missed',
  async (bug) => {
    const text = withoutExpectation(scenarioOf(bug.id));
    const { seed } = runText(engine, text);
    const clean = runText(engine, text, { raft: coreAdapter(undefined, seed) });
    expect([clean.verdict, clean.failure?.message]).toEqual(['passed', undefined]);
    const core = await plantInCore(bug);
    const { verdict } = runText(engine, text, { raft: coreAdapter(core, seed) });
    expect(bug.id in MISSED ? ['passed'] : ['violated', 'stalled']).toContain(verdict);
    expect(falseSentences(engine, text, (each) => coreAdapter(core, each))).toEqual([]);
  },
);

test('at most 5% of the planted bugs are listed as missed behind an adapter', () => {
  expect(bugIds).toEqual(expect.arrayContaining([...leftOut, ...Object.keys(MISSED)]));
  expect(Object.keys(MISSED).length / bugs.length).toBeLessThanOrEqual(0.05);
});

test('the unmodified built-in Raft passes random runs behind an adapter', () => {
  const raft = coreAdapter();
  for (let index = 0; index < sweep(30, sweep(6, 2, 'long')); index++) {
    const run = new fuzz.RandomRun(
      { seed: `1.${index}`, profile: 'everything', overrides: {} },
      { raft },
    );
    while (!run.advance(1000));
    const { verdict, failure } = run.result();
    expect([index, verdict, failure?.message]).toEqual([index, 'passed', undefined]);
  }
});
