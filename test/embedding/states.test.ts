// Nodes notice a different state behind equal answers, and no form of a snapshot stops a correct cluster.

import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import type { HostSettings, StateMachine } from '../../core/host/index.ts';
import { StateDigest, stateDigestOf } from '../../core/host/state-digest.ts';
import { sweep } from '../setup/sweep.ts';
import { clusterOf, type Deploys } from './deploys.ts';
import { command, copyOf } from './hosts.ts';

type Row = [key: string, count: number];

interface Format {
  readonly write: (rows: Row[]) => string;
  readonly read: (text: string) => Row[];
}

const PLAIN: Format = { write: JSON.stringify, read: (text) => JSON.parse(text) as Row[] };

/** Counts each command, and never says so. */
function tally(format = PLAIN, keyOf = (key: string) => key) {
  const machine = {
    rows: [] as Row[],
    restores: 0,
    apply({ command: text }) {
      const row = machine.rows.find(([key]) => key === keyOf(text));
      if (row === undefined) machine.rows.push([keyOf(text), 1]);
      else row[1] += 1;
      return { outcome: 'done', value: '' };
    },
    read: () => JSON.stringify(machine.rows.toSorted(([a], [b]) => a.localeCompare(b))),
    snapshot: () => format.write(machine.rows),
    restore(text) {
      machine.restores += 1;
      machine.rows = format.read(text);
    },
  } as StateMachine & { rows: Row[]; restores: number };
  return machine;
}

/** It puts each changed row last, which changes nothing but their order. */
function reordering(format: Format): StateMachine {
  const machine = tally(format);
  const apply = machine.apply.bind(machine);
  machine.apply = (entry) => {
    const result = apply(entry);
    machine.rows.sort(([a], [b]) => Number(a === entry.command) - Number(b === entry.command));
    return result;
  };
  return machine;
}

/** Adds something once there are rows, so that new machines do not give it away. */
const noting = (note: () => unknown): Format => ({
  write: (rows) => JSON.stringify(rows.length === 0 ? { rows } : { rows, note: note() }),
  read: (text) => (JSON.parse(text) as { rows: Row[] }).rows,
});
/** `PLAIN` takes these objects for rows, and writes them again. */
const OBJECTS: Format = {
  write: (rows) => JSON.stringify(rows.map(([key, count]) => ({ key, count }))),
  read: (text) =>
    (JSON.parse(text) as (Row | { key: string; count: number })[]).map((row) =>
      Array.isArray(row) ? row : [row.key, row.count],
    ),
};
/** `PLAIN` throws on this. */
const LINES: Format = {
  write: (rows) => (rows.length === 0 ? '[]' : rows.map((row) => row.join(' ')).join('\n')),
  read: (text) =>
    text.startsWith('[')
      ? PLAIN.read(text)
      : text.split('\n').map((line) => [line.split(' ')[0], Number(line.split(' ')[1])]),
};
const NESTED: Format = {
  write: (rows) => JSON.stringify({ inner: LINES.write(rows) }),
  read: (text) => LINES.read((JSON.parse(text) as { inner: string }).inner),
};
const BASE64: Format = {
  write: (rows) => btoa(PLAIN.write(rows)),
  read: (text) => PLAIN.read(atob(text)),
};

const SEEDS = Array.from({ length: sweep(60, 3) }, (_, at) => at + 1);

function settingsFor(seed: number): Partial<HostSettings> & { founders: number[] } {
  return {
    founders: seed % 4 === 3 ? [0, 1, 2, 3, 4] : [0, 1, 2],
    ...[{}, { snapshotEvery: 3, snapshotKeep: 0 }, { snapshotLogSizeMin: 1000 }][seed % 3],
    ...(seed % 5 === 2 && { snapshotSizePerTick: 10, options: { snapshotChunkSize: 16 } }),
  };
}

/** Sends commands at a random rate, while messages get lost and the leader changes. */
function work(cluster: Deploys, ticks: number, keys = 'abcde'): void {
  const { random } = cluster;
  const [rate, loss] = [[0.05, 0.5, 1][Math.floor(3 * random())], random() < 0.5 ? 0 : 0.1];
  cluster.passes = () => random() >= loss;
  for (let tick = 0; tick < ticks; tick++) {
    const key = keys[Math.floor(keys.length * random())];
    if (cluster.leader >= 0 && random() < rate) cluster.send(command(key));
    if (cluster.leader >= 0 && random() < 0.005) cluster.hosts[cluster.leader].stepDown();
    cluster.pass(1);
  }
  cluster.passes = () => true;
}

