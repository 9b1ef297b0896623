// What `Host` refuses, and where the mistakes of its user's code show.

import { describe, expect, it } from 'vitest';
import type { Ask, MemberChange } from '../../core/client/index.ts';
import { FIRST_RECORD, type HostSettings } from '../../core/host/index.ts';
import { sweep } from '../setup/sweep.ts';
import { slow } from '../setup/tier.ts';
import { command, Hosts, List, READ } from './hosts.ts';

const change = (wanted: MemberChange): Ask => ({ kind: 'change', change: wanted });
const ID = { client: 1, sequence: 1 };
const fail = (): never => {
  throw new Error('a bug');
};

describe('a change of the members', () => {
  function withOneDead(settings: Partial<HostSettings> = {}) {
    const cluster = new Hosts(settings).tick(50);
    const [dead, alive] = [1, 2].map((step) => (cluster.leader + step) % 3);
    cluster.isolate(dead);
    return { cluster: cluster.tick(11), dead, alive };
  }

  it.each(['remove', 'demote'] as const)('is refused if %s leaves no live quorum', (kind) => {
    const { cluster, alive } = withOneDead();
    expect(cluster.ask(change({ kind, node: alive }))).toMatchObject({
      isFinal: true,
      why: expect.stringMatching(
        /^the voters {. .} would have no quorum, because n. has been silent/,
      ) as unknown,
    });
    expect(cluster.ask(command('a'))).toMatchObject({ ok: true });
  });

  it('may remove the silent voter, or add a learner that has not started', () => {
    for (const kind of ['remove', 'add-learner', 'add-then-promote'] as const) {
      const { cluster, dead } = withOneDead();
      cluster.send(change({ kind, node: kind === 'remove' ? dead : 3 }));
      expect(cluster.hosts[cluster.leader].status.configurationIndex).toBe(2);
    }
  });

  it.each(['add', 'replace', 'set'] as const)('by %s needs its new voter to run', (kind) => {
    const { cluster, dead, alive } = withOneDead();
    const wanted = {
      add: change({ kind: 'add', node: 3 }),
      replace: change({ kind: 'replace', node: alive, by: 3 }),
      set: change({ kind: 'set', voters: [cluster.leader, dead, 3] }),
    }[kind];
    expect(cluster.ask(wanted)).toMatchObject({
      isFinal: true,
      why: expect.stringContaining(`n${dead} and n3 have been silent`) as unknown,
    });
    expect(cluster.ask(command('a'))).toMatchObject({ ok: true });
    cluster.start(3);
    expect(cluster.ask(wanted)).toMatchObject({ kind: 'changed' });
  });

  it('may add a voter that has not started, if the others are a quorum', () => {
    const cluster = new Hosts().tick(50);
    expect(cluster.ask(change({ kind: 'add', node: 3 }))).toMatchObject({ kind: 'changed' });
  });

  it('is not checked if the setting is off', () => {
    const { cluster, alive } = withOneDead({ refusesUnsafeChanges: false });
    cluster.send(change({ kind: 'remove', node: alive }));
    expect(cluster.hosts[cluster.leader].status.configurationIndex).toBe(2);
  });

  it('stays refused for its copies, even if the voter returns at once', () => {
    const { cluster, alive } = withOneDead();
    const remove = change({ kind: 'remove', node: alive });
    cluster.syncs = () => false;
    const first = cluster.send(remove, ID);
    cluster.passes = () => true;
    const second = cluster.tick(6).send(remove, ID);
    cluster.syncs = () => true;
    const third = cluster.tick(10).ask(remove, ID);
    expect([...first, ...second]).toEqual([third, third]);
    expect(third).toMatchObject({ isFinal: true });
    expect(cluster.hosts[alive].status.configuration.voters).toEqual([0, 1, 2]);
  });

  it('is not reported as refused because it meets a copy of itself', () => {
    const cluster = new Hosts().tick(50);
    const ann = cluster.client();
    ann.run(command('a'));
    ann.submit(change({ kind: 'add-learner', node: 3 }));
    ann.step();
    ann.sent.at(-1)?.();
    expect(ann.finish()).toMatchObject({ status: 'ok' });
    expect(cluster.hosts[0].status.configuration.learners).toEqual([3]);
  });

  it.each<[string, MemberChange, MemberChange, (cluster: Hosts) => unknown]>([
    [
      'a learner is behind',
      { kind: 'add-learner', node: 3 },
      { kind: 'promote', node: 3 },
      (cluster) => cluster.start(3),
    ],
    [
      'the cluster stays joint',
      { kind: 'set', voters: [0, 1, 2, 3], joint: 'stay' },
      { kind: 'add-learner', node: 4 },
      (cluster) => cluster.ask(change({ kind: 'set', voters: [], joint: 'leave' })),
    ],
    [
      'no voter would be left',
      { kind: 'set', voters: [0] },
      { kind: 'remove', node: 0 },
      (cluster) => (cluster.start(3), cluster.ask(change({ kind: 'add', node: 3 }))),
    ],
  ])('has no effect through a late copy, if it was refused because %s', (_, first, late, mend) => {
    const cluster = new Hosts().tick(50).elect(0);
    cluster.ask(change(first));
    const ann = cluster.client();
    ann.run(command('a'));
    expect(ann.run(change(late))).toMatchObject({ status: 'error' });
    mend(cluster);
    const { configuration } = cluster.tick(50).hosts[0].status;
    for (const deliver of ann.sent) deliver();
    expect(cluster.tick(50).hosts[0].status.configuration).toEqual(configuration);
  });

  it('gives a client that has missed its rejection the reason', () => {
    const cluster = new Hosts().tick(50);
    cluster.ask(change({ kind: 'add-learner', node: 3 }));
    const promote = { ...change({ kind: 'promote', node: 3 }), endsIfRejected: true } as const;
    expect(cluster.ask(promote, ID)).toMatchObject({ reason: 'not-caught-up', learner: 3 });
    expect(cluster.ask(promote, ID)).toMatchObject({
      isFinal: true,
      why: 'n3 has not caught up with the leader: wait, or use add-then-promote',
    });
  });

  slow.it('takes effect only if its client gets no error, under random faults and copies', () => {
    for (let seed = 1; seed <= sweep(60, 5); seed++) {
      const cluster = new Hosts({ snapshotEvery: 5 + (seed % 30) }, [0, 1].slice(seed % 3), seed);
      const draw = (limit: number): number => Math.floor(cluster.random() * limit);
      const clients = [0, 1, 2].map(() => cluster.client({ timeout: 80, retry: 12, pause: 1 }));
      // Each request adds a learner of its own.
      const asked = clients.map((): number[] => []);
      for (let time = 0; time < 400; time++, cluster.tick()) {
        if (time % 40 === 0) cluster.isolate(draw(8));
        if (draw(100) === 0) cluster.start(draw(3));
        clients.forEach((client, at) => {
          if (client.outcomes.length === asked[at].length && draw(20) === 0) {
            asked[at].push(3 + asked.flat().length);
            client.submit(change({ kind: 'add-learner', node: asked[at].at(-1) ?? 0 }));
          }
          client.step();
          if (draw(5) === 0) client.sent.at(-1 - draw(3))?.();
        });
      }
      cluster.passes = () => true;
      const { learners } = cluster.tick(100).hosts[cluster.leader].status.configuration;
      expect(learners, `seed ${seed}`).not.toEqual([]);
      clients.forEach(({ outcomes }, at) =>
        outcomes.forEach(({ status }, number) => {
          if (status === 'unknown') return;
          expect(learners.includes(asked[at][number]), `seed ${seed}`).toBe(status === 'ok');
        }),
      );
    }
  });

  it('waits for another one, so that its late copy has no effect', () => {
    const cluster = new Hosts().tick(50);
    const ann = cluster.client();
    ann.run(command('a'));
    cluster.send(change({ kind: 'add-learner', node: 3 }));
    const { status } = ann.run(change({ kind: 'add-learner', node: 4 }));
    cluster.tick(20);
    for (const deliver of ann.sent) deliver();
    const { learners } = cluster.tick(20).hosts[0].status.configuration;
    expect({ status, learners }).toEqual({ status: 'ok', learners: [3, 4] });
  });

  it.each([
    [true, { kind: 'changed' }],
    [false, { isFinal: true }],
  ])('waits at a new leader, whose third voter returns: %s', (returns, answer) => {
    const cluster = new Hosts();
    cluster.isolate(2);
    while (cluster.leader < 0) cluster.tick();
    const answers = cluster.send(change({ kind: 'remove', node: 1 - cluster.leader }));
    expect(cluster.tick(3).hosts[cluster.leader].status.configurationIndex).toBe(0);
    if (returns) cluster.passes = () => true;
    cluster.tick(40);
    expect(answers).toMatchObject([answer]);
  });
});

