// The search for a planted bug: which runs it starts, and which failures count. The engines are
// fake.

import { describe, expect, test } from 'vitest';
import { Hunt, isViolationOf, type RunSpec } from '../../fuzz/index.ts';
import type { HuntEngine } from '../../fuzz/run/hunt.ts';
import type { RunOptions, TestResult } from '../../dsl/index.ts';

/** The property that the run with this number violates, or `halt`; undefined when the run passes. */
type Story = (run: number, lenient: boolean) => string | undefined;

const LENGTH = 50;

/** An engine whose runs take `LENGTH` ticks, or never end where the story says so. */
function engineOf(story: Story, begun: RunSpec[] = [], lenient: unknown[] = []): HuntEngine {
  class StoryRun {
    ticks = 0;
    readonly spec: RunSpec;
    private readonly isLenient: boolean;
    private isInterrupted = false;

    constructor(spec: RunSpec, options: RunOptions) {
      this.spec = spec;
      this.isLenient = options.lenient ?? false;
      begun.push(spec);
      lenient.push(options.lenient);
    }

    private get end(): string | undefined {
      return story(Number(this.spec.seed.split('.').at(-1)), this.isLenient);
    }

    advance(ticks: number): boolean {
      const length = this.end === 'endless' ? Infinity : LENGTH;
      this.ticks = Math.min(length, this.ticks + ticks);
      return this.ticks === length;
    }

    interrupt(): void {
      this.isInterrupted = true;
    }

    result(): Partial<TestResult> {
      const { end } = this;
      if (this.isInterrupted) return { verdict: 'interrupted' };
      if (end === undefined) return { verdict: 'passed' };
      const property = end === 'halt' ? {} : { property: { name: end } };
      const failure = { message: `${end} breaks`, ...property } as NonNullable<
        TestResult['failure']
      >;
      return { verdict: end === 'halt' ? 'broken' : 'violated', failure };
    }

    planText(): string {
      return `plan of ${this.spec.seed}`;
    }
  }
  return { RandomRun: StoryRun } as unknown as HuntEngine;
}

function hunted(hunt: Hunt, portion = 7, portions = 1_000): Hunt {
  for (let k = 0; k < portions && !hunt.advance(portion); k += 1) continue;
  return hunt;
}

const holds = engineOf(() => undefined);
const breaksAt = (number: number, what = 'log matching'): Story => {
  return (run) => (run === number ? what : undefined);
};