describe('a correct cluster goes on, and its nodes keep their states, with', () => {
  type Make = (id: number, now: () => number) => StateMachine;
  const plain: Make = () => tally();
  const [time, coarseTime, host]: Make[] = [
    (_, now) => tally(noting(now)),
    (id, now) => tally(noting(() => Math.floor((now() + 3 * id) / 20))),
    (id) => tally(noting(() => (id === 1 ? 'west' : 'east'))),
  ];
  const keptHost: Make = (id) => {
    let zone = id === 1 ? 'west' : 'east';
    return tally({
      write: (rows) => JSON.stringify({ rows, zone }),
      read(text) {
        const read = JSON.parse(text) as { rows: Row[]; zone: string };
        ({ zone } = read);
        return read.rows;
      },
    });
  };
  const anyOrder: Make = (_, now) =>
    tally({ ...PLAIN, write: (rows) => PLAIN.write(now() % 2 ? rows : rows.toReversed()) });

  // Earlier code must never be sent a snapshot that it cannot read.
  const NO_SNAPSHOTS = { snapshotEvery: 0 };
  it.each<[string, Make, Make, object?]>([
    ['a new format that the old code keeps as it is', plain, () => tally(OBJECTS), NO_SNAPSHOTS],
    ['a new format on which the old code throws', plain, () => tally(LINES), NO_SNAPSHOTS],
    [
      'a new format that the old code reads',
      () => tally({ ...OBJECTS, write: PLAIN.write }),
      () => tally(OBJECTS),
    ],
    ['another order each time', anyOrder, anyOrder],
    ['another order in JSON', plain, () => reordering(PLAIN)],
    ['another order of lines', () => tally(LINES), () => reordering(LINES)],
    ['another order inside a string', () => tally(NESTED), () => reordering(NESTED)],
    ['another order inside base64', () => tally(BASE64), () => reordering(BASE64)],
    ['a timestamp', time, time],
    ['a timestamp that seldom changes', coarseTime, coarseTime],
    ['data of one node', host, host],
    ['data of one node that restore keeps', keptHost, keptHost, NO_SNAPSHOTS],
  ])('%s', (_, before, after, more = {}) => {
    for (const seed of SEEDS) {
      const settings = { ...settingsFor(seed), ...more };
      const machines: StateMachine[] = [];
      let now = (): number => 0;
      const make = (code: Make, id: number) => (machines[id] = code(id, () => now()));
      const cluster = clusterOf((id) => make(before, id), settings, seed);
      now = () => cluster.now;
      for (const id of [...settings.founders, 0]) {
        work(cluster, 40);
        cluster.pass(cluster.random() < 0.5 ? 0 : 40).deploy(id, { machine: make(after, id) });
        cluster.pass(cluster.random() < 0.5 ? 0 : 60);
      }
      cluster.pass(120).sell('a');
      const states = new Set(machines.map((one) => one.read('')));
      expect([seed, cluster.errors, cluster.warnings, states.size]).toEqual([seed, [], [], 1]);
    }
  });
});

describe('a node with equal answers and another state stops, and its old code catches up', () => {
  const swapping = (key: string): string => ({ x: 'y', y: 'x' })[key] ?? key;

  it.each(['in a pause', 'under load'])('%s', (when) => {
    for (const seed of SEEDS) {
      const settings = settingsFor(seed);
      const machines: StateMachine[] = [];
      const cluster = clusterOf((id) => (machines[id] = tally()), settings, seed);
      const odd = Math.floor(settings.founders.length * cluster.random());
      work(cluster, 40);
      cluster.deploy(odd, { machine: tally(PLAIN, swapping) }).pass();
      // Both states have the same words and numbers.
      for (const key of 'xxy') cluster.send(command(key));
      if (when === 'in a pause') cluster.pass(200);
      else work(cluster, 300);
      const stop = expect.stringContaining(
        `n${odd} has reached another state than a majority`,
      ) as string;
      expect([seed, cluster.errors, cluster.stopped]).toEqual([seed, [stop], [odd]]);
      cluster
        .deploy(odd, { machine: (machines[odd] = tally()) })
        .pass(200)
        .sell('a')
        .pass();
      const states = new Set(machines.map((one) => one.read('')));
      const differing = cluster.hosts.flatMap(({ status }) => status.differing);
      expect([seed, cluster.stopped, states.size, differing]).toEqual([seed, [], 1, []]);
    }
  });

  it('at once after a restart, with a state that is too large for its own record', () => {
    const cluster = clusterOf(() => tally());
    cluster.sell('z'.repeat(300_000)).sell('x').sell('x').sell('y');
    const disk = copyOf(cluster.disks[1]);
    cluster.deploy(1, { machine: tally(PLAIN, swapping) }).pass(100);
    expect([cluster.stopped, cluster.disks[1].slice(0, disk.length)]).toEqual([[1], disk]);
    expect(cluster.deploy(1, { machine: tally() }).pass(100).stopped).toEqual([]);
  });
});

