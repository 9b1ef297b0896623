// A host checks its operator's duties: the right cluster, the same founders, a fresh machine, and a disk that never
// goes back in time.

import { expect, it } from 'vitest';
import { FIRST_RECORD, type HostSettings } from '../../core/host/index.ts';
import { command, copyOf, Hosts, List } from './hosts.ts';

function warningsOf(settings: Partial<HostSettings> = {}, seed = 1) {
  const warnings: string[] = [];
  const cluster = new Hosts({ onWarning: (text) => warnings.push(text), ...settings }, [], seed);
  return { cluster: cluster.tick(50), warnings };
}

const idsOf = ({ hosts }: Hosts) => [...new Set(hosts.map(({ status }) => status.cluster))];

it.each([{}, { snapshotEvery: 2, snapshotKeep: 0 }])(
  'a cluster keeps one id over leaders and restarts, and a new node learns it: %o',
  (settings) => {
    const { cluster } = warningsOf(settings);
    const ids = idsOf(cluster);
    expect(ids).toEqual([expect.any(String)]);
    for (const text of 'abc') cluster.ask(command(text));
    cluster.elect((cluster.leader + 1) % 3).tick(10);
    for (const id of [0, 1, 2]) cluster.start(id);
    expect(idsOf(cluster)).toEqual(ids);
    cluster.tick(50).start(3);
    expect(cluster.ask({ kind: 'change', change: { kind: 'add', node: 3 } })?.ok).toBe(true);
    expect(idsOf(cluster.tick(20))).toEqual(ids);
  },
);

it('a node of another cluster with the same founders is refused, and keeps its data', () => {
  const { cluster, warnings } = warningsOf();
  const { cluster: other } = warningsOf({}, 2);
  for (const text of 'abc') cluster.ask(command(text));
  other.ask(command('x'));
  const id = (cluster.leader + 1) % 3;
  cluster.disks[id] = copyOf(other.tick(5).disks[id]);
  cluster.start(id);
  expect(cluster.tick(60).ask(command('d'))?.ok).toBe(true);
  expect(cluster.machines[id].items).toEqual(['x']);
  expect(cluster.hosts[id].status.lastIndex).toBe(other.hosts[id].status.lastIndex);
  expect(warnings).toContainEqual(
    expect.stringContaining(`n${id} is in the cluster ${idsOf(other).join()}`),
  );
});

it('new nodes with edited founders form no cluster beside the old one', () => {
  const { cluster, warnings } = warningsOf({ founders: [0] });
  cluster.ask(command('a'));
  for (const id of [1, 2]) cluster.start(id, { founders: [0, 1, 2] });
  const errors: string[] = [];
  for (let tick = 0; tick < 100; tick++) {
    try {
      cluster.tick();
    } catch (error) {
      errors.push((error as Error).message);
    }
  }
  expect(cluster.hosts.map(({ status }) => status.role)).toEqual(['leader', 'stopped', 'stopped']);
  expect(errors[0]).toMatch(
    /founds no cluster, because n0 has the founders \{0\}, and n\d has \{0 1 2\}/,
  );
  expect(warnings[0]).toContain('has the founders {0 1 2}');
});

it('a machine that has kept its state begins again from that of its first start', () => {
  const machine = new List();
  machine.items.push('seed');
  const cluster = new Hosts({ founders: [0], machine }).tick(30);
  cluster.ask(command('a'));
  for (let starts = 0; starts < 2; starts++) {
    cluster.start(0);
    cluster.tick(30);
    expect(machine.items).toEqual(['seed', 'a']);
  }
  machine.restore = () => {
    throw new Error('not supported');
  };
  expect(() => cluster.start(0)).toThrow("not in the state of this node's first start");
});

it('a new node applies nothing before it has stored the first state of its machine', () => {
  const cluster = new Hosts();
  cluster.start(2, { store: { read: () => [FIRST_RECORD], write: () => undefined } });
  const { status } = cluster.tick(50).hosts[2];
  expect([status.commitIndex, status.lastApplied]).toEqual([1, 0]);
});

