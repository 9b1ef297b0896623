// What a leader does: it begins its term, appends commands, sends heartbeats, and steps down when
// it loses its quorum. Source: paper 5.2, 5.3, section 8; thesis 6.2.

import { assert } from './assert.ts';
import { endCall } from './end-call.ts';
import { adoptConfiguration } from './configuration-history.ts';
import { type EntryContent, makeEntry } from './entry.ts';
import type { Leader, Node, PeerProgress } from './node.ts';
import type { Output, StepDownReason } from './output.ts';
import { isQuorum } from './quorum.ts';
import { feedPeer, sendEmptyRequest, sendHeartbeat } from './replication.ts';
import { becomeFollower } from './transitions.ts';
import {
  isRequestId,
  type LogIndex,
  NO_REQUEST,
  NOBODY,
  type NodeId,
  type RequestId,
  type Term,
} from './types.ts';

export const NO_OP: EntryContent = {
  kind: 'no-op',
  command: '',
  configuration: null,
  request: NO_REQUEST,
};

/**
 * The outcome of a proposal. An accepted command is not committed yet: its entry can still be lost
 * with the leader.
 */
export type ProposalOutcome =
  | { readonly ok: true; readonly index: LogIndex; readonly term: Term }
  | { readonly ok: false; readonly reason: 'not-leader'; readonly leader: NodeId }
  /** The leader is transferring leadership to `target`. Try again soon. */
  | { readonly ok: false; readonly reason: 'transfer-in-progress'; readonly target: NodeId };

/** Announces a new leader by a no-op, or by heartbeats if the option `noOp` is off. */
export function openTerm(node: Node, leader: Leader, out: Output): void {
  const { termNote: command } = node;
  if (node.options.noOp)
    appendOwn(node, leader, command === undefined ? NO_OP : { ...NO_OP, command }, out);
  else broadcastHeartbeat(node, leader, out);
}

/** Appends an entry in the leader's term and sends it to the peers. Returns its index. */
export function appendOwn(
  node: Node,
  leader: Leader,
  content: EntryContent,
  out: Output,
): LogIndex {
  // Every follower would refuse the entry, and so all later ones.
  assert(isRequestId(content.request), 'the request id of an entry passes readRequestId');
  const { log } = node;
  const index = log.lastIndex + 1;
  log.append(makeEntry(log.lastChecksum, index, node.currentTerm, content));
  out.logChangedFrom(index);
  if (content.configuration !== null) adoptConfiguration(node, index, content.configuration, out);
  for (const peer of leader.targets) feedPeer(node, leader, peer, out);
  return index;
}

/** Appends a client's command if this node leads. Otherwise returns the leader, if it is known. */
export function propose(
  node: Node,
  command: string,
  request: RequestId,
  out: Output,
): ProposalOutcome {
  const leader = node.role;
  if (leader.kind !== 'leader') return { ok: false, reason: 'not-leader', leader: node.leaderId };
  if (leader.transfer !== null) {
    return { ok: false, reason: 'transfer-in-progress', target: leader.transfer.target };
  }
  const content = { kind: 'command', command, configuration: null, request } as const;
  const index = appendOwn(node, leader, content, out);
  endCall(node, out);
  return { ok: true, index, term: node.currentTerm };
}

/** Appends an entry without an effect, which only puts a request into the sessions. */
export function recordRequest(node: Node, request: RequestId, out: Output): ProposalOutcome {
  return appendNote(node, request, '', out);
}

/** Appends a no-op with a text, which is for the servers and not for their state machines. */
export function appendNote(
  node: Node,
  request: RequestId,
  note: string,
  out: Output,
): ProposalOutcome {
  const { role, leaderId } = node;
  if (role.kind !== 'leader') return { ok: false, reason: 'not-leader', leader: leaderId };
  const record = { kind: 'no-op', request, command: note, configuration: null } as const;
  const index = appendOwn(node, role, record, out);
  endCall(node, out);
  return { ok: true, term: node.currentTerm, index };
}

