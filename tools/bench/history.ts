// `npm run bench -- history`: how long the check of 102 histories takes. They are similar to those
// that Jepsen recorded of etcd, but generated from a fixed seed, so nothing is downloaded. If
// a folder is given, its histories are measured instead. There are two numbers for each kind of
// history, both in CPU time: the whole command, and only the check in a warm process.

import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import {
  checkHistory,
  type HistoryOperation,
  readHistory,
} from '../../sim/linearizability/index.ts';
import { ETCD_LIKE, generateHistory, jsonLines, WORKLOADS } from './history-generator.ts';
import { spreadOf } from './report.ts';

const root = resolve(import.meta.dirname, '../..');
const HISTORIES = 102;
const ROUNDS = 5;

/** Generates the histories; three quarters have reads of an old copy, as with etcd. */
function generate(workload: string): string {
  const folder = join(root, '.whitewater/bench/histories', workload.replace(/\W+/g, '-'));
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (let number = 0; number < HISTORIES; number++) {
    const shape = { ...ETCD_LIKE, ...WORKLOADS[workload], stalePercent: number % 4 === 0 ? 0 : 10 };
    const name = `${String(number).padStart(3, '0')}.jsonl`;
    writeFileSync(join(folder, name), jsonLines(generateHistory(`bench ${number}`, shape)));
  }
  return folder;
}

/** Makes a process print its CPU time in microseconds when it ends. */
const PRINT_TIME =
  'data:text/javascript,process.on("exit",()=>{const t=process.cpuUsage();console.error(t.user+t.system)})';

/** The CPU time of `whitewater history`, in milliseconds. */
function commandTime(folder: string): number {
  const command = ['--import', PRINT_TIME, join(root, 'bin/whitewater.js'), 'history', folder];
  const { status, stderr } = spawnSync(process.execPath, command, {
    encoding: 'utf8',
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  if (status === null || status > 2) throw new Error(stderr);
  return Number(stderr) / 1000;
}

/** The CPU time of checking histories, in milliseconds. */
function checkTime(histories: readonly (readonly HistoryOperation[])[]): number {
  const start = process.cpuUsage();
  for (const history of histories) checkHistory(history);
  const { user, system } = process.cpuUsage(start);
  return (user + system) / 1000;
}

function historiesIn(folder: string): (readonly HistoryOperation[])[] {
  return readdirSync(folder).flatMap((name) => {
    const read = readHistory(readFileSync(join(folder, name), 'utf8'));
    return read.ok ? [read.operations] : [];
  });
}

function main(given: string | undefined): void {
  execFileSync('npm', ['run', '--silent', 'build:command'], { cwd: root, stdio: 'inherit' });
  const sets = (given === undefined ? Object.keys(WORKLOADS) : [given]).map((name) => {
    const folder = given ?? generate(name);
    const histories = historiesIn(folder);
    return { name, folder, histories, checks: histories.map((history) => checkHistory(history)) };
  });
  // The kinds take turns, so that a busy moment does not affect only one of them.
  const rounds = Array.from({ length: ROUNDS }, () =>
    sets.map(({ folder, histories }) => ({
      command: commandTime(folder),
      check: checkTime(histories),
    })),
  );
  const median = (set: number, part: 'command' | 'check'): number =>
    spreadOf(rounds.map((round) => round[set][part])).median;
  sets.forEach(({ name, checks }, set) => {
    const times = (['command', 'check'] as const).map((part) => {
      const time = median(set, part);
      return `${part} ${time.toFixed(0).padStart(4)} ms (${(time / median(0, part)).toFixed(2)}×)`;
    });
    const verdicts = ['linearizable', 'violated', 'unknown'].map(
      (verdict) => `${checks.filter((check) => check.verdict === verdict).length} ${verdict}`,
    );
    const steps = checks.reduce((sum, check) => sum + check.steps, 0);
    console.log(`${name.padEnd(18)} ${times.join('  ')}  ${verdicts.join(', ')}, ${steps} steps`);
  });
}

main(process.argv.at(2));
