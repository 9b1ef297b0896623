// Rolling upgrades from the real code of release 1.2.0, over a bus in one process.

import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import { type Ask, SessionClient } from '../../core/client/index.ts';
import type { Host, HostSettings } from '../../core/host/index.ts';
import { messageText, type readMessage } from '../../core/index.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import { command, Hosts } from './hosts.ts';

const old = (await import(resolve('fixtures/released/1.2.0/host-code.mjs'))) as {
  Host: typeof Host;
  SessionClient: typeof SessionClient;
  readMessage: typeof readMessage;
};

const ALL = [0, 1, 2];
const PATIENCE = { timeout: 300, retry: 20, pause: 2 };
/** Such a client never checks its session. */
const BUSY = { ...PATIENCE, retry: 1000, timeout: 2000 };
/** Two of these responses are more than 1.2.0 keeps. */
const LARGE = command('large9000000');

function oldCluster(settings: Partial<HostSettings> = {}, durable: number[] = [], seed = 1): Hosts {
  const cluster = new Hosts(settings, durable, seed);
  for (const id of ALL) restart(cluster, id, old.Host);
  return cluster.tick(50);
}

function restart(cluster: Hosts, id: number, release?: typeof Host): Hosts {
  cluster.releases[id] = release;
  cluster.start(id);
  return cluster;
}

function isUpgraded({ disks }: Hosts): boolean {
  return JSON.stringify(disks).includes('needs 2.0');
}

function agreedItems(cluster: Hosts): string[] {
  const [{ items }, ...others] = cluster.tick(30).machines;
  for (const other of others) expect(other.items).toEqual(items);
  return items;
}

it.each([
  ['in memory', [], {}],
  ['in memory, with snapshots', [], { snapshotEvery: 2, snapshotKeep: 0 }],
  ['durable', ALL, {}],
])('every leader serves old, new and plain clients: %s', (_, durable, settings) => {
  const cluster = oldCluster(settings, durable);
  cluster.passes = (message) => (expect(old.readMessage(messageText(message)).ok).toBe(true), true);
  const clients = [new old.SessionClient(), new SessionClient()].map((client) =>
    cluster.client(PATIENCE, client),
  );
  let count = 0;
  const writeThroughEach = (): void => {
    for (const leader of ALL) {
      cluster.tick(30).elect(leader);
      for (const client of clients)
        expect(client.run(command('a'))).toMatchObject({ status: 'ok', value: `${++count}` });
      const answer = cluster.ask(command('a'), { client: 7, sequence: ++count });
      expect(answer).toMatchObject({ result: { value: `${count}` } });
    }
  };
  writeThroughEach();
  for (const id of ALL) {
    expect(isUpgraded(cluster)).toBe(false);
    restart(cluster, id);
    writeThroughEach();
  }
  expect(isUpgraded(cluster)).toBe(true);
  expect(agreedItems(cluster)).toHaveLength(count);
});

it('busy clients keep their sessions of 1.2 through the upgrade', () => {
  const cluster = oldCluster();
  const clients = ALL.map(() => cluster.client(BUSY, new old.SessionClient()));
  for (const id of [undefined, ...ALL]) {
    if (id !== undefined) restart(cluster, id).tick(40).elect(id);
    for (const client of clients) for (const text of 'abc') client.submit(command(text));
    for (let time = 0; time < 100; time++, cluster.tick()) for (const { step } of clients) step();
  }
  const statuses = clients.flatMap(({ outcomes }) => outcomes.map(({ status }) => status));
  expect(statuses).toEqual(Array<string>(36).fill('ok'));
  expect(agreedItems(cluster)).toHaveLength(36);
  expect(isUpgraded(cluster)).toBe(true);
});

