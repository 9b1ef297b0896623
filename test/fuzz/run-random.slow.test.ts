// The statement `run random`: its length, its activity up to the end, and what the report says.

import { describe, expect, it } from 'vitest';
import {
  isFaultOrRequest,
  parseFile,
  type RandomPort,
  type RunOptions,
  runTest,
  type TestResult,
} from '../../dsl/index.ts';
import { createRandomPort, RandomRun, type RunSpec, specText } from '../../fuzz/index.ts';
import { createCluster } from '../../index.ts';
import { STAGES } from '../../sim/index.ts';
import { folderWith, whitewater } from '../cli/surroundings.ts';
import { NO_FILES } from '../dsl/helpers.ts';
import { sweep } from '../setup/sweep.ts';

function resultOf(text: string, options: RunOptions = {}): TestResult {
  const { tests, diagnostics } = parseFile('random.raft', text, NO_FILES);
  expect(diagnostics).toEqual([]);
  return runTest(tests[0], { random: createRandomPort(), ...options });
}

/** Watches the generator's statements from outside, during the first `length` ticks. */
function activityOf(text: string, seed: string, length: number) {
  const ticks: number[] = [];
  let longestWait = 0;
  let before = 0;
  const random: RandomPort = {
    begin(order, start) {
      const stream = createRandomPort().begin(order, start);
      const next = stream.next.bind(stream);
      stream.next = (world) => {
        const statement = next(world);
        if (before < length) longestWait = Math.max(longestWait, world.now - before);
        before = world.now;
        const isActive = statement && statement !== 'busy' && isFaultOrRequest(statement.action);
        if (isActive === true && world.now < length) ticks.push(world.now);
        return statement;
      };
      return stream;
    },
  };
  const result = resultOf(text, { seed, random });
  const stretches = [...ticks, length].map((tick, at) => tick - (ticks[at - 1] ?? 0));
  return {
    result,
    longestWait,
    longestStretch: Math.max(...stretches),
    firstThird: ticks.filter((tick) => tick < length / 3).length,
    lastThird: ticks.filter((tick) => tick >= (2 * length) / 3).length,
  };
}

function seeds(count: number): string[] {
  return Array.from({ length: count }, (_, at) => `${at + 1}`);
}

describe('without a length', () => {
  it.each(['0.5', '1.2'])('it lasts 1,000 ticks and never idles, in edition %s', (edition) => {
    const text = `edition ${edition}\ncluster of 3\nrun random with partitions\n`;
    const { result, longestStretch, longestWait } = activityOf(text, '2', 1_000);
    expect(result).toMatchObject({ verdict: 'passed', notes: [] });
    expect(result.random?.ticks).toBeGreaterThanOrEqual(1_000);
    expect(result.random?.ticks).toBeLessThan(1_200);
    expect(longestStretch).toBeLessThanOrEqual(longestWait);
  });

  it('it runs in the API', () => {
    const cluster = createCluster({ nodes: 3, seed: '2' });
    cluster.runRandom();
    expect(cluster.world.now).toBeGreaterThanOrEqual(1_000);
  });
});

