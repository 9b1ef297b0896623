// Tracks the requests that each node has not answered, and what each waits for. A node may wait for its peers
// as long as faults last, so its deadline starts only when it needs nothing more from them.

import { type Ask, isDone } from '../../../../core/client/index.ts';
import { NO_REQUEST, type RequestId } from '../../../../core/index.ts';
import type { NodeView } from '../../../common/node-view.ts';
import { clientEndpoint, type Endpoint, endpointName } from '../../../common/endpoint.ts';
import { NEVER } from '../../../common/latency.ts';
import { hasMajority } from '../../../common/majority.ts';
import {
  type Carried,
  isSameRequest,
  type Packet,
  type ReadResponsePacket,
} from '../../../common/packet.ts';
import { UNPLACED } from '../../../common/raft.ts';
import type { PeerResponse, ClientOrReadRequest } from '../../../state/listener.ts';
import type { PendingRead } from '../../../node/pending-requests.ts';
import { isRunning } from '../../../node/simulated-host.ts';
import type { ExemptionId } from '../../catalogue.ts';
import type { RuleBook } from '../../rule-book.ts';
import { PROGRESS_CHECK_INTERVAL } from '../replication/clear-link.ts';
import { currentHoldUpExemption, hasNegligibleApplyLag } from '../../hold-ups.ts';
import {
  awaitsEarlierAttempt,
  healthyLinksWait,
  waitEndedOnArrival,
  whyReadIsOverdueOnHealthyLinks,
  leadsTerm,
  updateCommandWait,
  type UnansweredRequest,
  type ProposalsByRequest,
  resumeForNewVoter,
  UNKNOWN_WAIT,
  type RequestWait,
} from './request-waits.ts';
import { FactTracker } from '../fact-tracker.ts';
import type { CheckedWorld } from '../../checked-world.ts';
import type { HostView } from '../../../state/view.ts';
import type { ReadOnly } from '../../../common/read-only.ts';

type Response = Extract<Packet, { kind: 'client-response' | 'read-response' }>;

const ENDLESS_WAIT: RequestWait = { for: 'commit', index: NEVER, term: NEVER };

/**
 * The exemptions for requests that a former leader has dropped. Its host rejects the reads that it
 * knows to be lost, so a read stays open only if its wait was unseen.
 */
const DROPPED_REQUEST_EXEMPTIONS: Partial<Record<Ask['kind'], ExemptionId>> = {
  command: 'unanswered-command/stepped-down',
  read: 'unanswered-read/unseen-wait',
};

/**
 * A request stays in `open` from its arrival until its node gives a final answer or crashes. `mayHaveOpen`
 * must be true for every node with an open request, because the other nodes are skipped.
 */
export class UnansweredRequestTracker extends FactTracker {
  /** By node and sender: the open requests. */
  private open: (Map<Endpoint, UnansweredRequest[]> | undefined)[] = [];
  /** By node: false if it had no open request at the last periodic check, and has received none since. */
  private mayHaveOpen: (boolean | undefined)[] = this.world.nodes.map(() => false);
  /** By leader and peer: the id of the newest message that the peer has answered. */
  private newestAnswered: number[][] = [];

  /** Whether nodes act on a request at once. If not, they may hold it back or drop it unseen. */
  private readonly isPrompt = this.world.raft.about.can.has('prompt-answers');

  requested(host: HostView, core: NodeView, packet: ClientOrReadRequest): void {
    const {
      now,
      counts: { lastMessageId: after },
    } = this.world;
    const { role, currentTerm: term, configuration, log } = core;
    const kind = requestKindOf(packet);
    let wait: RequestWait;
    if (packet.kind === 'read-request' && lacksRequestId(packet)) return;
    if (kind === 'read' && !this.isPrompt) {
      wait = role.kind === 'leader' ? healthyLinksWait(this.world, core, term) : UNKNOWN_WAIT;
    } else if (role.kind !== 'leader') {
      wait = waitEndedOnArrival(host, 'it was not the leader, and did not ask one');
    } else if (host.shipped !== null && mayAskPeersFirst(packet)) wait = ENDLESS_WAIT;
    else if (kind === 'command') wait = { for: 'commit', index: log.lastIndex + 1, term };
    else if (kind === 'read') wait = { for: 'quorum', term, configuration, after };
    else wait = waitEndedOnArrival(host, 'a leader accepts or rejects it by itself');
    const bySender = (this.open[packet.to] ??= new Map<Endpoint, UnansweredRequest[]>());
    this.mayHaveOpen[core.id] = true;
    const ledTerm = role.kind === 'leader' ? term : 0;
    const { shipped } = host;
    const { ownTicks } = host.clock;
    const expiresAt = shipped === null ? NEVER : ownTicks + shipped.recorded.requestTicks;
    const open = { packet, arrivedAt: now, expiresAt, ledTerm, lastIndex: log.lastIndex, wait };
    bySender.getOrInsert(packet.from, []).push(open);
  }

