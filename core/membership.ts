// Configuration changes (paper section 6, thesis chapter 4). The leader appends C-old,new, and
// every node uses it as soon as it is in its log. When it is committed, the leader appends C-new. A
// new leader that finds an unfinished change continues it. Only one change happens at a time.
// An operator can also keep the joint configuration, and end it by a second request.

import { endCall } from './end-call.ts';
import { hasCommittedInTerm } from './commit.ts';
import {
  type Configuration,
  isJoint,
  isMember,
  isVoter,
  jointOf,
  type Members,
  sameConfiguration,
  settledOf,
  configurationOf,
} from './configuration.ts';
import { configurationContent } from './entry.ts';
import { abortTransfer, appendOwn, broadcastHeartbeat, NO_OP, stopLeading } from './leadership.ts';
import type { Message } from './messages.ts';
import type { Leader, Node } from './node.ts';
import { isBarrierUp, lastIndexFor } from './non-voter-barrier.ts';
import type { Output } from './output.ts';
import { dropRemovedPeers } from './peers.ts';
import { feedPeer, sendHeartbeat } from './replication.ts';
import { type LogIndex, NO_REQUEST, type NodeId, type RequestId, type Term } from './types.ts';

/** Whether a change of the members started. It is complete when C-new is committed. */
export type ChangeOutcome =
  { readonly ok: true; readonly index: LogIndex; readonly term: Term } | ChangeRefusal;

/** Why a change was refused. The configuration stays the same. */
export type ChangeRefusal =
  | { readonly ok: false; readonly reason: 'not-leader'; readonly leader: NodeId }
  | { readonly ok: false; readonly reason: 'transfer-in-progress'; readonly target: NodeId }
  /** Another change is not complete. `index` is the index of its configuration. */
  | { readonly ok: false; readonly reason: 'change-in-progress'; readonly index: LogIndex }
  /** A learner that would become a voter has only `matchIndex` of `lastIndex` entries. */
  | {
      readonly ok: false;
      readonly reason: 'not-caught-up';
      readonly learner: NodeId;
      readonly matchIndex: LogIndex;
      readonly lastIndex: LogIndex;
    }
  | {
      readonly ok: false;
      readonly reason: 'no-voters' | 'no-change';
      /**
       * With `no-change`: the leader's committed configuration. A deposed leader's is out of date, so
       * confirm it with `readIndex` before a client gets it.
       */
      readonly configuration?: Configuration;
    }
  /** Without joint consensus: the change affects `count` voters, and only one is allowed. */
  | { readonly ok: false; readonly reason: 'more-than-one'; readonly count: number }
  /**
   * The leader has not committed an entry of its own term yet. It must before any change without
   * joint consensus, and always before it adds a voter.
   */
  | { readonly ok: false; readonly reason: 'no-commit-in-term' };

/**
 * Starts to change the members if this node leads and the change is allowed. The change is complete
 * when a configuration with these members that is not joint is committed. Source: paper section 6;
 * thesis chapter 4.
 */
export function changeConfiguration(
  node: Node,
  members: Members,
  request: RequestId,
  out: Output,
): ChangeOutcome {
  const leader = node.role;
  if (leader.kind !== 'leader') return { ok: false, reason: 'not-leader', leader: node.leaderId };
  if (members.joint === 'leave') return leaveJoint(node, leader, request, out);
  const target = configurationOf(members.voters, members.learners, members.staged);
  const stays = members.joint === 'stay';
  const refusal =
    checkChange(node, leader, target) ?? (stays ? null : checkSingleChange(node, target));
  if (refusal !== null) return refusal;
  const from = node.configuration;
  // The leader would send a new voter uncommitted entries that come before its addition.
  if (isBarrierUp(node) && target.voters.some((id) => !from.voters.includes(id))) {
    liftBarrierSoon(node, leader, out);
    endCall(node, out);
    return { ok: false, reason: 'no-commit-in-term' };
  }
  const isDirect = !node.options.jointConsensus || sameVoters(from, target);
  const configuration = isDirect && !stays ? target : jointOf(from, members);
  const content = configurationContent(configuration, request);
  const index = appendOwn(node, leader, content, out);
  endCall(node, out);
  return { ok: true, index, term: node.currentTerm };
}

