// Links are cut between two deliveries of one tick, so that a broadcast reaches only some nodes, or
// a node hears only some of the answers.

import type { NodeId } from '../../../core/index.ts';
import { type Context, group, isOn, leaderAndOthers, type Step } from '../context.ts';
import { reconfigurations, transfers } from '../operations.ts';
import { aftermath, election, requestsToLeader, wait } from './parts.ts';

export function midTickCuts(context: Context): Step {
  const { dice, world } = context;
  const cluster = leaderAndOthers(context);
  if (cluster === null) return null;
  const { leader, others } = cluster;
  const other = dice.pick(others);
  const force = world.raft.about.can.has('forced-campaigns') ? ' by force' : '';
  const [cause, sender] = dice.weighted<readonly [Step, NodeId]>([
    [[requestsToLeader, leader.id], 2],
    [[reconfigurations, leader.id], isOn(context, 'reconfigurations') ? 2 : 0],
    [[transfers, leader.id], 1],
    [[`campaign ${other}${force}`, other], 1],
  ]);
  const rest = [leader.id, ...others].filter((id) => id !== sender);
  const cut = dice.pick(
    [
      `isolate ${sender}`,
      `cut ${sender} -> ${group(rest)}`,
      `cut ${sender} <-> ${group(dice.some(rest))}`,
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
          `when ${nextChange(context, dice.pick([sender, ...rest]))}: ${cut}`,
          `tick ${leader.options.electionTimeoutTicksMin}`,
        ],
    dice.chance(50) && election(rest),
    aftermath(context, sender),
    dice.chance(70) && 'heal',
    wait(context),
  ];
}

/** A condition that becomes true when the node's last index or commit index next grows. */
function nextChange({ dice, world }: Context, id: NodeId): string {
  const { core } = world.node(id);
  return dice.pick([
    `${id}.lastIndex > ${core?.log.lastIndex ?? 0}`,
    `${id}.commitIndex > ${core?.commitIndex ?? 0}`,
  ]);
}
