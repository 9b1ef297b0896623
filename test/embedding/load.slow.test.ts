// `Host` under load, with large states and slow disks.

import { describe, expect, it } from 'vitest';
import type { HostSettings } from '../../core/host/index.ts';
import type { Message } from '../../core/index.ts';
import { long } from '../setup/tier.ts';
import { command, Hosts, List, READ } from './hosts.ts';

/** Keeps only a count, and pads its snapshot. */
function counter(padding: string): HostSettings['machine'] {
  let count = 0;
  return {
    apply: () => ({ outcome: 'done', value: `${++count}` }),
    read: () => `${count}`,
    snapshot: () => `${count} ${padding}`,
    restore: (data) => void (count = parseInt(data)),
  };
}

function clusterOf(padding: string, settings: Partial<HostSettings> = {}) {
  const cluster = new Hosts(settings);
  const start = (id: number): void => cluster.start(id, { machine: counter(padding) });
  [0, 1, 2].forEach(start);
  return Object.assign(cluster.tick(50), { join: start });
}

/** Sends one command in each tick. */
function load(cluster: Hosts, ticks: number, text = 'w', until = () => false): void {
  for (let at = 0; at < ticks && !until(); at++) {
    if (cluster.leader >= 0) cluster.send(command(text));
    cluster.tick();
  }
}

const ADD = { kind: 'change', change: { kind: 'add-then-promote', node: 3 } } as const;
const SMALL = { snapshotEvery: 10, snapshotKeep: 0, options: { snapshotChunkSize: 100 } };
const isData = (message: Message): boolean => 'piece' in message && message.piece !== '';

/** Large messages take eight ticks each, one after the other. Returns how many were sent. */
function withSlowLane(cluster: Hosts, ticks: number, isLarge: typeof isData): number {
  const lane: Hosts['wire'] = [];
  let count = 0;
  for (let at = 1; at <= ticks; at++) {
    const large = cluster.wire.filter(({ message }) => isLarge(message));
    count += large.length;
    lane.push(...large);
    cluster.wire = cluster.wire.filter((one) => !large.includes(one));
    if (at % 8 === 0) cluster.wire.push(...lane.splice(0, 1));
    cluster.send(READ);
    cluster.tick();
  }
  return count;
}

describe('a large command', () => {
  const LARGE = command('x'.repeat(5000));
  const hasEntries = (message: Message): boolean =>
    'entries' in message && message.entries.length > 0;

  it('is repeated only a few times if heartbeats overtake it', () => {
    const cluster = clusterOf('');
    const answers = cluster.send(LARGE);
    expect(withSlowLane(cluster, 100, hasEntries)).toBeLessThan(8);
    expect(answers).toMatchObject([{ ok: true }]);
  });

  it('is not part of the probes that each read sends to a dead node', () => {
    const cluster = clusterOf('');
    const { leader } = cluster;
    const dead = (leader + 1) % 3;
    cluster.passes = (message) => message.to !== dead || !hasEntries(message);
    cluster.ask(LARGE);
    const probes: Message[] = [];
    cluster.passes = (message) => {
      if (message.to === dead && hasEntries(message)) probes.push(message);
      return message.to !== dead || (probes.length === 0 && !hasEntries(message));
    };
    for (let at = 0; at < 50; at++) cluster.ask(READ);
    expect(probes).toHaveLength(1);
  });

  it('is refused for now if too many wait for the disk', () => {
    const cluster = new Hosts({ founders: [0], machine: counter('') }).tick(30);
    const largest = command('x'.repeat(1e6));
    expect(Array.from({ length: 66 }, () => cluster.send(largest)).flat()).toEqual([
      { ok: false, reason: 'refused', why: 'too much uncommitted data' },
    ]);
  });
});

it('a retry waits for the entry of its first attempt', () => {
  const cluster = clusterOf('');
  const answers = [1, 2, 3].map(() => cluster.send(command('w'), { client: 1, sequence: 1 }));
  expect(cluster.tick(5).hosts[cluster.leader].status.lastIndex).toBe(2);
  expect(answers).toMatchObject([1, 2, 3].map(() => [{ result: { value: '1' } }]));
});

it('reads that were passed to a dead leader do not crowd out later requests', () => {
  const cluster = clusterOf('', { requestsMax: 3 });
  const { leader } = cluster;
  cluster.isolate(leader);
  const others = [0, 1, 2].filter((id) => id !== leader);
  for (const id of [...others, ...others, ...others]) cluster.send(READ, undefined, id);
  expect(cluster.tick(60).ask(command('w'))).toMatchObject({ ok: true });
});

