// Steers an election to one node, if the adapter does not report which messages are votes.

import type { NodeId } from '../../core/index.ts';
import type { PacketFilter } from '../network/packet-filter.ts';
import { isRunning, type SimulatedHost } from '../node/simulated-host.ts';
import type { World } from './world.ts';
import { isReported } from '../common/declared/model.ts';

/**
 * Blocks new rival candidates between the steps of a tick (`stepsPerTick`), or one could win within that
 * tick.
 */
export function favourInStep(world: World): void {
  const { network, nodes, now } = world;
  const favoured = nodes.find(({ clock }) => clock.isFavoured);
  if (favoured === undefined || isReported(world.raft.about, 'messages')) return;
  const rivals = nodes.filter((host) => host !== favoured);
  const rule = {
    action: 'drop',
    remaining: Infinity,
    since: now,
    caught: 0,
    isOfElection: true,
  } as const;
  const added = dropsAgainstCandidates(world, favoured.id, rivals).map((filter) => ({
    ...rule,
    filter,
  }));
  network.rules = [...network.rules, ...added];
}

/**
 * The packets to drop if votes cannot be told from other messages. A rival candidate then hears only from
 * leaders, and from the favoured node while that campaigns in the same or a higher term.
 */
export function dropsAgainstCandidates(
  world: World,
  id: NodeId,
  rivals: readonly SimulatedHost[],
): PacketFilter[] {
  const { core } = world.node(id);
  const asks = core !== null && core.role.kind !== 'follower';
  return rivals.filter(isRunning).flatMap(({ id: rival, core: { role, currentTerm } }) => {
    if (role.kind !== 'candidate' && role.kind !== 'pre-candidate') return [];
    const isBeaten = asks && core.currentTerm >= currentTerm;
    const from = world.nodes.filter(
      (other) => other.state !== 'leader' && !(other.id === id && isBeaten),
    );
    return { from: from.map((other) => other.id), to: [rival] };
  });
}
