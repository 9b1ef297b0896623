// `npm run bench -- server`: the CPU time of `fuzz` on the example servers, with that of their adapters.

import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { quote } from 'shell-quote';
import {
  built,
  progress,
  root,
  runBench,
  secondsIn,
  UsageError,
  wholeNumber,
} from './processes.ts';
import { table } from './report.ts';

const LANGUAGES = ['go', 'javascript', 'python'];
const HELP = `npm run bench -- server [options] [LANGUAGE …]
  ${LANGUAGES.join(', ')}
  --runs N          runs of a session (default 100)
  --seed S          (default 1)
  --against FOLDER  also measure this built checkout, at the same time and on the same core (Linux)`;

interface Project {
  readonly command: string;
  readonly folder: string;
}

/** Writes a build's example, and compiles it by a first run. */
function projectOf(build: string, language: string, name: string): Project {
  const command = join(build, 'bin/whitewater.js');
  const folder = join(built, 'server', name);
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const words of [
    ['init', language, '.', '--server'],
    ['fuzz', '--runs', '1'],
  ])
    execFileSync(process.execPath, [command, ...words], { cwd: folder });
  return { command, folder };
}

/** Nobody waits for an adapter's process, so a shell around it must note its time. */
function sessionOf({ command, folder }: Project, words: readonly string[]): string {
  const config = readFileSync(join(folder, 'whitewater.config.json'), 'utf8');
  const { adapter } = JSON.parse(config) as { adapter: string };
  const timed = quote(['bash', '-c', `${adapter}; times >> adapter.times`]);
  const session = quote([process.execPath, command, ...words, '--adapter', timed]);
  return `(cd ${quote([folder])}; ${session} > report.json; times > own.times) &`;
}

function resultOf({ folder }: Project) {
  const [own, adapter] = ['own', 'adapter'].map((one) => secondsIn(join(folder, `${one}.times`)));
  const last = readFileSync(join(folder, 'report.json'), 'utf8').trim().split('\n').at(-1);
  const { hash } = JSON.parse(last ?? '') as { hash: string };
  return { own, adapter, total: own + adapter, hash };
}

function main(): void {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      runs: { type: 'string', default: '100' },
      seed: { type: 'string', default: '1' },
      against: { type: 'string' },
      help: { type: 'boolean', default: false },
    },
  });
  if (values.help) return console.log(HELP);
  const unknown = positionals.find((name) => !LANGUAGES.includes(name));
  if (unknown !== undefined)
    throw new UsageError(`there is no example in ${unknown}; choose from ${LANGUAGES.join(', ')}`);
  const runs = String(wholeNumber('--runs', values.runs));
  const words = ['fuzz', '--runs', runs, '--seed', values.seed, '--jobs', '1', '--json'];
  const builds = values.against === undefined ? [root] : [root, resolve(values.against)];
  const rows = (positionals.length > 0 ? positionals : LANGUAGES).flatMap((language) => {
    progress(`bench: ${language}`);
    const projects = builds.map((build, at) => projectOf(build, language, `${language}-${at}`));
    const script = `${projects.map((project) => sessionOf(project, words)).join(' ')} wait`;
    // Sessions that share one core suffer alike from whatever else the machine does.
    const [program, ...rest] = [...(builds.length > 1 ? ['taskset', '-c', '0'] : []), 'bash'];
    execFileSync(program, [...rest, '-c', script], { env: { ...process.env, LC_ALL: 'C' } });
    const results = projects.map(resultOf);
    return results.map(({ own, adapter, total, hash }, at) => [
      at === 0 ? language : `  ${builds[at]}`,
      ...[own, adapter, total].map((seconds) => `${seconds.toFixed(1)} s`),
      at === 0 && results.length > 1 ? (total / results[1].total).toFixed(2) : '',
      hash,
    ]);
  });
  console.log(table([['', 'Whitewater', 'adapter', 'both', 'ratio', 'hash'], ...rows]).join('\n'));
}

runBench(main);
