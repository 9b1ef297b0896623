// Tracks the vote requests and the leader's requests that each node has received, for the rules about
// granting votes and about election timers.

import type { LogIndex, NodeId, Term } from '../../../../core/index.ts';
import type { Endpoint } from '../../../common/endpoint.ts';
import type { Fault } from '../../../common/fault.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { Packet } from '../../../common/packet.ts';
import type { Before } from '../../../node/before.ts';
import type { RuleBook } from '../../rule-book.ts';
import { leaderRequestOutcome } from '../leadership/request-was-read.ts';
import { newElectionTimer, LONG_AGO, type ElectionTimer } from './election-timer.ts';
import { isHeldUp, UNFINISHED_WORK_HOLD_UPS } from '../../hold-ups.ts';
import { FactTracker } from '../fact-tracker.ts';
import type { CheckedWorld } from '../../checked-world.ts';
import type { HostView } from '../../../state/view.ts';
import type { ReadOnly } from '../../../common/read-only.ts';

type VoteOrPreVoteRequest = Extract<Packet, { kind: 'vote-request' | 'pre-vote-request' }>;
type VoteOrPreVoteResponse = Extract<Packet, { kind: 'vote-response' | 'pre-vote-response' }>;

/**
 * A vote or pre-vote request that has reached a voter, with the voter's reason to reject it on arrival. Of
 * repeated requests, one without such a reason is kept.
 */
interface ReceivedVoteRequest {
  readonly request: VoteOrPreVoteRequest;
  readonly objection: 'old-term' | 'shorter-log' | 'none';
  /** Whether the voter's disk already had a vote for that candidate in that term. */
  readonly wasStored: boolean;
  /** Whether the log on the voter's disk was more up to date than the candidate's. */
  readonly wasBehindDisk: boolean;
  /** The voter's own clock when the request arrived. */
  readonly at: number;
}

export interface GrantedVote {
  readonly candidate: NodeId;
  readonly term: Term;
  readonly isPre: boolean;
  /**
   * The requests that this grant may answer, oldest first. The list ends at the first that the voter could
   * legally grant.
   */
  readonly requests: readonly ReceivedVoteRequest[];
}

/**
 * How many vote requests are remembered for each voter. There is no limit while it writes, because its
 * responses may wait.
 */
const REQUESTS_KEPT = 32;

export class VoterAndTimerTracker extends FactTracker {
  /** By voter and `campaignKey`: the requests, oldest first. A voter whose disk is never idle has thousands. */
  private asked: (Map<string, ReceivedVoteRequest> | undefined)[] = [];
  /** By node: its election timer. */
  private timers: ElectionTimer[] = this.world.nodes.map(() => newElectionTimer(0));

  nodeAdded(id: NodeId): void {
    this.timers[id] = newElectionTimer(0);
  }

  started({ id, options }: HostView): void {
    this.timers[id] = newElectionTimer(options.electionTimeoutTicksMin);
    this.world.checker.orders.started(id);
  }

  faultNoted(endpoint: Endpoint, fault: Fault): void {
    if (endpoint < 0 || endpoint >= this.timers.length) return;
    const { world } = this;
    const timer = this.timers[endpoint];
    const { core, clock } = world.nodes[endpoint];
    const { kind } = fault;
    if (kind === 'election-timeout') timer.timeout = Math.min(timer.timeout, clock.timeoutGiven);
    else if (kind === 'forget-leader' || (kind === 'unreachable' && fault.peer === core?.leaderId))
      timer.suspectedAt = clock.ownTicks;
    else if (kind === 'campaign') world.checker.orders.toldToCampaign(world, endpoint, fault);
  }

  optionsChanged({ id, options }: HostView): void {
    const timer = this.timers[id];
    timer.timeout = Math.min(timer.timeout, options.electionTimeoutTicksMin);
  }

  delivered(packet: Packet): void {
    const { kind, to } = packet;
    const { orders } = this.world.checker;
    if (kind === 'timeout-now')
      orders.give(this.world, { to, by: kind, skipsPreVote: true, term: packet.term });
    if (kind !== 'vote-request' && kind !== 'pre-vote-request') return;
    const voter = this.world.nodes[to];
    let objection: ReceivedVoteRequest['objection'] = isCandidateLogBehind(packet, voter)
      ? 'shorter-log'
      : 'none';
    if (kind === 'vote-request' && packet.term < (voter.core?.currentTerm ?? 0))
      objection = 'old-term';
    const asked = (this.asked[to] ??= new Map<string, ReceivedVoteRequest>());
    const key = campaignKey(kind, packet.from, packet.term);
    const isPre = kind === 'pre-vote-request';
    if (isPre && objection !== 'none') this.forgetAnswered(asked, voter, packet.from);
    const same = asked.get(key);
    if (same?.objection === 'none' && !(isPre && objection === 'none')) return;
    asked.delete(key);
    for (const oldest of asked.keys()) {
      if (asked.size < REQUESTS_KEPT || isHeldUp(this.world, voter, ['write'])) break;
      asked.delete(oldest);
    }
    const isStored = voter.disk.term === packet.term && voter.disk.votedFor === packet.from;
    const wasStored = same?.wasStored ?? isStored;
    const { readableIndex, readableTerm } = voter.disk;
    const wasBehindDisk =
      same?.wasBehindDisk !== false &&
      isMoreUpToDate(readableIndex, readableTerm, packet.lastLogIndex, packet.lastLogTerm);
    asked.set(key, {
      request: packet,
      objection,
      wasStored,
      wasBehindDisk,
      at: voter.clock.ownTicks,
    });
  }