function leaveJoint(node: Node, leader: Leader, request: RequestId, out: Output): ChangeOutcome {
  const { configuration: joint, configurationIndex, commitIndex } = node;
  const { transfer } = leader;
  if (transfer !== null)
    return { ok: false, reason: 'transfer-in-progress', target: transfer.target };
  // An earlier C-new may be in the log of another node, but it is the same as this one.
  if (commitIndex < configurationIndex)
    return { ok: false, reason: 'change-in-progress', index: configurationIndex };
  if (joint.staysJoint !== true) return { ok: false, reason: 'no-change', configuration: joint };
  const index = appendOwn(node, leader, configurationContent(settledOf(joint), request), out);
  endCall(node, out);
  return { ok: true, index, term: node.currentTerm };
}

function checkChange(node: Node, leader: Leader, target: Configuration): ChangeRefusal | null {
  const { configuration, configurationIndex } = node;
  if (leader.transfer !== null) {
    return { ok: false, reason: 'transfer-in-progress', target: leader.transfer.target };
  }
  if (isJoint(configuration) || configurationIndex > node.commitIndex) {
    return { ok: false, reason: 'change-in-progress', index: configurationIndex };
  }
  if (target.voters.length === 0) return { ok: false, reason: 'no-voters' };
  if (sameConfiguration(configuration, target))
    return { ok: false, reason: 'no-change', configuration };
  return checkLearners(node, leader, target);
}

/**
 * A learner must keep up before it becomes a voter, because a voter that lags could stop all
 * commits (thesis 4.2.1).
 */
function checkLearners(node: Node, leader: Leader, target: Configuration): ChangeRefusal | null {
  for (const learner of node.configuration.learners) {
    if (!target.voters.includes(learner) || leader.peers[learner]?.catchUp?.isCaughtUp === true) {
      continue;
    }
    const matchIndex = leader.matchIndex[learner] ?? 0;
    const { lastIndex } = node.log;
    return { ok: false, reason: 'not-caught-up', learner, matchIndex, lastIndex };
  }
  return null;
}

/** The rules without joint configurations. Source: thesis section 4.1, corrected in 2015. */
function checkSingleChange(node: Node, target: Configuration): ChangeRefusal | null {
  if (node.options.jointConsensus) return null;
  const { voters } = node.configuration;
  const count =
    target.voters.filter((id) => !voters.includes(id)).length +
    voters.filter((id) => !target.voters.includes(id)).length;
  if (count > 1) return { ok: false, reason: 'more-than-one', count };
  // Otherwise, two leaders could change the same configuration without knowing about each other.
  if (!hasCommittedInTerm(node)) return { ok: false, reason: 'no-commit-in-term' };
  return null;
}

function sameVoters(one: Configuration, other: Configuration): boolean {
  const { voters } = other;
  return one.voters.length === voters.length && one.voters.every((id) => voters.includes(id));
}

/** Whether the newest configuration is committed and the leader has not acted on it yet. */
export function mustSettle(node: Node, leader: Leader): boolean {
  return (
    leader.settledIndex < node.configurationIndex && node.commitIndex >= node.configurationIndex
  );
}

/**
 * Acts on a committed configuration. The leader ends a joint one by appending C-new. After C-new,
 * it informs the removed members, and steps down if it is not a voter.
 */
export function settleConfiguration(node: Node, leader: Leader, out: Output): void {
  const { configuration, configurationIndex } = node;
  leader.settledIndex = configurationIndex;
  if (configuration.staysJoint === true) return;
  if (isJoint(configuration)) {
    // No change begins during a transfer, so only this step can take the vote of its target.
    const target = leader.transfer?.target;
    if (target !== undefined && !configuration.voters.includes(target))
      abortTransfer(leader, target, out);
    const request = node.log.entryAt(configurationIndex)?.request ?? NO_REQUEST;
    const content = configurationContent(settledOf(configuration), request);
    appendOwn(node, leader, content, out);
    return;
  }
  if (!isVoter(configuration, node.id)) {
    // First inform the others that the configuration is committed, because this node will not send
    // again.
    broadcastHeartbeat(node, leader, out);
    stopLeading(node, 'removed', out);
    return;
  }
  for (const peer of leader.targets) {
    if (isMember(configuration, peer)) continue;
    // The barrier may have held back the entry that removes this peer.
    feedPeer(node, leader, peer, out);
    sendHeartbeat(node, leader, peer, out);
  }
  dropRemovedPeers(node, leader);
}