describe('a session of 1.2 that only restarted durable nodes still have', () => {
  function withExpiredSession() {
    const cluster = oldCluster({}, ALL);
    const ann = cluster.client(BUSY);
    ann.run(command('a'));
    for (let count = 0; count < 2; count++) cluster.client().run(LARGE);
    return { cluster: cluster.tick(5), ann };
  }

  it('is not served by such a leader', () => {
    const { cluster, ann } = withExpiredSession();
    restart(cluster, 0).tick(40).elect(0);
    expect(ann.run(command('b'))).toMatchObject({ reason: 'session-expired' });
    expect(ann.run(command('c'))).toMatchObject({ status: 'ok' });
    expect(agreedItems(cluster).slice(3)).toEqual(['c']);
  });

  it('ends on all nodes with the upgrade', () => {
    const { cluster, ann } = withExpiredSession();
    for (const id of ALL) restart(cluster, id);
    // Without a durable state, this node works out that the session has expired.
    delete cluster.machines[2].applied;
    restart(cluster, 2).tick(40).elect(0).client().run(command('b'));
    expect(isUpgraded(cluster)).toBe(true);
    expect(ann.run(command('c'))).toMatchObject({ reason: 'session-expired' });
    expect(agreedItems(cluster).slice(3)).toEqual(['b']);
  });

  it('is not served if it has come from a snapshot that shows no lost response', () => {
    const cluster = oldCluster({}, ALL).elect(1);
    const [ann, bob] = [0, 1].map(() => cluster.client(BUSY));
    const awaitSnapshot = (): void => {
      const count = cluster.count('snapshot-taken', 0);
      while (cluster.tick(5).count('snapshot-taken', 0) === count)
        cluster.ask(command('x'.repeat(900_000)));
    };
    ann.run(command('a'));
    awaitSnapshot();
    bob.run(command('large16000000'));
    restart(cluster.tick(5), 0, old.Host);
    bob.run(command('b'));
    awaitSnapshot();
    restart(cluster.tick(5), 0).tick(40).elect(0);
    const outcome = ann.run(command('c'));
    cluster.tick(30);
    expect(cluster.machines.map(({ items }) => items.includes('c'))).toEqual([false, false, false]);
    expect(outcome).toMatchObject({ reason: 'session-expired' });
  });

  describe('and that has a command in the log which no node has applied', () => {
    function withSkippedCommand() {
      const cluster = oldCluster({}, [0]).elect(1);
      const [ann, bob] = [0, 1].map(() => cluster.client(BUSY));
      ann.run(command('a'));
      bob.run(command('large16000000'));
      expect(ann.run(command('skipped'))).toMatchObject({ reason: 'session-expired' });
      const request = cluster
        .tick(5)
        .disks[0].flatMap((one) => ('entries' in one ? one.entries : []))
        .at(-1)?.request;
      cluster.ask(command('later'));
      return { cluster: cluster.tick(5), bob, next: { client: request?.client ?? 0, sequence: 3 } };
    }

    it('is not served as the last one that was used', () => {
      const { cluster, next } = withSkippedCommand();
      const answer = restart(cluster, 0).tick(40).elect(0).ask(command('b'), next);
      expect(agreedItems(cluster)).toHaveLength(3);
      expect(answer).toMatchObject({ reason: 'session-expired' });
    });

    it('does not take the place of another session in the upgrade', () => {
      const { cluster, bob } = withSkippedCommand();
      for (const id of ALL) restart(cluster, id);
      cluster.tick(40).elect(1).client().run(command('b'));
      expect(isUpgraded(cluster)).toBe(true);
      expect(bob.run(command('c'))).toMatchObject({ status: 'ok' });
      expect(agreedItems(cluster).slice(3)).toEqual(['b', 'c']);
    });
  });

  it('cannot come about while its command is in flight', () => {
    const cluster = oldCluster({}, [1]).elect(0);
    const [ann, bob, eve] = ALL.map(() => cluster.client(BUSY));
    ann.run(command('a'));
    bob.run(LARGE);
    eve.run(command('b'));
    for (const id of [0, 1]) restart(cluster.tick(5), id);
    cluster.tick(40).elect(0);
    eve.submit(LARGE);
    eve.step();
    expect(ann.run(command('c'))).toMatchObject({ reason: 'session-expired' });
    expect(agreedItems(cluster)).toHaveLength(4);
  });
});

it('a refusal takes as much room in a session of 1.2 on old and new members', () => {
  const cluster = oldCluster().elect(1);
  const [ann, bob, eve] = ALL.map(() => cluster.client(BUSY));
  for (const client of [eve, bob, ann]) client.run(command('a'));
  restart(cluster.tick(5), 0).tick(40).elect(0);
  const oversized = command('x'.repeat(1_000_001));
  const { value: why } = eve.run(oversized);
  // Each response has one more character. Together, they are just what 1.2.0 keeps.
  bob.run(command(`large${16_000_000 - why.length - '3'.length - 3}`));
  cluster.elect(1);
  expect(ann.run(command('b'))).toMatchObject({ status: 'ok' });
  expect(agreedItems(cluster)).toHaveLength(5);
});

it('a new session is the same on all members, whatever the size of its responses', () => {
  const cluster = restart(oldCluster(), 0).tick(40).elect(0);
  const ann = cluster.client(BUSY);
  ann.run(command('a'));
  for (let count = 0; count < 2; count++) cluster.client().run(LARGE);
  expect(ann.run(command('b'))).toMatchObject({ status: 'ok' });
  expect(agreedItems(cluster)).toHaveLength(4);
});

