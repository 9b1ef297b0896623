// The rules that hold for a design find the bugs that are planted in it.

import { expect, test } from 'vitest';
import type { TestResult } from '../../dsl/index.ts';
import { isRecognizableInAnyTest, levelOf } from '../../sim/index.ts';
import { createDesign, VARIANTS } from '../../tools/designs/designs.ts';
import type { Answerer } from '../../tools/designs/raft/index.ts';
import { randomRun } from '../../tools/designs/trial.ts';
import { BUGS, type DesignBug } from './bugs.ts';
import { planted } from './planted.ts';
import { runText } from './run-text.ts';
import { sampleOf } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

/** How many seeds to try. The first one finds the bug, unless the generator has changed. */
const RUNS_MAX = 200;

slow.test.each(sampleOf(BUGS, 2))(
  'the design $design violates a rule if it $mistake: $rule',
  async (bug) => {
    const faulty = await planted(bug);
    const shows = attemptsAt(bug).find((run) => run(faulty).failure?.finding?.rule === bug.rule);
    expect(shows, 'a run that breaks the rule').toBeDefined();
    const { verdict, failure } = shows!(() => createDesign(bug.design));
    expect(verdict, `without the bug: ${failure?.message ?? verdict}`).toBe('passed');
  },
);

test('compacting beyond the snapshot is classed as a specific invariant violation, not as a user-visible failure', () => {
  expect(levelOf('snapshot-integrity', 'compacted-beyond-snapshot')).toBe('rule');
  expect(levelOf('snapshot-integrity')).toBe('harm');
  const finding = { property: 'snapshot-integrity', facts: [], after: [] };
  expect(isRecognizableInAnyTest({ ...finding, rule: 'compacted-beyond-snapshot' })).toBe(true);
});

test('every group of design variants has at least one planted bug', () => {
  const buggy = new Set(BUGS.map(({ design }) => design));
  expect(Object.values(VARIANTS).filter((all) => !all.some((one) => buggy.has(one)))).toEqual([]);
});

function attemptsAt({ shownBy }: DesignBug): ((create: () => Answerer) => TestResult)[] {
  if (typeof shownBy !== 'number') return [(create) => runText(create, shownBy.join('\n'))];
  const seeds = Array.from({ length: RUNS_MAX }, (_, offset) => String(shownBy + offset));
  // The numbers are those of runs in this edition.
  return seeds.map((seed) => (create) => randomRun(create, seed, { ticks: 200 }, '0.6').result);
}
