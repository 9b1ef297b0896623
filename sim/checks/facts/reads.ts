// Checks "confirmed reads" when a read is allowed, whether or not its answer turns out to be stale.
// Source: thesis section 6.4.

import type { Configuration, LogIndex, MessageId, NodeId, RequestId } from '../../../core/index.ts';
import { configurationText } from '../../common/describe-requests.ts';
import { endpointNames, positionName, requestName } from '../../common/endpoint.ts';
import { isSoleVoter, mayVote, quorumOf } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Packet } from '../../common/packet.ts';
import type { Listener } from '../../listener.ts';
import type { Before } from '../../server/before.ts';
import type { PendingRead, Server } from '../../server/server.ts';
import type { World } from '../../world.ts';

/** Members that counted for a node until a tick. */
interface Former {
  readonly configuration: Configuration;
  readonly until: number;
}

/** When a read was first sent. */
interface Start {
  readonly sequence: number;
  readonly tick: number;
  readonly messageId: MessageId;
  readonly answers: number;
  readonly committedIndex: LogIndex;
  readonly answeredIndex: LogIndex;
}

/** A read that the host has refused, although the library may still confirm it. */
interface Dropped {
  /** What the library calls it. */
  readonly name: string;
  readonly request: RequestId;
  readonly start: Start;
}

/** How many of them are remembered. Most are never confirmed. */
const DROPPED_MAX = 32;

export class ReadWatch implements Listener {
  private readonly world: World;
  /** By node. A read may have been confirmed by these just before they changed. Never changed. */
  private former: (readonly Former[] | undefined)[] = [];
  /** By node that forwards reads: a leader has confirmed those that began before this message. */
  private vouched: (MessageId | undefined)[] = [];

  /** By client: its newest read. One that repeats a read may get the answer to its first attempt. */
  private starts = new Map<number, Start>();
  /** The newest entry whose result a node has sent to a client. Only reads of libraries can be dropped. */
  private answeredIndex: LogIndex = 0;
  /** Never changed. */
  private droppedReads: readonly Dropped[] = [];

  constructor(world: World) {
    this.world = world;
  }

  requestSent(client: number): void {
    const { clients, now: tick, lastMessageId: messageId, evidence, checker } = this.world;
    const outstanding = clients.get(client)?.outstanding;
    if (outstanding?.operation.ask.kind !== 'read') return;
    const { sequence } = outstanding.request;
    if (sequence <= (this.starts.get(client)?.sequence ?? 0)) return;
    const { committedIndex } = checker;
    this.starts.set(client, {
      sequence,
      tick,
      messageId,
      answers: evidence.answers,
      committedIndex,
      answeredIndex: this.answeredIndex,
    });
  }

  changed({ id }: Server, node: NodeView, { configuration }: Before): void {
    if (node.configuration === configuration) return;
    this.former[id] = [...this.recent(id), { configuration, until: this.world.now }];
  }

  sent(packet: Packet): void {
    if (packet.kind === 'client-response' && this.world.raft.library !== undefined) {
      const { answer } = packet;
      if (answer.ok && answer.kind === 'applied')
        this.answeredIndex = Math.max(this.answeredIndex, answer.index);
    }
    if (packet.kind !== 'read-response' || !packet.ok) return;
    // A response need not say which read it is for.
    const { nodes, lastMessageId } = this.world;
    const { core, options } = nodes[packet.from];
    if (core === null) return;
    const isOwn = options.leaseReads || core.role.kind === 'read-only';
    const relayed = this.vouched[packet.from] ?? 0;
    const confirmed = isOwn ? Infinity : Math.max(this.confirmedBy(core), relayed);
    const known = this.vouched[packet.to] ?? 0;
    this.vouched[packet.to] = Math.max(known, Math.min(confirmed, lastMessageId));
  }

  readAllowed(server: Server, read: PendingRead): void {
    const { generation } = this.world;
    const { core, options } = server;
    const { client, sequence } = read.packet.request;
    const start = this.starts.get(client);
    if (core === null || start?.sequence !== sequence || server.generation !== generation) return;
    const isByLease = read.manner === 'lease' && options.leaseReads;
    if (!isByLease) this.checkQuorum(server, core, read, start);
    // A read that began earlier may have got its index from an earlier leader.
    const isOfThisTerm = core.role.kind === 'leader' && start.tick > server.roleSince;
    if (isOfThisTerm) this.checkIndex(server, core, read, start);
  }

  dropped({ options }: Server, name: string, request: RequestId): void {
    const start = this.starts.get(request.client);
    if (options.leaseReads || start?.sequence !== request.sequence) return;
    this.droppedReads = [...this.droppedReads.slice(1 - DROPPED_MAX), { name, request, start }];
  }

