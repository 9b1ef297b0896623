// Watching a run changes nothing about it.

import { existsSync, readFileSync } from 'node:fs';
import { globSync } from 'tinyglobby';
import { expect, test } from 'vitest';
import { type LiveRun, parseFile, runLive } from '../../dsl/index.ts';
import { FuzzRunner } from '../../fuzz/index.ts';
import { sweep } from '../setup/sweep.ts';
import { long } from '../setup/tier.ts';

const read = (path: string) => (existsSync(path) ? readFileSync(path, 'utf8') : undefined);

function finished(run: ReturnType<typeof runLive>): LiveRun {
  for (;;) {
    const { done, value } = run.next();
    if (done === true) return value;
  }
}

test('a live run has the result of `run`', () => {
  const files = globSync('scenarios/**/*.raft').sort();
  const runner = new FuzzRunner();
  let compared = 0;
  for (const file of files.filter((_, at) => at % sweep(8, 50) === 0)) {
    const [first] = parseFile(file, read(file)!, { read }).tests;
    if (first === undefined) continue;
    const { isOverBudget, result } = finished(runLive(runner, first, { budget: 5_000 }));
    if (isOverBudget) continue;
    expect(result, file).toEqual(runner.run(first));
    compared += 1;
  }
  expect(compared).toBeGreaterThan(files.length / sweep(16, 100));
});

long.test('a search spends the budget, although no time passes', () => {
  const text = 'cluster of 3\ntick 1\nexplore 9 terms, 3 commands, 2 crashes, 12 lines';
  const run = finished(
    runLive(new FuzzRunner(), parseFile('a.raft', text).tests[0], { budget: 100 }),
  );
  expect([run.isOverBudget, run.line, run.result]).toEqual([true, 3, undefined]);
});