describe('the search for a planted bug', () => {
  test.each(['halt', 'assertion'])(
    'finds an error only if the engine without the bug does not have it: %s',
    (what) => {
      const clean = engineOf(breaksAt(0, what));
      const hunt = hunted(
        new Hunt(
          engineOf(() => what),
          { seed: '4', clean },
        ),
      );
      expect(hunt.find).toMatchObject({ message: `${what} breaks`, spec: { seed: '4.1' } });
      expect(hunt.falseAlarms).toMatchObject([{ spec: { seed: '4.0' } }]);
    },
  );

  test('finds a violated assertion only if asked to', () => {
    const engine = engineOf((_, isLenient) => (isLenient ? undefined : 'assertion'));
    expect(hunted(new Hunt(engine, { seed: '4', clean: holds })).find).toBeNull();
    const { find } = hunted(new Hunt(engine, { seed: '4', clean: holds, assertions: true }));
    expect(find).toMatchObject({ property: 'assertion' });
  });

  test('tries consecutive seeds with the profile `everything` until a run fails', () => {
    const begun: RunSpec[] = [];
    const lenient: unknown[] = [];
    const hunt = hunted(
      new Hunt(engineOf(breaksAt(3), begun, lenient), { seed: '4', clean: holds }),
    );
    expect(begun.map(({ seed }) => seed)).toEqual(['4.0', '4.1', '4.2', '4.3']);
    expect(new Set(begun.map(({ profile }) => profile))).toEqual(new Set(['everything']));
    expect(begun.every(({ overrides }) => Object.keys(overrides).length === 0)).toBe(true);
    expect(lenient).toEqual([true, true, true, true]);
    expect(hunt.runs).toBe(4);
    expect(hunt.ticks).toBe(4 * LENGTH);
  });

  test('starts at the run number given in `first`', () => {
    const hunt = hunted(new Hunt(engineOf(breaksAt(7)), { seed: '4', clean: holds, first: 5 }));
    expect(hunt.find).toMatchObject({ spec: { seed: '4.7' } });
    expect(hunt.runs).toBe(3);
  });

  test('finds the first run that fails only with the bug', () => {
    const hunt = hunted(new Hunt(engineOf(breaksAt(2)), { seed: '1', clean: holds }));
    expect(hunt.find).toEqual({
      spec: { seed: '1.2', profile: 'everything', overrides: {} },
      property: 'log-matching',
      message: 'log matching breaks',
      plan: 'plan of 1.2',
    });
    expect(hunt.falseAlarms).toEqual([]);
  });

  test('reports a false alarm if a run also fails without the bug', () => {
    const both: Story = (run) => (run === 1 || run === 4 ? 'exactly once' : undefined);
    const hunt = hunted(
      new Hunt(engineOf(both), { seed: '1', clean: engineOf(breaksAt(1, 'no disruption')) }),
    );
    expect(hunt.find).toMatchObject({ spec: { seed: '1.4' }, property: 'exactly-once' });
    expect(hunt.falseAlarms).toMatchObject([{ spec: { seed: '1.1' }, property: 'no-disruption' }]);
  });

  test('ignores a run that also fails without the bug once assertions are off', () => {
    const both: Story = (run) => (run === 1 || run === 4 ? 'log matching' : undefined);
    const clean = engineOf((run, lenient) => (run === 1 && lenient ? 'log matching' : undefined));
    const hunt = hunted(new Hunt(engineOf(both), { seed: '1', clean }));
    expect(hunt.find?.spec.seed).toBe('1.4');
    expect(hunt.falseAlarms).toEqual([]);
  });

  test('repeats only the failing runs on the engine without the bug', () => {
    const asked: RunSpec[] = [];
    const clean = engineOf(() => undefined, asked);
    hunted(new Hunt(engineOf(breaksAt(5)), { seed: '1', clean }));
    expect(asked.map(({ seed }) => seed)).toEqual(['1.5']);
  });

  test('without a clean engine, also finds failures of the simulator itself', () => {
    const hunt = hunted(new Hunt(engineOf(breaksAt(0, 'halt')), { seed: '1' }));
    expect(hunt.find).toMatchObject({ property: null, message: 'halt breaks' });
  });

  test('without a clean engine, finds runs that fail with all assertions on', () => {
    const story: Story = (run, lenient) => (lenient || run === 2 ? 'log matching' : undefined);
    const hunt = hunted(new Hunt(engineOf(story), { seed: '1' }));
    expect(hunt.find?.spec.seed).toBe('1.2');
  });

  test('ends an endless run and ignores it', () => {
    const story: Story = (run) => (run === 0 ? 'endless' : run === 1 ? 'log matching' : undefined);
    const hunt = hunted(new Hunt(engineOf(story), { seed: '1', clean: holds }), 10_000);
    expect(hunt.find?.spec.seed).toBe('1.1');
    expect(hunt.ticks).toBe(100_000 + LENGTH);
  });

  test('stops at the same failing run, whatever the step size of `advance`', () => {
    const ends = [1, 49, 50, 51, 100_000].map((portion) => {
      const { find, runs, ticks } = hunted(
        new Hunt(engineOf(breaksAt(3)), { seed: '1', clean: holds }),
        portion,
      );
      return { find, runs, ticks };
    });
    expect(new Set(ends.map((end) => JSON.stringify(end))).size).toBe(1);
    expect(ends[0]?.runs).toBe(4);
  });
});

test('a violation of elected-by-quorum counts as one of election safety, but not the reverse', () => {
  expect(isViolationOf('election-safety', 'election-safety')).toBe(true);
  expect(isViolationOf('elected-by-quorum', 'election-safety')).toBe(true);
  expect(isViolationOf('election-safety', 'elected-by-quorum')).toBe(false);
  expect(isViolationOf(null, 'election-safety')).toBe(false);
});
