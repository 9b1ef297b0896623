// Upgrades from the real code of earlier releases, over a bus in one process.

import { resolve } from 'node:path';
import { describe, expect, it } from 'vitest';
import type { SessionClient } from '../../core/client/index.ts';
import type { Host, HostSettings } from '../../core/host/index.ts';
import { command, Hosts } from './hosts.ts';

const ALL = [0, 1, 2];
const PATIENCE = { timeout: 300, retry: 20, pause: 2 };

describe.each(['1.2.0', '2.0.0'])('a cluster of %s', async (release) => {
  const old = (await import(resolve(`fixtures/released/${release}/host-code.mjs`))) as {
    Host: typeof Host;
    SessionClient: typeof SessionClient;
  };

  function oldCluster(settings: Partial<HostSettings> = {}, durable: number[] = []): Hosts {
    const cluster = new Hosts(settings, durable);
    for (const id of ALL) {
      cluster.releases[id] = old.Host;
      cluster.start(id);
    }
    return cluster.tick(50);
  }

  it.each([
    ['in memory', [], {}],
    ['in memory, with snapshots', [], { snapshotEvery: 2, snapshotKeep: 0 }],
    ['durable', ALL, {}],
  ])(
    'keeps its commands, and gets an identity, when all nodes restart: %s',
    (_, durable, settings) => {
      const cluster = oldCluster(settings, durable);
      const client = cluster.client(PATIENCE, new old.SessionClient());
      for (const text of 'abcde') expect(client.run(command(text)).status).toBe('ok');
      cluster.tick(10).releases.length = 0;
      for (const id of ALL) cluster.start(id);
      cluster.tick(60);
      // A late copy of the last command has no effect.
      client.sent.at(-1)?.();
      expect(cluster.client().run(command('f'))).toMatchObject({ status: 'ok', value: '6' });
      for (const { items } of cluster.tick(10).machines) expect(items.join('')).toBe('abcdef');
      const ids = new Set(cluster.hosts.map(({ status }) => status.cluster));
      expect([...ids]).toEqual([expect.any(String)]);
    },
  );

  it('goes on with a session that was in use', () => {
    const cluster = oldCluster();
    const client = cluster.client(
      { ...PATIENCE, retry: 1000, timeout: 2000 },
      new old.SessionClient(),
    );
    client.run(command('a'));
    cluster.tick(10).releases.length = 0;
    for (const id of ALL) cluster.start(id);
    cluster.tick(60);
    expect(client.run(command('b'))).toMatchObject({ status: 'ok', value: '2' });
  });

  if (release === '1.2.0')
    it('ends a session that only restarted durable nodes still have', () => {
      const cluster = oldCluster({}, ALL);
      const ann = cluster.client({ ...PATIENCE, retry: 1000, timeout: 2000 });
      ann.run(command('a'));
      // Two of these responses are more than 1.2.0 keeps.
      for (let count = 0; count < 2; count++) cluster.client().run(command('large9000000'));
      cluster.tick(5).releases.length = 0;
      // Without a durable state, this node works out that the session has expired.
      delete cluster.machines[2].applied;
      for (const id of ALL) cluster.start(id);
      cluster.tick(60).elect(0);
      expect(ann.run(command('b'))).toMatchObject({ reason: 'session-expired' });
      for (const { items } of cluster.tick(10).machines) expect(items).toHaveLength(3);
    });

  it('is refused by an upgraded node, which says to stop all nodes', () => {
    const cluster = oldCluster();
    const id = (cluster.leader + 1) % 3;
    const warnings: string[] = [];
    cluster.releases[id] = undefined;
    cluster.start(id, { onWarning: (text) => warnings.push(text) });
    const { lastIndex } = cluster.hosts[id].status;
    expect(cluster.client(PATIENCE, new old.SessionClient()).run(command('a')).status).toBe('ok');
    expect(cluster.tick(50).hosts[id].status.lastIndex).toBe(lastIndex);
    expect(warnings[0]).toMatch(/runs a release before 3\.0.*stop all nodes/);
  });
});
