// What the benchmark of the interfaces times, and what it leaves out.

import { join } from 'node:path';
import { quote } from 'shell-quote';
import { Client } from '../../editors/client.ts';
import { ETCD_LIKE, generateHistory, jsonLines } from '../history-generator.ts';
import { root } from '../processes.ts';
import {
  failingTest,
  largeServiceTest,
  largeStateTest,
  longProgram,
  longTest,
  serviceTest,
  wideTest,
} from './inputs.ts';
import { type Call, COMMAND, metered, PACKAGE, type Project } from './project.ts';

export interface Row {
  /** A command, or another interface. */
  readonly name: string;
  /** The input in words, with N for its size. */
  readonly input: string;
  /** The least N, which gives the start-up, and the small N. Without them, the input has no size. */
  readonly sizes?: readonly [least: number, small: number];
  /** Writes the input into an empty project, and returns the process to time. */
  readonly prepare: (project: Project, size: number, seed: string) => Call;
}

/** By command: why it has no row. */
export const LEFT_OUT: Readonly<Record<string, string>> = {
  worker: 'it needs Redis; `npm run bench -- fleet` times it',
  play: 'its work is done in a browser; `npm run bench -- page` times the viewer',
  lab: 'it needs Go and a solution of the course',
  complete: 'it prints a fixed text',
  help: 'it does the work of `--help`',
};

const ADAPTER = [process.execPath, join(PACKAGE, 'adapters/javascript/main.mjs')];
/** Nobody waits for an adapter's process, so a shell around it must note its time. */
const METERED_ADAPTER = quote(['bash', '-c', metered(ADAPTER)]);
const LONG_TEST = { input: 'a test of N lines', sizes: [10, 300] } as const;
const MANY_FILES = { input: 'N files of 20 lines', sizes: [1, 10] } as const;
const LONG_RUN = { input: 'a random run of N ticks', sizes: [10, 500] } as const;
const SESSION = { input: 'N runs', sizes: [1, 5] } as const;

const whitewater = (...words: (string | number)[]): Call => ({
  words: [COMMAND, ...words.map(String)],
});

/** Runs a command on one generated file. */
function onFile(textOf: typeof longTest, ...words: string[]): Row['prepare'] {
  return (project, size, seed) => whitewater(...words, project.write('a.raft', textOf(size, seed)));
}

function writeFiles(project: Project, count: number, seed: string): void {
  for (let file = 0; file < count; file++)
    project.write(`${file}.raft`, longTest(20, `${seed} ${file}`));
}

function vitest(project: Project): Call {
  const config = `import { whitewater } from 'whitewater/vitest';
export default { plugins: [whitewater()] };\n`;
  project.write('vitest.config.js', config);
  return { words: [join(root, 'node_modules/vitest/vitest.mjs'), 'run'] };
}

const fuzz: Row['prepare'] = (_, runs, seed) => whitewater('fuzz', '--runs', runs, '--seed', seed);

const replay: Row['prepare'] = (_, ticks, seed) =>
  whitewater('replay', `${seed}.1`, '--ticks', ticks, '--pace=steady', '--nodes=5', '--clients=3');

function inService(prepare: Row['prepare']): Row['prepare'] {
  return (project, size, seed) => {
    project.prepare('init', 'service');
    return prepare(project, size, seed);
  };
}

