// Budgets of work: for a session, a bug, a candidate and the search for a cause.

import { describe, expect, it } from 'vitest';
import * as dsl from '../../dsl/index.ts';
import { allotShrinkBudgets, secondTryBudget, Shrinker } from '../../fuzz/index.ts';
import { workOfRandomRun } from '../../fuzz/shrink/budget.ts';
import { CORE } from '../../sim/index.ts';
import { slow } from '../setup/tier.ts';
import { stillAdapter } from './still-adapter.ts';

const sum = (numbers: readonly number[]): number => numbers.reduce((a, b) => a + b, 0);

describe('the shrinking budget of a fuzz session', () => {
  const search = { runs: 1_000, failed: 0, ticks: 200_000 };
  const bug = { ticks: 100, statements: 30 };

  it('does not grow with the number of bugs, and goes to the first ones', () => {
    const budgets = allotShrinkBudgets(search, Array<typeof bug>(1_000).fill(bug));
    expect(sum(budgets)).toBeLessThanOrEqual(allotShrinkBudgets(search, [bug])[0]);
    expect(budgets).toEqual(budgets.toSorted((a, b) => b - a));
    expect(budgets[0]).toBeGreaterThan(0);
    expect(budgets[999]).toBe(0);
  });

  it('grows with the number of runs, above a minimum', () => {
    const [none, short, usual] = [0, 4, 1_000].map(
      (runs) => allotShrinkBudgets({ runs, failed: 0, ticks: 200 * runs }, [bug])[0],
    );
    expect(none).toBeGreaterThan(0);
    expect(short).toBe(none);
    expect(usual).toBeGreaterThan(short);
    expect(allotShrinkBudgets(search, [])).toEqual([]);
  });

  it('is less if most runs fail, because they end early', () => {
    expect(allotShrinkBudgets({ ...search, failed: 600 }, [bug])[0]).toBeLessThan(
      allotShrinkBudgets(search, [bug])[0],
    );
  });

  it('stays near the work of a short search on a server', () => {
    const server = { ...CORE.about, unseenSyncs: "the node's own files" };
    const short = { runs: 100, failed: 0, ticks: 20_000 };
    const budgets = allotShrinkBudgets(short, Array<typeof bug>(10).fill(bug), server);
    expect(sum(budgets)).toBeLessThanOrEqual(workOfRandomRun(200) * short.runs);
    expect(secondTryBudget(40, 600_000)).toBeGreaterThan(0);
    expect(secondTryBudget(40, 600_000, server)).toBe(0);
  });

  it('favours long runs and stalls', () => {
    const stall = { ...bug, finding: { property: 'convergence' } };
    const [tiny, usual, costly] = allotShrinkBudgets(search, [
      { ticks: 0, statements: 3 },
      bug,
      stall,
    ]);
    expect(tiny).toBeLessThan(usual);
    expect(usual).toBeLessThan(costly);
  });
});

describe('the shrinking budget of one bug', () => {
  const text = `cluster of 5\n${'tick 20\nclient foo\n'.repeat(20)}check 2.term is 9\n`;

  slow.it('stops the shrinker at the same point, whatever the step size of `advance`', () => {
    const [one, other] = [1, 50].map((runs) => {
      const shrinker = new Shrinker(dsl, text, { budgetWork: 40_000 });
      while (!shrinker.advance(runs)) continue;
      return [shrinker.isCut, shrinker.progress, shrinker.best.text] as const;
    });
    expect(one).toEqual(other);
    const [isCut, { work }, best] = one;
    expect(isCut).toBe(true);
    expect(work).toBeGreaterThanOrEqual(40_000);
    expect(work).toBeLessThan(50_000);
    expect(best.length).toBeLessThan(text.length);
  });

  slow.it('is spent in small steps: `advance(1)` starts at most three runs', () => {
    let starts = 0;
    class TestRun extends dsl.TestRun {
      constructor(...given: ConstructorParameters<typeof dsl.TestRun>) {
        super(...given);
        starts += 1;
      }
    }
    const shrinker = new Shrinker({ ...dsl, TestRun }, text, { budgetWork: 200_000 });
    for (let isDone = false; !isDone;) {
      starts = 0;
      isDone = shrinker.advance(1);
      expect(starts).toBeLessThanOrEqual(3);
    }
    expect(shrinker.isCut).toBe(false);
  });

  it('is not spent on an adapter that has died', () => {
    let isDead = false;
    const raft = stillAdapter(({ call }) => {
      if (isDead) throw new Error('gone');
      return call === 'campaign' ? { panic: 'no' } : undefined;
    });
    const lines = 'isolate 1\ntick 5\nheal\n'.repeat(10);
    const shrinker = new Shrinker(dsl, `cluster of 3\n${lines}campaign 0\n`, { raft });
    const { text: before } = shrinker.best;
    isDead = true;
    while (!shrinker.advance(1)) continue;
    expect(shrinker.progress.runs).toBeLessThan(20);
    expect([shrinker.isCut, shrinker.best.text]).toEqual([true, before]);
    expect(shrinker.obstacle?.message).toContain('gone');
  });
});

describe('a work budget', () => {
  it('also stops the copy of the cluster that `recover alone` runs', () => {
    const text = 'cluster of 3 with electionTimeout 5000\ncheck {0 1} recover alone\n';
    const run = new dsl.TestRun(dsl.parseFile('test.raft', text).tests[0]);
    const meter = new dsl.Runner().meter(run, 1_000);
    expect(run.advance(1)).toBe(true);
    expect(run.ticks).toBe(0);
    expect(meter.isExhausted).toBe(true);
    expect(meter.work).toBeLessThan(1_010);
  });

  slow.it('limits the cause analysis, which lists what it has not tried', () => {
    const text = `cluster of 3\n${'isolate 1\ntick 30\nheal\n'.repeat(5)}check 0.term is 77\n`;
    const [test] = dsl.parseFile('test.raft', text).tests;
    const [bounded, whole] = [3_000, undefined].map(
      (budgetWork) =>
        dsl.finished(new dsl.Runner().cause(test, dsl.runTest(test), { budgetWork })).failure
          ?.cause,
    );
    expect(bounded?.runs).toBeLessThan(6);
    expect(bounded?.untried).not.toEqual([]);
    expect(whole?.untried).toEqual([]);
  });
});
