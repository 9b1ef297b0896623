// A cluster of the example keeps serving a client while strangers attack all of its servers.

import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import type { Outcome } from '../../core/client/index.ts';
import {
  DEEP,
  exchange,
  hostileLines,
  load,
  open,
  request,
  rest,
  type Server,
  start,
  STATUS,
  stopAll,
} from './attacks.ts';
import { home, useExample } from './built-example.ts';
import { needsUnix } from '../setup/unix.ts';

needsUnix('sockets');
useExample();
afterAll(stopAll);

interface RemoteClient {
  append(name: string, value: string): Promise<Outcome>;
  read(name: string): Promise<Outcome>;
  close(): void;
}

const folder = join(home, 'attacked');
let servers: Server[];
let client: RemoteClient;
beforeAll(async () => {
  servers = await Promise.all([0, 1, 2].map((id) => start(id, folder)));
  const { RemoteClient } = await load<{ RemoteClient: new (folder: string) => RemoteClient }>(
    'client.js',
  );
  client = new RemoteClient(folder);
  for (let count = 0; count < 10; count++) await client.append('large', 'x'.repeat(45_000));
});
afterAll(() => client.close());

const READ = `${request('"client":1,"sequence":1', { kind: 'read', query: 'large' })}\n`;

const ATTACKS: Record<string, (server: Server, id: number) => Promise<unknown>> = {
  'invalid and forged lines': (server, id) => exchange(server, hostileLines(id)),
  'a valid request with a deep field': (server) =>
    exchange(server, [request(`"client":2,"sequence":1,"x":${DEEP}`)]),
  'an endless line': async (server) => {
    const socket = await open(server);
    socket.write('['.repeat(20_000_000));
    await rest(socket);
  },
  'gigabytes of responses that are not read': async (server) => {
    for (let count = 0; count < 5; count++) (await open(server)).write(READ.repeat(5000));
  },
  'floods of lines and writes': async (server) => {
    (await open(server)).write('\n'.repeat(5_000_000));
    (await open(server)).resume().write(`${request('"client":3,"sequence":0')}\n`.repeat(5000));
  },
  'many connections with unfinished lines': async (server) => {
    for (let count = 0; count < 300; count++) (await open(server)).write('['.repeat(49_000));
  },
  'connections that are reset': async (server) => {
    for (let count = 0; count < 100; count++) {
      const socket = await open(server);
      socket.write(READ, () => socket.resetAndDestroy());
    }
  },
};

it.each(Object.entries(ATTACKS))('%s', async (name, attack) => {
  await Promise.all(servers.map(attack));
  expect(await client.append(name, 'kept')).toMatchObject({ status: 'ok' });
  expect(await client.read(name)).toMatchObject({ status: 'ok', value: 'kept' });
  for (const server of servers)
    expect(await exchange(server, [STATUS]), server.output).toHaveLength(1);
});

it('of several that open a folder at once, one gets it', async () => {
  const { openStorage } = await load<{
    openStorage: (folder: string) => Promise<{ close(): void }>;
  }>('storage.js');
  for (let round = 0; round < 10; round++) {
    const all = await Promise.allSettled([1, 2, 3].map(() => openStorage(join(home, 'contested'))));
    const opened = all.filter((each) => each.status === 'fulfilled');
    expect(opened).toHaveLength(1);
    opened[0].value.close();
  }
});
