// Leadership transfer (thesis section 3.10). The leader refuses new commands, brings the target up
// to date, and then asks it to campaign at once. If it still leads after the shortest election
// timeout, or if the target stops being a voter, it aborts the transfer.

import { isVoter } from './configuration.ts';
import { campaign } from './election.ts';
import type { TimeoutNow } from './messages.ts';
import { abortTransfer } from './leadership.ts';
import type { Leader, Node } from './node.ts';
import type { Output } from './output.ts';
import { NOBODY, type NodeId } from './types.ts';

/** Whether a transfer started. */
export type TransferOutcome =
  | { readonly ok: true }
  | { readonly ok: false; readonly reason: 'not-leader'; readonly leader: NodeId }
  | { readonly ok: false; readonly reason: 'transfer-in-progress'; readonly target: NodeId }
  | { readonly ok: false; readonly reason: 'not-a-voter' | 'leads-already' };

/** Starts to transfer leadership to `target`. Source: thesis section 3.10. */
export function transferLeadership(node: Node, target: NodeId, out: Output): TransferOutcome {
  const leader = node.role;
  if (leader.kind !== 'leader') return { ok: false, reason: 'not-leader', leader: node.leaderId };
  if (target === node.id) return { ok: false, reason: 'leads-already' };
  if (leader.transfer !== null) {
    return { ok: false, reason: 'transfer-in-progress', target: leader.transfer.target };
  }
  if (!isVoter(node.configuration, target)) return { ok: false, reason: 'not-a-voter' };
  leader.transfer = { target, isOrdered: false, ticks: 0 };
  out.events.push({ kind: 'transfer-started', target });
  maybeOrderCampaign(node, leader, out);
  return { ok: true };
}

/** Lets the target campaign once it has the whole log. Called when that may have become true. */
export function maybeOrderCampaign(node: Node, leader: Leader, out: Output): void {
  const { transfer } = leader;
  if (transfer === null || transfer.isOrdered) return;
  if (leader.matchIndex[transfer.target] !== node.log.lastIndex) return;
  transfer.isOrdered = true;
  leader.hasOrderedCampaign = true;
  out.messages.push({
    kind: 'timeout-now',
    from: node.id,
    to: transfer.target,
    id: 0,
    term: node.currentTerm,
  });
}

/** One tick. Aborts a transfer that takes too long, or starts one every `maxLeaderTicks`. */
export function tickTransfer(node: Node, leader: Leader, out: Output): void {
  const { transfer } = leader;
  const { electionTimeoutTicksMin, maxLeaderTicks } = node.options;
  if (transfer !== null) {
    transfer.ticks += 1;
    if (transfer.ticks >= electionTimeoutTicksMin) abortTransfer(leader, transfer.target, out);
  } else if (maxLeaderTicks > 0 && leader.ticks % maxLeaderTicks === 0) {
    // A successor that did not take over may be down, so the leader serves clients until it is time
    // to try again.
    const successor = bestSuccessor(node, leader, leader.ticks / maxLeaderTicks);
    if (successor !== NOBODY) transferLeadership(node, successor, out);
  }
}

/**
 * The voter with the most entries. If several have as many, each attempt picks the next one,
 * because a voter may be down. Attempts count from 1.
 */
function bestSuccessor(node: Node, leader: Leader, attempt: number): NodeId {
  const others = node.configuration.voters.filter((id) => id !== node.id);
  const furthest = Math.max(...others.map((id) => leader.matchIndex[id] ?? 0));
  const equals = others.filter((id) => (leader.matchIndex[id] ?? 0) === furthest);
  return equals.length === 0 ? NOBODY : equals[(attempt - 1) % equals.length];
}

/** Campaigns at once, without pre-votes or timers, if this node's leader asks for it. */
export function handleTimeoutNow(node: Node, message: TimeoutNow, out: Output): void {
  // Obey only our own leader, because a late order from another node would cause a needless
  // election. A pre-candidate has forgotten its leader, but the order is from its own term, which
  // has only one.
  if (node.role.kind !== 'pre-candidate' && node.leaderId !== message.from) return;
  campaign(node, { preVote: false, force: true }, out);
}
