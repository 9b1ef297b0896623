// Replicas never differ in silence, a correct change deploys node by node, and a deliberate one is a new version.

import { describe, expect, it } from 'vitest';
import type { HostSettings, StateMachine } from '../../core/host/index.ts';
import type { Entry } from '../../core/index.ts';
import { clusterOf, Deploys } from './deploys.ts';
import { copyOf, type Hosts, READ } from './hosts.ts';

const ALL = [0, 1, 2];

/** `prices` may have one for each command. A quiet shop does not say what it has earned. */
function shop(prices: Record<string, number>, isQuiet = false): StateMachine {
  let total = 0;
  return {
    apply: ({ command: item }: Entry) => {
      total += prices[item] ?? 1;
      return { outcome: 'done', value: isQuiet ? '' : `${total}` };
    },
    read: () => `${total}`,
    snapshot: () => `${total}`,
    restore: (text: string) => void (total = Number(text)),
  };
}

it.each([
  ['gives other answers', false],
  ['reaches another state', true],
])(
  'a node that %s than before its restart stops at once, and starts with its old code',
  (what, isQuiet) => {
    const cluster = clusterOf(() => shop({ a: 4999 }, isQuiet), { founders: [0] }).sell('a');
    const disk = copyOf(cluster.disks[0]);
    cluster.deploy(0, { machine: shop({ a: 5999 }, isQuiet) });
    expect(() => cluster.send({ ...READ, manner: 'stale' } as typeof READ, undefined, 0)).toThrow(
      `n0 ${what}`,
    );
    expect([cluster.pass().stopped, cluster.disks[0]]).toEqual([[0], disk]);
    cluster.deploy(0, { machine: shop({ a: 4999 }, isQuiet) }).pass();
    expect(cluster.ask(READ)).toMatchObject({ value: '4999' });
  },
);

describe.each([{}, { snapshotEvery: 1, snapshotKeep: 0 }])('with %o', (settings) => {
  it.each(['follower', 'leader'])(
    'a %s that contradicts a majority stops, and its old code catches up',
    (role) => {
      const cluster = clusterOf(() => shop({ b: 5 }), settings).sell('a');
      cluster.deploy(1, { machine: shop({ b: 6 }) }).pass();
      cluster
        .elect(role === 'leader' ? 1 : 0)
        .sell('b')
        .pass();
      expect(cluster.errors).toEqual([
        expect.stringContaining('n1 has given other answers than a majority'),
      ]);
      const mended = shop({ b: 5 });
      cluster.deploy(1, { machine: mended }).pass().sell('a');
      expect([cluster.stopped, mended.read('')]).toEqual([[], '7']);
      expect(cluster.hosts.flatMap(({ status }) => status.differing)).toEqual([]);
    },
  );

  it('a new format of snapshots, in another order, deploys node by node', () => {
    const wrapped = (inner = shop({})): StateMachine => ({
      ...inner,
      snapshot: () => JSON.stringify({ savedAt: cluster.now, total: inner.snapshot() }),
      restore: (text, position) =>
        inner.restore(
          text.startsWith('{') ? (JSON.parse(text) as { total: string }).total : text,
          position,
        ),
    });
    const cluster = clusterOf(() => shop({}), settings).sell('a');
    for (const id of [...ALL, ...ALL]) cluster.deploy(id, { machine: wrapped() }).pass().sell('a');
    expect([cluster.errors, cluster.warnings]).toEqual([[], []]);
  });
});

it.each([
  ['given different answers', false],
  ['reached different states', true],
])('nodes that have %s without a majority each say so, and go on', (what, isQuiet) => {
  const cluster = clusterOf(() => shop({}, isQuiet));
  for (const id of ALL) cluster.deploy(id, { machine: shop({ b: id }, isQuiet) }).pass();
  cluster.sell('b').pass().sell('b').pass();
  expect(cluster.hosts.map(({ status }) => status.differing)).toEqual([
    [1, 2],
    [0, 2],
    [0, 1],
  ]);
  const warnings = cluster.warnings.filter((text) => text.includes(what));
  expect([cluster.errors, warnings.length]).toEqual([[], 6]);
});

it('durable machines are compared again after all have restarted', () => {
  const cluster = new Deploys({}, ALL).pass();
  for (const id of ALL) cluster.sell('a').deploy(id, {}).pass();
  expect(cluster.errors).toEqual([]);
  cluster.machines[1].items.push('stray');
  cluster.sell('a').pass();
  expect(cluster.stopped).toEqual([1]);
});

describe('a new version', () => {
  const second = (): Partial<HostSettings> => ({
    version: 2,
    machine: shop({ a: 500 }),
    previous: { machine: shop({ a: 4 }), convert: (euros) => `${100 * Number(euros)}` },
  });
  const versionsOf = ({ hosts }: Hosts) => hosts.map(({ status }) => status.version);

  it('begins on all nodes at once, when the last member has it', () => {
    const cluster = clusterOf(() => shop({ a: 4 })).sell('a');
    for (const id of [0, 1]) cluster.deploy(id, second()).pass().sell('a');
    expect([versionsOf(cluster), cluster.ask(READ)]).toMatchObject([[1, 1, 1], { value: '12' }]);
    cluster.deploy(2, second()).pass().sell('a');
    expect([versionsOf(cluster), cluster.ask(READ)]).toMatchObject([[2, 2, 2], { value: '1700' }]);
    expect([cluster.errors, cluster.warnings]).toEqual([[], []]);
  });

  it('lets the old class go once no node needs it, also for a node that joins', () => {
    const cluster = clusterOf(() => shop({ a: 4 })).sell('a');
    const alone = () => ({ version: 2, machine: shop({ a: 500 }) });
    expect(cluster.deploy(0, alone()).pass(1).errors).toEqual([
      expect.stringContaining('in `previous` again'),
    ]);
    for (const id of ALL) cluster.deploy(id, second()).pass();
    expect(cluster.hosts.map(({ status }) => status.needsPrevious)).toEqual([false, false, false]);
    const joiner = alone();
    for (const id of ALL) cluster.deploy(id, alone()).pass();
    cluster.deploy(3, joiner).ask({ kind: 'change', change: { kind: 'add', node: 3 } });
    expect([cluster.sell('a').errors.length, joiner.machine.read('')]).toEqual([1, '900']);
    expect(() => cluster.deploy(0, { machine: shop({ a: 4 }) })).toThrow('this node has only 1');
  });

  it('is what a new cluster begins with', () => {
    const cluster = clusterOf(() => shop({ a: 500 }), { version: 2 }).sell('a');
    expect([versionsOf(cluster), cluster.errors]).toEqual([[2, 2, 2], []]);
  });
});
