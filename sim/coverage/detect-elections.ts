// Detects the coverage points of elections and leadership transfers.
// Source: paper sections 5.1 and 5.2; thesis chapters 3, 4, 6 and 9.

import type { CoreEvent, Message, StepDownReason } from '../../core/index.ts';
import { internalStateOf, type NodeView } from '../common/node-view.ts';
import { isJoint, isMember, mayVote } from '../common/majority.ts';
import { type ObservedCall, becameLeaderInCall, type DetectorContext } from './call.ts';

/** Detects duplicate and late election messages, before the node handles them. */
export function coverLateElectionMessage(
  { world, memory, reach }: DetectorContext,
  core: NodeView,
  message: Message,
): void {
  const { role, currentTerm } = core;
  switch (message.kind) {
    case 'vote-request':
      if (message.term === currentTerm && core.votedFor === message.from) reach('vote-repeated');
      return;
    case 'vote-response':
      if (message.granted && message.term < currentTerm) reach('late-vote-ignored');
      else if (role.kind === 'candidate' && message.term === currentTerm) {
        const campaign = world.evidence.campaignOf(core.id);
        if (campaign?.received[message.from] !== undefined) reach('vote-counted-once');
      }
      return;
    case 'pre-vote-response': {
      const inside = internalStateOf(core)?.role;
      if (inside?.kind === 'pre-candidate' && message.round !== inside.round) {
        reach('late-pre-vote-ignored');
      }
      return;
    }
    case 'timeout-now': {
      const isCurrent = message.term === currentTerm && core.leaderId === message.from;
      if (role.kind !== 'follower' || !isCurrent) reach('late-order-ignored');
      else memory.orderedTerm[core.id] = currentTerm;
      return;
    }
    default:
  }
}

/** Detects the coverage points of a change of role or term, after a call into a node. */
export function coverRoleChange(call: ObservedCall): void {
  const { core, before, memory } = call;
  const isSame = before.role === core.role.kind && before.term === core.currentTerm;
  if (isSame) return;
  if (before.role === 'candidate') coverLostCandidacy(call);
  else if (before.role === 'pre-candidate') coverLostPreCandidacy(call);
  else if (before.role === 'leader' && core.role.kind !== 'leader') coverLostLeadership(call);
  if (core.role.kind === 'candidate') {
    const { currentTerm: term } = core;
    memory.candidatesOf.set(term, (memory.candidatesOf.get(term) ?? 0) + 1);
  }
  if (becameLeaderInCall(call)) coverElectionWin(call);
}

function coverLostCandidacy({ core, before, message, memory, reach }: ObservedCall): void {
  if (core.role.kind === 'leader') return;
  if (message !== null && core.currentTerm > before.term) {
    reach('candidate-meets-higher-term');
  } else if (message?.kind === 'append-request' || message?.kind === 'snapshot-request') {
    reach('candidate-follows-winner');
  } else if (!memory.leaderOf.has(before.term)) {
    const rivals = (memory.candidatesOf.get(before.term) ?? 1) - 1;
    if (rivals > 0) reach('split-vote');
    else if (message === null) reach('election-times-out');
  }
}

function coverLostPreCandidacy({ core, before, message, reach }: ObservedCall): void {
  if (core.role.kind !== 'follower' || message === null) return;
  if (core.currentTerm > before.term) reach('candidate-meets-higher-term');
  else if (message.kind === 'pre-vote-response') reach('pre-vote-lost');
}

function coverLostLeadership({ core, before, message, reach }: ObservedCall): void {
  if (message !== null && core.currentTerm > before.term) reach('leader-meets-higher-term');
  if (core.log.termAt(before.commitIndex) !== before.term) reach('reign-without-commit');
}

function coverElectionWin({ world, host, core, memory, reach }: ObservedCall): void {
  const { id, currentTerm: term } = core;
  for (const other of world.nodes) {
    const rival = other.core;
    if (rival === null || rival === core || rival.role.kind !== 'leader') continue;
    if (rival.currentTerm < term) reach('two-leaders');
  }
  if (memory.led.has(id) && memory.lastLeader !== id) reach('leader-returns');
  const ordered = memory.orderedTerm[id];
  if (ordered !== undefined && ordered === [...memory.leaderOf.keys()].at(-1))
    reach('transfer-succeeds');
  if (
    core.commitIndex < world.checker.committedIndex &&
    host.identity.generation === world.generation
  ) {
    reach('commit-unknown-to-new-leader');
  }
  if (isJoint(core.configuration)) reach('new-leader-in-joint-configuration');
  memory.leaderOf.set(term, id);
  memory.led.add(id);
  memory.lastLeader = id;
}

/** Detects coverage points in the events that a node emits about elections and leadership transfers. */
export function coverElectionEvent(call: ObservedCall, event: CoreEvent): void {
  const { world, core, message, request, reach } = call;
  switch (event.kind) {
    case 'vote-refused':
      coverVoteRejection(call, event);
      return;
    case 'stepped-down':
      coverStepDown(call, internalStateOf(core) === undefined ? undefined : event.reason);
      return;
    case 'campaign-started': {
      const leader = world.leader()?.core;
      const isOut = leader !== null && leader !== undefined && leader.id !== core.id;
      if (isOut && !isMember(leader.configuration, core.id)) reach('removed-server-campaigns');
      return;
    }
    case 'transfer-started':
      if (world.evidence.acknowledged(core, event.target) < core.log.lastIndex) {
        reach('transfer-waits-for-log');
      }
      if (message === null && request === null) reach('leader-hands-over-by-itself');
      return;
    default:
  }
}

/**
 * Detects why a leader stepped down. If it gives no reason and was not removed, it must have lost its quorum.
 */
function coverStepDown({ core, reach }: ObservedCall, reason: StepDownReason | undefined): void {
  const { configuration, configurationIndex, commitIndex, id } = core;
  const isRemoved = !mayVote(configuration, id) && configurationIndex <= commitIndex;
  if (reason === undefined) reach(isRemoved ? 'leader-removed' : 'leader-loses-quorum');
  else if (reason === 'lost-quorum') reach('leader-loses-quorum');
  else if (reason === 'removed') reach('leader-removed');
}

function coverVoteRejection(
  { host, memory, reach }: ObservedCall,
  { reason, pre, term }: Extract<CoreEvent, { kind: 'vote-refused' }>,
): void {
  if (reason === 'hears-leader') {
    reach(pre ? 'pre-vote-refused-hears-leader' : 'vote-refused-hears-leader');
  } else if (reason === 'log-behind') {
    reach(pre ? 'pre-vote-refused-log-behind' : 'vote-refused-log-behind');
  } else if (!pre && reason === 'stale-term') {
    reach('vote-refused-term-over');
  } else if (!pre && reason === 'voted') {
    reach('vote-refused-voted');
    if (memory.votedBeforeRestart[host.id] === term) reach('restarted-voter-refuses');
  }
}
