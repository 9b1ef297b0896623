// The arguments of a contender of `npm run bench -- machines`: a service's module, a seed and a limit in
// CPU seconds. A contender prints how many requests its shrunk failure has, or nothing if it finds none.

import { createRequire } from 'node:module';
import type { RunOptions } from '../../../dsl/index.ts';
import type { StateMachineFactory, Workload } from '../../../sim/index.ts';

const [module, seedText, seconds] = process.argv.slice(2);

export const seed = Number(seedText);
export const subject = createRequire(module)(module) as Pick<RunOptions, 'invariants'> & {
  readonly service: StateMachineFactory;
  readonly workload: Workload;
};

export function hasTime(): boolean {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1e6 < Number(seconds);
}
