// Random runs that show a planted bug shrink to the size of the bug's own scenario.

import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import {
  loadBug,
  loadCleanEngine,
  plantBug,
  type PlantedEngine,
} from '../../tools/detection/planting/index.ts';
import type { PropertyId } from '../../sim/index.ts';
import { answersTo, findProperty } from '../../sim/index.ts';
import { Shrinker } from '../../fuzz/index.ts';
import { BUGS, scenarioOf } from '../bugs/planted.ts';
import { sampleOf } from '../setup/sweep.ts';

const clean = await loadCleanEngine();
const SEEDS = 60;

/** The first random run that shows the bug, as a plan. */
function firstFailure(engine: PlantedEngine, property: PropertyId): string {
  for (let seed = 1; seed <= SEEDS; seed += 1) {
    const spec = {
      seed: String(seed),
      profile: 'everything',
      overrides: { pace: 'stepwise' },
    } as const;
    const run = new engine.RandomRun(spec, { lenient: true });
    while (!run.advance(1_000)) continue;
    const seen = findProperty(run.result().failure?.property?.name ?? '')?.id;
    if (seen !== undefined && answersTo(seen, property)) return run.planText();
  }
  throw new Error(`no run of ${SEEDS} shows it`);
}

function count(text: string): number {
  return text.split('\n').filter((line) => !/^(#|edition |test |\s*$)/.test(line)).length;
}

describe.each(sampleOf(['quorum-too-small', 'commit-index-regress'], 1))(
  'a random run that fails with the planted bug %s',
  (id) => {
    it('shrinks to at most the size of the bug’s own scenario', async () => {
      const bug = loadBug(join(BUGS, id));
      const property = findProperty(bug.property)?.id;
      if (property === undefined) throw new Error(`no property ${bug.property}`);
      const engine = await plantBug(bug);
      const plan = firstFailure(engine, property);
      const options = { property, lenient: true, clean, expect: true, budgetRuns: 1_500 };
      const shrinker = new Shrinker(engine, plan, options);
      while (!shrinker.advance(100)) continue;
      const { text, statements } = shrinker.best;
      expect(statements).toBe(count(text));
      expect(statements).toBeLessThanOrEqual(count(scenarioOf(id)));
      const [test] = engine.parseFile('test.raft', text).tests;
      expect(engine.runTest(test, { lenient: true }).verdict).toBe('passed');
    });
  },
);

it('shrinking a stall tries candidates with a shorter deadline, and confirms the result with the full one', async () => {
  const engine = await plantBug(loadBug(join(BUGS, 'learners-are-sent-nothing')));
  const text = `edition 0.8\ncluster of 3 with 1 learner\n${'tick 3\nclient foo\n'.repeat(4)}`;
  const ticksWith = (scenario: string, impatient: boolean): number => {
    const result = engine.runTest(engine.parseFile('test.raft', scenario).tests[0], { impatient });
    expect(result.verdict).toBe('stalled');
    return result.ticks;
  };
  const shrinker = new Shrinker(engine, text, { budgetWork: 200_000 });
  while (!shrinker.advance(100)) continue;
  const { best } = shrinker;
  expect(best).toMatchObject({ statements: 1, needsSeed: false });
  expect(ticksWith(best.text, true) * 2).toBeLessThan(ticksWith(best.text, false));
  const [test] = engine.parseFile('test.raft', best.text).tests;
  expect(best.failure?.message).toBe(engine.runTest(test).failure?.message);
});
