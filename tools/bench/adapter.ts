// `npm run bench:adapter -- PROGRAM [ARGUMENT …]`: how many ticks of default random runs one second of
// processor time is enough for, with five nodes that an adapter runs. It counts all processes.

import { readFileSync } from 'node:fs';
import { setTimeout } from 'node:timers/promises';
import { RandomRun } from '../../fuzz/index.ts';
import { Adapter } from '../../protocol/index.ts';
import { AdapterProcess } from '../../system/adapter/process.ts';
import { cpuSeconds, NODES } from './measurement.ts';
import { progress, UsageError } from './processes.ts';

/** Runs that are measured, after as many that only warm up the code. */
const RUNS = 1000;

async function measure(command: readonly string[], first: number): Promise<string> {
  const adapter = new Adapter(() => new AdapterProcess(command, 30_000));
  const { name, version } = adapter.about;
  const [ownBefore, childrenBefore] = [cpuSeconds(), cpuSecondsOfChildren()];
  let [ticks, failed] = [0, 0];
  for (let index = first; index < first + RUNS; index++) {
    const overrides = { nodes: NODES };
    const spec = { seed: `bench.${index}`, profile: 'everything', overrides } as const;
    const run = new RandomRun(spec, { raft: adapter });
    while (!run.advance(10_000)) continue;
    ticks += run.ticks;
    if (run.result().failure !== undefined) failed += 1;
  }
  const own = cpuSeconds() - ownBefore;
  adapter.end();
  // The system counts the time of a process once it has ended and Node has noticed.
  await setTimeout(500);
  const children = cpuSecondsOfChildren() - childrenBefore;
  const speed = Math.round(ticks / (own + children));
  return [
    `${name} ${version}: ${speed} ticks per second of processor time`,
    `${ticks} ticks in ${RUNS} runs, of which ${failed} failed`,
    `simulator ${own.toFixed(1)} s, adapter ${children.toFixed(1)} s`,
  ].join('\n');
}

/** The processor time of the child processes that have ended. Linux counts it in hundredths. */
function cpuSecondsOfChildren(): number {
  const [, fields = ''] = readFileSync('/proc/self/stat', 'utf8').split(') ');
  const [user = 0, system = 0] = fields.split(' ').slice(13, 15).map(Number);
  return (user + system) / 100;
}

const command = process.argv.slice(2);
if (command.length === 0) throw new UsageError('name the program of an adapter');
progress('bench: warming up');
await measure(command, RUNS);
progress('bench: measuring');
console.log(await measure(command, 0));
