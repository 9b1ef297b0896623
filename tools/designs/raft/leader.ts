// What a leader decides: commits (paper 5.4.2), reads (thesis 6.4), and the end of its leadership.

import { hasMajority, isJoint, isVoter } from './members.ts';
import type { Leader, Node } from './node.ts';
import { feed, heartbeat, updatePeers } from './replication.ts';
import { appendMembers, isSettled } from './requests.ts';

export function tickLeader(node: Node, leader: Leader): void {
  const { now, options } = node;
  if (now - leader.heartbeatAt >= options.heartbeatTicks) heartbeat(node, leader);
  if (leader.transfer !== null && now >= leader.transfer.until) leader.transfer = null;
  const since = now - options.electionTimeoutTicksMin;
  if (!options.checkQuorum || leader.membersAt >= since) return;
  const isHeard = (id: number) => id === node.id || (leader.peers.get(id)?.heardAt ?? 0) >= since;
  if (!isCommitQuorum(node, leader, isHeard)) node.become({ kind: 'follower' });
}

/** Does all that has become possible. */
export function lead(node: Node, leader: Leader): void {
  advanceCommit(node, leader);
  if (isJoint(node.members) && isSettled(node, leader)) {
    const { voters, learners = [] } = node.members;
    appendMembers(node, { voters, learners });
    advanceCommit(node, leader);
  }
  // Without a no-op at the start of its term, a read would wait for the next write.
  if (leader.reads.size > 0 && node.log.last.index < leader.firstIndex)
    node.appendNew({ kind: 'no-op' });
  confirmReads(node, leader);
  for (const peer of leader.peers.values()) feed(node, peer);
  maybeHandOver(node, leader);
  maybeLeave(node, leader);
}

function advanceCommit(node: Node, leader: Leader): void {
  const { log, outbox } = node;
  updatePeers(node, leader);
  const matchOf = (id: number): number =>
    id === node.id ? outbox.durable.index : (leader.peers.get(id)?.match ?? 0);
  for (const id of [node.id, ...leader.peers.keys()]) {
    const index = matchOf(id);
    if (index <= node.commit || log.termAt(index) !== node.term) continue;
    if (isCommitQuorum(node, leader, (other) => matchOf(other) >= index)) node.commit = index;
  }
}

/**
 * Half of the voters meet every majority of the same voters, but not those of other configurations.
 * These can win no election once a majority has the members and an entry of this term.
 */
function isCommitQuorum(node: Node, leader: Leader, has: (id: number) => boolean): boolean {
  const { members } = node;
  const halfIsEnough = node.on.has('half-commits') && !isJoint(members) && isSettled(node, leader);
  if (!halfIsEnough) return hasMajority(members, has);
  return 2 * members.voters.filter(has).length >= members.voters.length;
}

function confirmReads(node: Node, { reads, peers, firstIndex }: Leader): void {
  if (node.commit < firstIndex) return;
  for (const [request, serial] of reads) {
    const confirms = (id: number) => id === node.id || (peers.get(id)?.answered ?? 0) > serial;
    if (!hasMajority(node.members, confirms)) return;
    reads.delete(request);
    (node.outbox.open.reads ??= []).push({ request, index: node.commit });
  }
}

function maybeHandOver(node: Node, { transfer, peers }: Leader): void {
  if (transfer === null || transfer.isOrdered) return;
  if (peers.get(transfer.to)?.match !== node.log.last.index) return;
  transfer.isOrdered = true;
  node.sendEarly(transfer.to, { kind: 'timeout-now', serial: 0 });
}

function maybeLeave(node: Node, leader: Leader): void {
  const { configuration, on, now, options } = node;
  if (isVoter(configuration.members, node.id) || configuration.index > node.commit) return;
  leader.removedAt ??= now;
  const delay = on.has('steps-down-later') ? options.electionTimeoutTicksMin / 2 : 0;
  if (on.has('keeps-leading') || now < leader.removedAt + delay) return;
  node.become({ kind: 'follower' });
}
