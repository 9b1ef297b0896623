// Which running nodes could win an election under Raft's voting rules (paper section 5.4.1, thesis chapter
// 4).

import type { NodeId } from '../../core/index.ts';
import { hasMajority, mayVote } from '../common/majority.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { HostView } from '../state/view.ts';
import type { World } from '../world/world.ts';
import { isMoreUpToDate } from '../checks/facts/elections/receivers.ts';
import { hasRejoinedSince } from '../checks/facts/elections/rivals.ts';

/** The nodes that are running and not paused, without those that `recover` has replaced. */
export function liveHosts(world: World): readonly SimulatedHost[] {
  return world.nodes.filter(
    ({ isLive, identity }) => isLive && identity.generation === world.generation,
  );
}

/**
 * Whether a node can win an election, or has won one, and can commit: a quorum of its newest
 * configuration is running and, unless the node already leads, would vote for it.
 */
export function couldLead(host: HostView, live: readonly HostView[]): boolean {
  const {
    core,
    observed: { configurations },
  } = host;
  const newest = configurations.at(-1);
  if (core === null || newest === undefined) return false;
  const leads = core.role.kind === 'leader';
  // Until its removal is committed, a node may have to finish the change itself (thesis 4.2.2).
  const isOpen = newest.index > core.commitIndex;
  const candidacies = isOpen ? configurations.slice(-2) : [newest];
  const mayCampaign = candidacies.some(({ configuration }) => mayVote(configuration, host.id));
  if (!leads && (!mayCampaign || hasRejoinedSince(host, newest.index))) return false;
  return hasMajority(newest.configuration, (id) => wouldSupport(id, host, live));
}

/** Whether node `id` is running and would vote for `candidate`, or would follow it if it already leads. */
export function wouldSupport(id: NodeId, candidate: HostView, live: readonly HostView[]): boolean {
  const voter = live.find((host) => host.id === id);
  if (voter === undefined) return false;
  const known = candidate.observed.configurations.at(-1)?.index ?? 0;
  if (voter !== candidate && hasRejoinedSince(voter, known)) return false;
  return candidate.core?.role.kind === 'leader' || !hasMoreUpToDateLog(voter, candidate);
}

/**
 * Whether the log of `one` is more up to date than that of `other`, so that `one` would not vote for it
 * (paper 5.4.1).
 */
export function hasMoreUpToDateLog(one: HostView, other: HostView): boolean {
  if (one.core === null || other.core === null) return false;
  const a = one.core.log;
  const b = other.core.log;
  return isMoreUpToDate(a.lastIndex, a.lastTerm, b.lastIndex, b.lastTerm);
}
