// What the final check demands of read-only peers.

import type { LogIndex, NodeId } from '../../core/index.ts';
import { endpointName, endpointNames } from '../common/endpoint.ts';
import { notCheckedGap } from '../common/findings/gaps.ts';
import { isMember } from '../common/majority.ts';
import { internalStateOf } from '../common/node-view.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { World } from '../world/world.ts';
import { isRunningMember } from './fresh-reads.ts';

/** How many unfit sources a read-only peer has time to try before the deadline. */
const UNFIT_SOURCES_MAX = 10;

/** Why a read-only peer need not catch up. */
interface PeerExemption {
  readonly reason: 'no-source' | 'unfit-source';
  readonly detail: string;
}

/** Whether every read-only peer that must get the new write has it. */
export function areReadOnlyPeersUpToDate(
  world: World,
  hosts: readonly SimulatedHost[],
  target: LogIndex,
): boolean {
  return laggingPeers(hosts, target).every((peer) => exemptionOf(world, peer) !== undefined);
}

/** Reports the read-only peers that lack the new write and are exempt. */
export function recordPeerExemptions(
  world: World,
  hosts: readonly SimulatedHost[],
  target: LogIndex,
): void {
  for (const peer of laggingPeers(hosts, target)) {
    const exemption = exemptionOf(world, peer);
    if (exemption === undefined) continue;
    world.noteGap(notCheckedGap('read-only-peers', exemption.reason, exemption.detail));
    world.checks.rules.exempt(`peer-behind/${exemption.reason}`);
  }
}

/** Names the source of each read-only peer that must have the new write, and lacks it. */
export function laggingPeerReasons(
  world: World,
  hosts: readonly SimulatedHost[],
  target: LogIndex,
): readonly string[] {
  return laggingPeers(hosts, target).flatMap((peer) => {
    const role = peerRoleOf(peer);
    if (role === undefined || exemptionOf(world, peer) !== undefined) return [];
    const problem = sourceProblem(world, peer);
    if (problem !== undefined) return withKnownMembers(problem, intactSourcesOf(world, peer));
    const has = `has committed ${peer.core?.commitIndex ?? 0} of ${target} entries`;
    return `${peer.name} copies from ${endpointName(role.source)}, and ${has}`;
  });
}

function laggingPeers(hosts: readonly SimulatedHost[], target: LogIndex): readonly SimulatedHost[] {
  return hosts.filter((one) => peerRoleOf(one) && (one.core?.commitIndex ?? 0) < target);
}

function peerRoleOf({ core }: SimulatedHost) {
  const role = internalStateOf(core)?.role;
  return role?.kind === 'read-only' ? role : undefined;
}

function exemptionOf(world: World, peer: SimulatedHost): PeerExemption | undefined {
  const role = peerRoleOf(peer);
  const problem = sourceProblem(world, peer);
  if (role === undefined || problem === undefined) return undefined;
  const { source, members } = role;
  const running = members.filter((id) => isRunningMember(world, id));
  // A peer whose source is silent must try the members that it knows.
  const mustSearch = running.length > 0 && members.length - running.length <= UNFIT_SOURCES_MAX;
  if (world.nodes.at(source)?.life.condition !== 'up' && mustSearch) return undefined;
  const intact = intactSourcesOf(world, peer);
  if (intact.length === 0) return { reason: 'no-source', detail: problem };
  if (members.length - intact.length <= UNFIT_SOURCES_MAX) return undefined;
  return { reason: 'unfit-source', detail: withKnownMembers(problem, intact) };
}

/**
 * The intact, running members that a peer knows of. Those in its own log count too, so that a peer
 * cannot become exempt by forgetting them.
 */
function intactSourcesOf(world: World, peer: SimulatedHost): readonly NodeId[] {
  const reported = peerRoleOf(peer)?.members ?? [];
  const own = peer.observed.configurations.at(-1)?.configuration;
  return world.nodes.flatMap(({ id, damagedIndex }) => {
    const isKnown = reported.includes(id) || (own !== undefined && isMember(own, id));
    return isKnown && id !== peer.id && damagedIndex === 0 && isRunningMember(world, id) ? id : [];
  });
}

function withKnownMembers(problem: string, members: readonly NodeId[]): string {
  return members.length === 0 ? problem : `${problem}, although it knows ${endpointNames(members)}`;
}

/** Why a peer gets no undamaged entries from a member, directly or through other peers. */
function sourceProblem(world: World, peer: SimulatedHost): string | undefined {
  const chain: NodeId[] = [];
  const because = (why: string): string =>
    `${peer.name} copies from ${chain.map(endpointName).join(', which copies from ')}, which ${why}`;
  for (let role = peerRoleOf(peer); role !== undefined;) {
    const { source } = role;
    const isCycle = source === peer.id || chain.includes(source);
    chain.push(source);
    if (isCycle) return because('closes a cycle');
    const host = world.nodes.at(source);
    if (host === undefined || host.core === null) return because('does not run');
    if (host.identity.generation !== peer.identity.generation)
      return because('belongs to another cluster');
    // Damaged entries fail the peer's checksums, and it asks no other node for them.
    if (host.damagedIndex > 0) return because('has a damaged entry');
    if (isRunningMember(world, source)) return undefined;
    role = peerRoleOf(host);
  }
  return because('is not a running member');
}