describe('a snapshot transfer', () => {
  it('outlasts compactions', () => {
    const cluster = clusterOf('x'.repeat(2000), SMALL);
    load(cluster, 30);
    cluster.join(3);
    const answers = cluster.send(ADD);
    load(cluster, 190);
    expect(answers).toMatchObject([{ kind: 'changed' }]);
    expect(cluster.count('snapshot-installed', 3)).toBe(1);
  });

  it('gives a node that returns the newest snapshot, and a slow disk its time', () => {
    const cluster = clusterOf('x'.repeat(20), SMALL);
    const away = (cluster.leader + 1) % 3;
    cluster.isolate(away);
    load(cluster, 100);
    const { lastIndex, baseIndex } = cluster.hosts[cluster.leader].status;
    expect(lastIndex - baseIndex).toBeLessThan(15);
    cluster.passes = () => true;
    cluster.writeTicks = (_, id) => (id === away && cluster.now < 160 ? 60 : 0);
    load(cluster, 150);
    expect(cluster.count('snapshot-installed', away)).toBe(1);
    expect(cluster.tick(10).hosts[away].status.lastApplied).toBe(251);
  });

  it('that is stuck holds up compaction only for a time', () => {
    const cluster = clusterOf('x'.repeat(2000), SMALL);
    load(cluster, 30);
    cluster.join(3);
    cluster.passes = (message) => !isData(message);
    cluster.send(ADD);
    const lengths = Array.from({ length: 13 }, () => {
      load(cluster, 100);
      const { lastIndex, baseIndex } = cluster.hosts[cluster.leader].status;
      return lastIndex - baseIndex;
    });
    expect(Math.max(...lengths)).toBeGreaterThan(300);
    expect(Math.max(...lengths)).toBeLessThan(430);
  });

  it('sends each piece once on a slow link, and again if it is lost', () => {
    const cluster = clusterOf('x'.repeat(500), SMALL);
    load(cluster, 30);
    cluster.join(3);
    cluster.send(ADD);
    const offsets: number[] = [];
    const delayed: Hosts['wire'][] = [[], [], [], [], [], [], []];
    cluster.passes = (message) =>
      !('offset' in message && isData(message)) || offsets.push(message.offset) !== 2;
    for (let at = 0; at < 150; at++) {
      delayed.push(cluster.wire.filter(({ message }) => message.to === 3));
      cluster.wire = [
        ...cluster.wire.filter(({ message }) => message.to !== 3),
        ...delayed.shift()!,
      ];
      cluster.tick();
    }
    expect(offsets.filter((offset) => offset !== 100)).toEqual([0, 200, 300, 400, 500, 600]);
    expect(cluster.count('snapshot-installed', 3)).toBe(1);
  });

  it('repeats a large piece only a few times if heartbeats overtake it', () => {
    const cluster = clusterOf('x'.repeat(30_000), {
      ...SMALL,
      options: { snapshotChunkSize: 5000 },
    });
    load(cluster, 30);
    cluster.join(3);
    cluster.send(ADD);
    expect(withSlowLane(cluster, 400, isData)).toBeLessThan(30);
    expect(cluster.count('snapshot-installed', 3)).toBe(1);
  });

  it.each([1, 2, 7])('splits no character into pieces of %i', (snapshotChunkSize) => {
    const cluster = clusterOf('😀-'.repeat(9), { ...SMALL, options: { snapshotChunkSize } });
    load(cluster, 15);
    cluster.join(3);
    cluster.passes = (message) =>
      !('piece' in message) || Buffer.from(message.piece).toString() === message.piece;
    cluster.send(ADD);
    expect(cluster.tick(450).count('snapshot-installed', 3)).toBe(1);
  });

  long.it('brings 30 MB to a new node under load, with the defaults', () => {
    const cluster = clusterOf('x'.repeat(30e6), { requestTicks: 2000 });
    const text = 'w'.repeat(50_000);
    load(cluster, 100, text);
    cluster.join(3);
    const answers = cluster.send(ADD);
    load(cluster, 2000, text, () => answers.length > 0);
    expect(answers).toMatchObject([{ kind: 'changed' }]);
    expect(cluster.count('snapshot-installed')).toBe(1);
  });
});

