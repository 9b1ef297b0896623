// Real nodes and clients in this process, on loopback. Most tests have a sole voter, so that no
// election depends on the speed of the machine.

import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import {
  chmodSync,
  cpSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { type AddressInfo, connect, createServer, type Server, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { connect as connectTls } from 'node:tls';
import { expect, it, onTestFinished, vi } from 'vitest';
import { Host } from '../../core/host/index.ts';
import {
  backUpFolder,
  type ClientSettings,
  ClusterClient,
  type NodeSettings,
  openFileStore,
  type RunningNode,
  startNode,
  TcpBus,
} from '../../integrations/node/cluster/index.ts';
import { LINE_MAX, TLS } from '../../integrations/node/cluster/wire.ts';
import { slow } from '../setup/tier.ts';
import { needsUnix } from '../setup/unix.ts';
import { List } from './hosts.ts';

needsUnix('sockets');

const PATIENT = { timeout: 30_000, interval: 10 };

class Cluster {
  readonly folder = mkdtempSync(join(tmpdir(), 'whitewater-node-'));
  readonly log: string[] = [];
  private readonly ends: (() => unknown)[] = [];

  constructor() {
    onTestFinished(async () => {
      await Promise.allSettled(this.ends.map(async (end) => await end()));
      rmSync(this.folder, { recursive: true, force: true });
    });
  }

  get key(): Buffer {
    return readFileSync(join(this.folder, 'cluster.key'));
  }

  async start(more: Partial<NodeSettings> = {}): Promise<RunningNode> {
    const node = await startNode({
      id: 0,
      founders: [0],
      folder: this.folder,
      isNew: true,
      machine: new List(),
      log: (line) => this.log.push(line),
      ...more,
    });
    this.ends.push(() => node.stop());
    return node;
  }

  client(more: ClientSettings = {}): ClusterClient {
    const client = new ClusterClient({ folder: this.folder, timeoutMs: 30_000, ...more });
    this.ends.push(() => client.close());
    return client;
  }

  /** A plain TCP server. Returns its address. */
  async listen(accept: (socket: Socket) => void): Promise<string> {
    const server: Server = createServer((socket) => {
      this.ends.push(() => socket.destroy());
      accept(socket.on('error', () => undefined));
    });
    this.ends.push(() => server.close());
    await once(server.listen(0, '127.0.0.1'), 'listening');
    return `127.0.0.1:${(server.address() as AddressInfo).port}`;
  }
}

const portOf = (address: string): number => Number(address.split(':')[1]);

/** Sends text, and returns all that arrives until the node closes the connection. */
async function exchange(node: RunningNode, text: string, psk?: Buffer): Promise<string> {
  const address = { host: '127.0.0.1', port: portOf(node.address) };
  const socket =
    psk === undefined
      ? connect(address)
      : connectTls({ ...address, ...TLS, pskCallback: () => ({ psk, identity: 'test' }) });
  let received = '';
  socket.on('data', (part) => (received += String(part))).on('error', () => undefined);
  socket.write(text);
  await new Promise((closed) => socket.on('close', closed));
  return received.replace(/\n+/g, '\n');
}

it('a node serves in the order of the calls, on loopback, and keeps it all over a restart', async () => {
  const cluster = new Cluster();
  const node = await cluster.start({ tickMs: 5 });
  const client = cluster.client();
  expect(node.address).toMatch(/^127\.0\.0\.1:/);
  expect(statSync(join(cluster.folder, 'cluster.key')).mode & 0o777).toBe(0o600);
  expect(readFileSync(join(cluster.folder, '.gitignore'), 'utf8')).toContain('/cluster.key');
  const texts = ['a', 'é\n\ud800', 'c'];
  expect(await Promise.all(texts.map((text) => client.command(text)))).toEqual(['1', '2', '3']);
  await expect(cluster.start({ isNew: false })).rejects.toThrow('another process is using');
  await node.stop();
  await expect(cluster.start()).rejects.toThrow('n0 is not new');
  await cluster.start({ isNew: false, tickMs: 5 });
  expect(await client.read()).toBe(texts.join(' '));
});

it('a wrong key, no key, and an invalid line or request get an error, and the node goes on', async () => {
  const cluster = new Cluster();
  const node = await cluster.start({ tickMs: 5, commandSizeMax: 10 });
  const client = cluster.client();
  await client.command('kept');

  await expect(cluster.client({ key: randomBytes(32) }).command('x')).rejects.toMatchObject({
    status: 'error',
    value: `n0 at ${node.address} has another key. Give all nodes and clients the same cluster.key`,
  });
  expect(cluster.log.join()).toContain('from 127.0.0.1 that has another key');
  // The first line of a node of 1.2.0.
  expect(await exchange(node, `${'0'.repeat(64)} hello n0, this is n1\n`)).not.toContain(
    'whitewater',
  );
  expect(cluster.log.at(-1)).toMatch(/without TLS.*stop all nodes, upgrade them/);

  for (const [line, problem] of [
    ['GET / HTTP/1.1', 'it is not a JSON object'],
    ['[', 'it is not JSON'],
    ['[{"client":1,"sequence":-1}]', 'it has no valid request id'],
    ['{"kind":"timeout-now"}', 'from of timeout-now is missing'],
  ]) {
    const answer = await exchange(node, `${line}\nstep-down\n`, cluster.key);
    expect(answer).toBe(`whitewater 2 n0\nerror the line is refused: ${problem}\n`);
  }
  await expect(client.command(5 as never)).rejects.toThrow('a command must be a string');
  await expect(client.command('x'.repeat(11))).rejects.toThrow('commandSizeMax is 10');
  expect(await client.read()).toBe('kept');
  expect(node.status.term).toBe(1);
});

it('a mismatch rejects with its value, and a failure of the state machine stops the node', async () => {
  const cluster = new Cluster();
  const machine = Object.assign(new List(), {
    apply({ command }: { command: string }) {
      if (command === 'throw') throw new Error('a bug');
      return { outcome: 'mismatch', value: 'no funds' } as const;
    },
  });
  const node = await cluster.start({ machine, tickMs: 5 });
  const client = cluster.client();
  await expect(client.command('pay')).rejects.toMatchObject({
    status: 'error',
    reason: 'mismatch',
    value: 'no funds',
  });
  const cutOff = client.command('throw');
  await expect(node.stopped).rejects.toThrow('a bug');
  client.close();
  await expect(cutOff).rejects.toMatchObject({ status: 'unknown', reason: 'closed' });
  await expect(client.read()).rejects.toMatchObject({ status: 'error', reason: 'closed' });
  // It has released its folder. A machine with other answers is refused, and a mended one is not.
  await expect(cluster.start({ isNew: false })).rejects.toThrow('n0 gives other answers');
  const mended = Object.assign(new List(), {
    apply: () => ({ outcome: 'mismatch', value: 'no funds' }) as const,
  });
  expect((await cluster.start({ isNew: false, machine: mended })).status.lastIndex).toBeGreaterThan(
    2,
  );
});

it('a request that is under way is not refused because a callback throws', async () => {
  const cluster = new Cluster();
  const uncaught: unknown[] = [];
  process.setUncaughtExceptionCaptureCallback((error) => uncaught.push(error));
  onTestFinished(() => process.setUncaughtExceptionCaptureCallback(null));
  let bug: Error | undefined;
  const onEvent = (): void => {
    const error = bug;
    bug = undefined;
    if (error !== undefined) throw error;
  };
  const node = await cluster.start({ tickMs: 5, onEvent, founders: [0], learners: [1] });
  const client = cluster.client();
  await client.command('a');
  bug = new TypeError('a bug');
  const ending = await client.change({ kind: 'remove', node: 1 }).catch(String);
  expect([ending, node.status.configuration.learners]).toEqual([undefined, []]);
  expect(uncaught).toMatchObject([{ message: 'a bug' }]);
});

it('a backup of a running node, or of its folder, founds a new cluster that old clients refuse', async () => {
  const [old, files] = [new Cluster(), new Cluster()];
  const node = await old.start();
  const client = old.client({ timeoutMs: 3000 });
  await client.command('a');
  const [hot, cold] = [join(files.folder, 'hot'), join(files.folder, 'cold')];
  await client.backUp(hot);
  await expect(client.backUp(hot)).rejects.toThrow('exists already');
  await client.command('b');
  await expect(backUpFolder({ folder: old.folder, id: 0 }, cold)).rejects.toThrow(
    'another process',
  );
  await node.stop();
  const { warning } = await backUpFolder({ folder: old.folder, id: 0 }, cold);
  expect(warning).toContain('ends at entry 4 of term 1');
  await expect(old.start({ backup: hot })).rejects.toThrow('a backup founds only a new cluster');
  const fresh = new Cluster();
  const machine = Object.assign(new List(), { restore: () => void JSON.parse('') });
  await expect(fresh.start({ backup: hot, machine })).rejects.toThrow(
    /cannot begin with .*hot.*: .*machine.restore reads its format/,
  );
  expect(readdirSync(fresh.folder)).toEqual([]);
  await fresh.start({ backup: cold });
  expect(await fresh.client().read()).toBe('a b');
  for (const name of ['n0', 'synced']) rmSync(join(old.folder, name), { recursive: true });
  await old.start({ backup: hot });
  expect(await old.client().read()).toBe('a');
  await expect(client.read()).rejects.toThrow('this client belongs to');
});

it('a member that has lost its data does not start as new while a node that has seen it runs', async () => {
  const cluster = new Cluster();
  const sole = await cluster.start();
  await cluster.client().command('a');
  const file = join(cluster.folder, 'a.backup');
  await cluster.client().backUp(file);
  const learner = await cluster.start({ id: 1 });
  await cluster.client().change({ kind: 'add-learner', node: 1 });
  await vi.waitFor(() => readFileSync(join(cluster.folder, 'n0/seen')), PATIENT);
  await learner.stop();
  for (const part of ['n1', 'synced/n1']) rmSync(join(cluster.folder, part), { recursive: true });
  await sole.stop();
  // It starts before its witness, and then again without `isNew`.
  const early = await cluster.start({ id: 1 });
  await cluster.start({ isNew: false });
  await expect(early.stopped).rejects.toThrow('n1 is not new: n0 runs');
  const again = await cluster.start({ id: 1, isNew: false });
  await expect(again.stopped).rejects.toThrow('n1 is not new: n0 runs');
  for (const part of ['n1', 'synced/n1']) rmSync(join(cluster.folder, part), { recursive: true });
  const names = readdirSync(cluster.folder);
  for (const more of [{}, { founders: [1] }, { founders: [1], isNew: false, backup: file }])
    await expect(cluster.start({ id: 1, ...more })).rejects.toThrow('n1 is not new: n0 runs');
  expect(readdirSync(cluster.folder)).toEqual(names);
  await cluster.client().change({ kind: 'remove', node: 1 });
  expect((await cluster.start({ id: 1 })).status.lastIndex).toBe(0);
});

it('a node whose folder is replaced stops before it writes', async () => {
  const cluster = new Cluster();
  const node = await cluster.start();
  const client = cluster.client();
  await client.command('a');
  const folder = join(cluster.folder, 'n0');
  cpSync(folder, `${folder}.copy`, { recursive: true, filter: (path) => !path.includes('lock-') });
  rmSync(folder, { recursive: true });
  renameSync(`${folder}.copy`, folder);
  const before = readFileSync(join(folder, 'state.log'));
  client.command('b').catch(() => undefined);
  const error = (await node.stopped.catch((thrown: unknown) => thrown)) as Error;
  expect(String(error.cause)).toContain('deleted, moved or replaced');
  expect(readFileSync(join(folder, 'state.log'))).toEqual(before);
});

it('Git ignores the key and the data of a folder, and nothing else in it', async () => {
  const cluster = new Cluster();
  await (await cluster.start()).stop();
  writeFileSync(join(cluster.folder, 'node.mjs'), '');
  const git = (...words: string[]) =>
    execFileSync('git', words, { cwd: cluster.folder, encoding: 'utf8' });
  git('init', '-q');
  expect(git('ls-files', '--others', '--exclude-standard')).toBe('.gitignore\nnode.mjs\n');
});

it('a client that times out says what it knows of each node', async () => {
  await expect(new Cluster().client({ timeoutMs: 50 }).read()).rejects.toThrow(
    /may or may not take effect \(timed-out\): no leader has answered in 50 ms; n0 has not started in/,
  );
});

it.each<[object, string]>([
  [{ id: '0' }, 'id must be a whole number from 0 to 65535 (got "0")'],
  [{ folder: undefined }, 'folder must be the path'],
  [{ isNew: 'false' }, 'isNew must be true or false'],
  [{ tickMs: 0 }, 'tickMs must be'],
  [{ key: 'secret' }, 'key must be 32 random bytes'],
  [{ adresses: {} }, 'there is no setting adresses'],
  [{ store: {} }, 'startNode supplies the store'],
  [{ commandSizeMax: 20_000_000 }, 'Lower commandSizeMax'],
  [{ listen: '0.0.0.0:0' }, 'without addresses, a node listens only on 127.0.0.1'],
  [{ addresses: { 0: '127.0.0.1' } }, 'the address of n0 must be like 10.0.0.1:7000'],
  [{ addresses: { 0: '127.0.0.1:0' } }, 'cluster.key is missing. Copy it from another node'],
  [{ addresses: { 1: '127.0.0.1:0' }, key: randomBytes(32) }, 'n0 has no address'],
])('a node does not start with the mistake %#, but then without it', async (mistake, problem) => {
  const cluster = new Cluster();
  await expect(cluster.start(mistake)).rejects.toThrow(problem);
  expect((await cluster.start()).status.role).toBe('follower');
});

it('a node does not start with a key that is public or damaged, or on a port in use', async () => {
  const cluster = new Cluster();
  const path = join(cluster.folder, 'cluster.key');
  writeFileSync(path, 'short');
  chmodSync(path, 0o644);
  await expect(cluster.start()).rejects.toThrow(`chmod 600 ${path}`);
  chmodSync(path, 0o600);
  await expect(cluster.start()).rejects.toThrow('has 5 bytes instead of 32');
  rmSync(path);
  const listen = await cluster.listen(() => undefined);
  await expect(cluster.start({ listen })).rejects.toThrow('Stop the process that has this port');
});

it('nothing is sent to a node with another id', async () => {
  const cluster = new Cluster();
  const { address } = await cluster.start();
  const statuses = await cluster.client({ addresses: { 1: address } }).statuses();
  expect(statuses.get(1)).toContain('says "whitewater 2 n0" instead of "whitewater 2 n1"');
});

it('a host of your own runs on the store and the bus, and its traffic is encrypted', async () => {
  const cluster = new Cluster();
  const { folder } = cluster;
  const store = await openFileStore({ id: 0, folder, isNew: true });
  const bus = new TcpBus({ id: 0, folder });
  const machine = new List();
  const host = new Host({ id: 0, founders: [0], machine, store, bus, random: Math.random });
  const port = portOf(await bus.listen(host));
  for (let tick = 0; tick < 20; tick++) host.tick();
  let seen = '';
  const relay = await cluster.listen((socket) => {
    const other = connect(port, '127.0.0.1').on('error', () => undefined);
    for (const each of [socket, other]) each.on('data', (part) => (seen += String(part)));
    socket.pipe(other).pipe(socket);
  });
  const client = cluster.client({ addresses: { 0: relay } });
  await client.command('precious');
  expect(await client.read()).toBe('precious');
  expect(seen).toContain('whitewater');
  expect(seen).not.toContain('precious');
  host.stop();
  await Promise.all([bus.close(), store.close()]);
});

slow.it('an oversized line or command is refused, and the largest one is replicated', async () => {
  const cluster = new Cluster();
  const founders = [0, 1];
  const nodes = await Promise.all(founders.map((id) => cluster.start({ id, founders })));
  const client = cluster.client();
  const largest = '\0'.repeat(1_000_000);
  await client.command(largest);
  await expect(client.command(`${largest}.`)).rejects.toThrow('send the data in parts');
  await expect(client.command('x'.repeat(LINE_MAX))).rejects.toThrow('send the data in parts');
  expect(await exchange(nodes[0], 'x'.repeat(LINE_MAX + 1), cluster.key)).toContain(
    `it has over ${LINE_MAX} characters`,
  );
  expect((await client.read()) === largest).toBe(true);
});

slow.it('300 clients keep their connections, beside others that never show a key', async () => {
  const cluster = new Cluster();
  const port = portOf((await cluster.start({ tickMs: 5 })).address);
  let connections = 0;
  const addresses = (): Record<number, string> => ({
    get 0() {
      connections += 1;
      return `127.0.0.1:${port}`;
    },
  });
  const clients = Array.from({ length: 300 }, () => cluster.client({ addresses }));
  for (const client of clients) await client.command('a');
  const before = connections;
  const silent = Array.from({ length: 150 }, () =>
    connect(port, '127.0.0.1').on('error', () => undefined),
  );
  await Promise.all(silent.map((socket) => once(socket, 'connect')));
  await Promise.all(clients.map((client) => client.command('b')));
  expect(connections).toBe(before);
  expect((await clients[0].read()).split(' ')).toHaveLength(600);
});

slow.it(
  'a node with another key, and one that does not answer TLS, are named and left out',
  async () => {
    const cluster = new Cluster();
    const founders = [0, 1, 2, 3, 4];
    const paused = await cluster.listen((socket) => socket.resume());
    writeFileSync(join(cluster.folder, 'n4.port'), `${portOf(paused)}`);
    await cluster.start({ id: 0, founders, key: randomBytes(32) });
    await Promise.all([1, 2, 3].map((id) => cluster.start({ id, founders })));
    expect(await cluster.client().command('a')).toBe('1');
    await vi.waitFor(() => {
      expect(cluster.log.join('\n')).toMatch(/n[123] cannot send: n0 at \S+ has another key/);
      expect(cluster.log.join('\n')).toMatch(/n4 at \S+ does not respond/);
    }, PATIENT);
  },
);

slow.it('a client replaces a connection that has gone silent', async () => {
  const cluster = new Cluster();
  const port = portOf((await cluster.start({ tickMs: 5 })).address);
  const sockets: Socket[] = [];
  const relay = await cluster.listen((socket) => {
    sockets.push(socket);
    socket.pipe(connect(port, '127.0.0.1').on('error', () => undefined)).pipe(socket);
  });
  const client = cluster.client({ addresses: { 0: relay } });
  await client.command('a');
  sockets[0].unpipe().resume();
  expect(await client.command('b')).toBe('2');
  expect(sockets).toHaveLength(2);
});
