// A run that kills what makes it is reported with its replay id, and the session goes on.

import { execFileSync } from 'node:child_process';
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { RandomRun } from '../../fuzz/index.ts';
import { Adapter, type Call, connectionTo } from '../../sim/protocol/index.ts';
import { resultOf } from '../cli/shards/sharded.ts';
import { folderWith, until } from '../cli/surroundings.ts';
import { answerer } from '../protocol/core-adapter.ts';
import { coreProgram, projectOf, started, startedRedis, workerIn } from './fleet.ts';

/** The seed that the first node of run 1.2 gets. */
function poisonedSeed(): string {
  const seeds: number[] = [];
  const answer = answerer();
  const watched = (call: Call): unknown => {
    if (call.call === 'start') seeds.push(call.seed);
    return answer(call);
  };
  const raft = new Adapter(() => connectionTo(() => watched));
  const overrides = { ticks: 10 };
  new RandomRun({ seed: '1.2', profile: 'everything', overrides }, { raft }).advance(1);
  return String(seeds[0]);
}

test.each([
  ['process', 20, /ends its process: signal SIGKILL/],
  ['worker', 6, /ends its worker: none that took it has answered/],
])('a run that kills every %s that takes it', async (victim, runs, message) => {
  const redis = await startedRedis();
  const folder = folderWith({});
  const sign = join(folder, 'poisoned');
  const tested = projectOf(coreProgram(poisonedSeed(), sign));
  const words = `fuzz --queue ${redis.url} --runs ${runs} --ticks 10 --json --no-shrink`.split(' ');
  const command = started(folderWith(tested), words);
  let working = workerIn(folderWith(tested), redis);
  for (;;) {
    await until(() => existsSync(sign) || command.child.exitCode !== null);
    if (!existsSync(sign)) break;
    rmSync(sign);
    if (victim === 'process') {
      const child = execFileSync('pgrep', ['-P', String(working.child.pid), '-f', 'pool-process']);
      process.kill(Number(child.toString()), 'SIGKILL');
    } else {
      working.child.kill('SIGKILL');
      working = workerIn(folderWith(tested), redis);
    }
  }
  const lines = resultOf(await command.ended);
  expect(lines.filter(({ type }) => type === 'run')).toMatchObject([
    {
      index: 2,
      ticket: expect.stringMatching(/:1\.2:/) as unknown,
      message: expect.stringMatching(message) as unknown,
    },
  ]);
  expect(lines.at(-1)).toMatchObject({ runs, failed: 1, status: 1 });
});
