// A scenario that is called shrunk is short, or its report says that the budget ran out.

import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { expect, test } from 'vitest';
import { retryShrinkWithShorterRun } from '../../../apps/cli/shared/session/shrink.ts';
import { shrunkCaption } from '../../../apps/cli/shared/overview/outcome.ts';
import { loadEngine } from '../../../apps/engine/load.ts';
import { countStatements } from '../../../apps/bugs/failures/statements.ts';
import { BUDGET_RUNS, secondTryBudget, formatReplayId } from '../../../fuzz/index.ts';
import { long } from '../../setup/tier.ts';
import { folderWith, whitewater } from '../surroundings.ts';
import { withoutThreads } from './local-workers.ts';

test('the reports say that the budget ran out, and the file names its planted bug', async () => {
  withoutThreads();
  const folder = folderWith({});
  const words = 'fuzz --edition 0.8 --ticks 60 --bail --no-cause -j 1 --shrink-runs 2';
  const bug = resolve('fixtures/bugs/quorum-too-small');
  const { out } = await whitewater(folder, [...words.split(' '), '--bug', bug]);
  const saved = join(folder, 'whitewater-out');
  const name = readdirSync(saved).find((file) => /(?<!\.plan)\.raft$/.test(file)) ?? '';
  const text = readFileSync(join(saved, name), 'utf8');
  expect(out).toContain('partly shrunk (the budget ran out)');
  expect(shrunkCaption(text)).toBe('Partly shrunk (the budget ran out)');
  expect(text).toContain('# Failed on the built-in Raft with the planted bug quorum-too-small\n');
});

test('only a long scenario with a fair share of the budget gets a second try', () => {
  expect(secondTryBudget(22, 600_000)).toBe(0);
  expect(secondTryBudget(23, 100_000)).toBe(0);
  expect(secondTryBudget(23, 5_000_000)).toBe(600_000);
});

long.test('a run that stays long is replaced by a shorter one with the same bug', async () => {
  const engine = await loadEngine({ bug: 'fixtures/bugs/leader-local-read-no-quorum' });
  const run = { seed: '1.20', profile: 'everything', overrides: {} } as const;
  const spec = { ...run, edition: '1.1', failOn: 'outcome' } as const;
  const original = engine.runner.startRandom(spec);
  while (!original.advance(1_000)) continue;
  const text = original.planText([`replay id ${formatReplayId('1.1.0', spec)}`]);
  const first = { text, runs: 0, unfinished: 'cut', problem: undefined } as const;
  const watcher = { isStopped: () => false, advanced: () => undefined };
  const order = { text, runs: BUDGET_RUNS, work: 600_000 };
  const second = await retryShrinkWithShorterRun(first, order, engine, watcher);
  expect(countStatements(second.text)).toBeLessThanOrEqual(22);
  const { failure } = engine.runner.run(engine.parseFile('a.raft', second.text).tests[0]);
  const { rule, facts } = original.result().failure?.finding ?? {};
  expect(failure?.finding).toMatchObject({ rule, facts });
});
