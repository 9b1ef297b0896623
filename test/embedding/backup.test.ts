// A new cluster begins with a backup of a running cluster, or of one survivor's records.

import { describe, expect, it } from 'vitest';
import type { Answer } from '../../core/client/index.ts';
import { backupOfRecords, firstRecordFrom, type HostSettings } from '../../core/host/index.ts';
import { command, Hosts } from './hosts.ts';

const founders = [0, 1, 2];

function backupOf(cluster: Hosts, id: number): string {
  const answers: (Answer | null)[] = [];
  cluster.hosts[id].backUp((answer) => answers.push(answer));
  while (answers.length === 0) cluster.tick();
  return (answers[0] as { value: string }).value;
}

function restored(backups: readonly (string | undefined)[], durable: number[] = []): Hosts {
  const cluster = new Hosts({}, durable, 2);
  for (const [id, backup] of backups.entries()) {
    if (backup !== undefined) cluster.disks[id] = [firstRecordFrom(backup, { id, founders })];
    cluster.start(id);
  }
  return cluster;
}

/** It has had n3 as a member, and its log has two copies of a command. */
function usedCluster(settings: Partial<HostSettings> = {}) {
  const cluster = new Hosts(settings).tick(50);
  const client = cluster.client();
  cluster.start(3);
  client.run({ kind: 'change', change: { kind: 'add', node: 3 } });
  for (const text of 'abc') client.run(command(text));
  client.sent.at(-1)?.();
  return { cluster, client };
}

describe.each([
  ['a follower of a running cluster', {}, (one: Hosts) => backupOf(one, (one.leader + 1) % 3)],
  ['the log of a survivor', {}, (one: Hosts) => backupOfRecords(one.tick(5).disks[1]).text],
  [
    'the snapshot and the log of a survivor',
    { snapshotEvery: 5 },
    (one: Hosts) => backupOfRecords(one.tick(5).disks[1]).text,
  ],
])('a backup from %s', (_, settings, backUp) => {
  it.each([[[]], [founders]])(
    'has each acknowledged command once, with the durable machines %o',
    (durable) => {
      const backup = backUp(usedCluster(settings).cluster);
      const cluster = restored([backup, backup, backup], durable).tick(50);
      expect(cluster.client().run(command('d'))).toMatchObject({ status: 'ok', value: '4' });
      cluster.start(0);
      cluster.start(3);
      expect(cluster.tick(50).ask({ kind: 'change', change: { kind: 'add', node: 3 } })?.ok).toBe(
        true,
      );
      for (const { items } of cluster.tick(30).machines) expect(items.join('')).toBe('abcd');
    },
  );

  it('gives a cluster with a new id, in which no old member or session acts', () => {
    const { cluster: old, client } = usedCluster(settings);
    const backup = backUp(old);
    client.run(command('late'));
    const cluster = restored([backup, backup, backup]).tick(50);
    expect(cluster.hosts[0].status.cluster).not.toBe(old.hosts[0].status.cluster);
    expect(cluster.hosts[0].status.configuration.voters).toEqual(founders);
    client.cluster = cluster.elect(old.leader);
    client.sent.at(-1)?.();
    for (const { message } of old.tick().wire)
      cluster.hosts.at(message.to)?.receive(message, () => undefined);
    for (const { items } of cluster.tick(30).machines) expect(items.join('')).toBe('abc');
  });
});

it('founders with different backups, or with none, never serve together', () => {
  const { cluster: old } = usedCluster();
  const backup = backupOf(old, 0);
  expect(() => restored([backup, undefined, undefined]).tick(50)).toThrow(
    /founds no cluster, because n0 began with the backup \w+, and n\d with no backup/,
  );
});

it.each([
  ['cut', (text: string) => text.slice(0, -1), 'damaged or cut'],
  ['changed', (text: string) => text.replace('\\"a\\"', '\\"x\\"'), 'damaged or cut'],
  ['another file', () => '{}', 'not a backup'],
  ['of a later format', (text: string) => text.replace('backup 1', 'backup 2'), 'later release'],
])('a backup that is %s is refused', (_, spoil, problem) => {
  const backup = spoil(backupOf(usedCluster().cluster, 0));
  expect(() => firstRecordFrom(backup, { id: 0, founders })).toThrow(problem);
});
