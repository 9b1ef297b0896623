// `npm run bench -- service --etcd PROGRAM`: writes per second of the example server and of etcd.
// Each measurement has a new cluster of three processes on loopback, which syncs every write.

import type { ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { progress, wholeNumber } from '../processes.ts';
import { table } from '../report.ts';
import { etcdAt } from './etcd.ts';
import { example } from './example.ts';
import type { Service, Start } from './service.ts';

const KEYS = 1000;
const VALUE = 'v'.repeat(16);
const FILLER = 'x'.repeat(40_000);
const WARM_UP_SECONDS = 3;

interface Measured {
  readonly rate: number;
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
  await Promise.all(Array.from({ length: clients }, loop));
  return {
    rate: latencies.length / seconds,
    latencies: Float64Array.from(latencies).sort(),
    incidents: [`${failed} writes failed`, ...service.incidents()],
  };
}

async function stopAll(): Promise<void> {
  for (const child of children.splice(0)) if (child.kill('SIGKILL')) await once(child, 'exit');
}

function cellsOf({ rate, latencies, incidents }: Measured): string[] {
  const at = (share: number): string =>
    `${(latencies.at(Math.floor((latencies.length - 1) * share)) ?? NaN).toFixed(1)} ms`;
  return [rate.toFixed(0), at(0.5), at(0.99), at(1), incidents.join(', ')];
}

try {
  const { values } = parseArgs({
    options: {
      etcd: { type: 'string', default: 'etcd' },
      clients: { type: 'string', default: '32' },
      seconds: { type: 'string', default: '40' },
      megabytes: { type: 'string', default: '0,3,30' },
    },
  });
  const clients = wholeNumber('--clients', values.clients);
  const seconds = wholeNumber('--seconds', values.seconds);
  const sizes = values.megabytes
    .split(',')
    .map((text) => (text === '0' ? 0 : wholeNumber('--megabytes', text)));
  const measure = async (name: string, start: Start, megabytes: number): Promise<Measured> => {
    progress(`bench: ${name} with ${megabytes} MB`);
    const service = await start(mkdtempSync(join(folder, name)), children);
    await fill(service, megabytes);
    return load(service, clients, seconds).finally(stopAll);
  };
  const rows = [['state', 'server', 'ratio', 'writes/s', 'median', '99%', 'longest', 'incidents']];
  for (const megabytes of sizes) {
    const theirs = await measure('etcd', etcdAt(values.etcd), megabytes);
    const ours = await measure('example', example, megabytes);
    rows.push(
      [`${megabytes} MB`, 'etcd', '', ...cellsOf(theirs)],
      ['', 'example', (ours.rate / theirs.rate).toFixed(2), ...cellsOf(ours)],
    );
  }
  console.log(table(rows).join('\n'));
  process.exit(0);
} catch (error) {
  progress(`bench: ${(error as Error).message}`);
  process.exit(1);
}