  /**
   * A requested membership change is already in effect. Before the leader says so, it confirms its leadership
   * as for a read.
   */
  confirming(
    { id, currentTerm: term, configuration }: NodeView,
    packet: ClientOrReadRequest,
  ): void {
    const open = this.readsOf(id, packet.request).at(-1);
    if (open === undefined) return;
    this.rules.exempt('unanswered-change/confirms-no-change');
    open.wait = { for: 'quorum', term, configuration, after: this.world.counts.lastMessageId };
  }

  answered(host: HostView, response: PeerResponse): void {
    // Only answers to messages that leave after a request has arrived count for it.
    if (this.mayHaveOpen[host.id] === true) this.noteAnswer(host, response);
  }

  private noteAnswer(host: HostView, { id, from: by }: PeerResponse): void {
    const answered = (this.newestAnswered[host.id] ??= []);
    if (id > (answered[by] ?? 0)) answered[by] = id;
  }

  /**
   * A `Host` takes a response only for the attempt that it has forwarded, because an earlier attempt's index
   * may be stale:
   *
   * 1. n1 forwards a read to n0, which is paused. n1 times out, and rejects the read.
   * 2. n0 resumes. The client retries, and n1 forwards the read again.
   * 3. n0's response to the first attempt arrives. n1 ignores it, and waits for the second.
   */
  readReturned(
    { id, clock: { ownTicks: since } }: HostView,
    { from, request, sent }: ReadResponsePacket,
  ): void {
    const because = `${endpointName(from)} has responded to the forwarded read`;
    for (const open of this.readsOf(id, request)) {
      const { wait } = open;
      if (wait.for !== 'leader') continue;
      if (sent === undefined || wait.sent === undefined || isSameRequest(wait.sent, sent))
        open.wait = { for: 'nothing', since, after: 'leader', because };
    }
  }

  sent(packet: Packet): void {
    const { kind } = packet;
    if (kind === 'client-response' || kind === 'read-response') this.close(packet);
    else if (kind === 'read-request' && lacksRequestId(packet)) {
      for (const open of [...(this.open[packet.from]?.values() ?? [])].flat()) {
        const isFresh = open.wait.for === 'nothing' && open.wait.after === 'arrival';
        if (isFresh && requestKindOf(open.packet) === 'read') open.wait = UNKNOWN_WAIT;
      }
    } else if (kind === 'read-request') {
      const { sent }: Carried = packet;
      for (const open of this.readsOf(packet.from, packet.request)) {
        if (open.wait.for !== 'commit' && open.wait.for !== 'leader')
          open.wait = { for: 'leader', sent };
      }
    }
  }

  readAllowed({ id }: HostView, { packet, readIndex: index }: ReadOnly<PendingRead>): void {
    for (const open of this.readsOf(id, packet.request)) {
      open.wait = { for: 'commit', index, term: NEVER };
    }
  }

  crashing({ id }: HostView): void {
    this.open[id] = undefined;
  }

  tickEnded(): void {
    const { now, nodes } = this.world;
    if (now % PROGRESS_CHECK_INTERVAL !== 0) return;
    for (const host of nodes) {
      const { core, id } = host;
      const bySender = this.open[id];
      if (core === null || bySender === undefined) continue;
      if (!this.mayHaveOpen[id]) continue;
      this.mayHaveOpen[id] = false;
      const placed =
        this.isPrompt && this.world.raft.about.can.has('reads')
          ? undefined
          : new Map(host.requests.proposals.map((one) => [one.packet, one]));
      for (const requests of bySender.values()) {
        this.mayHaveOpen[id] ||= requests.length > 0;
        for (const open of requests) this.checkWait(host, core, open, placed);
      }
    }
  }

