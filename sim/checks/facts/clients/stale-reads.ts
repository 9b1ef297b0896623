// Diagnoses why a node allowed a read at too low an index. The resulting facts tell different bugs apart. The
// diagnosis stops at the first explanation that fits, so that one bug yields few different sets of facts.

import {
  type LogIndex,
  NOBODY,
  type NodeId,
  type RequestId,
  type Term,
  type TimeoutNow,
} from '../../../../core/index.ts';
import { requestName } from '../../../common/endpoint.ts';
import { hasMajority, isSoleVoter, mayVote } from '../../../common/majority.ts';
import { isReported } from '../../../common/declared/model.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { Packet } from '../../../common/packet.ts';
import type { ClientOrReadRequest } from '../../../state/listener.ts';
import type { PendingRead } from '../../../node/pending-requests.ts';
import { decisiveMiscount } from './miscounts.ts';
import type { CheckedWorld } from '../../checked-world.ts';
import type { HostView } from '../../../state/view.ts';
import type { ReadOnly } from '../../../common/read-only.ts';

/** The last read that reached a node: the node's term, the tick, and `Evidence.answers` then. */
interface ReadArrival {
  readonly term: Term;
  readonly tick: number;
  readonly answers: number;
}

/** The sorted facts of a stale read, and its details. */
interface StaleReadFacts {
  readonly facts: readonly string[];
  readonly details: readonly string[];
}

interface StaleReadDiagnosis extends StaleReadFacts {
  /** Whether a lease that the test broke can explain the read. */
  readonly fitsBrokenLease: boolean;
}

/** Diagnoses each read that a node allows at an index below what was committed when the read began. */
export class StaleReads {
  private readonly world: CheckedWorld;
  /** The diagnosis of each stale read, by the read's name, such as `c1.2`. */
  private facts = new Map<string, StaleReadDiagnosis>();
  /**
   * By `answerKey`: the diagnosis at the time when a leader answered a forwarded read. The follower allows
   * the read later.
   */
  private forwarded = new Map<string, StaleReadDiagnosis>();
  /** By node: the last read that reached it. */
  private arrivals: (ReadArrival | undefined)[] = [];
  /** By node: the last term in which it sent a TimeoutNow. */
  private orderedIn: Term[] = [];

  constructor(world: CheckedWorld) {
    this.world = world;
  }

  /**
   * The facts and details of a stale read, by a name such as `c1.2`. Undefined if the read's index was high
   * enough.
   */
  circumstancesOf(name: string): StaleReadFacts | undefined {
    const judged = this.facts.get(name);
    return judged && { facts: judged.facts, details: judged.details };
  }

  /**
   * Whether a lease read may be stale because the test broke the lease. Records the exemption if the read may
   * need it.
   */
  exemptsLeaseRead(request: RequestId): boolean {
    const { raft, checks } = this.world;
    const judged = this.facts.get(requestName(request));
    const isSeen = isReported(raft.about, 'writes');
    if (isSeen && judged?.fitsBrokenLease === false) return false;
    if (!isSeen || judged !== undefined) checks.rules.exempt('stale-read/broken-lease');
    return true;
  }

  factsOf(name: string): readonly string[] | undefined {
    return this.circumstancesOf(name)?.facts;
  }

  requested({ id }: HostView, { currentTerm: term }: NodeView, packet: ClientOrReadRequest): void {
    if (packet.kind === 'client-request' && packet.ask.kind !== 'read') return;
    this.arrivals[id] = { term, tick: this.world.now, answers: this.world.evidence.answers };
  }

  handedOver({ from, term }: TimeoutNow): void {
    this.orderedIn[from] = term;
  }

  sent(packet: Packet): void {
    if (packet.kind !== 'read-response' || !packet.ok) return;
    const { from, to, readIndex } = packet;
    const { nodes } = this.world;
    // The response may not name its read, so consider every read that waits at the follower.
    for (const read of nodes.at(to)?.requests.reads ?? []) {
      const facts = this.diagnose(nodes[from], read, readIndex);
      if (facts === undefined) continue;
      const key = answerKey(read, readIndex);
      if (!this.forwarded.has(key)) this.forwarded.set(key, facts);
    }
  }

  readAllowed(host: HostView, read: ReadOnly<PendingRead>): void {
    const facts = this.diagnose(host, read, read.readIndex);
    if (facts === undefined) return;
    const atLeader = this.forwarded.get(answerKey(read, read.readIndex));
    this.facts.set(requestName(read.packet.request), atLeader ?? facts);
  }

  /**
   * Diagnoses a read for which `host` now gives `index` as the ReadIndex. Undefined if that index is high
   * enough.
   */
  private diagnose(
    host: HostView,
    read: ReadOnly<PendingRead>,
    index: LogIndex,
  ): StaleReadDiagnosis | undefined {
    const { history, clients, checks, nodes } = this.world;
    const { client, sequence } = read.packet.request;
    const sending = history.sendings.get(client);
    if (sending === undefined || index >= (sending.committedIndex ?? 0)) return undefined;
    if (clients.get(client)?.outstanding?.request.sequence !== sequence) return undefined;
    const isByLease = read.manner === 'lease' && host.options.leaseReads;
    const facts = this.causeOf(host, read, index, isByLease, sending.answers ?? 0).sort();
    const isOfLease = facts.includes('by-lease') && facts.includes('replaced-leader');
    const { core } = host;
    const details = isOfLease && core !== null ? checks.leasePromises.detailsOf(core, nodes) : [];
    // A leader's confirmation can wait behind a write until the node has stepped down.
    if (isByLease && core?.role.kind !== 'leader') details.push('with-leases');
    return { facts, details, fitsBrokenLease: this.fitsBrokenLease(host, index, sending.tick) };
  }

