// Some statements in a scenario break the assumptions behind leases. Only the lease reads that such
// a statement affects are not checked.

import { describe, expect, it } from 'vitest';
import { parseFile, TestRun } from '../../dsl/index.ts';
import type { World } from '../../sim/index.ts';
import { NO_FILES } from '../dsl/helpers.ts';

/** The shortest election timeout, and so the longest lease, in ticks. */
const LEASE = 10;

/** n0 is the leader with a lease, and all nodes have just heard from it. */
const LED = ['cluster of 3 with leases on', 'campaign 0', 'tick to 12'];

function worldAfter(...lines: string[]): World {
  return worldOf(...LED, ...lines);
}

function worldOf(...lines: string[]): World {
  const text = [...lines, 'no convergence'].join('\n');
  const { tests, diagnostics } = parseFile('leases.raft', text, NO_FILES);
  expect(diagnostics.map(({ message }) => message)).toEqual([]);
  const run = new TestRun(tests[0]);
  while (!run.advance(1_000)) continue;
  expect(run.result().failure?.message).toBeUndefined();
  return run.scope.world;
}

function doubtAfter(...lines: string[]): number {
  return worldAfter(...lines).checks.leases.doubtUntil;
}

describe('lease reads are not checked', () => {
  it.each<[string, string[], number]>([
    ['a timer is advanced by the scenario', ['tick 1 3 times'], 12],
    // The request reaches n2 in tick 13, but not the leader, which would give up its lease.
    ['a forced campaign', ['cut 0 <-> 1', 'campaign 1 by force', 'tick 1'], 13],
  ])('for one lease duration after %s', (_what, lines, since) => {
    expect(doubtAfter(...lines)).toBe(since + LEASE);
  });

  it('from the moment a forced vote-request arrives, however late', () => {
    const held = ['cut 0 <-> 1', 'hold vote-request', 'campaign 1 by force', 'tick to 40'];
    expect(doubtAfter(...held)).toBe(12 + LEASE);
    expect(doubtAfter(...held, 'deliver next vote-request to 2')).toBe(40 + LEASE);
  });
});

describe('lease reads are checked', () => {
  it.each<[string, string[]]>([
    ['in a run without faults', ['tick 50']],
    ['after a campaign of a node in contact with the leader', ['campaign 1']],
    ['after an order to forget the leader', ['expect error refused: forget leader 1']],
    ['when a timer expires early', ['isolate 1', 'set 1.leaderTimeout to 6', 'tick 8']],
    [
      'after a leadership transfer, for which the leader gives up its lease',
      ['transfer leadership to 1', 'tick 20'],
    ],
    [
      'when a node campaigns after waiting long enough',
      ['isolate 1', `tick ${LEASE}`, 'campaign 1'],
    ],
  ])('%s', (_what, lines) => {
    expect(doubtAfter(...lines)).toBe(-1);
  });

  it('as usual after a campaign if leases are turned off', () => {
    const { tests } = parseFile(
      'a.raft',
      'cluster of 3\ncampaign 0\ntick 5\ncampaign 1\ntick 1',
      NO_FILES,
    );
    const run = new TestRun(tests[0]);
    while (!run.advance(1_000)) continue;
    expect(run.scope.world.checks.leases.doubtUntil).toBe(-1);
  });
});

describe('a read', () => {
  /**
   * A forced election makes n1 leader while n0 still has its lease, and n1 commits a write to x.
   */
  const OVERTAKEN = [
    'isolate 0',
    'campaign 1 by force',
    'settle',
    'client 1 writes x = 1 to 1',
    'settle',
  ];
  const READ = 'client 2 reads x by lease from 0 without redirects';

  it('by lease that is stale because of a forced campaign is not checked, and a note says so', () => {
    const world = worldAfter(...OVERTAKEN, READ, 'tick 2');
    const [read] = world.history.records.filter(({ ended }) => ended.operation.ask.kind === 'read');
    expect(read).toMatchObject({
      isDoubtful: true,
      ended: { outcome: { status: 'ok', value: '' } },
    });
    expect(world.notes.lines).toMatchInlineSnapshot(`
      [
        "some lease reads are not checked: the scenario kept n1 from waiting for its leader (tick 12)",
      ]
    `);
    expect(world.checker.checks('linearizability')).toBe(true);
  });

  it('by lease is not checked if the clock of its leader was stopped before its election', () => {
    const stopped = ['cluster of 3 with leases on', 'clock 0 stops 20', 'campaign 0', 'settle'];
    // Its heartbeats are answered, so it holds a lease.
    const cut = ['tick 0 2 times', 'settle', 'isolate 0', 'tick until 1.state is leader'];
    const write = ['client 1 writes x = 1 to 1', 'settle'];
    const world = worldOf(...stopped, ...cut, ...write, READ, 'tick 5');
    const [, read] = world.history.records;
    expect(read.ended.outcome).toMatchObject({ status: 'ok', value: '' });
    expect(world.notes.lines.join()).toMatchInlineSnapshot(
      `"some lease reads are not checked: the clock of n0 was stopped while it led (tick 0)"`,
    );
    expect(read.isDoubtful).toBe(true);
    expect(world.checker.checks('linearizability')).toBe(true);
  });

  it('by lease is checked again once the lease after a forced campaign has expired, and a ReadIndex read is always checked', () => {
    const healed = ['heal', 'tick 60', 'client 2 reads x by lease', 'client 3 reads x', 'tick 5'];
    const world = worldAfter(...OVERTAKEN, 'client 3 reads x by index', ...healed);
    const reads = world.history.records.filter(({ ended }) => ended.operation.ask.kind === 'read');
    expect(reads.length).toBe(3);
    expect(reads.map(({ isDoubtful }) => isDoubtful)).toEqual([false, false, false]);
  });
});
