// Starts the example's servers on loopback, and sends them what a stranger could send.

import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { connect, type Socket } from 'node:net';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { home } from './built-example.ts';

const children: ChildProcess[] = [];
const sockets: Socket[] = [];

/** Ends all connections and servers. */
export async function stopAll(): Promise<void> {
  for (const socket of sockets) socket.destroy();
  await Promise.all(children.map(kill));
}

/** Imports a file of the example. */
export async function load<Module>(name: string): Promise<Module> {
  return (await import(pathToFileURL(join(home, name)).href)) as Module;
}

/** A process of the example. Its port is 0 if it did not start. */
export interface Server {
  readonly child: ChildProcess;
  port: number;
  output: string;
}

/** Starts a server, and waits until it listens or has ended. A leak exhausts its small heap. */
export async function start(id: number, folder: string): Promise<Server> {
  const portFile = join(folder, `n${id}.port`);
  rmSync(portFile, { force: true });
  const child = fork(join(home, 'server.js'), [`${id}`, folder], {
    silent: true,
    execArgv: ['--max-old-space-size=200'],
  });
  children.push(child);
  const server = { child, port: 0, output: '' };
  for (const stream of [child.stdout, child.stderr])
    stream!.on('data', (text) => (server.output += String(text)));
  while (!child.stderr!.closed && !existsSync(portFile)) await sleep(10);
  if (existsSync(portFile)) server.port = Number(readFileSync(portFile, 'utf8'));
  return server;
}

/** Kills a process, and waits for its end. */
export async function kill(child: ChildProcess): Promise<void> {
  if (child.kill('SIGKILL')) await once(child, 'exit');
}

/** A connection that reads nothing until it is asked to. */
export async function open({ port }: Server): Promise<Socket> {
  const socket = connect(port, '127.0.0.1').on('error', () => undefined);
  sockets.push(socket);
  await once(socket, 'connect');
  return socket;
}

/** Everything that arrives until the connection is closed. */
export async function rest(socket: Socket): Promise<string> {
  let text = '';
  socket.on('data', (part) => (text += String(part)));
  if (!socket.closed) await new Promise((closed) => socket.on('close', closed));
  return text;
}

/** Sends lines on a new connection, and returns the responses. */
export async function exchange(server: Server, lines: readonly string[]): Promise<unknown[]> {
  const text = await rest((await open(server)).end(`${lines.join('\n')}\n`));
  return text
    .split('\n')
    .slice(0, -1)
    .map((line): unknown => JSON.parse(line));
}

export const STATUS = '{"kind":"status"}';
export const DEEP = `${'['.repeat(10_000)}${']'.repeat(10_000)}`;

/** A request, with the fields of its id as JSON text. */
export function request(
  id: string,
  ask: object = { kind: 'command', command: '["a","b"]' },
): string {
  return `{"kind":"request","request":{${id}},"ask":${JSON.stringify(ask)}}`;
}

/** Lines that a node must ignore. */
export function hostileLines(to: number): string[] {
  const forged = JSON.stringify({
    kind: 'timeout-now',
    from: (to + 1) % 3,
    to,
    id: 0,
    term: Number.MAX_SAFE_INTEGER,
  });
  return [
    '',
    'null',
    '\0\u001b[2J',
    'GET / HTTP/1.1',
    DEEP,
    `{"kind":${DEEP}}`,
    '{"kind":"request","request":null,"ask":null}',
    ...['-1', '1.5', '1e999', '"1"', '{"valueOf":1}', DEEP].map((sequence) =>
      request(`"client":1,"sequence":${sequence}`),
    ),
    ...[5, '{', '["a"]', `["a",${DEEP}]`].map((command) =>
      request('"client":1,"sequence":1', { kind: 'command', command }),
    ),
    request('"client":1,"sequence":1', { kind: 'transfer', target: 1 }),
    request('"client":1,"sequence":1', { kind: 'change', change: { kind: 'remove', node: 1 } }),
    '{"kind":"step-down"}',
    'operator {"kind":"step-down"}',
    forged,
    `${'0'.repeat(64)} ${forged}`,
  ];
}
