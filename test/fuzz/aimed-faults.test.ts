// What random runs do since edition 0.9: faults at events, overdue messages and long backlogs.

import { describe, expect, it } from 'vitest';
import { parseFile, printStatements, runTest, TestRun } from '../../dsl/index.ts';
import { createRandomPort } from '../../fuzz/index.ts';
import { HOST_EVENT_KINDS, type Packet } from '../../sim/index.ts';
import { NO_FILES } from '../dsl/helpers.ts';
import { slow } from '../setup/tier.ts';

function testOf(...lines: string[]) {
  const { tests, diagnostics } = parseFile('aimed.raft', lines.join('\n'), NO_FILES);
  expect(diagnostics.map(({ message }) => message)).toEqual([]);
  return tests[0];
}

const HEAD = ['edition 0.9', 'cluster of 3'];

function start(faults: string, ticks: number, seed: number): TestRun {
  const test = testOf(...HEAD, `run random ${ticks} ticks with ${faults}`);
  const random = createRandomPort({ pace: 'steady', gap: 5 });
  return new TestRun(test, { random, seed: `${seed}`, record: true });
}

function finish(run: TestRun): readonly string[] {
  while (!run.advance(1_000)) continue;
  expect(run.result().verdict).toBe('passed');
  return printStatements(run.recording.statements);
}

describe('events that can trigger faults, such as `elected` and `log-truncated`,', () => {
  const lines = [
    ...['elect 0', 'tick 5', 'isolate 0', 'client 1 sends lost to 0 without redirects', 'tick 2'],
    ...['elect 1', 'heal', 'tick 10', 'crash 2', 'client a b', 'tick 15', 'compact 1', 'restart 2'],
    ...['tick 20', 'client 2 reads x from 1', 'tick 5', 'transfer leadership to 0', 'tick 10'],
  ];

  it('are counted on the right nodes, with and without a trace', () => {
    const places = [false, true].map((trace) => {
      const run = new TestRun(testOf('edition 0.9', 'plan', 'cluster of 3', ...lines), { trace });
      finish(run);
      const { nodes } = run.scope.world;
      const where = (kind: string) =>
        nodes.filter(({ events }) => [...events.counts.keys()].some((one) => one === kind));
      return Object.fromEntries(
        HOST_EVENT_KINDS.map((kind) => [kind, where(kind).map(({ id }) => id)]),
      );
    });
    expect(places[1]).toEqual(places[0]);
    expect(places[0]).toMatchObject({
      'vote-requested': [0, 1],
      'term-raised': [0, 1, 2],
      elected: [0, 1],
      'log-truncated': [0],
      'snapshot-sent': [1],
      'timeout-now-sent': [1],
      'read-requested': [1],
      'node-crashed': [2],
      'node-started': [0, 1, 2],
    });
  });
});

slow.describe('random faults that are triggered by events', () => {
  const SEEDS = [1, 2, 3, 4, 5, 6, 7, 8];

  it('are recorded as `when event` lines that replay with the same hash', () => {
    const events = SEEDS.flatMap((seed) => {
      const run = start('aimed-faults, crossed-operations', 400, seed);
      const lines = finish(run);
      const plan = testOf('edition 0.9', 'plan', `seed ${seed}`, 'cluster of 3', ...lines);
      expect([seed, runTest(plan).hash]).toEqual([seed, run.hash]);
      return lines.flatMap((line) => /^when event (\S+) on \d+: (?!client)/.exec(line)?.[1] ?? []);
    });
    expect(events).toEqual(expect.arrayContaining(['log-truncated', 'snapshot-sent', 'elected']));
  });

  it('continue identically in a copy of the run that is made while they wait', () => {
    const run = start('aimed-faults', 300, 1);
    const copies = [30, 7, 31, 13].map((ticks) => (run.advance(ticks), run.copy()));
    const lines = finish(run);
    for (const copy of copies) expect([finish(copy), copy.hash]).toEqual([lines, run.hash]);
  });
});

slow.describe('the random fault `overdue-messages`', () => {
  it('delivers a message more than two timeouts after a later one on the same link', () => {
    const run = start('overdue-messages', 1_500, 1);
    const { world } = run.scope;
    const arrivals: { packet: Packet; tick: number }[] = [];
    const delivered = (packet: Packet): void => void arrivals.push({ packet, tick: world.now });
    world.listen({ delivered, copy: () => null });
    finish(run);
    const requests = arrivals.flatMap(({ packet, tick }) =>
      packet.kind === 'append-request' ? { ...packet, tick } : [],
    );
    const isOverdue = ({ id, from, to, tick }: (typeof requests)[number]): boolean =>
      requests.some(
        (one) => one.from === from && one.to === to && one.id > id && one.tick < tick - 20,
      );
    expect(requests.some(isOverdue)).toBe(true);
  });
});

describe('the random fault `interrupted-elections`', () => {
  it('leaves a candidate behind while a later term has a leader', () => {
    const run = start('interrupted-elections', 600, 1);
    const { world } = run.scope;
    const isBehind = (): boolean =>
      world.nodes.some(
        ({ state, core }) =>
          state === 'candidate' &&
          (core?.currentTerm ?? 0) < (world.leader()?.core.currentTerm ?? 0),
      );
    let ticks = 0;
    while (!run.advance(1)) ticks += Number(isBehind());
    expect(run.result().verdict).toBe('passed');
    expect(ticks).toBeGreaterThan(0);
  });
});

describe('the random fault `silent-followers`', () => {
  it('requests two leadership transfers to the same unresponsive follower', () => {
    const lines = finish(start('silent-followers', 1_000, 1)).join('\n');
    expect(lines).toMatch(/^tick 50\n(transfer leadership to \d)\ntick 12\n\1$/m);
  });
});

describe('the random fault `long-backlogs`', () => {
  it('leaves a node more than 256 entries behind', () => {
    const run = start('long-backlogs', 100, 1);
    const { nodes } = run.scope.world;
    let most = 0;
    while (!run.advance(5)) {
      const ends = nodes.map(({ disk }) => disk.lastIndex);
      most = Math.max(most, Math.max(...ends) - Math.min(...ends));
    }
    expect(run.result().verdict).toBe('passed');
    expect(most).toBeGreaterThan(256);
  });
});
