// Quorum and membership helpers for the checks. They share no code with the built-in Raft, which is under test
// too.

import type { Configuration, NodeId } from '../../core/index.ts';
import { designOf } from './declared/design.ts';
import type { Implementation } from './declared/implementation.ts';

/** Whether `counts` holds for a majority of the voters. A joint configuration needs a majority of each half. */
export function hasMajority(
  { voters, outgoing }: Configuration,
  counts: (id: NodeId) => boolean,
): boolean {
  return (
    holdsForMajority(voters, counts) &&
    (outgoing.length === 0 || holdsForMajority(outgoing, counts))
  );
}

/** Whether `counts` holds for at least half of the voters, old and new. Such a set overlaps every majority. */
export function hasHalfOfVoters(
  { voters, outgoing }: Configuration,
  counts: (id: NodeId) => boolean,
): boolean {
  return [voters, outgoing].every((part) => 2 * part.filter(counts).length >= part.length);
}

/** The implementation's test for a commit quorum. A commit quorum can also block any other node's election. */
export function commitQuorumTestOf(about: Implementation): typeof hasMajority {
  return designOf(about).commitQuorum === 'half' ? hasHalfOfVoters : hasMajority;
}

/** Whether a node is a voter, in either half of a joint configuration. */
export function mayVote({ voters, outgoing }: Configuration, id: NodeId): boolean {
  return voters.includes(id) || outgoing.includes(id);
}

/** Whether a node is a quorum by itself. */
export function isSoleVoter(configuration: Configuration, id: NodeId): boolean {
  return hasMajority(configuration, (voter) => voter === id);
}

/** Whether a node must get the log: a voter of either half, or a learner. */
export function isMember(configuration: Configuration, id: NodeId): boolean {
  return mayVote(configuration, id) || configuration.learners.includes(id);
}

/** Whether two majorities are needed. Source: thesis section 4.3. */
export function isJoint({ outgoing }: Configuration): boolean {
  return outgoing.length > 0;
}

/** Whether two configurations have the same voters, outgoing voters, learners and staged learners. */
export function haveSameMembers(one: Configuration, other: Configuration): boolean {
  return (
    areSameNodes(one.voters, other.voters) &&
    areSameNodes(one.outgoing, other.outgoing) &&
    areSameNodes(one.learners, other.learners) &&
    areSameNodes(one.staged, other.staged)
  );
}

/** Whether two lists name the same nodes in the same order. */
export function areSameNodes(one: readonly NodeId[], other: readonly NodeId[]): boolean {
  return one.length === other.length && one.every((id, offset) => id === other[offset]);
}

function holdsForMajority(voters: readonly NodeId[], counts: (id: NodeId) => boolean): boolean {
  let count = 0;
  for (let at = 0; at < voters.length && 2 * count <= voters.length; at++) {
    if (counts(voters[at])) count += 1;
  }
  return 2 * count > voters.length;
}
