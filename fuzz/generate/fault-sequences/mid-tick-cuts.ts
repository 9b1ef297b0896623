// Links are cut between two deliveries of one tick, so that a broadcast reaches only some nodes, or
// a node hears only some of the answers.

import type { NodeId } from '../../../core/index.ts';
import {
  type GeneratorContext,
  nodeSetText,
  isFaultEnabled,
  leaderAndOthers,
  type GeneratorStep,
} from '../context.ts';
import { reconfigurations, transfers } from '../operations.ts';
import { drawFollowUp, election, requestsToLeader, drawWait } from './parts.ts';

export function midTickCuts(context: GeneratorContext): GeneratorStep {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others } = cluster;
  const other = dice.pick(others);
  const force = world.raft.about.can.has('forced-campaigns') ? ' by force' : '';
  const [cause, sender] = dice.weighted<readonly [GeneratorStep, NodeId]>([
    [[requestsToLeader, leader.id], 2],
    [[reconfigurations, leader.id], isFaultEnabled(context, 'reconfigurations') ? 2 : 0],
    [[transfers, leader.id], 1],
    [[`campaign ${other}${force}`, other], 1],
  ]);
  const rest = [leader.id, ...others].filter((id) => id !== sender);
  const cut = dice.pick(
    [
      `isolate ${sender}`,
      `cut ${sender} -> ${nodeSetText(rest)}`,
      `cut ${sender} <-> ${nodeSetText(dice.some(rest))}`,
      `partition ${sender} ${rest[0]} | ${rest.slice(1).join(' ')}`,
    ].slice(0, rest.length > 1 ? 4 : 3),
  );
  return [
    cause,
    // Time the cut with `deliver` or `when`. The number in an `at event` would shift whenever the shrinker
    // removes a line.
    dice.chance(50)
      ? [`deliver next ${dice.between(1, 4 * others.length + 1)}`, cut, 'settle']
      : [
          `when ${indexAdvancesCondition(context, dice.pick([sender, ...rest]))}: ${cut}`,
          `tick ${leader.options.electionTimeoutTicksMin}`,
        ],
    dice.chance(50) && election(rest),
    drawFollowUp(context, sender),
    dice.chance(70) && 'heal',
    drawWait(context),
  ];
}

/** A condition that becomes true when the node's last index or commit index next grows. */
function indexAdvancesCondition({ dice, world }: GeneratorContext, id: NodeId): string {
  const { core } = world.node(id);
  return dice.pick([
    `${id}.lastIndex > ${core?.log.lastIndex ?? 0}`,
    `${id}.commitIndex > ${core?.commitIndex ?? 0}`,
  ]);
}