  /** Another host would still wait for this read, and answer it from `index` on. */
  confirmedLate({ id, name: node }: Server, name: string, index: LogIndex): void {
    const read = this.droppedReads.find((each) => each.name === name);
    // A recovery may give up entries.
    if (read === undefined || this.world.generation > 0) return;
    const { answeredIndex } = read.start;
    if (index >= answeredIndex) return;
    this.world.reportViolation({
      property: 'confirmed-reads',
      rule: 'read-outlives-leader',
      node: id,
      about: { requests: [read.request], index: answeredIndex },
      message: `${node} confirms the read ${requestName(read.request)} after a change of leader, without entry ${answeredIndex}, which was answered before the read began`,
      expected: 'a read that still waits when the leader changes is dropped, or gets a new index',
      observed: `it is allowed from index ${index} on`,
    });
  }

  /** A quorum has answered requests that left after the read began. */
  private checkQuorum(server: Server, node: NodeView, read: PendingRead, start: Start): void {
    const { evidence, nodes, raft } = this.world;
    const { id, name } = server;
    if (Math.max(this.confirmedBy(node), this.vouched[id] ?? 0) > start.messageId) return;
    const { configuration, role } = node;
    const request = requestName(read.packet.request);
    const peers = [...nodes.keys()].filter((peer) => peer !== id);
    const answered = peers.filter((peer) => evidence.confirmed(id, peer) > start.messageId);
    const isLate = (peer: NodeId): boolean =>
      peer === id || evidence.hasAnswered(node, peer, start.answers);
    // It may have stepped down in the same call.
    const leads = role.kind === 'leader' || this.world.before.role === 'leader';
    const members = [configuration, ...this.recent(id).map((former) => former.configuration)];
    let fact = 'too-few-answers';
    if (!leads) fact = 'not-the-leader';
    else if (!mayVote(configuration, id)) fact = 'leader-is-no-voter';
    else if (members.some((one) => one.voters.length > 0 && quorumOf(raft.about)(one, isLate)))
      fact = 'earlier-requests-answered';
    else if (peers.some((peer) => !mayVote(configuration, peer) && isLate(peer)))
      fact = 'non-voter-answered';
    this.world.reportViolation({
      property: 'confirmed-reads',
      rule: 'read-without-quorum',
      facts: [fact],
      node: id,
      about: { requests: [read.packet.request], term: node.currentTerm },
      message: `${name} allows the read ${request} before a quorum has confirmed ${leads ? 'that it still leads' : 'its leader'}`,
      expected: `answers of a quorum of ${configurationText(configuration)} to requests that were sent after the read began`,
      observed: leads
        ? `such answers of ${endpointNames(answered)}`
        : 'no leader that had such answers has responded to it',
    });
  }

  /** A new leader does not know how much of its log is committed, so a read must see all of it. */
  private checkIndex(server: Server, node: NodeView, read: PendingRead, start: Start): void {
    const { log, currentTerm, configuration } = node;
    const isByLease = read.manner === 'lease' && server.options.leaseReads;
    const index = read.readIndex + 1;
    const term = log.termAt(index) ?? this.world.checker.commitOf(index)?.term;
    if (term === undefined || term >= currentTerm) return;
    // A sole voter knows that, if it stores its commit index before it answers.
    const isAlone = isSoleVoter(configuration, server.id);
    if (isAlone && index > start.committedIndex) return;
    this.world.reportViolation({
      property: 'confirmed-reads',
      rule: 'read-before-commit-in-term',
      facts: [...(isByLease ? ['by-lease'] : []), ...(isAlone ? ['sole-voter'] : [])],
      node: server.id,
      about: { requests: [read.packet.request], index, term: currentTerm },
      message: `${server.name}, leader of term ${currentTerm}, allows the read ${requestName(read.packet.request)} without entry ${positionName(index, term)}, which an earlier leader may have committed`,
      expected: 'a read waits until the leader has committed an entry of its own term',
      observed: `it is allowed from index ${read.readIndex} on`,
    });
  }

  /** The newest message of a node that a quorum has answered, by any members that it has just had. */
  private confirmedBy({ id, configuration }: NodeView): MessageId {
    const { evidence, nodes, raft } = this.world;
    const isQuorum = quorumOf(raft.about);
    const ids = nodes.map((peer) => (peer.id === id ? Infinity : evidence.confirmed(id, peer.id)));
    const all = [configuration, ...this.recent(id).map((former) => former.configuration)];
    const isConfirmed = (least: MessageId): boolean =>
      all.some((one) => one.voters.length > 0 && isQuorum(one, (peer) => ids[peer] >= least));
    return Math.max(0, ...ids.filter(isConfirmed));
  }

  private recent(id: NodeId): readonly Former[] {
    const { now, nodes } = this.world;
    const since = now - nodes[id].options.electionTimeoutTicksMin;
    return this.former[id]?.filter(({ until }) => until >= since) ?? [];
  }

  copy(world: World): ReadWatch {
    const copy = new ReadWatch(world);
    copy.former = this.former.slice();
    copy.vouched = this.vouched.slice();
    copy.starts = new Map(this.starts);
    copy.answeredIndex = this.answeredIndex;
    copy.droppedReads = this.droppedReads;
    return copy;
  }
}
