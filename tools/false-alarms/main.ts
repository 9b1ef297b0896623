// `npm run false-alarms`: random runs with settings that `whitewater fuzz` does not draw.

import { mkdirSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join } from 'node:path';
import { Command, InvalidArgumentError } from '@commander-js/extra-typings';
import { grouped } from '../../sim/index.ts';
import { WorkerPool, threadEntryUrl } from '../../apps/system/workers/index.ts';
import type { OddRun } from './sweep.ts';

/** Runs that a thread makes at a time. */
const BATCH_RUNS = 25;
/** Runs between two lines of progress. */
const PROGRESS_RUNS = 5000;

const { runs, first, jobs, out } = new Command('npm run false-alarms --')
  .description('Makes random runs with unusual but valid settings. All of them must pass.')
  .option('--runs <n>', 'how many runs to make', positive, 10_000)
  .option('--first <n>', 'the number of the first run', positive, 1)
  .option('--jobs <n>', 'how many threads to use', positive, availableParallelism())
  .option('--out <folder>', 'where to save runs that fail', 'whitewater-out/false-alarms')
  .parse()
  .opts();

const worker = threadEntryUrl('sweep-worker', import.meta.url);
await using pool = new WorkerPool<readonly number[], OddRun[]>({ worker, jobs });
const uncheckedRuns = new Map<string, number>();
let next = first;
let finished = 0;
let alarms = 0;

await Promise.all(Array.from({ length: jobs }, work));
const { user, system } = process.cpuUsage();
console.log(`${totals()}, CPU time: ${Math.round((user + system) / 1e6)} s`);
for (const [check, count] of [...uncheckedRuns].sort(([a], [b]) => (a < b ? -1 : 1))) {
  console.log(`  ${check} in ${grouped(count)}`);
}
process.exitCode = alarms === 0 ? 0 : 1;

async function work(): Promise<void> {
  while (next < first + runs) {
    const length = Math.min(BATCH_RUNS, first + runs - next);
    const numbers = Array.from({ length }, () => next++);
    const result = await pool.run(numbers);
    if (result.kind === 'answer') result.answer.forEach(record);
    else {
      const why = result.kind === 'lost' ? result.error.message : 'a run does not end';
      report(
        `runs from ${numbers[0]}: ${why}`,
        `npm run false-alarms -- --first ${numbers[0]} --runs ${length}`,
      );
    }
  }
}

function record({ number, unchecked, alarm }: OddRun): void {
  finished += 1;
  for (const check of unchecked) uncheckedRuns.set(check, (uncheckedRuns.get(check) ?? 0) + 1);
  if (alarm !== null) {
    const file = join(out, `${number}.raft`);
    mkdirSync(out, { recursive: true });
    writeFileSync(file, alarm.plan);
    report(`run ${number} ${alarm.message}`, `node bin/whitewater.js run ${file}`);
  }
  if (finished % PROGRESS_RUNS === 0 && finished < runs) console.log(totals());
}

function report(message: string, command: string): void {
  alarms += 1;
  console.log(`✗ ${message}\n  reproduce  ${command}`);
}

function totals(): string {
  return `runs: ${grouped(finished)}, alarms: ${grouped(alarms)}`;
}

function positive(text: string): number {
  if (!/^[1-9]\d*$/.test(text)) throw new InvalidArgumentError('Use a whole number from 1.');
  return Number(text);
}
