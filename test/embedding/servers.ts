// Starts the example's servers on loopback.

import { type ChildProcess, fork } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { home } from './built-example.ts';

const children: ChildProcess[] = [];

/** Ends all servers. */
export async function stopAll(): Promise<void> {
  await Promise.all(children.map(kill));
}

/** A process of the example. Its port is 0 if it did not start. */
export interface Server {
  readonly child: ChildProcess;
  port: number;
  output: string;
}

/** Starts a server, and waits until it listens or has ended. A leak exhausts its small heap. */
export async function start(id: number, folder: string, ...flags: string[]): Promise<Server> {
  const portFile = join(folder, `n${id}.port`);
  rmSync(portFile, { force: true });
  const child = fork(join(home, 'server.js'), [`${id}`, folder, ...flags], {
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