  /**
   * Whether a broken lease can explain a stale read. It can only hide that there is a later leader.
   * For a read at a follower, it is unknown whose lease was used, so any lease counts.
   */
  private fitsBrokenLease({ core }: HostView, index: LogIndex, sentAt: number): boolean {
    const { checker, checks } = this.world;
    const newest = checker.commitOf(checker.committedIndex)?.inTerm ?? Infinity;
    if (core?.role.kind !== 'leader') return newest > (checker.commitOf(index)?.term ?? 0);
    return newest > core.currentTerm && checks.leases.isBroken(core.currentTerm, sentAt);
  }

  /**
   * The facts that name the cause of a stale read. `since` is the value of `Evidence.answers` when the read
   * began.
   */
  private causeOf(
    host: HostView,
    read: ReadOnly<PendingRead>,
    index: LogIndex,
    isByLease: boolean,
    since: number,
  ): string[] {
    const { checker } = this.world;
    const { core } = host;
    if (core === null) return ['no-leader'];
    if (core.role.kind !== 'leader')
      return [core.leaderId === NOBODY ? 'no-leader' : 'allowed-by-follower'];
    // A lease read that had to wait has fallen back to ReadIndex, so the lease is not its cause.
    const lease = isByLease && this.isAtOnce(host) ? ['by-lease'] : [];
    const next = checker.commitOf(index + 1);
    if ((next?.inTerm ?? 0) > core.currentTerm) {
      const how =
        lease.length > 0 ? this.leaseFact(host, core) : this.confirmation(host, core, read, since);
      return [...lease, 'replaced-leader', how];
    }
    if (checker.commitOf(index)?.term !== core.currentTerm) {
      if (core.log.termAt(core.commitIndex) === core.currentTerm) {
        const isOld = this.arrivals[host.id]?.term !== core.currentTerm;
        if (isOld) return [...lease, 'read-from-earlier-term'];
      }
      const alone = isSoleVoter(core.configuration, core.id) ? ['sole-voter'] : [];
      return [...lease, ...alone, 'no-commit-in-term'];
    }
    const isForgotten = (next?.tick ?? Infinity) <= host.life.since && host.life.incarnation > 1;
    return [...lease, isForgotten ? 'commit-lost-in-restart' : 'index-behind-commit'];
  }

  /**
   * Whether the last read reached a node in this tick, and no leader has received a response since.
   * @internal
   */
  isAtOnce({ id }: HostView): boolean {
    const arrival = this.arrivals[id];
    return arrival?.tick === this.world.now && arrival.answers === this.world.evidence.answers;
  }

  /**
   * The fact that says which peers have answered a deposed leader since the read began, perhaps to earlier
   * requests.
   */
  private confirmation(
    host: HostView,
    leader: NodeView,
    read: ReadOnly<PendingRead>,
    since: number,
  ): string {
    const { evidence, nodes, out, checks } = this.world;
    const { id, configuration } = leader;
    if (isSoleVoter(configuration, id)) return 'sole-voter';
    if (this.isAtOnce(host)) {
      const asks = [...out.messages].some(({ kind }) => kind === 'append-request');
      return asks ? 'answers-not-awaited' : 'no-peer-asked';
    }
    const start = checks.reads.startOf(read.packet.request);
    const decisive = start && decisiveMiscount(this.world, leader, start);
    if (decisive !== undefined && decisive !== 'earlier-requests-answered') return decisive;
    const hasAnswered = (peer: NodeId): boolean => evidence.hasAnswered(leader, peer, since);
    if (hasMajority(configuration, (voter) => voter === id || hasAnswered(voter)))
      return 'quorum-answered';
    if (!mayVote(configuration, id)) return 'leader-is-no-voter';
    const peers = [...nodes.keys()].filter(hasAnswered);
    if (peers.some((peer) => !mayVote(configuration, peer))) return 'non-voter-answered';
    return peers.length > 0 ? 'minority-answered' : 'no-peer-answered';
  }

  /** How another node could be elected while a leader relied on its lease. */
  private leaseFact({ id, options, transport }: HostView, leader: NodeView): string {
    const { now, nodes } = this.world;
    const { configuration, currentTerm } = leader;
    if (this.orderedIn[id] === currentTerm) return 'after-transfer';
    const from = now - options.electionTimeoutTicksMin;
    const isRecent = (peer: NodeId): boolean =>
      peer === id || (transport.answeredAt[peer] ?? from) > from;
    const recent = nodes.filter((peer) => peer.id !== id && isRecent(peer.id));
    if (hasMajority(configuration, isRecent)) {
      const hasRestarted = recent.some(({ life }) => life.incarnation > 1 && life.since > from);
      return hasRestarted ? 'voter-restarted' : 'quorum-answered';
    }
    const hasNonVoter = recent.some((peer) => !mayVote(configuration, peer.id));
    // Check-quorum alone can keep a leader in place for two timeouts. So blame a non-voter's response only if
    // no quorum has answered within that time.
    const earlier = from - options.electionTimeoutTicksMin;
    const isFormer = (peer: NodeId): boolean =>
      peer === id || (transport.answeredAt[peer] ?? earlier) > earlier;
    const isNeeded = hasNonVoter && !hasMajority(configuration, isFormer);
    return isNeeded ? 'non-voter-answered' : 'lease-outlasts-timeout';
  }

  copy(world: CheckedWorld): StaleReads {
    const copy = new StaleReads(world);
    copy.facts = new Map(this.facts);
    copy.forwarded = new Map(this.forwarded);
    copy.arrivals = this.arrivals.slice();
    copy.orderedIn = this.orderedIn.slice();
    return copy;
  }
}

function answerKey({ packet }: ReadOnly<PendingRead>, index: LogIndex): string {
  return `${requestName(packet.request)} at ${index}`;
}