  /** Whether a node still owes an answer that a rule has warned of. */
  get hasOverdue(): boolean {
    return this.overdue().some(({ dropped }) => dropped === undefined);
  }

  /**
   * Ends the final check's wait: reports each request that is still overdue as never answered, unless it is
   * exempt.
   */
  closeOverdue(): void {
    for (const { host, core, open, ended, dropped } of this.overdue()) {
      if (dropped !== undefined) this.rules.exempt(dropped);
      else this.rules.requestOwed(host, core, open, { ...ended, isFinal: true });
    }
  }

  private overdue() {
    const { nodes, generation } = this.world;
    const running = nodes
      .filter(isRunning)
      .filter((host) => host.identity.generation === generation);
    return running.flatMap((host) =>
      [...(this.open[host.id]?.values() ?? [])].flat().flatMap((open) => {
        const { core } = host;
        const { wait, ledTerm, packet } = open;
        if (wait.for !== 'overdue') return [];
        // A library may drop what it held back when it steps down.
        const mayBeDropped = !this.isPrompt && ledTerm > 0 && !leadsTerm(core, ledTerm);
        const dropped = mayBeDropped
          ? DROPPED_REQUEST_EXEMPTIONS[requestKindOf(packet)]
          : undefined;
        return { host, core, open, ended: wait.ended, dropped };
      }),
    );
  }

  private close(response: Response): void {
    const requests = this.open[response.from]?.get(response.to) ?? [];
    const answer = response.kind === 'client-response' ? response.answer : null;
    let kept = 0;
    for (const open of requests) {
      const { packet } = open;
      if (!isResponseTo(response, packet)) requests[kept++] = open;
      else if (answer?.ok === true && answer.kind === 'accepted' && 'ask' in packet) {
        if (packet.ask.kind !== 'change' || answer.index === UNPLACED) continue;
        open.wait = { for: 'members', index: answer.index, change: packet.ask.change };
        requests[kept++] = open;
      }
    }
    while (requests.length > kept) requests.pop();
  }

  /** The attempts of a client's read at a node. */
  private readsOf(node: Endpoint, request: RequestId): readonly UnansweredRequest[] {
    const requests = this.open[node]?.get(clientEndpoint(request.client)) ?? [];
    return requests.filter(({ packet }) => isSameRequest(packet.request, request));
  }

  private checkWait(
    host: HostView,
    core: NodeView,
    open: UnansweredRequest,
    placed: ProposalsByRequest | undefined,
  ): void {
    // For a client's request, `Host` says when it gives up. For a forwarded read, it does not.
    const isForwarded = open.packet.kind === 'read-request';
    if (isForwarded && open.wait.for !== 'nothing' && host.clock.ownTicks >= open.expiresAt)
      open.wait = ENDLESS_WAIT;
    if (!this.isPrompt && placed && requestKindOf(open.packet) === 'command')
      updateCommandWait(host, core, open, placed);
    resumeForNewVoter(this.world, core, open);
    const { wait } = open;
    const { ownTicks } = host.clock;
    if (wait.for !== 'nothing') {
      const because = this.endOf(host, core, open);
      if (because !== undefined)
        open.wait = { for: 'nothing', since: ownTicks, after: wait.for, because };
      else if (wait === UNKNOWN_WAIT || wait.for === 'clear-links')
        this.rules.requestUnseen(host, open);
      return;
    }
    // A read that goes through the log needs more than a quorum's answers: all entries before its own must be committed.
    if (
      requestKindOf(open.packet) === 'read' &&
      (placed?.get(open.packet)?.index ?? 0) > core.commitIndex
    ) {
      const { confirmedAt = wait.since } = wait;
      if (ownTicks - confirmedAt > host.options.electionTimeoutTicksMin)
        this.rules.exempt('unanswered-read/in-the-log');
      open.wait = { ...wait, since: ownTicks, confirmedAt };
      return;
    }
    // Any library may delay an apply until its write ends, so any write counts while committed entries are
    // unapplied. This is sampled now, because `Observed.holdUps` does not record whether entries waited.
    // On a `Host`, the core counts a snapshot as applied while a durable state machine still waits for its write.
    const { lastApplied } = host.shipped === null ? core : host.machine;
    const write = lastApplied < core.commitIndex ? 'write' : 'blocking-write';
    const by = currentHoldUpExemption(this.world, host, ['pause', write, 'withheld-entries']);
    const isBrief = by === 'slow-apply' && hasNegligibleApplyLag(this.world, host);
    const owed = by === undefined || isBrief ? wait : { ...wait, held: { by, until: ownTicks } };
    open.wait = owed;
    this.rules.requestOwed(host, core, open, owed);
  }