it.each(['is down', 'is a learner'])('the upgrade waits for an old member that %s', (kind) => {
  const cluster = oldCluster().elect(0);
  if (kind === 'is down') cluster.isolate(2);
  else cluster.ask({ kind: 'change', change: { kind: 'demote', node: 2 } });
  cluster.releases.length = 0;
  for (const id of [0, 1]) cluster.start(id, { chosenSessionsMax: 1 });
  const clients = [0, 1].map(() => cluster.tick(40).client());
  for (const client of [...clients, ...clients])
    expect(client.run(command('a'))).toMatchObject({ status: 'ok' });
  expect(isUpgraded(cluster)).toBe(false);
  cluster.passes = () => true;
  expect(agreedItems(cluster)).toHaveLength(4);
  restart(cluster, 2).tick(30).client().run(command('a'));
  expect(isUpgraded(cluster)).toBe(true);
});

it('a node can go back to 1.2.0 until the last one is upgraded', () => {
  const cluster = oldCluster({ snapshotEvery: 1 });
  for (const id of [0, 1]) restart(cluster, id);
  const ann = cluster.tick(40).elect(0).client();
  ann.run(command('a'));
  for (const id of [0, 1]) restart(cluster.tick(5), id, old.Host);
  cluster.tick(40);
  for (const deliver of ann.sent) deliver();
  expect(ann.run(command('b'))).toMatchObject({ status: 'ok' });
  expect(agreedItems(cluster)).toEqual(['a', 'b']);
});

describe('after the upgrade, a node of 1.2.0', () => {
  function upgraded(settings: Partial<HostSettings> = {}): Hosts {
    const cluster = new Hosts(settings).tick(50);
    cluster.client().run(command('a'));
    return cluster.tick(5);
  }

  it.each([
    [{}, 'needs 2.0'],
    [{ snapshotEvery: 1 }, 'Run this node with the program that took it'],
  ])('stops before it applies anything: %j', (settings, error) => {
    const cluster = upgraded(settings);
    expect(() => restart(cluster, 0, old.Host).tick(50)).toThrow(error);
    expect(cluster.machines[0].items).toEqual([]);
    expect(agreedItems(restart(cluster, 0).tick(30))).toEqual(['a']);
  });

  it.each(['add', 'add-learner'] as const)('is refused by %s', (kind) => {
    const cluster = restart(upgraded(), 3, old.Host);
    const add: Ask = { kind: 'change', change: { kind, node: 3 } };
    expect(cluster.ask(add)).toMatchObject({
      isFinal: true,
      why: 'n3 runs a release before 2.0, and this cluster has been upgraded: upgrade that node first',
    });
    expect(restart(cluster, 3).tick(10).ask(add)).toMatchObject({ kind: 'changed' });
  });
});

slow.it('under random faults, an upgrade loses and doubles nothing', () => {
  for (let seed = 1; seed <= sweep(100, 5); seed++) {
    const settings = { snapshotEvery: 1 + (seed % 30), sessionsMax: 2 + (seed % 5) };
    const cluster = oldCluster(settings, ALL.slice(seed % 4), seed);
    const draw = (limit: number): number => Math.floor(cluster.random() * limit);
    const clients = [old.SessionClient, SessionClient, old.SessionClient, SessionClient].map(
      (Client) => cluster.client({ timeout: 80, retry: 12, pause: 1 }, new Client()),
    );
    const asked = clients.map(() => 0);
    const upgradedAt = ALL.map(() => draw(400));
    for (let time = 0; time < 700; time++) {
      if (time % 40 === 0) cluster.isolate(draw(8));
      if (draw(60) === 0) cluster.start(draw(3));
      for (const id of ALL) if (upgradedAt[id] === time) restart(cluster, id);
      clients.forEach((client, at) => {
        const isIdle = client.outcomes.length === asked[at];
        if (isIdle && draw(4) === 0) client.submit(command(`${at}.${asked[at]++}`));
        client.hears = draw(8) > 0;
        client.step();
        if (draw(10) === 0) client.sent.at(draw(client.sent.length))?.();
      });
      cluster.tick();
    }
    cluster.passes = () => true;
    expect(cluster.tick(100).client().run(command('last')).status, `seed ${seed}`).toBe('ok');
    const items = agreedItems(cluster);
    expect([...new Set(items)], `seed ${seed}`).toEqual(items);
    expect(isUpgraded(cluster), `seed ${seed}`).toBe(true);
    clients.forEach(({ outcomes }, at) =>
      outcomes.forEach((outcome, number) => {
        if (outcome.status === 'unknown') return;
        expect(items[Number(outcome.value) - 1], `seed ${seed}`).toBe(`${at}.${number}`);
      }),
    );
  }
});
