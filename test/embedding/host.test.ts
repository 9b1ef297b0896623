// The exported host, through its public calls alone.

import { describe, expect, it } from 'vitest';
import type { Ask, MemberChange } from '../../core/client/index.ts';
import { FIRST_RECORD, type HostSettings, type StoredRecord } from '../../core/host/index.ts';
import { NO_REQUEST } from '../../core/index.ts';
import { sweep } from '../setup/sweep.ts';
import { command, copyOf, Hosts, List, READ } from './hosts.ts';

const change = (wanted: MemberChange): Ask => ({ kind: 'change', change: wanted });
const id = (sequence: number) => ({ client: 2 ** 40, sequence });
const OFTEN = { snapshotEvery: 3, snapshotKeep: 1 };

it('under random faults, each command takes effect once, with its own result, and reads are fresh', () => {
  const runs = sweep(300, 5);
  let acknowledged = 0;
  for (let seed = 1; seed <= runs; seed++) acknowledged += randomRun(seed);
  expect(acknowledged).toBeGreaterThan(10 * runs);
});

/** Three clients retry at random nodes. Returns the number of acknowledged commands. */
function randomRun(seed: number): number {
  const settings = { snapshotEvery: 1 + (seed % 20), snapshotKeep: seed % 3, requestTicks: 30 };
  const cluster = new Hosts(settings, [0, 1, 2].slice(seed % 4), seed);
  const draw = (limit: number): number => Math.floor(cluster.random() * limit);
  const sequences = [1, 1, 1];
  const places: [string, number][] = [];
  const reads: string[] = [];
  const late: Hosts['wire'] = [];
  let open = 0;
  for (let time = 0; time < 600; time++) {
    if (time % 40 === 0) {
      const slow = draw(5);
      cluster.syncs = (node) => draw(node === slow ? 15 : 2) === 0;
      cluster.isolate(draw(6));
    }
    if (draw(40) === 0) cluster.start(draw(3));
    late.push(...cluster.wire.filter(() => draw(10) === 0));
    cluster.wire.push(...late.splice(draw(50), 1));
    const client = draw(3);
    const sequence = sequences[client];
    const text = `${client}.${sequence}`;
    const known = Math.max(0, ...places.map(([, place]) => place));
    open += 1;
    cluster.hosts[draw(3)].serve({ client, sequence }, draw(4) ? command(text) : READ, (answer) => {
      open -= 1;
      if (answer?.ok && answer.kind === 'read') {
        expect(answer.value.match(/\S+/g)?.length ?? 0, `seed ${seed}`).toBeGreaterThanOrEqual(
          known,
        );
        reads.push(answer.value);
      } else if (answer?.ok && answer.kind === 'applied') {
        places.push([text, Number(answer.result.value)]);
        sequences[client] = Math.max(sequences[client], sequence + 1);
      } else if (answer?.ok === false && answer.reason === 'session-expired') {
        sequences[client] = Math.max(sequences[client], sequence + 1);
      }
    });
    cluster.tick();
  }
  cluster.passes = cluster.syncs = () => true;
  const [{ items }, ...others] = cluster.tick(150).machines;
  expect(open, `seed ${seed}`).toBe(0);
  for (const other of others) expect(other.items, `seed ${seed}`).toEqual(items);
  expect([...new Set(items)], `seed ${seed}`).toEqual(items);
  expect(
    places.filter(([text, place]) => items[place - 1] !== text),
    `seed ${seed}`,
  ).toEqual([]);
  expect(
    reads.filter((read) => !items.join(' ').startsWith(read)),
    `seed ${seed}`,
  ).toEqual([]);
  for (const { status } of cluster.hosts)
    expect(status.lastIndex - status.baseIndex).toBeLessThan(23);
  return new Map(places).size;
}

