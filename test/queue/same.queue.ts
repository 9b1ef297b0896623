// A fleet reports and saves what one machine does.

import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { filesIn, resultOf } from '../cli/shards/sharded.ts';
import { folderWith } from '../cli/surroundings.ts';
import { coreProgram, projectOf, started, startedRedis, worker, workerIn } from './fleet.ts';

test('with an adapter, findings, coverage, known bugs, --bail and every reporter', async () => {
  const redis = await startedRedis();
  const tested = projectOf(coreProgram('faulty'));
  const working = workerIn(folderWith(tested), redis);
  const [one, fleet] = [folderWith(tested), folderWith(tested)];
  const common = 'fuzz --runs 16 --ticks 40 --no-cause'.split(' ');
  const both = async (line: string) => {
    const words = [...common, ...line.split(' ')];
    const ends = await Promise.all([
      started(one, [...words, '--jobs', '1']).ended,
      started(fleet, [...words, '--queue', redis.url]).ended,
    ]);
    expect(ends[1].status, ends[1].err).toBe(ends[0].status);
    return ends;
  };

  const [alone, spread] = await both('--json --coverage --shrink-runs 10 --out a');
  expect(alone.status).toBe(1);
  expect(resultOf(spread)).toEqual(resultOf(alone));
  expect(spread.out).toMatch(/"type":"worker","change":"joined"/);
  expect(filesIn(fleet, 'a')).toEqual(filesIn(one, 'a'));

  await both('--no-shrink --known known.json --update-known --out b');
  cpSync(join(one, 'known.json'), join(fleet, 'known.json'));
  const known = await both('--json --no-shrink --known known.json --check-determinism --out c');
  expect(known[0].out).toMatch(/"seen":\[\{"entry":0/);
  expect(resultOf(known[1])).toEqual(resultOf(known[0]));

  // The same worker has forgotten the list of the other session.
  const bailed = await both('--bail --no-shrink --reporter markdown --out d');
  expect(bailed[0].out).toMatch(/^### ✗ 1 bug found/);
  expect(bailed[1].out).toBe(bailed[0].out);

  working.child.kill('SIGTERM');
  expect((await working.ended).out).toMatch(/made \d+ runs and shrank [1-9]\d* failures?\n$/);
});

test('with files, which the worker does not have', async () => {
  const redis = await startedRedis();
  const files = { 'a.raft': 'cluster of 3\nelect 0\nclient a\ntick 5\n' };
  const line = 'fuzz a.raft --runs 20 --json';
  worker(redis);
  const alone = await started(folderWith(files), `${line} --jobs 1`).ended;
  const spread = await started(folderWith(files), `${line} --queue ${redis.url}`).ended;
  const facts = (done: typeof alone) => {
    const { hash, runs, status, moments } = resultOf(done).at(-1) ?? {};
    return { hash, runs, status, tried: (moments as { tried: number }).tried };
  };
  expect(facts(alone)).toMatchObject({ runs: 20, status: 0 });
  expect(facts(spread)).toEqual(facts(alone));
});

test('a time limit ends a session, with or without a worker', async () => {
  const redis = await startedRedis();
  const line = `fuzz --queue ${redis.url} --ticks 10 --json --seconds`;
  const idle = await started(folderWith({}), `${line} 1`).ended;
  expect(idle).toMatchObject({
    status: 2,
    err: expect.stringContaining('nothing was tested') as unknown,
  });
  worker(redis);
  await started(folderWith({}), `fuzz --queue ${redis.url} --runs 1 --ticks 10`).ended;
  const timed = await started(folderWith({}), `${line} 2`).ended;
  expect(resultOf(timed).at(-1)).toMatchObject({ status: 0, interrupted: false });
});
