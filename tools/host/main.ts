// `npm run host`: `Host` must pass the suite, the tests under load, an operator's mistakes, and random runs of a service.

import { mkdirSync, writeFileSync } from 'node:fs';
import { Command, InvalidArgumentError } from '@commander-js/extra-typings';
import { parseFile, type TestResult, TestRun } from '../../dsl/index.ts';
import { createRandomPort, RandomRun } from '../../fuzz/index.ts';
import { grouped } from '../../sim/index.ts';
import { suiteTests } from '../designs/suite.ts';
import { MISTAKES } from './mistakes.ts';
import { problemOf, runOnHost, runUnderLoad, serviceRun } from './trials.ts';

const ENGINE = { createRandomPort, parseFile, RandomRun, TestRun };
const LOAD_SEEDS = ['1', '2', '3'];
const MISTAKE_RUNS_MAX = 200;
const OUT = 'whitewater-out/host';

/** The files of the suite that expect what only the simulated host and its disk do. */
const NOT_FOR_HOST: Readonly<Record<string, string>> = {
  'clients/lost-answer': 'it prints the path of a request, in the order of the simulated host',
  'clients/the-path-of-a-request': 'likewise',
  'persistence/failing-sync': 'a write whose sync has failed is still in the page cache',
  'storage/vote-lost-in-a-torn-write': 'a power cut may leave the whole write',
  'storage/stale-snapshot': 'the store has no older snapshot',
  'sessions/reads-and-changes-take-no-session': 'a membership change takes a session',
};

const { runs, first, suite } = new Command('npm run host --')
  .description('Tests the Host of whitewater/core, with its client and its file store.')
  .option('--runs <n>', 'how many random runs to make', natural, 10_000)
  .option('--first <n>', 'the number of the first run', natural, 1)
  .option('--no-suite', 'make only the random runs')
  .parse()
  .opts();

if (suite) {
  summarize('tests of the suite', suiteResults());
  summarize('tests under load', loadResults());
  makeMistakes();
}
summarize('random runs', randomResults());
const { user, system } = process.cpuUsage();
console.log(`CPU time: ${Math.round((user + system) / 1e6)} s`);

function* suiteResults(): Iterable<TestResult> {
  for (const test of suiteTests()) {
    if (test.file.replaceAll(/^scenarios\/|\.raft$/g, '') in NOT_FOR_HOST) continue;
    yield judged(runOnHost(ENGINE, test, '1'), '1');
  }
}

function* loadResults(): Iterable<TestResult> {
  for (const seed of LOAD_SEEDS)
    for (const result of runUnderLoad(ENGINE, seed)) yield judged(result, seed);
}

function makeMistakes(): void {
  const count = Math.min(MISTAKE_RUNS_MAX, Math.ceil(runs / 5));
  for (const [name, Mistake] of Object.entries(MISTAKES)) {
    let met = 0;
    for (let seed = 0; seed < count; seed++) {
      const { problem, guards } = new Mistake(`${seed}`).outcome();
      if (problem !== undefined) fail(`${name}, seed ${seed}: ${problem}`);
      else if (guards.length > 0) met += 1;
    }
    console.log(`${met} of ${count} runs with ${name} met a guard, and passed`);
  }
}

function judged(result: TestResult, seed: string): TestResult {
  const problem = problemOf(result);
  const line = result.failure?.span.line ?? result.line;
  if (problem !== undefined) fail(`${result.file}:${line}, seed ${seed}: ${problem}`);
  return result;
}

function* randomResults(): Iterable<TestResult> {
  for (let number = first; number < first + runs; number++) {
    const seed = `host-${number}`;
    const run = serviceRun(ENGINE, seed);
    const result = run.result();
    const problem = problemOf(result);
    if (problem !== undefined) {
      mkdirSync(OUT, { recursive: true });
      writeFileSync(`${OUT}/${seed}.raft`, run.planText());
      fail(
        `${seed} ${problem}\n  to repeat it, run ${OUT}/${seed}.raft in a project from \`init service\``,
      );
    }
    yield result;
  }
}

function summarize(what: string, results: Iterable<TestResult>): void {
  const counts = new Map<string, number>();
  for (const { verdict, skipped } of results) {
    const name = skipped === undefined ? verdict : `${verdict}: ${skipped.reason}`;
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  for (const [name, count] of counts) console.log(`${grouped(count)} ${what} ${name}`);
}

function fail(message: string): void {
  console.log(`✗ ${message}`);
  process.exitCode = 1;
}

function natural(text: string): number {
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError('Use a whole number.');
  return Number(text);
}
