// What a member lacks of its leader's log, as facts that tell the causes of stalls apart.

import type { LogIndex, NodeId } from '../../../../core/index.ts';
import { hasMajority, isMember, mayVote } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { HostView } from '../../../state/view.ts';
import type { CheckedWorld } from '../../checked-world.ts';

/**
 * Sorted facts on why a leader has not committed `index`: either a quorum has the entry, or how the voters
 * lag.
 */
export function commitStallFacts(
  { nodes }: CheckedWorld,
  { core: leader }: HostView,
  index: LogIndex,
): readonly string[] {
  if (leader === null) return [];
  const { configuration, currentTerm } = leader;
  const holds = (id: NodeId): boolean => nodes.at(id)?.core?.log.holds(index, currentTerm) === true;
  if (hasMajority(configuration, holds)) return ['quorum-has-entry'];
  const lacking = nodes.flatMap(({ id, core }) =>
    core?.currentTerm === currentTerm && mayVote(configuration, id) && !holds(id) ? core : [],
  );
  return [...new Set(lacking.flatMap((voter) => memberLagFact(voter, leader, index) || []))].sort();
}

/** The fact that says why a member has not caught up with its leader up to `target`; false if it has. */
export function memberLagFact(
  member: NodeView,
  leader: NodeView,
  target: LogIndex,
): string | false {
  const { log, currentTerm, commitIndex } = member;
  if (currentTerm > leader.currentTerm) return 'member-in-later-term';
  if (currentTerm < leader.currentTerm) return 'member-in-earlier-term';
  if (commitIndex >= target) {
    if (member.lastApplied < target) return 'member-does-not-apply';
    return member.leaderId !== leader.id && 'member-names-other-leader';
  }
  const { baseIndex, baseTerm } = leader.log;
  if (commitIndex < baseIndex && !log.holds(baseIndex, baseTerm)) {
    const members = leader.snapshot?.configuration ?? leader.configuration;
    return isMember(members, member.id) ? 'member-needs-snapshot' : 'member-not-in-snapshot';
  }
  if (!leader.log.holds(log.lastIndex, log.lastTerm)) return 'member-log-conflicts';
  return log.lastIndex < target ? 'member-lacks-entries' : 'member-lacks-commit';
}