  /**
   * Forgets a candidate's pre-vote requests that are an election timeout old. A pre-vote does not name its
   * request, so an old valid request could otherwise justify a wrong grant.
   */
  private forgetAnswered(
    asked: Map<string, ReceivedVoteRequest>,
    voter: HostView,
    candidate: NodeId,
  ): void {
    const { options } = voter;
    const { ownTicks } = voter.clock;
    if (isHeldUp(this.world, voter, UNFINISHED_WORK_HOLD_UPS)) return;
    for (const [key, { request, at }] of asked) {
      const isOld = ownTicks - at >= options.electionTimeoutTicksMin;
      if (isOld && request.kind === 'pre-vote-request' && request.from === candidate)
        asked.delete(key);
    }
  }

  sent(packet: Packet): void {
    const { kind } = packet;
    const { orders } = this.world.checker;
    if ((kind === 'vote-response' || kind === 'pre-vote-response') && packet.granted)
      this.noteGrant(packet);
    else if (kind === 'pre-vote-request') orders.campaigned(packet.from, packet.term, true);
    else if (kind === 'vote-request' && orders.wasForced(packet))
      orders.noteForced(packet.from, packet.term);
  }

  private noteGrant({ kind, from, to: candidate, term }: VoteOrPreVoteResponse): void {
    const host = this.world.nodes[from];
    const isPre = kind === 'pre-vote-response';
    // A pre-vote response may carry the voter's term, so it cannot be matched to a request by term.
    const requests = isPre
      ? this.preVoteRequests(from, candidate)
      : this.voteRequests(from, candidate, term);
    const granted = requests.find(({ objection }) => objection === 'none');
    if (!isPre) this.timers[from].votedAt = granted?.at ?? LONG_AGO;
    if (this.isChecked(host)) this.rules.granted(host, { candidate, term, isPre, requests });
  }

  private voteRequests(voter: NodeId, candidate: NodeId, term: Term): ReceivedVoteRequest[] {
    const asked = this.asked[voter]?.get(campaignKey('vote-request', candidate, term));
    return asked === undefined ? [] : [asked];
  }

  private preVoteRequests(voter: NodeId, candidate: NodeId): ReceivedVoteRequest[] {
    const requests: ReceivedVoteRequest[] = [];
    for (const asked of this.asked[voter]?.values() ?? []) {
      if (asked.request.kind === 'vote-request' || asked.request.from !== candidate) continue;
      requests.push(asked);
      if (asked.objection === 'none') break;
    }
    return requests;
  }

  heardLeader(host: HostView, node: NodeView, term: Term): void {
    const { before } = this.world;
    if (term < before.term && this.isChecked(host)) this.rules.readOldRequest(host, node, term);
    if (term !== node.currentTerm) return;
    const timer = this.timers[host.id];
    const hearing = node.isMirror === true ? leaderRequestOutcome(this.world, host, node) : 'heard';
    timer.term = term;
    if (hearing === 'heard') timer.heardAt = host.clock.ownTicks;
    else if (hearing === 'rejected') timer.rejectedAt = host.clock.ownTicks;
    else timer.unreadAt = host.clock.ownTicks;
    if (node.role.kind === 'candidate' && callAcceptsAppend(this.world) && this.isChecked(host))
      this.rules.candidateAccepted(host, node);
  }

  timedOut(host: HostView): void {
    const { id, core, options } = host;
    const timer = this.timers[id];
    const hasFollowed = core !== null && this.world.before.role === 'follower';
    const timeout = hasFollowed ? options.electionTimeoutTicksMin : timer.timeout;
    this.timers[id] = newElectionTimer(timeout);
    if (hasFollowed && this.isChecked(host)) this.rules.followerTimedOut(host, core, timer);
  }

  advanced(host: HostView, node: NodeView, before: ReadOnly<Before>): void {
    const { kind } = node.role;
    if (before.role === 'pre-candidate' && kind === 'candidate' && this.isChecked(host))
      this.rules.preVoteEnded(host, node);
    // A status may show the term of a campaign before the role.
    const isNew =
      node.currentTerm > before.term ||
      (kind === 'candidate' && before.role === 'follower' && node.votedFor === host.id);
    if ((kind !== 'candidate' && kind !== 'leader') || !isNew) return;
    const { orders } = this.world.checker;
    orders.noteTransfer(host.id, before.term, node.currentTerm);
    orders.campaigned(host.id, node.currentTerm, false);
  }

  private isChecked({ identity }: HostView): boolean {
    return identity.generation === this.world.generation;
  }

  copy(world: CheckedWorld, rules: RuleBook): VoterAndTimerTracker {
    const copy = new VoterAndTimerTracker(world, rules);
    copy.asked = this.asked.map((asked) => asked && new Map(asked));
    copy.timers = this.timers.map((one) => ({ ...one }));
    return copy;
  }
}

/** Whether the present call accepts an AppendEntries. */
function callAcceptsAppend({ out }: CheckedWorld): boolean {
  const sent = [...out.messages, ...out.messagesAfterWrite];
  return sent.some((one) => one.kind === 'append-response' && one.success);
}

function campaignKey(kind: VoteOrPreVoteRequest['kind'], candidate: NodeId, term: Term): string {
  return `${kind} ${candidate} ${term}`;
}

/** Whether a voter's log is more up to date than a candidate's. */
export function isCandidateLogBehind(
  { lastLogIndex, lastLogTerm }: VoteOrPreVoteRequest,
  { core }: HostView,
): boolean {
  return (
    core !== null &&
    isMoreUpToDate(core.log.lastIndex, core.log.lastTerm, lastLogIndex, lastLogTerm)
  );
}

export function isMoreUpToDate(
  index: LogIndex,
  term: Term,
  otherIndex: LogIndex,
  otherTerm: Term,
): boolean {
  return term > otherTerm || (term === otherTerm && index > otherIndex);
}
