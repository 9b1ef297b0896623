// A random run depends only on its seed, and can be written as a scenario with the same hash.

import { describe, expect, it } from 'vitest';
import {
  parseFile,
  printStatements,
  RANDOM_PROFILES,
  runTest,
  type TestResult,
  TestRun,
} from '../../dsl/index.ts';
import { createRandomPort, RandomRun, type RunSpec, specText } from '../../fuzz/index.ts';
import type { RunOptions } from '../../dsl/index.ts';
import { NO_FILES } from '../dsl/helpers.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';

function specOf(seed: string, more: Partial<RunSpec> = {}): RunSpec {
  return { seed, profile: 'everything', overrides: {}, ...more };
}

function finished(spec: RunSpec, options: RunOptions = {}): { run: RandomRun; result: TestResult } {
  const run = new RandomRun(spec, options);
  while (!run.advance(1_000)) continue;
  return { run, result: run.result() };
}

function resultOf(text: string, options: RunOptions = {}): TestResult {
  const { tests, diagnostics } = parseFile('plan.raft', text, NO_FILES);
  expect(diagnostics.map(({ message }) => message)).toEqual([]);
  return runTest(tests[0], options);
}

const SEEDS = Array.from({ length: 30 }, (_, number) => `plan.${number}`);

describe('a random run', () => {
  slow.it.each(RANDOM_PROFILES)(
    'with the profile %s replays from its recording with the same hash',
    (profile) => {
      for (const seed of SEEDS.slice(0, sweep(3, 1))) {
        const { run, result } = finished(specOf(seed, { profile, overrides: { ticks: 120 } }));
        const again = resultOf(run.planText(['a comment']));
        expect([seed, again.hash, again.verdict]).toEqual([seed, result.hash, result.verdict]);
      }
    },
  );

  it('has the same hash with a trace, in steps of any size, and from a copy', () => {
    const overrides = { pace: 'stepwise' } as const;
    for (const seed of SEEDS.slice(0, sweep(10, 1))) {
      const spec = specOf(seed, { overrides });
      const { result } = finished(spec);
      expect(finished(spec, { trace: true }).result.hash).toBe(result.hash);
      const { tests } = parseFile('spec.raft', specText(spec), NO_FILES);
      const run = new TestRun(tests[0], { random: createRandomPort(overrides) });
      run.advance(7);
      const copy = run.copy();
      while (!copy.advance(3)) continue;
      expect(copy.result().hash).toBe(result.hash);
      while (!run.advance(50)) continue;
      expect(run.result().hash).toBe(result.hash);
    }
  });

  it('is different for every seed', () => {
    const texts = new Set(SEEDS.map((seed) => specText(specOf(seed)).replaceAll(seed, '')));
    expect(texts.size).toBeGreaterThan(SEEDS.length * 0.8);
    const few = SEEDS.slice(0, sweep(10, 3));
    const hashes = new Set(few.map((seed) => finished(specOf(seed)).result.hash));
    expect(hashes.size).toBe(few.length);
  });

  it('keeps its other settings when one is overridden', () => {
    for (const seed of SEEDS) {
      const lines = specText(specOf(seed)).split('\n');
      const five = specText(specOf(seed, { overrides: { nodes: 5 } })).split('\n');
      const options = (text = ''): string =>
        text.replace(/^cluster of \d+/, '').replace(/logs .*/, '');
      expect(options(five[1])).toBe(options(lines[1]));
      expect(five.at(-2)).toBe(lines.at(-2));
    }
  });

  it('switches to another seed at a branch point, which is recorded as `reseed`', () => {
    const whole = specOf('branch.1', { overrides: { ticks: 200, pace: 'steady', nodes: 3 } });
    const branch = {
      ...whole,
      overrides: { ...whole.overrides, branches: [{ tick: 100, seed: 'b' }] },
    };
    const { run, result } = finished(branch);
    expect(result.hash).not.toBe(finished(whole).result.hash);
    expect(run.planText()).toContain('reseed "b"');
    expect(resultOf(run.planText()).hash).toBe(result.hash);
  });
});

describe('`run random` in a scenario', () => {
  it('can be mixed with other statements, also inside blocks', () => {
    const text = [
      'define trouble $ticks',
      '  run random $ticks ticks with crashes, commands',
      'end',
      'cluster of 3',
      'repeat 2 times',
      '  trouble 40',
      '  calm',
      '  eventually one leader',
      'end',
      'client 9 writes done = yes',
      'eventually stateMachine.done is yes',
    ].join('\n');
    const { tests } = parseFile('mixed.raft', text, NO_FILES);
    const run = new TestRun(tests[0], { random: createRandomPort(), record: true });
    while (!run.advance(1_000)) continue;
    expect(run.result().verdict).toBe('passed');
    const kinds = new Set(run.recording.statements.map(({ action }) => action.kind));
    for (const kind of ['calm', 'eventually', 'clientWrites'] as const)
      expect(kinds).toContain(kind);
    expect(kinds).not.toContain('runRandom');
    expect(kinds).not.toContain('call');
  });

  it('quotes an earlier value with spaces correctly in the compare-and-set lines that it generates', () => {
    const text = 'cluster of 1\ntick 30\nclient 9 writes x = "to be, or not"\nsettle\n';
    const { tests } = parseFile('quoted.raft', `${text}run random 60 ticks with cas`, NO_FILES);
    const plans = SEEDS.slice(0, 10).map((seed) => {
      const random = createRandomPort({ keys: 1 });
      const run = new TestRun(tests[0], { random, seed, record: true });
      while (!run.advance(1_000)) continue;
      expect(run.result().verdict).toBe('passed');
      return printStatements(run.recording.statements).join();
    });
    expect(plans.join()).toContain('from "to be, or not" to');
  });

  it('does not count its generated lines towards the test’s statement limit', () => {
    const text = 'cluster of 3\nrun random 400 ticks with crashes\n';
    const { tests } = parseFile('limited.raft', text, NO_FILES, { statements: 2 });
    const result = runTest(tests[0], { random: createRandomPort() });
    expect(result.verdict).toBe('passed');
    expect(result.ticks).toBeGreaterThan(400);
  });

  it('is an error if the caller supplies no random generator', () => {
    const { tests } = parseFile('alone.raft', 'cluster of 1\nrun random 5 ticks', NO_FILES);
    const { verdict, failure } = runTest(tests[0]);
    expect(verdict).toBe('broken');
    expect(failure?.message).toMatchInlineSnapshot(`"this run has no generator for random runs"`);
    expect(failure?.expected).toContain('createRandomPort()');
  });
});