/** Sends the learners what the barrier has held back, as soon as they may have it. */
export function feedLearners(node: Node, leader: Leader, out: Output): void {
  for (const learner of node.configuration.learners) {
    if (leader.peers[learner]?.flow !== 'replicate') continue;
    feedPeer(node, leader, learner, out);
    const next = leader.nextIndex[learner] ?? 1;
    if (next > lastIndexFor(node, learner) && next <= node.log.lastIndex)
      liftBarrierSoon(node, leader, out);
  }
}

/**
 * Only an entry of its own term lets a leader commit earlier ones. Without the option `noOp`, it
 * has none until a client writes, so it appends a no-op after all once someone waits for that.
 */
function liftBarrierSoon(node: Node, leader: Leader, out: Output): void {
  if (node.log.lastTerm !== node.currentTerm && leader.transfer === null)
    appendOwn(node, leader, NO_OP, out);
}

/** One tick of the learners. Staged learners that keep up become voters. */
export function tickLearners(node: Node, leader: Leader, out: Output): void {
  const { learners, staged } = node.configuration;
  if (learners.length === 0) return;
  for (const learner of learners) {
    const catchUp = leader.peers[learner]?.catchUp ?? null;
    if (catchUp === null) continue;
    catchUp.ticks += 1;
    if (catchUp.ticks >= node.options.electionTimeoutTicksMin) catchUp.isCaughtUp = false;
  }
  const ready = staged.filter((id) => leader.peers[id]?.catchUp?.isCaughtUp === true);
  if (ready.length === 0) return;
  const promoted = node.options.jointConsensus ? ready : ready.slice(0, 1);
  // If another change is in progress, this is refused and the next tick tries again.
  changeConfiguration(node, promotedIn(node.configuration, promoted), NO_REQUEST, out);
}

/** The members after the given learners have become voters. */
export function promotedIn(configuration: Configuration, ids: readonly NodeId[]): Members {
  const { voters, learners, staged } = configuration;
  const stays = (id: NodeId): boolean => !ids.includes(id);
  return {
    voters: [...voters, ...ids],
    learners: learners.filter(stays),
    staged: staged.filter(stays),
  };
}

/**
 * Whether a node may campaign. Voters may. A node that the newest configuration in its log removes
 * also may until it knows that this configuration is committed, because no other node may be able
 * to finish the change. Source: thesis section 4.2.2.
 */
export function mayCampaign(node: Node): boolean {
  if (node.role.kind === 'leader' || node.role.kind === 'read-only') return false;
  if (awaitsAddition(node)) return false;
  if (isVoter(node.configuration, node.id)) return true;
  if (node.configurationIndex <= node.commitIndex) return false;
  const before = node.configurations.at(-2);
  return before !== undefined && isVoter(before.configuration, node.id);
}

/**
 * Whether a node that was wiped and added again has not heard of its addition yet. In the part of the
 * log that it knows, its number means an earlier server that no longer exists.
 */
export function awaitsAddition({ options, configurationIndex }: Node): boolean {
  return options.memberAfterIndex > 0 && configurationIndex <= options.memberAfterIndex;
}

/**
 * Whether a request to a node with a reused id means the earlier server, whose votes and entries the
 * sender counts on. The removal was committed in `memberAfterTerm`. So every leader since then has it,
 * and so has every log that goes beyond `memberAfterIndex` in that term or a later one (5.4.3).
 */
export function isForPredecessor({ options }: Node, message: Message): boolean {
  const { memberAfterIndex, memberAfterTerm = 0 } = options;
  switch (message.kind) {
    case 'pre-vote-request':
    case 'vote-request':
      return message.lastLogIndex <= memberAfterIndex || message.lastLogTerm < memberAfterTerm;
    case 'append-request':
    case 'snapshot-request':
      return message.term < memberAfterTerm;
    default:
      return false;
  }
}