it('only the node with another format restores a sample, once for each peer, and names them', () => {
  const machines = [tally(), tally(), tally(OBJECTS)];
  const cluster = clusterOf((id) => machines[id]);
  for (const key of 'abcde') cluster.sell(key).pass();
  // For each peer: its sample, and the node's own state again.
  expect(machines.map(({ restores }) => restores)).toEqual([0, 0, 4]);
  expect(cluster.hosts[2].status.incomparable).toEqual([0, 1]);
  for (const id of [0, 1]) cluster.deploy(id, { machine: tally(OBJECTS) }).pass();
  expect(cluster.sell('a').hosts.flatMap(({ status }) => status.incomparable)).toEqual([]);
});

it('a machine that an earlier host has used stays comparable', () => {
  const machines = [tally(), tally(), tally()];
  const cluster = clusterOf((id) => machines[id]).sell('a');
  cluster.deploy(1, { machine: machines[1] }).pass();
  machines[1].rows.push(['stray', 1]);
  expect(cluster.sell('a').pass().stopped).toEqual([1]);
});

it('a large state is sampled seldom', () => {
  let samples = 0;
  const counting = { ...PLAIN, write: (rows: Row[]) => ((samples += 1), PLAIN.write(rows)) };
  const cluster = clusterOf((id) => tally(id === 0 ? counting : PLAIN), { snapshotEvery: 0 });
  cluster.sell('z'.repeat(1_000_000));
  samples = 0;
  for (let count = 0; count < 10; count++) cluster.sell('a');
  expect(samples).toBe(3);
});

describe('the digest of a state', () => {
  it('is the same in any order, and in any parts', async () => {
    const reversed = (value: unknown): unknown => {
      if (Array.isArray(value)) return value.map(reversed).reverse();
      if (typeof value !== 'object' || value === null) return value;
      return Object.fromEntries(
        Object.entries(value)
          .map(([key, one]) => [key, reversed(one)])
          .reverse(),
      );
    };
    const property = fc.property(fc.jsonValue(), fc.integer({ min: 1, max: 9 }), (value, count) => {
      const text = JSON.stringify([value]);
      const other = JSON.stringify([reversed(value)]);
      const parts = new StateDigest(other);
      let digest;
      while (digest === undefined) digest = parts.advance(count);
      expect(digest).toBe(stateDigestOf(text));
      expect(stateDigestOf(JSON.stringify([other]))).toBe(stateDigestOf(JSON.stringify([text])));
    });
    await fc.assert(property, { seed: 1, numRuns: sweep(20_000, 200) });
  });

  it.each([
    ['4999', '5999'],
    ['4999', '9499'],
    ['{"a":1,"b":2}', '{"a":2,"b":1}'],
    ['[["a",[1]],["b",[2]]]', '[["a",[2]],["b",[1]]]'],
    ['[["a",["]"]],["b",[]]]', '[["a",[]],["b",["]"]]]'],
    ['{"a":5}', '{"a":-5}'],
    ['["é"]', '["è"]'],
    ['[1,1]', '[]'],
    ['["1b9d6bcd-bbfd-4b2d-9b5d-ab8dfbbd4bed"]', '["1b9d6bcd-bbfd-4b2d-9b5d-ab8dfbbd4bee"]'],
    ['a 1\nb 2', 'a 1\nb 3'],
  ])('tells %j from %j', (one, other) => {
    expect(stateDigestOf(one)).not.toBe(stateDigestOf(other));
  });
});
