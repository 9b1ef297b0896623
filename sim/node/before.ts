// The state of a node before a call, from which the host and the checks tell what the call changed.

import {
  type Configuration,
  type LogIndex,
  NO_CONFIGURATION,
  type Node,
  NOBODY,
  type NodeId,
  type Snapshot,
  type Term,
} from '../../core/index.ts';

/** A node's state before a call. A world reuses one instance, so its values last only until the next call. */
export class Before {
  term: Term = 0;
  votedFor: NodeId = NOBODY;
  role: Node['role']['kind'] = 'follower';
  leaderId: NodeId = NOBODY;
  commitIndex: LogIndex = 0;
  lastIndex: LogIndex = 0;
  lastTerm: Term = 0;
  configuration: Configuration = NO_CONFIGURATION;
  /** The leader's matchIndex for the peer whose response the call delivers; -1 in any other call. */
  matchIndex = -1;
  /** The leader's nextIndex for the peer whose response the call delivers; -1 in any other call. */
  nextIndex = -1;

  capture(node: Node, peer: NodeId): void {
    const { role, log } = node;
    this.term = node.currentTerm;
    this.votedFor = node.votedFor;
    // Storing a pointer costs more than comparing it.
    if (this.role !== role.kind) this.role = role.kind;
    this.leaderId = node.leaderId;
    this.commitIndex = node.commitIndex;
    this.lastIndex = log.lastIndex;
    this.lastTerm = log.lastTerm;
    if (this.configuration !== node.configuration) this.configuration = node.configuration;
    if (peer >= 0 && role.kind === 'leader') {
      this.matchIndex = role.matchIndex[peer] ?? -1;
      this.nextIndex = role.nextIndex[peer] ?? -1;
    } else this.matchIndex = this.nextIndex = -1;
  }

  /** Moves the baseline to the end of an installed snapshot, so that only later entries count as changes. */
  skipTo({ index, term }: Snapshot): void {
    this.lastIndex = index;
    this.lastTerm = term;
    this.commitIndex = index;
  }

  /**
   * Whether a node has the same term, vote, role, leader and configuration. False for a candidate, which may
   * have counted a vote.
   */
  hasSameRole(node: Node): boolean {
    return (
      node.currentTerm === this.term &&
      node.votedFor === this.votedFor &&
      node.role.kind === this.role &&
      node.leaderId === this.leaderId &&
      node.configuration === this.configuration &&
      this.role !== 'candidate'
    );
  }

  /** Whether a node still has the same last index, last term and commit index. */
  hasSameLog({ log, commitIndex }: Node): boolean {
    return (
      commitIndex === this.commitIndex &&
      log.lastIndex === this.lastIndex &&
      log.lastTerm === this.lastTerm
    );
  }
}