it('a follower that has gone back in time is named, and no longer keeps its leader in office', () => {
  const { cluster, warnings } = warningsOf();
  const { leader } = cluster;
  const [one, other] = [(leader + 1) % 3, (leader + 2) % 3];
  const earlier = copyOf(cluster.disks[one]);
  for (const text of 'abc') cluster.ask(command(text));
  cluster.tick(5).disks[one] = earlier;
  cluster.start(one);
  expect(cluster.tick(10).hosts[leader].status.lost).toEqual([one]);
  expect(warnings).toEqual([expect.stringContaining(`n${one}, which has gone back in time`)]);
  cluster.isolate(other);
  expect(cluster.tick(25).count('stepped-down', leader)).toBe(1);
});

it('a node whose committed entries a leader lacks stops, and says that its folder may have the only copy', () => {
  const { cluster } = warningsOf();
  const { leader } = cluster;
  const others = [(leader + 1) % 3, (leader + 2) % 3];
  const earlier = others.map((id) => copyOf(cluster.disks[id]));
  for (const text of 'abc') cluster.ask(command(text));
  cluster.tick(5).isolate(leader);
  others.forEach((id, at) => {
    cluster.disks[id] = earlier[at];
    cluster.start(id);
  });
  cluster.tick(100).passes = () => true;
  expect(() => cluster.tick(30)).toThrow(
    `Keep the folder of n${leader}, which may be the only one`,
  );
  expect(cluster.machines[leader].items).toEqual(['a', 'b', 'c']);
});

it('a late rejection is no sign of lost entries', () => {
  const { cluster, warnings } = warningsOf();
  const id = (cluster.leader + 1) % 3;
  cluster.isolate(id);
  for (const text of 'ab') cluster.ask(command(text));
  const late: (() => void)[] = [];
  cluster.passes = () => true;
  for (let tick = 0; tick < 10; tick++) {
    for (const { message, deliver } of cluster.tick().wire)
      if (message.kind === 'append-response' && !message.success) late.push(deliver);
  }
  expect(late).not.toEqual([]);
  for (const deliver of late) deliver();
  expect(cluster.wire.map(({ message }) => message.kind)).toContain('read-request');
  expect([cluster.tick(10).hosts[cluster.leader].status.lost, warnings]).toEqual([[], []]);
});

it('a command on which apply throws is named, and a mended machine gets past it', () => {
  const machine = new List();
  const apply = machine.apply.bind(machine);
  machine.apply = (entry) => (entry.command === 'poison' ? JSON.parse('') : apply(entry)) as never;
  const { cluster, warnings } = warningsOf({ founders: [0], machine });
  cluster.ask(command('a'));
  expect(() => cluster.ask(command('poison'))).toThrow(SyntaxError);
  expect(warnings).toEqual([expect.stringContaining('on entry 3, the command "poison"')]);
  machine.apply = (entry) =>
    entry.command === 'poison' ? ({ outcome: 'mismatch', value: '' } as never) : apply(entry);
  cluster.start(0);
  cluster.tick(30).ask(command('b'));
  expect(machine.items).toEqual(['a', 'b']);
});

it.each([1n, undefined, { a: 1 }])(
  'a read that returns %o is refused, and the node goes on',
  (value) => {
    const machine = Object.assign(new List(), { read: () => value as never });
    const cluster = new Hosts({ founders: [0], machine }).tick(30);
    const answer = cluster.ask({ kind: 'read', query: '', manner: 'index' });
    expect(answer).toMatchObject({ ok: false, isFinal: true });
    expect(cluster.ask(command('a'))?.ok).toBe(true);
  },
);

it('of many queued commands, those that were never sent had no effect', () => {
  const cluster = new Hosts().tick(50);
  const client = cluster.client({ timeout: 50, retry: 20, pause: 2 });
  for (let count = 0; count < 40; count++) client.submit(command('x'));
  while (client.outcomes.length < 40) client.finish();
  const count = (status: string) => client.outcomes.filter((one) => one.status === status).length;
  expect(count('error')).toBeGreaterThan(10);
  expect([count('unknown'), count('ok')]).toEqual([0, cluster.tick(10).machines[0].items.length]);
});

it.each([null, false])('a `rejects` that returns %o lets the command in', (value) => {
  const machine = Object.assign(new List(), { rejects: () => value as never });
  new Hosts({ founders: [0], machine }).tick(30).ask(command('a'));
  expect(machine.items).toEqual(['a']);
});
