// Which host runs the user's service: `Host`, unless the test needs something that only the simulated one has.

import { HOST, type Implementation } from '../../../sim/index.ts';
import type { TestCase } from '../../syntax/test-case.ts';
import { type RunOptions, serviceOf } from '../run-options.ts';
import { missingFeaturesFor } from './requirements.ts';

/** What a random run with these options is drawn for. Undefined for the built-in Raft in the simulated host. */
export function implementationOf(options: RunOptions): Implementation | undefined {
  const { raft, stage } = options;
  if (raft !== undefined) return raft.about;
  return serviceOf(options) === undefined || stage !== undefined ? undefined : HOST;
}

export function usesHost(test: TestCase, options: RunOptions): boolean {
  if (implementationOf(options) !== HOST || test.stage !== undefined) return false;
  return options.keepsSimulatedHost !== true && whyNotOnHost(test) === undefined;
}

/** The first thing that a test needs and `Host` lacks. */
export function whyNotOnHost(test: TestCase): string | undefined {
  const lacks = [...missingFeaturesFor(test, HOST, false)];
  return lacks.find(({ code }) => !code.startsWith('setting-'))?.reason;
}
