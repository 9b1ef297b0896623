// An `ok` of `Host` always belongs to the command that was sent, and a final refusal stays true.

import { describe, expect, it } from 'vitest';
import { type Ask, SessionClient } from '../../core/client/index.ts';
import { command, copyOf, Hosts, List } from './hosts.ts';

const ID = { client: 1, sequence: 1 };
const TAKEN = { isFinal: true, why: expect.stringContaining('for another request') as unknown };
const itemsOf = (cluster: Hosts): string[] =>
  cluster.tick(10).machines.map(({ items }) => items.join(' '));

it('clients that never retry still get sessions of their own', () => {
  const cluster = new Hosts({ founders: [0] }).tick(30);
  const patience = { timeout: 300, retry: Infinity, pause: 2 };
  for (const value of '12')
    expect(cluster.client(patience).run(command('a'))).toMatchObject({ status: 'ok', value });
});

it('repeated requests for a session open one for each client, also after the answer', () => {
  const cluster = new Hosts().tick(50);
  const entries = (): number => cluster.hosts[cluster.leader].status.lastIndex;
  const before = entries();
  const impatient = { timeout: 300, retry: 1, pause: 1 };
  const clients = [0, 1, 2].map(() => cluster.client(impatient, new SessionClient(cluster.random)));
  for (const client of clients) client.submit(command('a'));
  // Each client repeats its request before the answer exists, and while that is lost.
  for (let ticks = 0; ticks < 20; ticks++, cluster.tick())
    for (const client of clients) {
      client.hears = false;
      client.step();
    }
  expect(entries() - before).toBe(3);
  for (const client of clients) client.hears = true;
  expect(clients.map((client) => client.finish().value)).toEqual(['1', '2', '3']);
});

it('a nonce gets a new session once its own has expired', () => {
  const cluster = new Hosts({ founders: [0], sessionsMax: 2 }).tick(30);
  const open = (nonce?: number): unknown => {
    const answer = cluster.ask({ kind: 'session', ...(nonce !== undefined && { nonce }) });
    return answer?.ok === true && answer.kind === 'applied' && answer.result.value;
  };
  const sessions = [7, 7, undefined, undefined, 7, 7].map(open);
  expect(sessions.map((one) => sessions.indexOf(one))).toEqual([0, 0, 2, 3, 4, 4]);
});

describe('an id that is used for another request', () => {
  it.each([
    ['the log', {}, []],
    ['a snapshot', { snapshotEvery: 1 }, []],
    ['the log of a durable state machine', {}, [0]],
  ])('is refused, also after a restart from %s', (_, settings, durable) => {
    const cluster = new Hosts({ founders: [0], ...settings }, durable).tick(30);
    cluster.ask(command('ann'), ID);
    expect(cluster.ask(command('bob'), ID)).toMatchObject(TAKEN);
    cluster.tick(3).start(0);
    expect(cluster.tick(30).ask(command('bob'), ID)).toMatchObject(TAKEN);
    expect(itemsOf(cluster)).toEqual(['ann']);
  });

  it('is refused while the first one is in flight', () => {
    const cluster = new Hosts().tick(50);
    const answers = ['ann', 'bob', 'ann'].map((text) => cluster.send(command(text), ID));
    expect(itemsOf(cluster)).toEqual(['ann', 'ann', 'ann']);
    expect(answers.flat()).toMatchObject([{ ok: true }, TAKEN, { ok: true }]);
  });

  it('gets no result of the other one from a snapshot', () => {
    const cluster = new Hosts({ snapshotEvery: 1, snapshotKeep: 0 }).tick(50);
    cluster.isolate(cluster.leader);
    const answers = cluster.send(command('bob'), ID);
    for (const request of [ID, ID]) cluster.tick(50).ask(command('ann'), request);
    cluster.passes = () => true;
    cluster.tick(30);
    expect(answers).toMatchObject([TAKEN]);
  });

  it('is refused if one of the two is a membership change', () => {
    const add: Ask = { kind: 'change', change: { kind: 'add-learner', node: 3 } };
    for (const [first, second] of [
      [add, command('a')],
      [command('a'), add],
    ]) {
      const cluster = new Hosts({ founders: [0] }).tick(30);
      cluster.send(first, ID);
      for (const request of [ID, ID]) expect(cluster.ask(second, request)).toMatchObject(TAKEN);
      expect(cluster.hosts[0].status.configuration.learners).toEqual(first === add ? [3] : []);
    }
  });
});

