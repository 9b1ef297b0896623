// A statement that cannot run may be skipped. A run that cannot continue ends, and has not passed.

import { describe, expect, test } from 'vitest';
import { createCluster, RaftFailure } from '../../api/index.ts';
import type { TestOutcome } from '../../apps/cli/shared/report/reporter.ts';
import { runSeedRange } from '../../apps/cli/shared/testing/sweep.ts';
import { AssertionFailure } from '../../core/index.ts';
import { parseFile, type RunOptions, runTest, Session, type TestResult } from '../../dsl/index.ts';
import * as language from '../../dsl/index.ts';
import { Shrinker } from '../../fuzz/index.ts';
import { CannotContinue, faults, Unsupported, World } from '../../sim/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { runCase } from '../checks/case.ts';
import { slow } from '../setup/tier.ts';
import { changing, type Habit, libraryWith } from './habits.ts';

const LED = 'cluster of 3; elect 0; tick 5';
/** A refusal to restart is no failure once the node has other settings. */
const CHANGED = `${LED}; setting cache is 1 on all`;
const REASON = 'it cannot restart';

const neverRestarts: Habit = (inner, { term }) => (term > 0 ? () => ({ refused: REASON }) : inner);

function adapterWith(...habits: Habit[]): Adapter {
  const settings = [{ name: 'cache', min: 0, max: 1, usual: 0 }];
  return new Adapter(() =>
    connectionTo(() => libraryWith([neverRestarts, ...habits], [], { settings })),
  );
}

function run(lines: string, options: RunOptions = {}): TestResult {
  const { tests, diagnostics } = parseFile('a.raft', `${lines.replaceAll('; ', '\n')}\n`);
  expect(diagnostics).toEqual([]);
  return runTest(tests[0], { raft: adapterWith(), ...options });
}

describe.each<[string, RunOptions]>([
  ['a written test', {}],
  ['a plan', { plan: true }],
  ['a random run', { skipsLacks: true }],
])('%s in which the adapter refuses a call that the run needs', (_, options) => {
  test.each([
    ['a statement', 'crash 1; restart 1; tick 9', 6],
    ['a statement within a tick', 'crash 1; client a; when 0 has applied a: restart 1; tick 9', 8],
    ['a search', 'explore 1 crash', 5],
  ])('ends as skipped, with the reason and line, if that happens in %s', (_, lines, line) => {
    const { verdict, skipped, ticks } = run(`${CHANGED}; ${lines}; no convergence`, options);
    expect([verdict, skipped]).toEqual(['skipped', { reason: REASON, line, tick: ticks }]);
  });

  test('ends as skipped if that happens in the final check', () => {
    expect(run(`${CHANGED}; crash 1`, options).verdict).toBe('skipped');
  });

  test('ends as skipped if that happens only in the copied world of `recover alone`', () => {
    const { skipped } = run(
      `${CHANGED}; crash 1; check {0 1} recover alone; no convergence`,
      options,
    );
    expect(skipped).toMatchObject({ reason: REASON, line: 6 });
  });

  test('ends as skipped if that happens only in the copied world of the final check’s reads', () => {
    const readIndex = (): never => {
      throw new Unsupported(REASON);
    };
    const { verdict, skipped } = runCase({ given: LED, bug: { readIndex } }, 'general', {
      plan: false,
      ...options,
    });
    expect([verdict, skipped?.reason]).toEqual(['skipped', REASON]);
  });
});

describe('a node that refuses to restart', () => {
  test.each<[string, string, RunOptions]>([
    ['in a statement', 'crash 1; restart 1; no convergence', {}],
    ['in a recorded run', 'crash 1; restart 1; no convergence', { plan: true }],
    ['in the final check', 'crash 1', {}],
    ['after another node got new settings', 'setting cache is 1 on 2; crash 1; restart 1', {}],
    ['at any strictness', 'crash 1; restart 1', { failOn: 'outcome' }],
  ])('fails %s', (_, lines, options) => {
    expect(run(`${LED}; ${lines}`, options)).toMatchObject({
      verdict: 'violated',
      failure: {
        message: `n1 refuses to restart from its own intact disk: ${REASON}`,
        finding: { rule: 'crash' },
      },
    });
  });

  test('fails once it has started with its new settings', () => {
    const lines =
      'cluster of 3; setting cache is 1 on 1; crash 1; restart 1; elect 0; tick 5; crash 1';
    expect(run(lines).verdict).toBe('violated');
  });

  test.each([
    ['its options have changed', 'crash 1; set 1.heartbeatTicks to 3; restart 1'],
    ['it was removed', 'remove 1; tick 20; crash 1; restart 1'],
  ])('is no failure if %s', (_, lines) => {
    expect(run(`${LED}; ${lines}`).skipped?.reason).toBe(REASON);
  });
});

test('a panic during `recover alone` lists the known bugs that preceded it in the copied world', () => {
  const compactsAndPanics: Habit = (inner) => {
    let hasCompacted = false;
    return (call) => {
      if (hasCompacted) return { panic: 'no entries' };
      hasCompacted = call.call === 'propose';
      return hasCompacted ? { write: { compact: 1 } } : inner(call);
    };
  };
  const text = `${LED}; check {0 1} recover alone`;
  const { finding } = run(text, { raft: adapterWith(compactsAndPanics) }).failure!;
  expect(run(text, { raft: adapterWith(compactsAndPanics), known: [finding!] })).toMatchObject({
    tolerated: [{ rule: 'compacted-beyond-snapshot' }],
    failure: {
      finding: { rule: 'crash', after: ['snapshot-integrity/compacted-beyond-snapshot'] },
    },
  });
});

