// `npm run host`: the exported host must pass `check-adapter`, the suite and random runs.

import { mkdirSync, writeFileSync } from 'node:fs';
import { Command, InvalidArgumentError } from '@commander-js/extra-typings';
import { type TestResult, TestRun } from '../../dsl/index.ts';
import { createRandomPort, RandomRun } from '../../fuzz/index.ts';
import { grouped } from '../../sim/index.ts';
import { Adapter, connectionTo } from '../../sim/protocol/index.ts';
import { suiteTests } from '../designs/suite.ts';
import { failedConformanceChecks } from '../designs/trial.ts';
import { createAnswerer } from './answerer.ts';
import { problemOf, runUnderLoad } from './under-load.ts';

const ADAPTER = '"node .whitewater/host/adapter.js"';
const LOAD_SEEDS = ['1', '2', '3'];
const OUT = 'whitewater-out/host';

const { runs, first, suite } = new Command('npm run host --')
  .description('Tests the Host of whitewater/core through an adapter, with no host help.')
  .option('--runs <n>', 'how many random runs to make', natural, 10_000)
  .option('--first <n>', 'the number of the first run', natural, 1)
  .option('--no-suite', 'make only the random runs')
  .parse()
  .opts();

if (suite) {
  for (const failure of failedConformanceChecks(createAnswerer))
    fail(failure, `check-adapter ${ADAPTER}`);
  summarize('tests of the suite', suiteResults());
  summarize('tests under load', loadResults());
}
summarize('random runs', randomResults());
const { user, system } = process.cpuUsage();
console.log(`CPU time: ${Math.round((user + system) / 1e6)} s`);

function* suiteResults(): Iterable<TestResult> {
  for (const test of suiteTests()) {
    const run = new TestRun(test, { raft: connect(), seed: '1', random: createRandomPort() });
    run.scope.world.settings.hostsHelp = false;
    while (!run.advance(1000));
    const result = run.result();
    const problem = result.verdict === 'skipped' ? undefined : problemOf(result);
    if (problem !== undefined) {
      const words = `run ${result.file}:${result.line} --seed 1`;
      fail(problem, `${words} --adapter ${ADAPTER}`);
    }
    yield result;
  }
}

function* loadResults(): Iterable<TestResult> {
  for (const seed of LOAD_SEEDS) {
    for (const result of runUnderLoad(createAnswerer, seed)) {
      const problem = problemOf(result);
      const words = `run ${result.file}:${result.line} --seed ${seed} --adapter ${ADAPTER}`;
      if (problem !== undefined) fail(problem, words);
      yield result;
    }
  }
}

function* randomResults(): Iterable<TestResult> {
  for (let number = first; number < first + runs; number++) {
    const seed = `host-${number}`;
    const run = new RandomRun({ seed, profile: 'everything', overrides: {} }, { raft: connect() });
    run['run'].scope.world.settings.hostsHelp = false;
    while (!run.advance(1000));
    const result = run.result();
    const problem = problemOf(result);
    if (problem !== undefined) {
      mkdirSync(OUT, { recursive: true });
      writeFileSync(`${OUT}/${seed}.raft`, run.planText());
      fail(`${seed} ${problem}`, `run ${OUT}/${seed}.raft --adapter ${ADAPTER}`);
    }
    yield result;
  }
}

function connect(): Adapter {
  return new Adapter(() => connectionTo(createAnswerer));
}

function summarize(what: string, results: Iterable<TestResult>): void {
  const counts = new Map<string, number>();
  for (const { verdict, skipped } of results) {
    const name = skipped === undefined ? verdict : `${verdict}: ${skipped.reason}`;
    counts.set(name, (counts.get(name) ?? 0) + 1);
  }
  for (const [name, count] of counts) console.log(`${grouped(count)} ${what} ${name}`);
}

function fail(message: string, words: string): void {
  console.log(`✗ ${message}\n  reproduce  node bin/whitewater.js ${words}`);
  process.exitCode = 1;
}

function natural(text: string): number {
  if (!/^\d+$/.test(text)) throw new InvalidArgumentError('Use a whole number.');
  return Number(text);
}