describe('snapshots', () => {
  it('are due after one to two times the size of the state, at another index on each node', () => {
    const cluster = clusterOf('x'.repeat(10_000), { snapshotLogSizeMin: 1000 });
    load(cluster, 700);
    const indexes = [0, 1, 2].map((id) =>
      cluster.events.flatMap((event) =>
        event.kind === 'snapshot-taken' && event.id === id ? [event.index] : [],
      ),
    );
    const gaps = indexes.flatMap((own) => own.slice(1).map((index, at) => index - own[at]));
    expect(gaps.length).toBeGreaterThan(8);
    expect(gaps.filter((gap) => gap < 100 || gap > 200)).toEqual([]);
    // Two nodes may meet at an index by chance.
    expect(new Set(indexes.flat()).size).toBeGreaterThan(indexes.flat().length - 3);
  });

  it.each([
    ['w', 100],
    ['w'.repeat(100_000), 2],
  ])('leave few large entries in the log, case %#', (text, kept) => {
    const cluster = new Hosts({ founders: [0], machine: counter('') }).tick(30);
    while (cluster.count('snapshot-taken') === 0) {
      for (let at = 0; at < kept; at++) cluster.send(command(text));
      cluster.tick();
    }
    const [taken, compacted] = cluster.events.slice(-2) as { index: number }[];
    expect(taken.index - compacted.index).toBe(kept);
  });

  it('leave the entries that a follower with a busy disk needs', () => {
    const cluster = clusterOf('', { snapshotLogSizeMin: 10_000, snapshotKeep: 0 });
    cluster.writeTicks = ({ kind }, id) =>
      kind === 'checkpoint' && id !== cluster.leader ? 90 : 0;
    load(cluster, 1300);
    expect(cluster.count('snapshot-taken', cluster.leader)).toBeGreaterThan(4);
    expect(cluster.count('snapshot-installed')).toBe(0);
  });

  it('leave a follower behind whose disk hangs, although it answers', () => {
    const cluster = clusterOf('', { snapshotLogSizeMin: 2000, snapshotKeep: 0 });
    const { leader } = cluster;
    cluster.syncs = (id) => id !== (leader + 1) % 3;
    load(cluster, 100);
    const { lastIndex, baseIndex } = cluster.hosts[leader].status;
    expect(lastIndex - baseIndex).toBeLessThan(40);
  });

  it('wait during a transfer, because each would write the kept log again', () => {
    const cluster = clusterOf('x'.repeat(2000), SMALL);
    load(cluster, 30);
    cluster.join(3);
    cluster.send(ADD);
    load(cluster, 12);
    const before = cluster.count('snapshot-taken', cluster.leader);
    load(cluster, 100, 'w', () => cluster.count('snapshot-installed') > 0);
    expect(cluster.count('snapshot-taken', cluster.leader)).toBe(before);
  });

  it('of a large state are complete some ticks later, and survive a restart', () => {
    const machine = counter('x'.repeat(5e6));
    const cluster = new Hosts({ founders: [0], snapshotLogSizeMin: 1000, machine }).tick(30);
    load(cluster, 40);
    const [record] = cluster.tick().disks[0];
    const { snapshot, entries } =
      record.kind === 'checkpoint' ? record.state : expect.unreachable();
    expect(entries.at(-1)!.index).toBeGreaterThan(snapshot!.index + 1);
    cluster.start(0, { machine: counter('') });
    expect(cluster.tick(30).ask(READ)).toMatchObject({ value: '40' });
    Object.assign(snapshot!, { data: `${snapshot!.data.slice(0, -1)}y` });
    expect(() => cluster.start(0)).toThrow('the store is damaged');
  });
});

describe('a checkpoint', () => {
  const deposed = (cluster: Hosts): number => cluster.count('stepped-down');

  it.each([
    ['in memory', [], 1],
    ['in memory', [], 2],
    ['durable', [0, 1, 2], 1],
  ])('that is slow on all disks deposes nobody: %s, %j, every %i ticks', (_, durable, pause) => {
    const cluster = new Hosts({ snapshotEvery: 40 }, durable).tick(50);
    cluster.writeTicks = ({ kind }) => (kind === 'checkpoint' ? 100 : 0);
    for (let at = 0; at < 500; at++) {
      cluster.send(command('w'));
      cluster.tick(pause);
    }
    expect(cluster.count('snapshot-taken')).toBeGreaterThan(8);
    expect(deposed(cluster)).toBe(0);
  });

  it('of the only live follower deposes nobody, even after a lost message', () => {
    const cluster = new Hosts({ snapshotEvery: 5 }).tick(50);
    const [dead, busy] = [1, 2].map((step) => (cluster.leader + step) % 3);
    cluster.writeTicks = ({ kind }, id) => (kind === 'checkpoint' && id === busy ? 100 : 0);
    cluster.isolate(dead);
    while (cluster.count('snapshot-taken', busy) === 0) cluster.ask(command('w'));
    cluster.send(command('lost'));
    cluster.wire = [];
    load(cluster, 120);
    expect(deposed(cluster)).toBe(0);
  });

  it('that never ends deposes the leader at last', () => {
    const cluster = new Hosts({ snapshotEvery: 5 });
    const { leader } = cluster.tick(50);
    cluster.start(leader, { machine: new List(true) });
    while (cluster.tick(30).leader !== leader) cluster.hosts.at(cluster.leader)!.stepDown();
    const before = deposed(cluster);
    cluster.writeTicks = ({ kind }, id) => (kind === 'checkpoint' && id === leader ? Infinity : 0);
    load(cluster, 20);
    expect(deposed(cluster.tick(900))).toBe(before);
    expect(deposed(cluster.tick(200))).toBe(before + 1);
  });
});
