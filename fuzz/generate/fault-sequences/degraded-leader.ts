// A leader keeps running with a bad disk, and often with bad links, for several election timeouts.
// Single faults seldom last that long. Source: P. Huang and others, "Gray failure", HotOS 2017.

import { type GeneratorContext, leaderAndOthers, type GeneratorStep } from '../context.ts';
import { requestsToLeader, slowDisk } from './parts.ts';

export function degradedLeaders(context: GeneratorContext): GeneratorStep {
  const { dice } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { id, options } = cluster.leader;
  const unreached = cluster.others.filter(() => dice.chance(25));
  return [
    dice.chance(50) ? `disk ${id} full` : slowDisk(context, String(id)),
    unreached.map((other) => (dice.chance(50) ? `cut ${id} -> ${other}` : `cut ${other} -> ${id}`)),
    requestsToLeader(context),
    `tick ${dice.between(1, 5) * options.electionTimeoutTicksMax}`,
    `disk ${id} works`,
    unreached.length > 0 && 'heal',
  ];
}
