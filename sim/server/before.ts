// What a node was like before a call of the core.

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

/** What a node was like before a call. One object, filled again each time. */
export class Before {
  term: Term = 0;
  votedFor: NodeId = NOBODY;
  role: Node['role']['kind'] = 'follower';
  leaderId: NodeId = NOBODY;
  commitIndex: LogIndex = 0;
  lastIndex: LogIndex = 0;
  lastTerm: Term = 0;
  configuration: Configuration = NO_CONFIGURATION;
  /** matchIndex of the peer that an append-response came from, while leading; -1 otherwise. */
  matchIndex = -1;
  /** The same for its nextIndex. */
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

  /** After a snapshot has replaced the log, changes count from its end. */
  skipTo({ index, term }: Snapshot): void {
    this.lastIndex = index;
    this.lastTerm = term;
    this.commitIndex = index;
  }

  /**
   * Whether a node has the same term, vote, role, leader and members. False for a candidate, whose
   * ballots may have changed.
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

  /** Whether its log has the same end, and is committed as far. */
  hasSameLog({ log, commitIndex }: Node): boolean {
    return (
      commitIndex === this.commitIndex &&
      log.lastIndex === this.lastIndex &&
      log.lastTerm === this.lastTerm
    );
  }
}
