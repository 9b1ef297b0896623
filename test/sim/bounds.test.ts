// A run ends even if a bug makes nodes send messages without end.

import { describe, expect, it } from 'vitest';
import { propose } from '../../core/index.ts';
import { CORE, World, type WorldSetup } from '../../sim/index.ts';
import { parseFile, runTest, TestRun } from '../../dsl/index.ts';
import { long, slow } from '../setup/tier.ts';

/** Sends every message again in the tick in which it arrives, without end. */
function circle(world: World): World {
  world.hooks.set({
    onArrival: (message) => {
      world.network.wheel.put(message, -1, world.now, world.now);
      return true;
    },
  });
  return world;
}

function circling(setup: Partial<WorldSetup> = {}): World {
  return circle(new World({ nodes: 3, seed: '1', ...setup }));
}

/** Runs until something fails, for at most a hundred ticks. */
function untilHalted(world: World): World {
  for (let ticks = 0; ticks < 100 && !world.halted; ticks += 1) world.tick();
  return world;
}

describe('a tick that does not end', () => {
  it.each([false, true])('is a violation, also in a lenient world: %s', (lenient) => {
    const { violation, now, violations } = untilHalted(circling({ eventsPerTick: 1000, lenient }));
    expect(violation?.property).toBe('assertion');
    expect(violation?.message).toContain(` ${now} `);
    expect([violation?.message, violation?.expected]).toMatchInlineSnapshot(`
      [
        "a tick does not end: tick 15 has more than 1,000 events",
        "at most 1,000 events in one tick",
      ]
    `);
    expect(violations).toHaveLength(1);
  });

  it('is stopped by default once no correct cluster needs so many events', () => {
    const { violation, counts } = untilHalted(circling());
    expect(violation?.message).toMatchInlineSnapshot(
      `"a tick does not end: tick 15 has more than 20,120 events"`,
    );
    expect(counts.eventOrdinal).toBe(20_120);
  });

  it('is cut off at the event limit, without a violation, if assertions are turned off', () => {
    const world = circling({ eventsPerTick: 1000, off: ['assertion'] });
    let most = 0;
    while (world.now < 30) {
      world.tick();
      most = Math.max(most, world.counts.eventOrdinal);
    }
    expect(most).toBe(1000);
    expect(world.violations).toEqual([]);
  });

  it('gives the same violation in a copied world', () => {
    const world = circling({ eventsPerTick: 1000 });
    const copy = circle(world.copy());
    expect(untilHalted(copy).violation).toEqual(untilHalted(world).violation);
  });
});

long.it('a run whose messages multiply from tick to tick ends before memory is full', () => {
  const world = new World({ nodes: 3, seed: '1' });
  world.hooks.set({
    onArrival: (message) => {
      for (let copies = 0; copies < 10; copies += 1) {
        world.network.wheel.put(message, -1, world.now + 1, world.now);
      }
      return true;
    },
  });
  const { violation, now } = untilHalted(world);
  expect(violation?.message).toContain(` ${now}`);
  expect(violation?.message).toMatchInlineSnapshot(
    `"messages multiply without end: 200,040 are in flight in tick 19"`,
  );
});

describe('the limit of events per tick', () => {
  const files = { read: (): undefined => undefined };
  const clients = Array.from({ length: 60 }, (_, number) => `client ${number} writes x = 5\n`);
  const text = `cluster of 3\neventually one leader\n${clients.join('')}tick 50\n`;

  it('can be lowered for a test, which then ends as `broken`', () => {
    const [item] = parseFile('a.raft', text, files, { eventsPerTick: 40 }).tests;
    if (item === undefined) throw new Error('no test');
    const { verdict, failure } = runTest(item);
    expect(verdict).toBe('broken');
    expect(failure?.message).toMatchInlineSnapshot(
      `"a tick does not end: tick 19 has more than 40 events"`,
    );
  });

  it('is by default far above what a busy test needs', () => {
    const [item] = parseFile('a.raft', text, files).tests;
    if (item === undefined) throw new Error('no test');
    expect(runTest(item).verdict).toBe('passed');
  });

  it('grows with the cluster, so that an election among 60 nodes does not exceed it', () => {
    const world = new World({ nodes: 60, seed: '1', eventsPerTick: 1 });
    for (let ticks = 0; ticks < 60; ticks += 1) world.tick();
    expect(world.violations).toEqual([]);
  });

  it('does not count what a scenario does between two ticks', () => {
    const world = new World({ nodes: 1, seed: '1', eventsPerTick: 1 });
    world.tick();
    for (let round = 0; round < 100; round += 1) world.tickNode(0);
    expect(world.counts.eventOrdinal).toBeGreaterThan(100);
    expect(world.violations).toEqual([]);
  });
});