describe('requests', () => {
  it('a command is answered only when its own write is durable', () => {
    const cluster = new Hosts({ founders: [0] }).tick(30);
    const answers = ['a', 'b', 'c'].map((text) => cluster.send(command(text)));
    cluster.writes[0]!();
    expect(answers.map(({ length }) => length)).toEqual([1, 0, 0]);
    cluster.writes[0]!();
    expect(answers.map(({ length }) => length)).toEqual([1, 1, 1]);
  });

  it('a late grant from before a restart confirms no read', () => {
    const cluster = new Hosts().tick(50);
    const follower = (cluster.leader + 1) % 3;
    cluster.send(READ, id(1), follower);
    const [grant] = cluster.tick(3).wire.filter(({ message }) => message.kind === 'read-response');
    cluster.start(follower);
    cluster.tick(10).isolate(follower);
    const answers = cluster.send(READ, id(1), follower);
    grant.deliver();
    expect(answers).toEqual([]);
  });

  it('are limited in number and time, and their messages are cancelled', () => {
    const cluster = new Hosts({ requestsMax: 2, requestTicks: 5 }).tick(50);
    const follower = (cluster.leader + 1) % 3;
    cluster.isolate(follower);
    const answers = [1, 2, 3].map(() => cluster.send(READ, NO_REQUEST, follower));
    const { sent } = cluster;
    cluster.tick(5);
    expect(answers).toMatchObject([[null], [null], [{ reason: 'refused' }]]);
    expect(cluster.cancelled).toContain(sent);
  });

  it('a rejected command stays out of the log, but a retry keeps its result', () => {
    const list = new List();
    const rejects = () => (list.items.length > 0 ? 'full' : undefined);
    const cluster = new Hosts({ founders: [0], machine: Object.assign(list, { rejects }) }).tick(
      30,
    );
    const answers = [1, 1, 2].map((sequence) => cluster.ask(command('a'), id(sequence)));
    expect(answers).toMatchObject(['1', '1', 'full'].map((value) => ({ result: { value } })));
    expect(cluster.hosts[0].status.lastIndex).toBe(2);
  });

  it.each([
    { kind: 'command', command: 5 },
    { kind: 'read', query: '' },
    { kind: 'write' },
    { kind: 'change', change: { kind: 'set', voters: '' } },
    { kind: 'change', change: { kind: 'set', voters: new Set([0]) } },
    change({ kind: 'add', node: 65_536 }),
    change({ kind: 'set', voters: [0, -1] }),
    change({ kind: 'set', voters: [0], learners: [-1] }),
    change({ kind: 'replace', node: 0, by: 0 }),
  ])('%j throws, and the host goes on', (ask) => {
    const cluster = new Hosts({ founders: [0] }).tick(30);
    expect(() => cluster.send(ask as Ask)).toThrow(TypeError);
    expect(cluster.ask(command('a'))).toMatchObject({ ok: true, index: 2 });
  });

  it('a reply may make the next request, on a store that is done at once', () => {
    const cluster = new Hosts({
      founders: [0],
      store: { read: () => [FIRST_RECORD], write: (_, done) => done() },
    }).tick(30);
    const { items } = cluster.machines[0];
    const next = (): void => {
      if (items.length < 3000) cluster.hosts[0].serve(NO_REQUEST, command('a'), next);
    };
    next();
    expect(items).toHaveLength(3000);
  });

  it('a failed write stops the host, and leaves their outcome unknown', () => {
    let error: Error | null = null;
    const cluster = new Hosts({
      founders: [0],
      store: { read: () => [FIRST_RECORD], write: (_, done) => done(error) },
    }).tick(30);
    const [host] = cluster.hosts;
    const answers: unknown[] = [];
    error = new Error('no space');
    expect(() => host.serve(id(1), command('a'), (answer) => answers.push(answer))).toThrow(
      'a write of n0 has failed',
    );
    expect([...answers, cluster.ask(READ, id(2), 0)]).toEqual([null, null]);
    expect(host.status.role).toBe('stopped');
  });

  it('a leader steps down if its durable state machine waits for a stalled disk', () => {
    const cluster = new Hosts({}, [0, 1, 2]).tick(50);
    const { leader } = cluster;
    cluster.syncs = (node) => node !== leader;
    cluster.send(command('a'));
    expect(cluster.tick(100).machines[leader].items).toEqual([]);
    expect(cluster.ask(READ)).toMatchObject({ value: 'a' });
  });
});

