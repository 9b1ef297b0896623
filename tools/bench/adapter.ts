// `npm run bench -- adapter`: times whole commands behind adapters, in turns with those of an earlier commit.

import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, readdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import {
  built,
  extract,
  inTurns,
  outputOf,
  progress,
  root,
  runBench,
  UsageError,
  wholeNumber,
} from './processes.ts';
import { ratioText, spreadOf, table } from './report.ts';
import { shippedAdapters } from './shipped.ts';

const HELP = `npm run bench -- adapter [options] [CASE …]
  etcd-1, etcd-2             fuzz on etcd's raft 3.7.0, with one job or two
  hashicorp-1, hashicorp-2   the same on hashicorp/raft, with a fifth of the runs
  shrink                     shrink the first failure of etcd's raft 3.5.4
  openraft-0.9.26, …         fuzz on an adapter in adapters/bin, with one job
  each                       the same on each adapter that all contenders have
  --rounds N      measurements per contender (default 3)
  --runs N        runs of a session (default 1000)
  --against REV   also measure the command and the adapters of this commit, or of a built checkout
  --json          one JSON object a case instead of the report`;

/** Only a released edition makes the same runs in every commit. */
const FUZZ = ['fuzz', '--edition', '1.2', '--no-shrink', '--no-cause'];
const SCRATCH = join(built, 'adapter-out');

interface Timing {
  readonly seconds: number;
  /** Work per second, which is compared. */
  readonly speed: number;
  readonly result: string;
}

/** Prepares a case. The function that it returns measures the build in a folder. */
type Case = (runs: number) => (build: string) => Timing;

const CASES = new Map<string, Case>([
  ['etcd-1', (runs) => session('etcd-3.7.0', runs, 1)],
  ['etcd-2', (runs) => session('etcd-3.7.0', runs, 2)],
  ['hashicorp-1', (runs) => session('hashicorp-1.8.0', Math.ceil(runs / 5), 1)],
  ['hashicorp-2', (runs) => session('hashicorp-1.8.0', Math.ceil(runs / 5), 2)],
  ['shrink', () => shrinking('etcd-3.5.4')],
]);

/** Libraries that are so slow that they get a fifth of the runs. */
const SLOW = /^(hashicorp|microraft|kraft|jraft|ratis|pysyncobj)-/;

function caseOf(name: string): Case {
  const named = CASES.get(name);
  if (named !== undefined) return named;
  const adapters = shippedAdapters(root);
  if (adapters.includes(name))
    return (runs) => session(name, SLOW.test(name) ? Math.ceil(runs / 5) : runs, 1);
  const names = [...CASES.keys(), 'each', ...adapters];
  throw new UsageError(`there is no case ${name}; choose from ${names.join(', ')}`);
}

function session(adapter: string, runs: number, jobs: number): ReturnType<Case> {
  return (build) => {
    rmSync(SCRATCH, { recursive: true, force: true });
    const words = [...FUZZ, '--runs', `${runs}`, '--jobs', `${jobs}`, '--out', SCRATCH];
    const { seconds, last } = timed(build, adapter, words);
    const speed = last.ticks / seconds;
    return { seconds, speed, result: `${Math.round(speed)} ticks/s` };
  };
}

function shrinking(adapter: string): ReturnType<Case> {
  rmSync(SCRATCH, { recursive: true, force: true });
  timed(root, adapter, [...FUZZ, '--bail', '--jobs', '1', '--out', SCRATCH]);
  const plan = readdirSync(SCRATCH).find((name) => name.endsWith('.plan.raft'));
  if (plan === undefined) throw new Error(`no run of ${adapter} fails`);
  return (build) => {
    const { seconds, last } = timed(build, adapter, ['shrink', join(SCRATCH, plan)]);
    return { seconds, speed: 1 / seconds, result: `${last.after} statements` };
  };
}

/** Runs a command. Returns its time from start to end, and the last object that it prints. */
function timed(build: string, adapter: string, words: readonly string[]) {
  const program = join('adapters/bin', adapter);
  if (!existsSync(join(build, program)))
    throw new UsageError(`there is no ${join(build, program)}; type \`npm run adapters\``);
  const start = performance.now();
  const { status, stdout, stderr } = spawnSync(
    process.execPath,
    ['bin/whitewater.js', ...words, '--json', '--adapter', program],
    { cwd: build, encoding: 'utf8', maxBuffer: Infinity },
  );
  const seconds = (performance.now() - start) / 1000;
  if (status !== 0 && status !== 1) throw new Error(`${words[0]} fails in ${build}: ${stderr}`);
  const last = JSON.parse(stdout.trim().split('\n').at(-1) ?? '') as Record<string, number>;
  return { seconds, last };
}

/** A folder with the command and the adapters of a commit. It is kept for the next time. */
function buildOf(revision: string): string {
  if (existsSync(join(revision, 'bin/whitewater.js'))) return resolve(revision);
  const words = ['rev-parse', '--verify', '--end-of-options', `${revision}^{commit}`];
  const folder = join(built, outputOf('git', words).trim());
  const mark = join(folder, 'is-built');
  if (existsSync(mark)) return folder;
  progress(`bench: building ${revision}`);
  extract(revision, folder);
  symlinkSync(join(root, 'node_modules'), join(folder, 'node_modules'));
  for (const script of ['build:command', 'adapters'])
    outputOf('npm', ['--prefix', folder, 'run', '-s', script]);
  writeFileSync(mark, '');
  return folder;
}

function main(): void {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      rounds: { type: 'string', default: '3' },
      runs: { type: 'string', default: '1000' },
      against: { type: 'string' },
      json: { type: 'boolean', default: false },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return console.log(HELP);
  const { against } = values;
  const rounds = wholeNumber('--rounds', values.rounds);
  const runs = wholeNumber('--runs', values.runs);
  const names = positionals.length > 0 ? positionals : [...CASES.keys()];
  // A wrong name is an error before anything is built.
  for (const name of names) if (name !== 'each') caseOf(name);
  mkdirSync(built, { recursive: true });
  const builds = against === undefined ? [root] : [root, buildOf(against)];
  const common = builds.map(shippedAdapters).reduce((a, b) => a.filter((name) => b.includes(name)));
  const cases = names.flatMap((name) => (name === 'each' ? common : [name]));
  const rows = cases.map((name) => {
    progress(`bench: ${name}`);
    const [now, before] = inTurns(builds, rounds, caseOf(name)(runs)) as [Timing[], Timing[]?];
    const ratio = before && spreadOf(now.map(({ speed }, round) => speed / before[round].speed));
    if (values.json) console.log(JSON.stringify({ case: name, now, before, ratio }));
    return [name, ...cellsOf(now), ...(ratio ? [...cellsOf(before), ratioText(ratio)] : [])];
  });
  const earlier = against === undefined ? [] : [`at ${against}`, '', 'times as fast (min..max)'];
  if (!values.json) console.log(table([['', 'now', '', ...earlier], ...rows]).join('\n'));
}

/** Those of the round in the middle. */
function cellsOf(timings: readonly Timing[]): string[] {
  const { seconds, result } = timings.toSorted((a, b) => a.speed - b.speed)[timings.length >> 1];
  return [`${seconds.toFixed(1)} s`, result];
}

runBench(main);
