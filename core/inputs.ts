// What makes a node work: messages, ticks, completed writes and applied entries. Requests of
// clients and operators are in the files of their subjects; index.ts lists them.

import { assert } from './assert.ts';
import { tickFetchers } from './fetchers.ts';
import { endCall } from './end-call.ts';
import { advanceCommitIndex } from './commit.ts';
import { countOwnVote, tickElectionTimer } from './election.ts';
import { hasLostQuorum, isStalledByDisk, stopLeading, tickHeartbeats } from './leadership.ts';
import {
  feedLearners,
  isForPredecessor,
  mustSettle,
  settleConfiguration,
  tickLearners,
} from './membership.ts';
import type { Message } from './messages.ts';
import { type Leader, type Node, UNDRAWN } from './node.ts';
import type { Output, WritePosition } from './output.ts';
import { tickFormerPeer, tickLoans, tickReadOnly } from './read-only.ts';
import { awaitsRounds, beginLeaseRound, confirmReads } from './reads.ts';
import { receive } from './receive.ts';
import { tickRejoins } from './rejoining.ts';
import { maybeOrderCampaign, tickTransfer } from './transfer.ts';
import type { LogIndex } from './types.ts';

/**
 * Handles a message addressed to this node. Late, duplicate and reordered messages are all allowed.
 */
export function step(node: Node, message: Message, out: Output): void {
  const { to } = message;
  assert(to === node.id, 'a node handles only messages addressed to it', to);
  if (node.options.memberAfterIndex > 0 && isForPredecessor(node, message)) return;
  receive(node, message, out);
  if (node.role.kind === 'leader') followUp(node, node.role, out);
  endCall(node, out);
}

/**
 * What a leader does when it may have learned something: it confirms reads, continues a transfer,
 * feeds its learners, and finishes a configuration change.
 */
function followUp(node: Node, leader: Leader, out: Output): void {
  if (awaitsRounds(leader)) confirmReads(node, leader, out);
  if (leader.transfer !== null) maybeOrderCampaign(node, leader, out);
  if (node.configuration.learners.length > 0) feedLearners(node, leader, out);
  if (mustSettle(node, leader)) settleConfiguration(node, leader, out);
}

/**
 * One tick of the node's own clock. The server draws `electionTimeout`, in ticks, from
 * [electionTimeoutTicksMin, electionTimeoutTicksMax]. The node uses it only if it restarted its
 * election timer since the last tick.
 */
export function tick(node: Node, electionTimeout: number, out: Output): void {
  if (node.promisedTicks > 0) node.promisedTicks -= 1;
  if (node.withheldTicks !== undefined && node.withheldTicks > 0) {
    node.withheldTicks -= 1;
    countOwnVote(node, out);
  }
  if (node.loans !== undefined) tickLoans(node, node.loans);
  if (node.fetchers !== undefined) tickFetchers(node, node.fetchers);
  if (node.formerSource !== undefined) tickFormerPeer(node, node.formerSource, out);
  if (node.role.kind !== 'leader') node.unheardTicks += 1;
  if (node.role.kind === 'leader') {
    tickLeader(node, node.role, out);
  } else if (node.role.kind === 'read-only') {
    tickReadOnly(node, node.role, out);
  } else {
    if (node.electionTimeout === UNDRAWN) node.electionTimeout = electionTimeout;
    tickElectionTimer(node, out);
  }
  endCall(node, out);
}

/** One tick of a leader. Heartbeats come last, so that they carry the newest lease round. */
function tickLeader(node: Node, leader: Leader, out: Output): void {
  leader.ticks += 1;
  if (node.options.checkQuorum && hasLostQuorum(node, leader)) {
    stopLeading(node, 'lost-quorum', out);
    return;
  }
  if (node.options.checkQuorum && isStalledByDisk(node, leader)) {
    stopLeading(node, 'stalled-disk', out);
    return;
  }
  tickTransfer(node, leader, out);
  tickLearners(node, leader, out);
  if (leader.rejoins !== undefined) tickRejoins(node, leader, leader.rejoins);
  beginLeaseRound(node, leader);
  tickHeartbeats(node, leader, out);
  followUp(node, leader, out);
}

/**
 * Reports that a write and all earlier ones are durable. `position` is `out.position` of the call
 * that asked for the write, and never the node's present state.
 *
 * If the term has risen since, or the log
 * was replaced at that position, this shows only that the write's term is durable. The write that
 * overtook it will be reported itself. Source: thesis section 10.2.1; the race fixed in
 * etcd-io/raft@897e1cf.
 */
export function acknowledgeWrite(node: Node, position: WritePosition, out: Output): void {
  const isPast = position.term <= node.currentTerm && position.lastIndex >= 0;
  assert(
    isPast,
    'only writes that this node made become durable',
    isPast ? undefined : claimOf(position, node),
  );
  if (position.term > node.stableTerm) node.stableTerm = position.term;
  const isCurrent =
    position.term === node.currentTerm && node.log.holds(position.lastIndex, position.lastTerm);
  if (isCurrent && position.lastIndex > node.stableIndex) node.stableIndex = position.lastIndex;
  countOwnVote(node, out);
  if (node.role.kind === 'leader') {
    node.role.matchIndex[node.id] = node.stableIndex;
    advanceCommitIndex(node, node.role, out);
    followUp(node, node.role, out);
  }
  endCall(node, out);
}

/** Describes a write that this node cannot have made, and the node's own state. */
function claimOf({ term, lastIndex, lastTerm }: WritePosition, node: Node): string {
  return `term ${term}, lastIndex ${lastIndex} of term ${lastTerm}; the node is in term ${node.currentTerm}, at ${node.log.lastIndex}@${node.log.lastTerm}`;
}

/** Reports that the server applied the entry at `index`, which is the next after `lastApplied`. */
export function acknowledgeApply(node: Node, index: LogIndex): void {
  assert(index === node.lastApplied + 1, 'entries are applied in order, each once', index);
  assert(index <= node.handedOutIndex, 'only entries handed out are applied', index);
  node.lastApplied = index;
}