describe('membership changes', () => {
  it('a removed id is refused, also by a leader that knows it only from a snapshot', () => {
    const cluster = new Hosts({ ...OFTEN, founders: [0] }).tick(30);
    for (const kind of ['add-learner', 'remove'] as const) cluster.ask(change({ kind, node: 2 }));
    for (const text of 'abcd') cluster.ask(command(text));
    cluster.start(1);
    expect(cluster.ask(change({ kind: 'add-then-promote', node: 1 }))).toMatchObject({ ok: true });
    expect(cluster.ask(change({ kind: 'remove', node: 0 }))).toMatchObject({ ok: true });
    cluster.tick(5).start(1);
    for (const node of [0, 2])
      expect(cluster.tick(50).ask(change({ kind: 'add', node }))).toMatchObject({ isFinal: true });
  });

  it('a repeated change is done, and a late copy undoes nothing', () => {
    const cluster = new Hosts().tick(50);
    const node = (cluster.leader + 1) % 3;
    const demote = () => cluster.ask(change({ kind: 'demote', node }), id(1));
    expect([demote(), demote()]).toMatchObject([{ kind: 'changed' }, { kind: 'changed' }]);
    cluster.tick(10).ask(change({ kind: 'promote', node }), id(2));
    expect(demote()).toMatchObject({ reason: 'session-expired' });
    expect(cluster.tick(10).hosts[node].status.configuration.voters).toEqual([0, 1, 2]);
  });

  it('a change that the sessions no longer know is not reported as done', () => {
    const cluster = new Hosts({ founders: [0] }).tick(30);
    cluster.ask(command('a'), id(2));
    expect(cluster.ask(change({ kind: 'remove', node: 3 }), id(1))).toMatchObject({
      reason: 'session-expired',
    });
  });

  it('a change has its session even if a leader completes it from a snapshot', () => {
    const cluster = new Hosts({ founders: [0], snapshotEvery: 1, snapshotKeep: 0 }).tick(30);
    cluster.start(1);
    const add = change({ kind: 'add', node: 1 });
    cluster.send(add, id(1));
    // The checkpoint of the joint configuration, as a node has it that has not received C-new.
    let [record] = cluster.disks[0];
    while (record.kind !== 'checkpoint' || record.state.base.index < 2)
      [record] = cluster.tick().disks[0];
    cluster.wire = [];
    for (const node of [0, 1]) {
      cluster.disks[node] = [{ kind: 'checkpoint', state: { ...record.state, entries: [] } }];
      cluster.start(node);
    }
    expect(cluster.tick(80).ask(add, id(1))).toMatchObject({ kind: 'changed' });
  });

  it('a late copy of a request that had nothing to change changes nothing later', () => {
    const cluster = new Hosts().tick(50);
    const remove = change({ kind: 'remove', node: 3 });
    expect(cluster.ask(remove, id(1))).toMatchObject({ reason: 'no-change' });
    cluster.ask(change({ kind: 'add-learner', node: 3 }));
    expect(cluster.ask(remove, id(1))).toMatchObject({ reason: 'no-change' });
    expect(cluster.hosts[cluster.leader].status.configuration.learners).toEqual([3]);
  });

  it('a new leader does not take a completed change for one in progress', () => {
    const cluster = new Hosts().tick(50);
    cluster.ask(change({ kind: 'add-learner', node: 3 }));
    for (const node of [0, 1, 2]) cluster.start(node);
    cluster.wire = [];
    while (cluster.leader < 0) cluster.tick();
    expect(cluster.ask(change({ kind: 'remove', node: 3 }))).toMatchObject({
      reason: 'no-commit-in-term',
    });
  });

  it('a deposed leader does not say that there is nothing to change', () => {
    const cluster = new Hosts({ options: { checkQuorum: false } }).tick(50);
    const { leader } = cluster;
    const remove = change({ kind: 'remove', node: 3 });
    expect(cluster.ask(remove)).toMatchObject({ reason: 'no-change' });
    cluster.isolate(leader);
    cluster.tick(80).ask(change({ kind: 'add-learner', node: 3 }));
    expect(cluster.ask(remove, id(1), leader)).toBeNull();
  });
});

