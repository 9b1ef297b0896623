// `npm run bench -- NAME`: builds what a benchmark measures, and runs it. Without a name, it is `replication`.

import { execFileSync } from 'node:child_process';
import { progress, root } from './processes.ts';

const BUILD = 'tools/build/main.ts';

/** The programs to run, of which the last gets the options. */
const BENCHMARKS = new Map([
  ['replication', ['tools/bench/run.ts']],
  ['faults', ['tools/bench/faults.ts']],
  ['history', ['tools/bench/history.ts']],
  ['interfaces', [BUILD, 'tools/bench/interfaces/main.ts']],
  ['jobs', [BUILD, 'tools/bench/jobs.ts']],
  ['adapter', [BUILD, 'tools/bench/adapter.ts']],
  ['server', [BUILD, 'tools/bench/server.ts']],
  ['shrinking', [BUILD, 'tools/bench/shrinking.ts']],
  ['repeats', ['tools/bench/repeats.ts']],
  ['editor', [BUILD, 'tools/bench/editor.ts']],
  ['fleet', [BUILD, 'tools/bench/fleet.ts']],
  ['service', [BUILD, 'tools/bench/service/main.ts']],
  ['machines', [BUILD, 'tools/bench/machines/main.ts']],
  ['page', [BUILD, 'apps/web/build/main.ts', 'apps/web/check/scale.ts']],
]);

const given = process.argv.slice(2);
const names = [...BENCHMARKS.keys()].join(', ');
if (given.at(0) === '--help') console.log(`npm run bench -- NAME\n  NAME is one of ${names}\n`);
const [name, ...options] =
  given.at(0)?.startsWith('-') === false ? given : ['replication', ...given];
const programs = BENCHMARKS.get(name) ?? [];
if (programs.length === 0) {
  progress(`bench: there is no benchmark ${name}; type one of ${names}`);
  process.exitCode = 2;
}
try {
  for (const program of programs) {
    const words = [program, ...(program === programs.at(-1) ? options : [])];
    execFileSync(process.execPath, words, { cwd: root, stdio: 'inherit' });
  }
} catch (error) {
  process.exitCode = (error as { status: number | null }).status ?? 1;
}