  /** Why a request's wait is over, as a clause for the report. Undefined while the node may still wait. */
  private endOf(host: HostView, core: NodeView, open: UnansweredRequest): string | undefined {
    const { wait } = open;
    const { commitIndex, configuration } = core;
    const committedTerm = core.log.termAt(commitIndex) ?? 0;
    switch (wait.for) {
      case 'commit':
        if (commitIndex >= wait.index) {
          // A `Host` may have put a note of its own before the command.
          const mayBeNote =
            host.shipped !== null &&
            requestKindOf(open.packet) === 'command' &&
            core.log.entryAt(wait.index)?.kind !== 'command';
          if (mayBeNote && awaitsEarlierAttempt(core, open)) return undefined;
          return `it has committed index ${wait.index}`;
        }
        if (committedTerm > wait.term) return 'it has committed an entry of a later term';
        if (!leadsTerm(core, wait.term) || core.log.lastIndex >= wait.index) return undefined;
        return awaitsEarlierAttempt(core, open) ? undefined : 'it did not append the command';
      case 'members':
        return hasCommitted(host, core, wait) ? 'it has committed the change' : undefined;
      case 'quorum': {
        if (!leadsTerm(core, wait.term)) return `it no longer leads term ${wait.term}`;
        if (configuration !== wait.configuration) {
          open.wait = { ...wait, configuration, after: this.world.counts.lastMessageId };
          return undefined;
        }
        const answered = this.newestAnswered.at(host.id) ?? [];
        const confirms = (id: Endpoint): boolean => id === host.id || answered[id] > wait.after;
        const isConfirmed = committedTerm === wait.term && hasMajority(configuration, confirms);
        return isConfirmed ? 'a quorum has confirmed that it leads' : undefined;
      }
      case 'clear-links':
        return whyReadIsOverdueOnHealthyLinks(this.world, host, core, open, wait);
      default:
        return undefined;
    }
  }

  copy(world: CheckedWorld, rules: RuleBook): UnansweredRequestTracker {
    const copy = new UnansweredRequestTracker(world, rules);
    copy.open = this.open.map(
      (bySender) =>
        new Map(
          [...(bySender ?? [])].map(([from, all]) => [from, all.map((open) => ({ ...open }))]),
        ),
    );
    copy.mayHaveOpen = this.mayHaveOpen.slice();
    copy.newestAnswered = this.newestAnswered.map((answered) => answered.slice());
    return copy;
  }
}

/** Before it changes the members or issues a session, a `Host` may wait for its peers to answer a probe. */
function mayAskPeersFirst(packet: ClientOrReadRequest): boolean {
  if (packet.kind !== 'client-request') return false;
  return packet.ask.kind === 'change' || packet.sent?.ask.kind === 'session';
}

/** Whether a forwarded read lacks the id of the client's request. */
function lacksRequestId({ request }: { readonly request: RequestId }): boolean {
  return isSameRequest(request, NO_REQUEST);
}

export function requestKindOf(packet: ClientOrReadRequest): Ask['kind'] {
  return packet.kind === 'read-request' ? 'read' : packet.ask.kind;
}

/**
 * Whether a response answers this request. Each attempt at a command has its own entry, and needs its own
 * response. For other requests, one response answers all attempts, because a node cannot tell them apart.
 */
function isResponseTo(response: Response, packet: ClientOrReadRequest): boolean {
  if (response.id === packet.id) return true;
  return requestKindOf(packet) !== 'command' && isSameRequest(response.request, packet.request);
}

function hasCommitted(
  { observed: { configurations } }: HostView,
  { commitIndex }: NodeView,
  { index, change }: Extract<RequestWait, { for: 'members' }>,
): boolean {
  const newest = configurations.findLast((known) => known.index <= commitIndex);
  if (newest === undefined || newest.index < index) return false;
  return isDone(newest.configuration, change);
}