it.each([false, true])(
  'a call that sends messages endlessly violates `endless-call` (lenient world: %s)',
  (lenient) => {
    const world = new World({ nodes: 3, seed: '1', lenient });
    world.hooks.set({
      onArrival: (message) => {
        for (;;) world.out.messages.push(message);
      },
    });
    const { violation } = untilHalted(world);
    expect(violation?.rule).toBe('endless-call');
    expect([violation?.message, violation?.why]).toMatchInlineSnapshot(`
    [
      "a call of a node does not end: its list of messages has grown to 1,024",
      [
        "the most frequent message is pre-vote-request from n1 to n0",
      ],
    ]
  `);
  },
);

it('more than two million messages in flight are reported as `flood` at once', () => {
  const world = new World({ nodes: 3, seed: '1' });
  const { wheel } = world.network;
  world.hooks.set({
    onArrival: (message) => {
      while (wheel.count < 2_000_000) wheel.put(message, -1, world.now + 1, world.now);
      return false;
    },
  });
  const { violation } = untilHalted(world);
  expect(violation?.rule).toBe('flood');
  expect(violation?.observed).toMatchInlineSnapshot(`"2,000,001 messages in flight"`);
});

describe('in edition 0.6', () => {
  const testOf = (text: string) =>
    parseFile('a.raft', `edition 0.6\ncluster of 3\n${text}\n`, { read: () => undefined }).tests[0];

  it('an endless tick is reported after about 20,000 events', () => {
    const { violation, counts } = untilHalted(circling({ edition: '0.6' }));
    expect([violation?.rule, counts.eventOrdinal]).toEqual(['endless-tick', 20_120]);
  });

  slow.it('a steady 1,000 messages per tick in an idle cluster are reported as `flood`', () => {
    const world = new World({ nodes: 3, seed: '1', edition: '0.6' });
    const { wheel } = world.network;
    world.hooks.set({
      onArrival: (message) => {
        while (wheel.count < 1000) wheel.put(message, -1, world.now + 1, world.now);
        return true;
      },
    });
    expect(untilHalted(world).violation?.rule).toBe('flood');
  });

  long.it('a log that grows with every acknowledgement is reported as growing without end', () => {
    const step: typeof CORE.step = (node, message, out) => {
      CORE.step(node, message, out);
      if (message.kind === 'append-response') propose(node, 'a', { client: 0, sequence: 0 }, out);
    };
    const options = { inflightMax: 64 };
    const raft = { ...CORE, step };
    const world = new World({ nodes: 3, seed: '1', edition: '0.6', options, raft });
    while (!world.halted && world.now < 2000) world.tick();
    expect(world.violation?.message).toMatchInlineSnapshot(
      `"a log grows without end: n1 has 24,061 entries after tick 403"`,
    );
  });

  slow.it('a program may propose 30,000 entries at once without hitting a limit', () => {
    const world = new World({ nodes: 1, seed: '1', edition: '0.6' });
    while (world.leader() === undefined) world.tick();
    const leader = world.leader()!;
    for (let count = 0; count < 30_000; count++) {
      const request = { client: 0, sequence: 0 };
      world.call(leader, leader.core, (out) => propose(leader.core, 'a', request, out));
    }
    for (let tick = 0; tick < 20; tick++) world.tick();
    expect(leader.core.commitIndex).toBeGreaterThan(30_000);
    expect(world.violation).toBeUndefined();
  });

  it('a recorded run fails with a livelock if `settle` reaches its limit of deliveries', () => {
    const run = new TestRun(testOf('campaign 0\nsettle\nsettle'), { plan: true });
    circle(run.scope.world);
    while (!run.advance(100)) continue;
    expect(run.result().failure?.message).toMatchInlineSnapshot(
      `"messages go in circles: after 10,000 deliveries in tick 0, the cluster has not settled"`,
    );
  });

  long.it('a node may catch up on a long log entry by entry, within one tick', () => {
    const lines = [
      'set network.latency to 0',
      'set all.batchEntriesMax to 1',
      'elect 0',
      'crash 2',
      'repeat 12000 times',
      'client a',
      'tick 1',
      'end',
      'restart 2',
      'tick 5',
      'check 2.commitIndex > 12000',
    ];
    expect(runTest(testOf(lines.join('\n'))).failure).toBeUndefined();
  });
});
