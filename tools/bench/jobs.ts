// `npm run bench -- jobs`: how long the default fuzz session of the built command takes with one job and
// with two. Other numbers of runs can follow the command.

import { join } from 'node:path';
import { built, inTurns, outputOf, runBench, wholeNumber } from './processes.ts';
import { table } from './report.ts';

const ROUNDS = 2;
const RUNS = ['100', '600', '2000', '4000'];

function secondsOf(runs: number, jobs: number): number {
  const words = ['--runs', `${runs}`, '--jobs', `${jobs}`, '--out', join(built, 'session')];
  const start = performance.now();
  outputOf(process.execPath, ['bin/whitewater.js', 'fuzz', '--fresh', '--json', ...words]);
  return (performance.now() - start) / 1000;
}

runBench(() => {
  const typed = process.argv.slice(2);
  const sizes = (typed.length > 0 ? typed : RUNS).map((text) => wholeNumber('runs', text));
  const rows = sizes.map((runs) => {
    const times = inTurns([1, 2], ROUNDS, (jobs) => secondsOf(runs, jobs));
    const [one, two] = times.map((seconds) => Math.min(...seconds));
    return [`${runs}`, `${one.toFixed(1)} s`, `${two.toFixed(1)} s`, (one / two).toFixed(2)];
  });
  console.log(table([['runs', 'one job', 'two jobs', 'ratio'], ...rows]).join('\n'));
});
