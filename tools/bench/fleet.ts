// `npm run bench:fleet`: two workers against `--jobs 2`, and how many ranges a second the queue and the merge take from
// workers that only pretend. Needs redis-server. `-- workers` or `-- queue` runs one part.

import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { parseArgs } from 'node:util';
import { Redis } from 'ioredis';
import {
  type Job,
  JOB_RUNS_MAX,
  queueNameOf,
  JOB_FORMAT_VERSION,
} from '../../apps/cli/shared/fuzzing/queue/jobs.ts';
import type { RunRangeSummary } from '../../apps/cli/shared/session/schemas.ts';
import { raftIdentityOf } from '../../apps/cli/shared/fuzzing/subject.ts';
import { runBatchTask } from '../../apps/cli/shared/session/batch.ts';
import { loadEngine } from '../../apps/engine/load.ts';
import { RedisAddress } from '../../apps/system/queue/address.ts';
import { consumeQueueJobs, type QueueJobResult } from '../../apps/system/queue/consumer.ts';
import { ThreadHeartbeat } from '../../apps/system/workers/index.ts';
import { grouped } from '../../sim/view/index.ts';
import { progress, root, wholeNumber } from './processes.ts';
import { RedisServer } from './redis.ts';
import { ratioText, spreadOf, table } from './report.ts';

/** Jobs that the simulated workers take at once. */
const SIMULATED_JOBS = 64;

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: {
    runs: { type: 'string', default: '5000' },
    rounds: { type: 'string', default: '3' },
    ranges: { type: 'string', default: '10000' },
  },
});
using scratch = mkdtempDisposableSync(join(tmpdir(), 'whitewater-bench-'));
const folder = scratch.path;
const children = new Set<ChildProcess>();
await using server = await RedisServer.reserve();

/** Makes the command say what its process has used. */
const METER = join(folder, 'meter.cjs');
writeFileSync(
  METER,
  `if (require('node:worker_threads').isMainThread) process.on('exit', () => {
    const { user, system } = process.cpuUsage();
    console.log(JSON.stringify({ cpuSeconds: (user + system) / 1e6 }));
  });`,
);

function whole(value: number): string {
  return grouped(Math.round(value));
}

function start(line: string, ...nodeWords: string[]) {
  const words = [...nodeWords, join(root, 'bin/whitewater.js'), ...line.split(' ')];
  const child = spawn(process.execPath, words, {
    cwd: folder,
    stdio: ['ignore', 'pipe', 'ignore'],
  });
  children.add(child);
  return child;
}

/** A whole `fuzz` command. */
async function fuzz(line: string): Promise<{ seconds: number; cpuSeconds: number; hash: string }> {
  const began = performance.now();
  const lines = (await text(start(`fuzz --json ${line}`, '--require', METER).stdout)).trim();
  const seconds = (performance.now() - began) / 1_000;
  const [summary, meter] = lines.split('\n').slice(-2);
  const { hash } = JSON.parse(summary) as { hash?: string };
  if (hash === undefined || !meter) throw new Error(`fuzz ${line} has failed`);
  return { seconds, hash, ...(JSON.parse(meter) as { cpuSeconds: number }) };
}

/** The workers wait already, but start their processes only now, as the command does its threads. */
async function onTwoWorkers(line: string): ReturnType<typeof fuzz> {
  const workers = [0, 1].map(() => start(`worker --queue ${server.url} --jobs 1`));
  await Promise.all(workers.map(({ stdout }) => once(stdout, 'data')));
  const made = await fuzz(`${line} --queue ${server.url}`);
  await Promise.all(workers.map((worker) => (worker.kill(), once(worker, 'exit'))));
  return made;
}

async function compareWorkers(runs: number, rounds: number): Promise<void> {
  const rows = [['', '--jobs 2', 'two workers', 'runs a second and core']];
  const ratios: number[] = [];
  const line = `--runs ${runs} --no-shrink --no-cause`;
  for (let round = 1; round <= rounds; round++) {
    progress(`bench: round ${round} of ${rounds}`);
    const early = round % 2 === 0 ? await onTwoWorkers(line) : undefined;
    const threads = await fuzz(`${line} --jobs 2`);
    const fleet = early ?? (await onTwoWorkers(line));
    if (fleet.hash !== threads.hash) throw new Error('the workers came to another hash');
    ratios.push(threads.seconds / fleet.seconds);
    const times = [threads, fleet].map(({ seconds }) => `${seconds.toFixed(1)} s`);
    rows.push([`round ${round}`, ...times, whole(runs / threads.cpuSeconds)]);
  }
  console.log(table(rows).join('\n'));
  console.log(`speed of two workers, as a share of --jobs 2: ${ratioText(spreadOf(ratios))}\n`);
}