describe('a start', () => {
  /** A node whose store has a checkpoint at index 3, and then two entries. */
  function written(): Hosts {
    const cluster = new Hosts({ ...OFTEN, founders: [0] }).tick(30);
    for (const sequence of [1, 2, 3, 4]) cluster.ask(command('a'), id(sequence));
    return cluster;
  }

  it('is refused with the cause and the way to recover', () => {
    const durable = (applied: unknown) => ({ machine: Object.assign(new List(), { applied }) });
    const errors = [
      { options: { leaseReads: true, checkQuorum: false } },
      { options: { memberAfterIndex: 3 } },
      { options: { prevote: true, checkQuorum: 'false' }, snapshotEvery: -1, bus: {} },
      { options: { noOp: false } },
      { founders: [] },
      { random: () => 1 },
      { id: 1 },
      { founders: [0, 1] },
      { store: { read: () => [], write: () => undefined } },
      durable(4),
      durable({ index: 6, term: 1 }),
      durable({ index: 4, term: 2 }),
      durable({ index: 1, term: 2 }),
    ].map((more) => {
      const cluster = written();
      try {
        cluster.start(0, more as Partial<HostSettings>);
      } catch (error) {
        expect(cluster.writes).toEqual([undefined]);
        return (error as Error).message;
      }
      return expect.unreachable();
    });
    expect(errors).toMatchInlineSnapshot(`
      [
        "correct the settings: leaseReads needs checkQuorum, because without it another leader can be elected during a lease",
        "correct the settings: memberAfterIndex and memberAfterTerm must be 0, because a reused id can elect a second leader: give the node a new id",
        "correct the settings: there is no option prevote; snapshotEvery must be a whole number of at least 0 (got -1); checkQuorum must be true or false (got "false"); bus.send must be a function; bus.cancel must be a function",
        "correct the settings: noOp must be true, because a new leader would otherwise serve no read or change before its first command",
        "correct the settings: founders must list one or more different ids (got [])",
        "random must return at least 0 and less than 1 (got 1)",
        "the store belongs to n0 with founders {0}, but this is n1 with founders {0}. Start each store with the id and the founders of its first start. To grow a cluster, keep its founders, and add nodes by a membership change",
        "the store belongs to n0 with founders {0}, but this is n0 with founders {0 1}. Start each store with the id and the founders of its first start. To grow a cluster, keep its founders, and add nodes by a membership change",
        "the store is empty. If this node has never run, put FIRST_RECORD into its store. Otherwise, remove this node from the cluster, and add one with a new id and a new store",
        "machine.applied must be { index, term }, with whole numbers from 0 (got 4)",
        "machine.applied is 6@1, but the stored log ends at 5@1. If the state machine is another node's, start with an empty one. Otherwise the store has lost writes: remove this node from the cluster, and add one with a new id",
        "machine.applied is 4@2, but the stored log has 4@1. If the state machine is another node's, start with an empty one. Otherwise the store has lost writes: remove this node from the cluster, and add one with a new id",
        "machine.applied is 1@2, but the stored log has 2@1. If the state machine is another node's, start with an empty one. Otherwise the store has lost writes: remove this node from the cluster, and add one with a new id",
      ]
    `);
  });

  it('is refused if any stored field has changed, or a record before the last is missing', () => {
    const cluster = written();
    const whole = copyOf(cluster.disks[0]);
    const damaged = [...variantsOf(whole), whole.toSpliced(0, 1), whole.toSpliced(1, 1)];
    expect(damaged.length).toBeGreaterThan(100);
    for (const disk of damaged) {
      cluster.disks[0] = disk as StoredRecord[];
      expect(() => cluster.start(0), JSON.stringify(disk)).toThrow('the store is damaged');
    }
  });

  it.each([0, 1, 2, 3, 4])('completes a durable state machine that has %i commands', (count) => {
    const cluster = written();
    const applied = { index: count + 1, term: 1 };
    cluster.machines[0] = Object.assign(new List(), { applied, items: [...'a'.repeat(count)] });
    cluster.start(0);
    cluster.tick(30).ask(command('a'), id(4));
    expect(cluster.ask(READ)).toMatchObject({ value: 'a a a a' });
  });
});

/** Copies of a value, each with one field changed or missing. */
function variantsOf(value: unknown): unknown[] {
  if (typeof value === 'number') return [value + 1, value + 2 ** 32, undefined];
  if (typeof value !== 'object' || value === null) return [`${String(value)}x`, undefined];
  if (Array.isArray(value))
    return value.flatMap((item, at) =>
      variantsOf(item).map((other): unknown => value.with(at, other)),
    );
  return Object.entries(value).flatMap(([name, field]) =>
    variantsOf(field).map((other) => ({ ...value, [name]: other })),
  );
}
