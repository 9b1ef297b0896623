// Whatever dies in the middle of a session, each run counts exactly once.

import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { resultOf } from '../cli/shards/sharded.ts';
import { folderWith, until } from '../cli/surroundings.ts';
import { alone, clientOf, started, startedRedis, worker } from './fleet.ts';
import type { SessionProgress } from '../../apps/cli/shared/session/schemas.ts';

/** The runs that a session has saved as done. */
function runsIn(folder: string): number {
  const name = readdirSync(folder).find((one) => one.endsWith('.progress.json'));
  if (name === undefined) return 0;
  return (JSON.parse(readFileSync(join(folder, name), 'utf8')) as SessionProgress).totals.runs;
}

test('a worker, the command and Redis are killed with signal 9, and the hash is the same', async () => {
  const redis = await startedRedis();
  const client = clientOf(redis);
  const folder = folderWith({});
  const line = `fuzz --queue ${redis.url} --ticks 30 --nodes 3 --json --out . --runs`;
  // It cannot end before all have been killed.
  const endless = `${line} 1000000`;
  const advance = async (): Promise<void> => {
    const before = runsIn(folder);
    await until(() => runsIn(folder) > before + 10);
  };
  const count = async (kind: string): Promise<number> => {
    const [key] = await client.keys(`whitewater:*:${kind}`);
    return key === undefined ? 0 : client.llen(key);
  };

  const first = started(folder, endless);
  await first.says(/waiting for a worker; start one on each machine: whitewater worker --queue/);
  const doomed = worker(redis, '--jobs', '2');
  await advance();
  doomed.child.kill('SIGKILL');
  await first.says(/worker \S+ left/);
  // It died with jobs in its hands, and the window is all that Redis holds.
  expect(await count('active')).toBeGreaterThan(0);
  expect((await count('active')) + (await count('wait'))).toBeLessThanOrEqual(16);

  const survivor = worker(redis);
  await advance();
  first.child.kill('SIGKILL');
  await first.ended;
  const saved = runsIn(folder);
  const second = started(folder, endless);
  await advance();

  await redis.kill();
  await second.says(/lost the connection to Redis/);
  await redis.start();
  await advance();
  // Without its append-only file, Redis would come back like this.
  await client.flushall();
  await advance();
  await advance();
  second.child.kill('SIGINT');
  const { out, err } = await second.ended;
  expect(JSON.parse(out.split('\n')[0])).toMatchObject({ resumed: saved, queue: redis.url });
  expect(err).toMatch(/is back/);

  const runs = runsIn(folder) + 20;
  const last = await started(folder, `${line} ${runs}`).ended;
  expect(resultOf(last)).toEqual((await alone({ runs, ticks: '30', nodes: '3' })).result);
  expect(last.status).toBe(0);
  expect(readdirSync(folder)).toEqual([]);

  // A worker can be stopped while Redis is away.
  await redis.kill();
  await survivor.says(/is back[^]*lost the connection/);
  survivor.child.kill('SIGTERM');
  expect(await survivor.ended).toMatchObject({ status: 130 });
});

test('a command that reattaches takes the results that came while it was dead', async () => {
  const redis = await startedRedis();
  const client = clientOf(redis);
  const folder = folderWith({});
  const line = `fuzz --queue ${redis.url} --runs 16 --ticks 30 --json`;
  const jobs = async (): Promise<number> => (await client.keys('whitewater:*-runs-*[0-9]')).length;
  const first = started(folder, line);
  while ((await jobs()) < 16) await new Promise((next) => setTimeout(next, 20));
  first.child.kill('SIGKILL');
  const only = worker(redis);
  const [meta] = await client.keys('whitewater:*:meta');
  while ((await client.zcard(meta.replace(/meta$/, 'completed'))) < 16)
    await new Promise((next) => setTimeout(next, 20));
  only.child.kill('SIGTERM');
  expect((await only.ended).out).toContain('made 16 runs');

  const { out } = await started(folder, line).ended;
  expect(resultOf({ out })).toEqual((await alone({ runs: 16, ticks: '30' })).result);
  expect(await jobs()).toBe(0);
});

test('Ctrl-C takes the jobs back, and a worker that is stopped returns its job at once', async () => {
  const redis = await startedRedis();
  const client = clientOf(redis);
  const command = started(folderWith({}), `fuzz --queue ${redis.url} --ticks 1000000 --nodes 9`);
  const leaving = worker(redis, '--queue-timeout', '600');
  await leaving.says(/works on a fuzz session/);
  await command.says(/worker \S+ joined with 1 job; 1 worker now/);
  leaving.child.kill('SIGTERM');
  expect(await leaving.ended).toMatchObject({ status: 130, err: '' });
  expect(await client.keys('whitewater:*:active')).toEqual([]);
  await command.says(/worker \S+ left/);
  command.child.kill('SIGINT');
  const { status, out } = await command.ended;
  expect(out).toMatch(new RegExp(`To continue: whitewater fuzz .*--queue ${redis.url}`));
  expect([status, await client.keys('whitewater:*-runs-*')]).toEqual([130, []]);
});