/** Answers every job at once with the summary of real runs, until the signal comes. */
async function simulateWorkers(signal: AbortSignal): Promise<void> {
  const engine = await loadEngine();
  const identity = await raftIdentityOf({ engine, tested: {}, names: { bug: null } });
  let sample: RunRangeSummary['totals'] | undefined;
  const work = (data: unknown): Promise<QueueJobResult> => {
    const job = data as Extract<Job, { range: unknown }>;
    sample ??= runBatchTask(
      engine,
      { ...job, from: 0, to: JOB_RUNS_MAX },
      new ThreadHeartbeat(),
    )?.totals;
    const totals = { ...sample, runs: job.range.to - job.range.from };
    return Promise.resolve({
      answer: { version: JOB_FORMAT_VERSION, summary: { totals, different: [] } },
    });
  };
  const card = { name: 'simulated', jobs: SIMULATED_JOBS, tests: identity.name };
  const queue = {
    address: new RedisAddress(server.url),
    name: queueNameOf(identity),
    patienceMs: 60_000,
  };
  await consumeQueueJobs(
    { ...queue, card, signal, note: progress, onReady: () => undefined },
    work,
  );
}

/** The first size pays for the start, so the rates are those of what the second has more. */
async function measureQueue(ranges: number): Promise<void> {
  const ending = new AbortController();
  const workers = simulateWorkers(ending.signal);
  const redis = new Redis(server.url);
  const read = async (name: string): Promise<number> =>
    Number(new RegExp(`^${name}:(.*)`, 'm').exec(await redis.info())?.[1]);
  const redisSeconds = async (): Promise<number> =>
    (await read('used_cpu_user')) + (await read('used_cpu_sys'));
  const measure = async (count: number) => {
    const before = await redisSeconds();
    const made = await Promise.race([
      fuzz(`--queue ${server.url} --runs ${count * JOB_RUNS_MAX}`),
      workers.then(() => Promise.reject(new Error('the simulated workers have ended'))),
    ]);
    const megabytes = (await read('used_memory_peak')) / 1e6;
    return { ...made, count, megabytes, redisSeconds: (await redisSeconds()) - before };
  };
  try {
    const [small, large] = [await measure(Math.ceil(ranges / 10)), await measure(ranges)];
    const rate = (time: 'seconds' | 'cpuSeconds' | 'redisSeconds'): string =>
      whole((large.count - small.count) / (large[time] - small[time]));
    const rows = [
      [`ranges of ${JOB_RUNS_MAX} runs a second, with all on this machine`, rate('seconds')],
      ['ranges for each second of CPU in the command', rate('cpuSeconds')],
      ['ranges for each second of CPU in Redis', rate('redisSeconds')],
      ...[small, large].map(({ count, megabytes }) => [
        `peak memory of Redis after ${whole(count * JOB_RUNS_MAX)} runs`,
        `${megabytes.toFixed(1)} MB`,
      ]),
    ];
    console.log(table(rows).join('\n'));
  } finally {
    ending.abort();
    redis.disconnect();
    await workers;
  }
}

try {
  const [runs, rounds, ranges] = (['runs', 'rounds', 'ranges'] as const).map((name) =>
    wholeNumber(`--${name}`, values[name]),
  );
  const [part] = positionals as (string | undefined)[];
  if (![undefined, 'workers', 'queue'].includes(part))
    throw new Error('the parts are workers and queue');
  await server.start();
  if (part !== 'queue') await compareWorkers(runs, rounds);
  if (part !== 'workers') await measureQueue(ranges);
} catch (error) {
  progress(`bench: ${(error as Error).message}`);
  process.exitCode = 1;
} finally {
  for (const child of children) child.kill('SIGKILL');
}
