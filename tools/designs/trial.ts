// What a design has to pass: the conformance checks of `check-adapter`, and random runs.

import { checkPlantedFault } from '../../apps/cli/check-adapter/planted-fault.ts';
import type { TestResult } from '../../dsl/index.ts';
import { RandomRun, type RunSpec } from '../../fuzz/index.ts';
import { NEWEST_EDITION } from '../../sim/index.ts';
import { Adapter, connectionTo, checkConformance } from '../../sim/protocol/index.ts';
import type { Answerer } from './raft/index.ts';

/** The conformance checks that fail, each with what was answered. */
export function failedConformanceChecks(create: () => Answerer): string[] {
  const open = () => connectionTo(create);
  return [...checkConformance(open()), checkPlantedFault(open)].flatMap(
    ({ outcome, name, answered }) => (outcome === 'failed' ? [`${name}: ${answered ?? ''}`] : []),
  );
}

export interface Trial {
  readonly run: RandomRun;
  readonly result: TestResult;
}

/** Makes a run as `whitewater fuzz` does by default. */
export function randomRun(
  create: () => Answerer,
  seed: string,
  overrides: RunSpec['overrides'] = {},
  edition = NEWEST_EDITION,
): Trial {
  const raft = new Adapter(() => connectionTo(create));
  const run = new RandomRun({ seed, profile: 'everything', overrides, edition }, { raft });
  while (!run.advance(1000));
  return { run, result: run.result() };
}