describe('leaders with different limits on a command', () => {
  function withStrictNode(): Hosts {
    const cluster = new Hosts();
    cluster.start(0, { commandSizeMax: 2 });
    return cluster.tick(50);
  }

  it('do not apply what one of them has refused', () => {
    const cluster = withStrictNode().elect(0);
    cluster.client().run(command('a'));
    const refusal = cluster.ask(command('abc'), ID);
    expect(refusal).toMatchObject({ isFinal: true });
    expect(cluster.elect(1).ask(command('abc'), ID)).toEqual(refusal);
    expect(itemsOf(cluster)).toEqual(['a', 'a', 'a']);
  });

  it('do not refuse what one of them has appended', () => {
    const cluster = withStrictNode().elect(1);
    cluster.send(command('abc'), ID);
    cluster.send({ kind: 'transfer', target: 0 });
    cluster.passes = (message) =>
      !(
        'leaderCommit' in message &&
        message.leaderCommit >= cluster.hosts[1].status.lastIndex &&
        message.from === 1
      );
    while (cluster.leader !== 0) cluster.tick();
    expect(cluster.machines[0].items).toEqual([]);
    expect(cluster.ask(command('abc'), ID)).toMatchObject({ result: { value: '1' } });
  });
});

describe('a client that outlives its cluster', () => {
  it.each(['a new cluster', 'a restored backup'])('shares no session in %s', (kind) => {
    const [first, second] = [1, 2].map((seed) => new Hosts({ founders: [0] }, [], seed).tick(30));
    if (kind === 'a restored backup') {
      first.client().run(command('a'));
      second.disks[0] = copyOf(first.disks[0]);
      for (const cluster of [first, second]) cluster.start(0);
    }
    const [ann, bob] = [first, second].map((cluster) => cluster.tick(30).client());
    for (const client of [ann, bob]) client.run(command('a'));
    const { length } = second.machines[0].items;
    ann.cluster = second;
    const statuses = [bob, ann, ann, bob].map((client) => client.run(command('b')).status);
    expect(statuses).toEqual(['ok', 'unknown', 'ok', 'ok']);
    expect(second.machines[0].items).toHaveLength(length + 3);
  });

  it('sessions differ even if random repeats itself', () => {
    const cluster = new Hosts({ founders: [0], random: () => 0.5 }).tick(30);
    for (const value of '12') expect(cluster.client().run(command('a'))).toMatchObject({ value });
  });
});

describe('limits on sessions', () => {
  it.each([0, 1])('large responses end no session, with n%i restarted and leading', (id) => {
    const cluster = new Hosts({ responsesSizeMax: 100 }, [0, 1, 2]).tick(50).elect(0);
    const ann = cluster.client();
    ann.run(command('a'));
    for (let count = 0; count < 3; count++) cluster.client().run(command('large60'));
    cluster.tick(5).start(id);
    expect(ann.run(command('b'))).toMatchObject({ status: 'ok' });
    cluster.tick(30).elect(id);
    expect(ann.run(command('c'))).toMatchObject({ status: 'ok' });
    expect(new Set(itemsOf(cluster))).toEqual(new Set(['a large60 large60 large60 b c']));
  });

  it('a retry whose response was dropped is unknown, and is not applied again', () => {
    const cluster = new Hosts({ founders: [0], responsesSizeMax: 100 }).tick(30);
    const answers = [1, 2, 2, 1].map((client) =>
      cluster.ask(command('large60'), { ...ID, client }),
    );
    expect(answers.slice(2)).toMatchObject([{ ok: true }, { reason: 'session-expired' }]);
    expect(itemsOf(cluster)).toEqual(['large60 large60']);
  });

  it("the leader's chosenSessionsMax holds on all nodes", () => {
    const cluster = new Hosts();
    cluster.start(0, { chosenSessionsMax: 2, machine: (cluster.machines[0] = new List(true)) });
    cluster.tick(50).elect(0);
    for (const client of [1, 2, 3, 4]) cluster.ask(command(`${client}`), { ...ID, client });
    const answer = cluster.elect(1).ask(command('late'), { client: 1, sequence: 2 });
    expect(answer).toMatchObject({ reason: 'session-expired' });
    expect(new Set(itemsOf(cluster))).toEqual(new Set(['1 2 3 4']));
  });
});
