// A real Redis, and the built command as processes. All end with their test.

import { join } from 'node:path';
import { buildSync } from 'esbuild';
import { Redis } from 'ioredis';
import { onTestFinished } from 'vitest';
import { RedisServer } from '../../tools/bench/redis.ts';
import { start, type Started } from '../cli/built-command.ts';
import { fuzzSession } from '../cli/fuzz/local-workers.ts';
import { type Options, resultOf } from '../cli/shards/sharded.ts';
import { folderWith, hostIn } from '../cli/surroundings.ts';

export async function reservedRedis(): Promise<RedisServer> {
  const server = await RedisServer.reserve();
  onTestFinished(() => server.remove());
  return server;
}

export async function startedRedis(
  settings?: Parameters<RedisServer['start']>[0],
): Promise<RedisServer> {
  const server = await reservedRedis();
  await server.start(settings);
  return server;
}

export function clientOf({ url }: RedisServer): Redis {
  const client = new Redis(url, { maxRetriesPerRequest: null }).on('error', () => undefined);
  onTestFinished(() => client.disconnect());
  return client;
}

/** Starts the command. `says` fails if it ends before it has said that. */
export function started(folder: string, line: string | string[], env = {}): Started {
  const process = start(folder, typeof line === 'string' ? line.split(' ') : line, env);
  onTestFinished(async () => {
    process.child.kill('SIGKILL');
    await process.ended;
  });
  const says = async (pattern: RegExp): Promise<void> => {
    const ended = await Promise.race([process.says(pattern), process.ended]);
    if (ended !== undefined) throw new Error(`no ${pattern} in:\n${ended.out}${ended.err}`);
  };
  return { ...process, says };
}

/** A worker whose jobs come back one or two seconds after its death. */
export function worker(redis: RedisServer, ...words: string[]): Started {
  return workerIn(folderWith({}), redis, ...words);
}

/** The files of a project, whose only source is `raft.txt`. */
export function projectOf(adapter: string): Record<string, string> {
  const project = JSON.stringify({ adapter, sources: ['raft.txt'] });
  return { 'whitewater.config.json': project, 'raft.txt': 'today' };
}

export function workerIn(folder: string, { url }: RedisServer, ...words: string[]): Started {
  const common = ['worker', '--queue', url, '--queue-timeout', '6', '--jobs', '1'];
  return started(folder, [...common, ...words]);
}

/** The command of `core-program.ts`. */
export function coreProgram(...words: string[]): string {
  const [entry, outfile] = ['test/queue/core-program.ts', join(folderWith({}), 'adapter.mjs')];
  buildSync({ entryPoints: [entry], outfile, bundle: true, platform: 'node', format: 'esm' });
  return [process.execPath, outfile, ...words].map((word) => `"${word}"`).join(' ');
}

/** The result of a session on one machine, and its folder. */
export async function alone(options: Options, folder = folderWith({})) {
  const done = await fuzzSession(hostIn(folder), { json: true, out: 'whitewater-out', ...options });
  return { folder, status: done.status, result: resultOf(done) };
}
