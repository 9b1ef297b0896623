// A new leader's barrier for non-voters. Without it, a promotion can leave a running majority without a
// leader. With the voters {0 1 2} and the learner n3:
//   1. n0 appends the promotion of n3, and is cut off before it replicates that entry.
//   2. n1 is elected, replicates its no-op only to n3, and dies.
//   3. n0 needs the vote of n3, whose log is newer. n2 needs the vote of n0, whose log is longer.
//      Only n3 could win, and a learner never campaigns.
//
// So a node that may not campaign gets an entry only once some entry of that term, or of a later
// one, is committed. Every majority has that committed entry. If such a node's log is still newer
// than that of the best candidate, both logs end in the same term. The node then has all of the
// candidate's entries, so if the candidate counts it as a voter, it may campaign too.

import { isVoter } from './configuration.ts';
import type { Node } from './node.ts';
import type { LogIndex, NodeId } from './types.ts';

/** Whether the log ends in a term of which no entry is known to be committed. */
export function isBarrierUp({ log, commitIndex }: Node): boolean {
  return log.termAt(commitIndex) !== log.lastTerm;
}

/** The last entry that a leader may send to `peer` now. */
export function lastIndexFor(node: Node, peer: NodeId): LogIndex {
  const isHeld = isBarrierUp(node) && !isVoter(node.configuration, peer);
  return isHeld ? node.commitIndex : node.log.lastIndex;
}
