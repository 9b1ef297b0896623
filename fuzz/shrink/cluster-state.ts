// Summarizes a cluster in mid-run, so that the shrinker can recreate a similar one in a few lines.

import type { NodeId } from '../../core/index.ts';
import type { SimulatedHost, World } from '../../sim/index.ts';

export interface ClusterState {
  readonly leader: NodeId;
  /** The members in the leader's configuration. */
  readonly voters: readonly NodeId[];
  readonly learners: readonly NodeId[];
  /** The end of the leader's log. */
  readonly lastIndex: number;
  /** The members that have dropped a part of their logs. */
  readonly compacted: readonly NodeId[];
  /** Whether a client has a request that it will send, or send again. */
  readonly hasRequests: boolean;
  /** Lines for the faults that are in force among the members. */
  readonly faults: readonly string[];
}

/**
 * Summarizes the cluster. Undefined if that is too hard to recreate: with no leader, during a membership
 * change, or while a `hold` or `drop all` is active.
 */
export function clusterStateOf(world: World): ClusterState | undefined {
  const { network } = world;
  const leader = world.currentLeader();
  if (leader === undefined || network.held.length > 0) return undefined;
  if (network.rules.some(({ remaining }) => remaining === Infinity)) return undefined;
  const { voters, learners, outgoing } = leader.core.configuration;
  if (outgoing.length > 0 || !voters.includes(leader.id)) return undefined;
  const members = [...voters, ...learners].map((id) => world.node(id));
  const cuts = members.flatMap(({ id }) => {
    const others = members.filter((other) => network.isCut(id, other.id));
    return others.length === 0 ? [] : `cut ${id} -> {${others.map((one) => one.id).join(' ')}}`;
  });
  const { delay } = network;
  return {
    leader: leader.id,
    voters,
    learners,
    lastIndex: leader.core.log.lastIndex,
    compacted: members.filter(({ core }) => (core?.log.baseIndex ?? 0) > 1).map(({ id }) => id),
    hasRequests: world.clients.values().some(({ outstanding }) => outstanding !== null),
    faults: [
      ...(delay === null ? [] : [`delay ${delay.min}..${delay.max}`]),
      ...members.flatMap(faultsOf),
      ...cuts,
    ],
  };
}

function faultsOf({ id, core, isLive, disk, clock }: SimulatedHost): string[] {
  return [
    disk.latency !== null && `disk ${id} slow ${disk.latency.min}..${disk.latency.max}`,
    disk.fullSince >= 0 && `disk ${id} full`,
    disk.failingSince >= 0 && `disk ${id} fails all writes`,
    clock.ratePercent !== 100 && `clock ${id} runs ${clock.ratePercent}%`,
    !isLive && `${core === null ? 'crash' : 'pause'} ${id}`,
  ].filter((text) => text !== false);
}