describe('a request', () => {
  it('with an oversized command is refused, whoever has chosen the client number', () => {
    const cluster = new Hosts({ founders: [0] }).tick(30);
    const large = command('x'.repeat(1_000_001));
    expect(cluster.client().run(large)).toEqual({
      status: 'error',
      reason: 'refused',
      value:
        'the command has 1000001 characters, and commandSizeMax is 1000000: send the data in parts',
    });
    expect(cluster.ask(large, ID)).toMatchObject({ isFinal: true });
    cluster.start(0, { commandSizeMax: 2 });
    cluster.tick(30);
    expect(cluster.ask(command('abc'))).toMatchObject({ isFinal: true });
    expect(cluster.ask(command('ab'))).toMatchObject({ ok: true });
  });

  it.each([
    ['read', READ],
    ['read', { ...READ, manner: 'stale' } as Ask],
    ['rejects', command('a')],
  ])('on which %s throws is refused with that error: %j', (method, ask) => {
    const errors: unknown[] = [];
    const machine = Object.assign(new List(), { [method]: fail });
    const cluster = new Hosts({ founders: [0], machine, onError: (error) => errors.push(error) });
    expect(cluster.tick(30).client().run(ask)).toEqual({
      status: 'error',
      reason: 'refused',
      value: `machine.${method} has failed: a bug`,
    });
    expect(errors).toEqual([new Error('a bug')]);
    expect(cluster.leader).toBe(0);
  });
});