test('a panic during `recover alone` takes its details from the copied world', () => {
  const panics: Habit = (inner) => (call) =>
    call.call === 'propose' ? { panic: 'no entries' } : inner(call);
  const detailsAfter = (nodes: string): readonly string[] => {
    const raft = new Adapter(() => connectionTo(() => libraryWith([panics])));
    const { finding } = run(`${LED}; crash 1; check {${nodes}} recover alone`, { raft }).failure!;
    return finding?.details ?? [];
  };
  // Only the copy restarts n1.
  expect(detailsAfter('0 1')).toContain('after-a-restart');
  expect(detailsAfter('0 2')).not.toContain('after-a-restart');
});

test('a recorded run skips an unsupported statement, lists it as not checked, and passes', () => {
  const { verdict, gaps = [] } = run(`plan; ${LED}; step down 0`);
  expect(verdict).toBe('passed');
  expect(gaps.map(({ code }) => code)).toContain('statements/needs-step-down');
});

test('an unmet expectation still fails a test that the adapter later cannot continue', () => {
  const lines = `${CHANGED}; show state; > something else; crash 1; restart 1`;
  expect(run(`seed 1; ${lines}`).verdict).toBe('failed');
});

test('the history is still checked for linearizability if the adapter cannot continue the run', () => {
  const readsAtOnce = changing((output, call) => {
    if (call.call === 'read') output.reads = [{ request: call.request, index: 1 }];
  });
  const { failure } = run(
    'cluster of 3 with checkQuorum off; elect 0; tick 5; cut 0 <-> {1 2}; tick 5 timeouts; client 1 writes x = 1 to 1; tick until client 1 is answered; ' +
      'client 2 reads x from 0; tick until client 2 is answered; setting cache is 1 on 2; crash 2; restart 2',
    { raft: adapterWith(readsAtOnce), failOn: 'outcome' },
  );
  expect(failure?.finding?.property).toBe('linearizability');
});

test('with assertions turned off, a failed assertion ends the run as skipped', () => {
  const step = (): never => {
    throw new AssertionFailure('it is never called', 0);
  };
  const one = { given: LED, lines: 'tick 9', bug: { step }, off: ['assertion'] } as const;
  expect(runCase(one, 'general').verdict).toBe('skipped');
});

test('after the adapter refuses a restart, the REPL accepts no statement until `undo`', () => {
  const session = new Session({ name: 'repl', raft: adapterWith(), isInteractive: true });
  const finish = (): void => {
    while (!session.advance(100)) continue;
  };
  session.offer(`${LED}; crash 1; restart 1`.replaceAll('; ', '\n'));
  finish();
  expect(session.offer('tick').kind).toBe('ended');
  session.undo(1);
  finish();
  expect(session.offer('tick').kind).toBe('taken');
});

test('after the adapter refuses a restart, a cluster’s `tick` throws even if the program caught the first error', () => {
  const cluster = createCluster({ nodes: 3, adapter: adapterWith() });
  cluster.elect(0);
  cluster.crash(0);
  expect(() => cluster.restart(0)).toThrow(RaftFailure);
  expect(() => cluster.tick()).toThrow(REASON);
});

test('after the adapter refuses a restart, a World and its copies throw instead of advancing', () => {
  const world = new World({ nodes: 3, seed: '1', raft: adapterWith().begin() });
  while (world.now < 50) world.tick();
  faults.chooseSetting(world, 0, 'cache', 1);
  faults.crash(world, 0);
  expect(() => faults.restart(world, 0)).toThrow(CannotContinue);
  for (const one of [world, world.copy()]) {
    expect(() => one.tick()).toThrow(REASON);
    expect(() => one.tickNode(1)).toThrow(REASON);
    expect(() => one.settle()).toThrow(REASON);
    expect(one.now).toBe(50);
  }
});

slow.test(
  'the shrinker discards candidates that the adapter cannot continue, and keeps shrinking',
  () => {
    let refusals = 0;
    const counts = changing(({ refused }) => void (refusals += Number(refused === REASON)));
    // The adapter refuses to restart a node with a term above 0, and n1 has never heard of one.
    const lines =
      'cluster of 3; isolate 1; elect 0; tick 5; crash 1; restart 1; heal; tick 5; check 1.term is 0';
    const raft = adapterWith(counts);
    const shrinker = new Shrinker(language, lines.replaceAll('; ', '\n'), {
      raft,
      budgetRuns: 200,
    });
    while (!shrinker.advance(100)) continue;
    expect(refusals).toBeGreaterThan(0);
    expect(shrinker.obstacle).toBeUndefined();
    expect(shrinker.isCut).toBe(false);
    expect(run(shrinker.best.text).verdict).toBe('failed');
  },
);

test('a sweep over seeds does not count a skipped run as passed, and tries the other seeds', async () => {
  const { seeds, result } = await runSeedRange({ first: 1, last: 3 }, (seed) => {
    const result = run(seed === 2 ? `${CHANGED}; crash 1` : LED, { seed: String(seed) });
    return Promise.resolve({ result } as TestOutcome);
  });
  expect(seeds).toEqual({ first: 1, last: 3, passed: 2 });
  expect(result.notes).toContain(`skipped, because ${REASON} (1 of 3 seeds, first with --seed 2)`);
});
