// What to change if a fault that `run random` names has never occurred.

import { firstUnmetRequirement, NEWEST_EDITION, type World } from '../../sim/index.ts';
import type { Remark } from '../results/result.ts';
import { FAULT_RECORDS, nodesNeededFor, type RandomFault } from '../words/random-faults.ts';

export function missingFaultRemark(
  names: readonly RandomFault[],
  world: World,
): Remark & { readonly hint: string } {
  const reasons = names.map((name) => `\`${name}\` never occurred, ${reasonFor(name, world)}`);
  const change =
    world.edition === NEWEST_EDITION
      ? 'change the cluster, or take the fault out of this line'
      : `use edition ${NEWEST_EDITION}, which injects each named fault that is possible`;
  return {
    kind: 'no-effect',
    message: `tests less than it names: ${reasons.join('; ')}`,
    hint: change,
  };
}

function reasonFor(name: RandomFault, { raft: { about }, nodes, edition }: World): string {
  const { needs = [], requires } = FAULT_RECORDS[name];
  const lack = typeof needs === 'function' ? undefined : firstUnmetRequirement(needs, about);
  if (lack !== undefined) return `because of this Raft: ${lack.reason}`;
  if (typeof needs === 'function' && !needs(about)) return 'because this Raft cannot have it';
  const fewest = nodesNeededFor(name);
  const started = nodes.filter(({ life }) => life.condition !== 'absent').length;
  if (started < fewest) return `and needs at least ${fewest} nodes`;
  if (requires !== undefined) return `and needs ${requires}`;
  return edition === NEWEST_EDITION
    ? 'and may need a leader, or more running voters'
    : `and edition ${edition} leaves that to chance`;
}