/** One tick: sends a heartbeat to each peer that got no message for `heartbeatTicks`. */
export function tickHeartbeats(node: Node, leader: Leader, out: Output): void {
  const { heartbeatTicks } = node.options;
  for (let at = 0; at < leader.targets.length; at++) {
    const peer = leader.targets[at];
    const progress = leader.peers[peer];
    if (progress === undefined) continue;
    progress.silentTicks += 1;
    if (progress.silentTicks >= heartbeatTicks) sendHeartbeat(node, leader, peer, out);
    if (leader.contacted[peer] !== true && isOverdue(node, leader, peer, progress))
      sendEmptyRequest(node, leader, peer, out);
  }
}

/**
 * Responses to entries wait for the peer's disk, which may be writing a snapshot. A steady flow of
 * entries, or a repeated probe, leaves no room for the heartbeat that the quorum check needs.
 */
function isOverdue(
  { options }: Node,
  leader: Leader,
  peer: NodeId,
  progress: PeerProgress,
): boolean {
  if (progress.flow === 'snapshot') return false;
  const isHalfTime = leader.quorumCheckTicks === options.electionTimeoutTicksMin >> 1;
  if (!isHalfTime) return false;
  const hasAnswered = (leader.answeredRound[peer] ?? 0) > 0;
  return progress.flow === 'probe' ? hasAnswered : progress.inflight.length > 0;
}

/** Sends a message to every peer at once. */
export function broadcastHeartbeat(node: Node, leader: Leader, out: Output): void {
  for (const peer of leader.targets) sendHeartbeat(node, leader, peer, out);
}

/** Makes a leader step down in its term. Returns whether this node was the leader. */
export function stepDown(node: Node, out: Output): boolean {
  if (node.role.kind !== 'leader') return false;
  stopLeading(node, 'requested', out);
  endCall(node, out);
  return true;
}

/** Steps down without leaving the term. The node keeps its vote and does not know a leader. */
export function stopLeading(node: Node, reason: StepDownReason, out: Output): void {
  out.events.push({ kind: 'stepped-down', reason, term: node.currentTerm });
  becomeFollower(node, node.currentTerm, NOBODY, out);
}

/**
 * Counts one tick. Once per minimum election timeout, returns whether no quorum has responded since
 * the last check. Source: thesis 6.2.
 */
export function hasLostQuorum(node: Node, leader: Leader): boolean {
  leader.quorumCheckTicks += 1;
  if (leader.quorumCheckTicks < node.options.electionTimeoutTicksMin) return false;
  leader.quorumCheckTicks = 0;
  leader.contacted[node.id] = true;
  const reached = isQuorum(node.configuration, leader.contacted);
  for (let id = 0; id < leader.contacted.length; id++) leader.contacted[id] = false;
  return !reached;
}

/** The server knows why its disk takes long, so the time until now does not count as a stall. */
export function excuseDisk({ role }: Node): void {
  if (role.kind === 'leader') role.progressTick = role.ticks;
}

/**
 * Counts one tick. Returns whether the leader has neither written nor committed any of its waiting
 * entries for two of the longest election timeouts, and the other voters are a quorum without it.
 * They may be able to commit, but its heartbeats keep them from electing a leader (thesis 6.2).
 */
export function isStalledByDisk(node: Node, leader: Leader): boolean {
  const { stableIndex, commitIndex, log, options } = node;
  const progress = stableIndex + commitIndex;
  if (progress !== leader.progress || Math.max(stableIndex, commitIndex) === log.lastIndex) {
    leader.progress = progress;
    leader.progressTick = leader.ticks;
  }
  if (leader.ticks - leader.progressTick < 2 * options.electionTimeoutTicksMax) return false;
  const others = leader.peers.map((peer) => peer !== undefined);
  return isQuorum(node.configuration, others);
}

/** Gives up the leadership transfer to `target`, so that the leader takes commands again. */
export function abortTransfer(leader: Leader, target: NodeId, out: Output): void {
  leader.transfer = null;
  out.events.push({ kind: 'transfer-aborted', target });
}