describe('a lease read', () => {
  const LEASE: Ask = { kind: 'read', query: '', manner: 'lease' };

  it('is answered at once only while a clock shows that no ticks are missing', () => {
    let paused = 0;
    const cluster: Hosts = new Hosts({
      options: { leaseReads: true },
      clock: () => cluster.now + paused,
    });
    expect(cluster.tick(50).send(LEASE)).toMatchObject([{ kind: 'read' }]);
    paused = 9;
    expect(cluster.send(LEASE)).toEqual([]);
    expect(cluster.tick().send(LEASE)).toEqual([]);
    expect(cluster.tick(12).send(LEASE)).toMatchObject([{ kind: 'read' }]);
  });

  it('is confirmed by a quorum without a clock', () => {
    const cluster = new Hosts({ options: { leaseReads: true } }).tick(50);
    const answers = cluster.send(LEASE);
    expect(answers).toEqual([]);
    cluster.tick(3);
    expect(answers).toMatchObject([{ kind: 'read' }]);
  });
});

describe('a mistake of the user', () => {
  it.each(['apply', 'read', 'snapshot', 'restore', 'rejects'])('an async %s', (method) => {
    const machine = Object.assign(new List(), { [method]: async () => await Promise.resolve('') });
    expect(() => new Hosts({ machine })).toThrow(`machine.${method} is async`);
  });

  it('a restore that returns a promise', () => {
    const cluster = new Hosts({ founders: [0], snapshotEvery: 1 }).tick(30);
    const machine = Object.assign(new List(), { restore: () => Promise.resolve() });
    expect(() => cluster.start(0, { machine })).toThrow('machine.restore has returned a promise');
  });

  it.each([
    ['apply', 'stopped'],
    ['reply', 'leader'],
  ])('a bug in %s is not swallowed by a store that catches it', (where, role) => {
    let finish: ((error?: unknown) => void) | undefined;
    const cluster = new Hosts({
      founders: [0],
      machine: Object.assign(new List(), where === 'apply' && { apply: fail }),
      store: { read: () => [FIRST_RECORD], write: (_, done) => (finish = done) },
    });
    for (let at = 0; at < 30; at++) {
      const done = finish;
      finish = undefined;
      done?.();
      cluster.tick();
    }
    cluster.hosts[0].serve(ID, command('a'), where === 'reply' ? fail : () => undefined);
    const done = finish!;
    expect(() => {
      try {
        done();
      } catch (error) {
        done(error);
      }
    }).toThrow('a bug');
    expect(cluster.hosts[0].status.role).toBe(role);
  });

  it('onError gets each error of a call', () => {
    const errors: unknown[] = [];
    const cluster = new Hosts({ founders: [0], onError: (error) => errors.push(error) }).tick(30);
    for (const text of 'ab')
      cluster.hosts[0].serve({ client: 1, sequence: 0 }, command(text), fail);
    expect(() => cluster.hosts[0].stop()).toThrow('a bug');
    expect(errors).toHaveLength(2);
  });
});
