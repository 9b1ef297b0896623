// Sessions that the cluster issues, through `Host` and `SessionClient`.

import { expect, it } from 'vitest';
import { sweep } from '../setup/sweep.ts';
import { command, Hosts, List, READ } from './hosts.ts';

const snapshotSize = ({ disks }: Hosts): number => {
  const [record] = disks[0];
  return record.kind === 'checkpoint' ? record.state.snapshot!.data.indexOf('\n') : NaN;
};

it('a snapshot does not grow with past clients, nor a client with past requests', () => {
  const cluster = new Hosts({ founders: [0], sessionsMax: 3, snapshotEvery: 10 }).tick(30);
  const steady = cluster.client();
  const sizes = [50, 100].map((count) => {
    for (let at = 0; at < count; at++) {
      expect(cluster.client().run(command('a')).status).toBe('ok');
      expect(steady.run(command('b')).status).toBe('ok');
    }
    return [snapshotSize(cluster), JSON.stringify(steady.client).length];
  });
  // Only the numbers have more digits.
  expect(sizes[1][0] - sizes[0][0]).toBeLessThan(10);
  expect(sizes[1][1] - sizes[0][1]).toBeLessThan(10);
});

it('more clients than sessions take turns without an unknown outcome', () => {
  const cluster = new Hosts({ sessionsMax: 5 }).tick(50);
  const clients = Array.from({ length: 8 }, () => cluster.client());
  for (let round = 0; round < 3; round++)
    for (const client of clients) expect(client.run(command('a')).status).toBe('ok');
  expect(cluster.machines[cluster.leader].items).toHaveLength(24);
});

it('an idle client keeps a session that is still open, without an entry', () => {
  const cluster = new Hosts({ founders: [0] }).tick(30);
  const client = cluster.client();
  client.run(command('a'));
  const { lastIndex } = cluster.tick(100).hosts[0].status;
  client.run(command('b'));
  expect(cluster.hosts[0].status.lastIndex).toBe(lastIndex + 1);
});

it('large responses push the oldest ones out', () => {
  const value = 'x'.repeat(6e6);
  const machine = Object.assign(new List(), { apply: () => ({ outcome: 'done', value }) as const });
  const cluster = new Hosts({ founders: [0], machine, snapshotEvery: 9 }).tick(30);
  for (let count = 0; count < 4; count++) cluster.client().run(command('a'));
  expect(Math.round(snapshotSize(cluster.tick()) / value.length)).toBe(2);
});

it('a timeout does not make the next command wait for a session', () => {
  const cluster = new Hosts({ founders: [0] }).tick(30);
  const client = cluster.client({ timeout: 10, retry: 100, pause: 1 });
  client.run(command('a'));
  client.hears = false;
  for (const text of 'bc') expect(client.run(command(text))).toMatchObject({ reason: 'timed-out' });
  expect(cluster.machines[0].items).toEqual(['a', 'b', 'c']);
});

it('a read needs no session', () => {
  const cluster = new Hosts({ founders: [0] }).tick(30);
  expect(cluster.client().run(READ)).toMatchObject({ status: 'ok' });
  expect(cluster.hosts[0].status.lastIndex).toBe(1);
});

it('a command in flight at an expiry ends as unknown, and the client goes on', () => {
  const cluster = new Hosts({ sessionsMax: 1, snapshotEvery: 2, snapshotKeep: 0 }).tick(50);
  const client = cluster.client();
  client.run(command('a'));
  client.hears = false;
  client.submit(command('b'));
  client.step();
  cluster.client().run(command('c'));
  for (const id of [0, 1, 2]) cluster.start(id);
  cluster.tick(50);
  client.step();
  client.hears = true;
  expect(client.finish()).toMatchObject({ status: 'unknown', reason: 'session-expired' });
  expect(client.run(command('d')).status).toBe('ok');
  for (const deliver of client.sent) deliver();
  cluster.tick(10);
  for (const { items } of cluster.machines) expect(items).toEqual(['a', 'b', 'c', 'd']);
});

it('a client that gets no session gives up on its command, and goes on', () => {
  const cluster = new Hosts().tick(50);
  const client = cluster.client();
  cluster.passes = () => false;
  expect(client.run(command('a'))).toMatchObject({ status: 'error', reason: 'timed-out' });
  cluster.passes = () => true;
  expect(client.run(command('b'))).toMatchObject({ status: 'ok', value: '1' });
});

it('self-chosen numbers and issued sessions do not push each other out', () => {
  const cluster = new Hosts({ founders: [0], sessionsMax: 1 }).tick(30);
  const own = { client: 7, sequence: 1 };
  cluster.ask(command('a'), own);
  for (const text of 'bc') cluster.client().run(command(text));
  expect(cluster.ask(command('a'), own)).toMatchObject({ result: { value: '1' } });
});

it('under random faults and with different limits, no command takes effect twice', () => {
  const seen = new Set<string>();
  for (let seed = 1; seed <= sweep(200, 2); seed++) {
    const cluster = new Hosts({ snapshotEvery: 1 + (seed % 9) }, [0, 1, 2].slice(seed % 4), seed);
    const draw = (limit: number): number => Math.floor(cluster.random() * limit);
    const clients = [0, 1, 2, 3].map(() => cluster.client({ timeout: 80, retry: 8, pause: 1 }));
    const asked = clients.map(() => 0);
    for (let time = 0; time < 600; time++) {
      if (time % 40 === 0) cluster.isolate(draw(6));
      if (draw(30) === 0) cluster.start(draw(3), { sessionsMax: 2 + draw(3) });
      clients.forEach((client, at) => {
        const isIdle = client.outcomes.length === asked[at];
        if (isIdle && draw(6) === 0) client.submit(command(`${at}.${asked[at]++}`));
        client.hears = draw(5) > 0;
        client.step();
        if (draw(10) === 0) client.sent.at(draw(client.sent.length))?.();
      });
      cluster.tick();
    }
    cluster.passes = () => true;
    const [{ items }, ...others] = cluster.tick(150).machines;
    for (const other of others) expect(other.items, `seed ${seed}`).toEqual(items);
    expect([...new Set(items)], `seed ${seed}`).toEqual(items);
    clients.forEach(({ outcomes }, at) =>
      outcomes.forEach((outcome, number) => {
        seen.add('reason' in outcome ? outcome.reason : 'ok');
        if (outcome.status === 'unknown') return;
        expect(items[Number(outcome.value) - 1], `seed ${seed}`).toBe(`${at}.${number}`);
      }),
    );
  }
  expect([...seen]).toEqual(expect.arrayContaining(['ok', 'session-expired']));
});

it('a client keeps no operation beyond its timeout, however many wait', () => {
  const cluster = new Hosts().tick(50);
  const client = cluster.client({ timeout: 10, retry: 5, pause: 1 });
  client.hears = false;
  for (let time = 0; time < 100; time++, cluster.tick()) {
    for (const text of 'abcde') client.submit(command(text));
    client.step();
  }
  expect(client.outcomes).toHaveLength(5 * 90);
});
