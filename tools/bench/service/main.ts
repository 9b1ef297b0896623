// `npm run bench -- service --etcd PROGRAM`: writes per second of the example server and of etcd.
// `--beside DIR` adds the example of another built clone, and `--etcd none` leaves etcd out.
// Each measurement has a new cluster of three processes on loopback, which syncs every write.

import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { parseArgs } from 'node:util';
import { progress, root, wholeNumber } from '../processes.ts';
import { table } from '../report.ts';
import { etcdAt } from './etcd.ts';
import { exampleIn } from './example.ts';
import type { Service, Start } from './service.ts';

const KEYS = 1000;
const VALUE = 'v'.repeat(16);
const FILLER = 'x'.repeat(40_000);
const WARM_UP_SECONDS = 3;

interface Measured {
  readonly rate: number;
  /** Microseconds of CPU time for each write, of the servers and of the clients. */
  readonly cpu: readonly number[];
  /** In milliseconds, ascending. */
  readonly latencies: Float64Array;
  readonly incidents: readonly string[];
}

const children: ChildProcess[] = [];
const folder = mkdtempSync(join(tmpdir(), 'whitewater-service-'));
process.on('exit', () => {
  for (const child of children) child.kill('SIGKILL');
  rmSync(folder, { recursive: true, force: true, maxRetries: 5 });
});
process.on('SIGINT', () => process.exit(130));

async function fill(service: Service, megabytes: number): Promise<void> {
  const writer = service.connect();
  for (let at = 0; at * FILLER.length < megabytes * 1e6; at++)
    await writer.write(`big${at}`, FILLER);
  writer.close();
}

/** In microseconds, of the servers and of this process. Only Linux tells the first. */
function cpuTimes(): number[] {
  const ticks = children.map(({ pid = 0 }) => {
    if (!existsSync(`/proc/${pid}/stat`)) return NaN;
    const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').replace(/.*\) /, '').split(' ');
    return Number(fields[11]) + Number(fields[12]);
  });
  const { user, system } = process.cpuUsage();
  return [10_000 * ticks.reduce((sum, each) => sum + each), user + system];
}

/** Each client writes one value after the other. */
async function load(service: Service, clients: number, seconds: number): Promise<Measured> {
  const start = performance.now() + 1000 * WARM_UP_SECONDS;
  const end = start + 1000 * seconds;
  const latencies: number[] = [];
  let count = 0;
  let failed = 0;
  const loop = async (): Promise<void> => {
    const writer = service.connect();
    for (let began = performance.now(); began < end; began = performance.now()) {
      try {
        await writer.write(`k${count++ % KEYS}`, VALUE);
        if (began >= start) latencies.push(performance.now() - began);
      } catch {
        failed += 1;
      }
    }
    writer.close();
  };
  const warm = sleep(1000 * WARM_UP_SECONDS).then(cpuTimes);
  await Promise.all(Array.from({ length: clients }, loop));
  const before = await warm;
  return {
    cpu: cpuTimes().map((time, at) => (time - before[at]) / latencies.length),
    rate: latencies.length / seconds,
    latencies: Float64Array.from(latencies).sort(),
    incidents: [`${failed} writes failed`, ...service.incidents()],
  };
}

async function stopAll(): Promise<void> {
  for (const child of children.splice(0)) if (child.kill('SIGKILL')) await once(child, 'exit');
}

function cellsOf({ rate, cpu, latencies, incidents }: Measured): string[] {
  const at = (share: number): string =>
    `${(latencies.at(Math.floor((latencies.length - 1) * share)) ?? NaN).toFixed(1)} ms`;
  const times = `${cpu.map((time) => time.toFixed(0)).join(' + ')} µs`;
  return [rate.toFixed(0), times, at(0.5), at(0.99), at(1), incidents.join(', ')];
}

try {
  const { values } = parseArgs({
    options: {
      etcd: { type: 'string', default: 'etcd' },
      beside: { type: 'string' },
      rounds: { type: 'string', default: '1' },
      clients: { type: 'string', default: '32' },
      seconds: { type: 'string', default: '40' },
      megabytes: { type: 'string', default: '0,3,30' },
    },
  });
  const clients = wholeNumber('--clients', values.clients);
  const seconds = wholeNumber('--seconds', values.seconds);
  const rounds = wholeNumber('--rounds', values.rounds);
  const sizes = values.megabytes
    .split(',')
    .map((text) => (text === '0' ? 0 : wholeNumber('--megabytes', text)));
  const measure = async (name: string, start: Start, megabytes: number): Promise<Measured> => {
    progress(`bench: ${name} with ${megabytes} MB`);
    const service = await start(mkdtempSync(join(folder, name)), children);
    await fill(service, megabytes);
    return load(service, clients, seconds).finally(stopAll);
  };
  const servers = new Map([['example', exampleIn(root)]]);
  if (values.beside !== undefined) servers.set('beside', exampleIn(resolve(values.beside)));
  if (values.etcd !== 'none') servers.set('etcd', etcdAt(values.etcd));
  const rows = [
    ['state', 'server', 'ratio', 'writes/s', 'CPU/write', 'median', '99%', 'longest', 'incidents'],
  ];
  for (const megabytes of sizes) {
    for (let round = 0; round < rounds; round++) {
      const results = new Map<string, Measured>();
      for (const [name, start] of round % 2 === 0 ? [...servers].reverse() : servers)
        results.set(name, await measure(name, start, megabytes));
      const ours = results.get('example')?.rate ?? NaN;
      for (const [name, result] of results) {
        const ratio = name === 'example' ? '' : (ours / result.rate).toFixed(2);
        rows.push([`${megabytes} MB`, name, ratio, ...cellsOf(result)]);
      }
    }
  }
  console.log(table(rows).join('\n'));
  console.log(
    "ratio: the example's writes/s to this server's. CPU/write: the servers + the clients.",
  );
  process.exit(0);
} catch (error) {
  progress(`bench: ${(error as Error).message}`);
  process.exit(1);
}