export const ROWS: readonly Row[] = [
  { name: '--help', input: 'none', prepare: () => whitewater('--help') },
  { name: 'init', input: 'a service', prepare: () => whitewater('init', 'service') },
  { name: 'run', ...LONG_TEST, prepare: onFile(longTest, 'run') },
  {
    name: 'run',
    input: 'a failing test of N lines',
    sizes: [10, 20],
    prepare: (...given) => ({ ...onFile(failingTest, 'run')(...given), status: 1 }),
  },
  { name: 'run', input: 'N nodes', sizes: [5, 20], prepare: onFile(wideTest, 'run') },
  { name: 'run', input: 'N keys', sizes: [1, 500], prepare: onFile(largeStateTest, 'run') },
  {
    name: 'run',
    ...MANY_FILES,
    prepare(project, count, seed) {
      writeFiles(project, count, seed);
      return whitewater('run');
    },
  },
  {
    name: 'repl',
    input: 'N lines',
    sizes: [10, 100],
    prepare: (_, lines, seed) => ({
      ...whitewater('repl', '--no-history'),
      drive: ({ stdin }) => void stdin.end(longTest(lines, seed)),
    }),
  },
  { name: 'check', ...LONG_TEST, sizes: [10, 1_000], prepare: onFile(longTest, 'check') },
  { name: 'fmt', ...LONG_TEST, sizes: [10, 1_000], prepare: onFile(longTest, 'fmt') },
  {
    name: 'lsp',
    ...LONG_TEST,
    prepare: (project, lines, seed) => ({
      ...whitewater('lsp', '--stdio'),
      async drive(server) {
        const client = new Client(server, project.folder);
        await client.initialize();
        await client.write('a.raft', longTest(lines, seed));
        const verdict = (await client.hints('a.raft'))[1] ?? 'nothing';
        await client.end();
        if (!verdict.startsWith('✓')) throw new Error(`lsp shows ${verdict} for a passing test`);
      },
    }),
  },
  { name: 'fuzz', ...SESSION, prepare: fuzz },
  {
    name: 'fuzz',
    input: 'N runs on the JavaScript example',
    sizes: [1, 2],
    prepare: (_, runs, seed) =>
      whitewater('fuzz', '--runs', runs, '--seed', seed, '--jobs=1', '--adapter', METERED_ADAPTER),
  },
  {
    name: 'explore',
    input: 'one scope after a test of N lines',
    sizes: [10, 50],
    prepare: onFile(longTest, 'explore', '--scope', '1 campaign, 1 command, 1 crash'),
  },
  {
    name: 'merge',
    input: 'N shards',
    sizes: [1, 1],
    prepare(project, shards, seed) {
      for (let shard = 1; shard <= shards; shard++) {
        const part = [`--shard=${shard}/${shards}`, `--out=shards/${shard}`];
        project.prepare('fuzz', `--runs=${shards}`, '--ticks=10', '--seed', seed, ...part);
      }
      return whitewater('merge', 'shards');
    },
  },
  { name: 'replay', ...LONG_RUN, prepare: replay },
  {
    name: 'shrink',
    // Without a limit, the search for random changes would take the same long time for any N.
    input: '100 runs on a failing test of N lines',
    sizes: [10, 50],
    prepare: onFile(failingTest, 'shrink', '--runs=100'),
  },
  { name: 'view', ...LONG_TEST, prepare: onFile(longTest, 'view', '--no-open') },
  { name: 'diagram', ...LONG_TEST, prepare: onFile(longTest, 'diagram') },
  {
    name: 'check-adapter',
    input: 'the JavaScript example',
    prepare: () => whitewater('check-adapter', METERED_ADAPTER),
  },
  {
    name: 'suite',
    input: 'one topic with N seeds',
    sizes: [1, 1],
    prepare: (_, seeds, seed) =>
      whitewater('suite', 'sessions', '--seeds', `${seed}..${Number(seed) + seeds - 1}`),
  },
  {
    name: 'history',
    input: 'N operations on one key',
    sizes: [20, 5_000],
    prepare(project, operations, seed) {
      const events = generateHistory(seed, { ...ETCD_LIKE, operations });
      return whitewater('history', project.write('a.jsonl', jsonLines(events)));
    },
  },
  {
    name: 'createCluster',
    ...LONG_TEST,
    input: 'a test of N calls',
    prepare: (project, calls, seed) => ({
      words: [project.write('a.js', longProgram(calls, seed))],
    }),
  },
  {
    name: 'runFile',
    ...LONG_TEST,
    prepare(project, lines, seed) {
      project.write('a.raft', longTest(lines, seed));
      const program = `import { runFile } from 'whitewater/node';
process.exitCode = runFile('a.raft').passed ? 0 : 1;\n`;
      return { words: [project.write('a.js', program)] };
    },
  },
  {
    name: 'vitest',
    ...LONG_TEST,
    prepare(project, lines, seed) {
      project.write('a.raft', longTest(lines, seed));
      return vitest(project);
    },
  },
  {
    name: 'vitest',
    ...MANY_FILES,
    prepare(project, count, seed) {
      writeFiles(project, count, seed);
      return vitest(project);
    },
  },
  {
    name: 'service',
    ...LONG_TEST,
    input: '`run`, a test of N lines',
    prepare: inService(onFile(serviceTest, 'run')),
  },
  {
    name: 'service',
    input: '`run`, N locks',
    sizes: [1, 50],
    prepare: inService(onFile(largeServiceTest, 'run')),
  },
  // A shorter session can fail, because it misses a `sometimes`.
  { name: 'service', input: '`fuzz`, N runs', sizes: [5, 10], prepare: inService(fuzz) },
  {
    name: 'service',
    ...LONG_RUN,
    input: '`replay`, a random run of N ticks',
    prepare: inService(replay),
  },
];
