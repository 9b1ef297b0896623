// The runs that test `Host` itself. They take an engine, which may have a planted bug.

import { readFileSync } from 'node:fs';
import { pathToFileURL } from 'node:url';
import type { RunOptions, TestCase, TestResult } from '../../dsl/index.ts';
import type { PlantedEngine } from '../detection/planting/index.ts';

export type Engine = Pick<
  PlantedEngine,
  'createRandomPort' | 'parseFile' | 'RandomRun' | 'TestRun'
>;

const UNDER_LOAD = 'tools/host/under-load.raft';

const { service, workload, invariants } = (await import(
  pathToFileURL('examples/service/service.mjs').href
)) as Required<RunOptions>;

/** The suite counts entries, which a session would add to, and makes unsafe changes on purpose. */
const FOR_WRITTEN_TESTS =
  'cluster of 1 with setting plainClients 1, setting refusesUnsafeChanges 0';

/** Runs a written test on `Host`, with the built-in key-value store. */
export function runOnHost(engine: Engine, test: TestCase, seed: string): TestResult {
  const [{ cluster }] = engine.parseFile('settings', FOR_WRITTEN_TESTS).tests;
  const options = [...cluster.options, ...test.cluster.options];
  const run = new engine.TestRun(
    { ...test, cluster: { ...test.cluster, options } },
    { host: 'shipped', seed, random: engine.createRandomPort() },
  );
  while (!run.advance(1000));
  return run.result();
}

export function runUnderLoad(engine: Engine, seed: string): TestResult[] {
  const { tests, diagnostics } = engine.parseFile(UNDER_LOAD, readFileSync(UNDER_LOAD, 'utf8'));
  if (diagnostics.length > 0) throw new Error(`${UNDER_LOAD}: ${diagnostics[0].message}`);
  return tests.map((test) => runOnHost(engine, test, seed));
}

/** A run that `whitewater fuzz` makes of the example's service, to its end. */
export function serviceRun(engine: Engine, seed: string) {
  const spec = { seed, profile: 'everything', overrides: {}, service: 'Locks' } as const;
  const run = new engine.RandomRun(spec, { service, workload, invariants, isClusterOnly: true });
  while (!run.advance(1000));
  return run;
}

/** Why a result is red. Undefined if it has passed, or is skipped. */
export function problemOf({ verdict, failure }: TestResult): string | undefined {
  if (verdict === 'passed' || verdict === 'skipped') return undefined;
  return `${failure?.finding?.rule ?? verdict}: ${failure?.message ?? ''}`;
}
