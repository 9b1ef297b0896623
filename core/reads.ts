// Reads without a log entry (thesis section 6.4). The leader notes its commitIndex and confirms by
// a round of messages to a quorum that it still leads. The read can then be served by any node that
// has applied that index. With leases, the leader skips the round for a while after the last one
// (6.4.1). That is safe only while clocks drift apart by at most `leaseDriftPercent`.

import { hasCommittedInTerm } from './commit.ts';
import { broadcastHeartbeat } from './leadership.ts';
import type { ReadRequest, ReadResponse } from './messages.ts';
import { type Leader, type Node, type PendingRead, UNKNOWN_INDEX } from './node.ts';
import type { Output } from './output.ts';
import { quorumIndex } from './quorum.ts';
import { copyOfRequest, type LogIndex, NOBODY, type NodeId, type RequestId } from './types.ts';

/** `index`: after a round of messages. `lease`: without one while a lease holds. */
export type ReadManner = 'index' | 'lease';

/** Whether a read was accepted. Its outcome appears in the output of this call or a later one. */
export type ReadStart =
  | { readonly ok: true }
  | { readonly ok: false; readonly reason: 'not-leader'; readonly leader: NodeId };

/**
 * Requests a read without a log entry. The outcome appears in `out.reads` of this call or a later
 * one, or never if messages are lost. A node that does not lead asks the leader, except for lease
 * reads, which only the leader can serve. Source: thesis section 6.4.
 */
export function readIndex(
  node: Node,
  requestId: RequestId,
  manner: ReadManner,
  out: Output,
): ReadStart {
  const { role } = node;
  const request = copyOfRequest(requestId);
  if (role.kind === 'leader') {
    if (manner === 'lease' && holdsLease(node, role)) {
      out.reads.push({ request, ok: true, readIndex: node.commitIndex });
    } else {
      beginRead(node, role, { request, from: node.id, messageId: 0 }, out);
    }
    return { ok: true };
  }
  const leader = role.kind === 'follower' ? node.leaderId : NOBODY;
  if (leader === NOBODY || manner === 'lease') return { ok: false, reason: 'not-leader', leader };
  out.messages.push({ kind: 'read-request', from: node.id, to: leader, id: 0, request });
  return { ok: true };
}

/** Handles a read that another node passed on. */
export function handleReadRequest(node: Node, message: ReadRequest, out: Output): void {
  const { request, from, id: messageId } = message;
  if (node.role.kind === 'leader') {
    beginRead(node, node.role, { request, from, messageId }, out);
    return;
  }
  out.messages.push(responseTo({ request, from, messageId }, node.id, null));
}

/** Reports the leader's response as the outcome of the read. */
export function handleReadResponse(message: ReadResponse, out: Output): void {
  const { request, ok, readIndex: index } = message;
  if (ok) out.reads.push({ request, ok, readIndex: index });
  else out.reads.push({ request, ok, reason: 'not-leader' });
}

type Reader = Pick<PendingRead, 'request' | 'from' | 'messageId'>;

/**
 * Queues a read and starts a new round for it, because earlier messages do not prove that this node
 * still leads.
 */
function beginRead(node: Node, leader: Leader, reader: Reader, out: Output): void {
  leader.round += 1;
  const index = hasCommittedInTerm(node) ? node.commitIndex : UNKNOWN_INDEX;
  const { request, from, messageId } = reader;
  leader.reads.push({ request, from, messageId, round: leader.round, readIndex: index });
  broadcastHeartbeat(node, leader, out);
  confirmReads(node, leader, out);
}

/** Whether a read or a lease waits for a round to be confirmed. */
export function awaitsRounds(leader: Leader): boolean {
  return leader.reads.length > 0 || leader.leaseRounds.length > 0;
}

/** Grants the reads whose round a quorum has confirmed, and extends the lease. */
export function confirmReads(node: Node, leader: Leader, out: Output): void {
  leader.answeredRound[node.id] = leader.round;
  const confirmed = quorumIndex(node.configuration, leader.answeredRound);
  extendLease(node, leader, confirmed);
  // Before it has committed in its term, a leader does not know what its predecessors committed
  // (6.4, step 1).
  if (!hasCommittedInTerm(node)) return;
  while (leader.reads.length > 0 && leader.reads[0].round <= confirmed) {
    const read = leader.reads.shift();
    if (read === undefined) return;
    const index = read.readIndex === UNKNOWN_INDEX ? node.commitIndex : read.readIndex;
    if (read.from === node.id) {
      out.reads.push({ request: read.request, ok: true, readIndex: index });
    } else {
      out.messages.push(responseTo(read, node.id, index));
    }
  }
}

/** `index` is null if this node cannot confirm the read. */
function responseTo(reader: Reader, from: NodeId, index: LogIndex | null): ReadResponse {
  const { request, messageId: id, from: to } = reader;
  const ok = index !== null;
  return { kind: 'read-response', from, to, id, request, ok, readIndex: index ?? 0 };
}

/** Starts a round that may extend the lease. Called each tick, before messages that carry it. */
export function beginLeaseRound(node: Node, leader: Leader): void {
  if (!node.options.leaseReads) return;
  leader.round += 1;
  leader.leaseRounds.push({ round: leader.round, tick: leader.ticks });
  // A round older than the longest lease cannot extend it.
  if (leader.leaseRounds.length > node.options.electionTimeoutTicksMin) leader.leaseRounds.shift();
}

function extendLease(node: Node, leader: Leader, confirmed: number): void {
  while (leader.leaseRounds.length > 0 && leader.leaseRounds[0].round <= confirmed) {
    const began = leader.leaseRounds.shift();
    if (began !== undefined) leader.leaseUntil = began.tick + leaseTicks(node);
  }
}

/**
 * The length of a lease on the leader's clock, from the start of its round. A follower ignores
 * candidates for its shortest election timeout. One tick is subtracted because the follower may be
 * in the middle of one, and the rest is reduced by the drift of the clocks.
 */
function leaseTicks({ options }: Node): number {
  const { electionTimeoutTicksMin: least, leaseDriftPercent } = options;
  return Math.trunc(((least - 1) * (100 - leaseDriftPercent)) / 100);
}

/** Whether the leader may serve reads without a round. */
export function holdsLease(node: Node, leader: Leader): boolean {
  return (
    node.options.leaseReads &&
    // The options may have been replaced since `restoreNode` checked them.
    node.options.checkQuorum &&
    leader.ticks < leader.leaseUntil &&
    !leader.hasOrderedCampaign &&
    hasCommittedInTerm(node)
  );
}
