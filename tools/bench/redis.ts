// A redis-server of its own on loopback, for the benchmark and the tests of the queue.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { type AddressInfo, createServer } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';

const HOST = '127.0.0.1';

export class RedisServer {
  readonly port: number;
  readonly url: string;
  private readonly folder = mkdtempSync(join(tmpdir(), 'whitewater-redis-'));
  private child: ChildProcess | undefined;

  /** One that has a free port, and has not started. */
  static async reserve(): Promise<RedisServer> {
    const server = createServer().listen(0, HOST);
    await once(server, 'listening');
    const { port } = server.address() as AddressInfo;
    await once(server.close(), 'close');
    return new RedisServer(port);
  }

  private constructor(port: number) {
    this.port = port;
    this.url = `redis://${HOST}:${port}`;
  }

  /** Starts with the data that it had. Errors: rejects if there is no redis-server, or if it ends at once. */
  start(settings: Readonly<Record<string, string | number>> = {}): Promise<void> {
    const all = { bind: HOST, port: this.port, dir: this.folder, appendonly: 'yes', ...settings };
    const words = Object.entries(all).flatMap(([name, value]) => [`--${name}`, String(value)]);
    const child = spawn('redis-server', words, { stdio: ['ignore', 'pipe', 'inherit'] });
    this.child = child;
    let log = '';
    return new Promise((resolve, reject) => {
      child.stdout.on('data', (piece: Buffer) => {
        log += piece.toString();
        if (/ready to accept connections/i.test(log)) resolve();
      });
      child.on('error', () => reject(new Error('install Redis: apt-get install redis-server')));
      child.on('close', () => reject(new Error(`redis-server has ended:\n${log}`)));
    });
  }

  /** With signal 9. */
  async kill(): Promise<void> {
    if (this.child?.kill('SIGKILL')) await once(this.child, 'close');
    this.child = undefined;
  }

  async remove(): Promise<void> {
    await this.kill();
    rmSync(this.folder, { recursive: true, force: true });
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.remove();
  }
}