describe('in edition 1.2', () => {
  it.each(['', ' with crashes, partitions, writes'])(
    'faults and requests go on to the end of `run random 3000 ticks%s`',
    (faults) => {
      const text = `edition 1.2\ncluster of 5\nrun random 3000 ticks${faults}\n`;
      const runs = seeds(sweep(200, 10)).map((seed) => activityOf(text, seed, 3_000));
      for (const { result, longestStretch, longestWait } of runs) {
        expect([result.seed, result.verdict]).toEqual([result.seed, 'passed']);
        expect(longestStretch, `seed ${result.seed}`).toBeLessThanOrEqual(longestWait);
      }
      const even = runs.filter(({ firstThird, lastThird }) => 2 * lastThird >= firstThird);
      expect(10 * even.length).toBeGreaterThanOrEqual(9 * runs.length);
    },
  );

  it('`up to` draws what edition 1.1 does, without a note', () => {
    const lines = (length: string) => `cluster of 5\nrun random ${length} with crashes, writes\n`;
    const old = activityOf(`edition 1.1\n${lines('300 ticks')}`, '1', 300);
    const upTo = activityOf(`edition 1.2\n${lines('up to 300 ticks')}`, '1', 300);
    expect(old.lastThird).toBe(0);
    expect(upTo.result.random).toEqual(old.result.random);
    expect(upTo.result.notes).toEqual([]);
  });

  it('a run of a fuzz session may idle only if its seed has drawn the length', () => {
    const spec: RunSpec = { seed: '1.4', profile: 'everything', overrides: {}, edition: '1.2' };
    expect(specText(spec)).toMatch(/^run random up to \d+ ticks/m);
    expect(specText({ ...spec, overrides: { ticks: 90 } })).toMatch(/^run random 90 ticks/m);
    const run = new RandomRun(spec);
    while (!run.advance(1_000)) continue;
    expect(resultOf(specText(spec)).hash).toBe(run.result().hash);
  });
});

it.each(STAGES)('it passes at the stage %s, which leaves out steps of its sequences', (stage) => {
  const text = `edition 1.2\nstage ${stage}\ncluster of 3\nrun random 300 ticks\n`;
  for (const seed of seeds(sweep(100, 5)))
    expect([seed, resultOf(text, { seed }).failure?.message]).toEqual([seed, undefined]);
});

describe('the report', () => {
  /** A generator that plays these lines. */
  function playing(lines: readonly string[]): RandomPort {
    const [{ statements }] = parseFile('lines', `cluster of 3\n${lines.join('\n')}`).tests;
    const from = (start: number) => {
      let at = start;
      return { next: () => statements[at++] ?? null, copy: () => from(at) };
    };
    return { begin: () => from(0) };
  }

  it('counts what happened inside the line, and no repairs or reads', () => {
    const random = playing([
      ...['crash 0', 'tick 60', 'restart 0', 'lose 1%', 'lose 0%', 'tick 20'],
      ...['client 1 writes x = 2', 'client 2 reads x', 'tick 40', 'client 1 retries', 'tick 40'],
      ...['add 3', 'tick 60', 'when 3 is up: isolate 3', 'tick 1', 'heal'],
    ]);
    const text = `edition 1.2
cluster of 3
elect 0
client 1 writes x = 1
tick 20
run random
crash leader
tick 60
client 1 writes x = 3
tick 60`;
    expect(resultOf(text, { random }).random).toEqual({
      ticks: 221,
      faults: 3,
      elections: 1,
      membershipChanges: 1,
      acknowledgedWrites: 1,
    });
  });

  it('has one line for a test with `run random`, and the same counts in JSON', async () => {
    const text = 'cluster of 3\nrun random 40 ticks\nrun random 40 ticks\ncluster of 3\ntick\n';
    const folder = folderWith({ 'a.raft': `edition 1.2\n${text}` });
    const { out } = await whitewater(folder, ['run', 'a.raft']);
    const json = await whitewater(folder, ['run', 'a.raft', '--json']);
    const [{ random }, plain] = json.out
      .trim()
      .split('\n')
      .map((line) => JSON.parse(line) as Pick<TestResult, 'random'> & { type: string })
      .filter(({ type }) => type === 'test');
    const lines = out.match(/random: .*/g);
    expect(lines).toHaveLength(1);
    expect(lines?.[0].match(/\d+/g)?.map(Number)).toEqual([
      random?.faults,
      random?.elections,
      random?.membershipChanges,
      random?.acknowledgedWrites,
    ]);
    expect(plain.random).toBeUndefined();
  });
});

it('a recorded run names the mean time between its faults', () => {
  const overrides = { pace: 'steady', gap: 100, ticks: 1 } as const;
  const run = new RandomRun({ seed: '1.3', profile: 'crash', overrides });
  while (!run.advance(1_000)) continue;
  expect(run.planText()).toContain('a fault every 72 ticks on average');
});
