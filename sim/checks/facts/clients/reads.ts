// When each read began, and which quorums have confirmed a leader since.

import type {
  Configuration,
  LogIndex,
  MessageId,
  NodeId,
  RequestId,
} from '../../../../core/index.ts';
import { quorumOf } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { Packet } from '../../../common/packet.ts';
import type { Before } from '../../../server/before.ts';
import type { PendingRead, Server } from '../../../server/server.ts';
import type { World } from '../../../world.ts';
import type { RuleBook } from '../../rule-book.ts';
import { Keeper } from '../keeper.ts';

/** Members that counted for a node until a tick. */
interface Former {
  readonly configuration: Configuration;
  readonly until: number;
  /** The index of the configuration that replaced them. */
  readonly nextIndex: LogIndex;
}

/** A quorum of former members has confirmed the reads that began before a message. */
interface FormerQuorum extends Former {
  readonly confirmed: MessageId;
}

const FORMER_QUORUMS_KEPT = 8;

/** When a read was first sent. */
export interface ReadStart {
  readonly sequence: number;
  readonly tick: number;
  readonly messageId: MessageId;
  readonly answers: number;
  readonly committedIndex: LogIndex;
  /** The newest entry whose result a client had then. */
  readonly answeredIndex: LogIndex;
}

export class Reads extends Keeper {
  /** By node: its former members, which may have confirmed a read just before they changed. Never changed. */
  private former: (readonly Former[] | undefined)[] = [];
  /** By leader: the most that former members confirmed while they still counted. That does not expire. */
  private settled: (FormerQuorum | undefined)[] = [];
  /** By node that forwards reads: a leader has confirmed those that began before this message. */
  private vouched: (MessageId | undefined)[] = [];
  /** By node that forwards reads: what former members of its leader have confirmed. Never changed. */
  private vouchedFormerly: (readonly FormerQuorum[] | undefined)[] = [];

  /** By client: its newest read. One that repeats a read may get the answer to its first attempt. */
  private starts = new Map<number, ReadStart>();
  /** The newest entry whose result a node has sent to a client. Only reads of libraries can be dropped. */
  private answeredIndex: LogIndex = 0;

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

  reconfigured({ id }: Server, node: NodeView, { configuration, role }: Before): void {
    const former = { configuration, until: this.world.now, nextIndex: node.configurationIndex };
    // A read that is older than the recent changes may still be open.
    const kept = Math.max(this.recent(id).length, FORMER_QUORUMS_KEPT);
    this.former[id] = [...(this.former[id] ?? []).slice(-kept), former];
    if (role !== 'leader') return;
    const quorum = this.quorumBy(node, former);
    if (quorum.confirmed > (this.settled[id]?.confirmed ?? 0)) this.settled[id] = quorum;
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
    const others = this.formerQuorumsOf(core).filter((one) => one.confirmed > confirmed);
    if (others.length === 0) return;
    const kept = this.vouchedFormerly[packet.to]?.slice(-FORMER_QUORUMS_KEPT) ?? [];
    this.vouchedFormerly[packet.to] = [...kept, ...others];
  }

  readAllowed(server: Server, read: PendingRead): void {
    const { generation } = this.world;
    const { core } = server;
    const start = this.startOf(read.packet.request);
    if (core === null || start === undefined || server.generation !== generation) return;
    this.rules.readAllowed(server, core, read, start);
  }

  /** When a read began. Undefined if its client has begun another since. */
  startOf({ client, sequence }: RequestId): ReadStart | undefined {
    const start = this.starts.get(client);
    return start?.sequence === sequence ? start : undefined;
  }

  /** Whether a quorum has answered messages that left after a read began, at this node or at its leader. */
  isConfirmed(node: NodeView, { messageId }: ReadStart): boolean {
    return Math.max(this.confirmedBy(node), this.vouched[node.id] ?? 0) > messageId;
  }

  /** `isConfirmed`, by members that have been replaced, but still counted when the read began. */
  wasConfirmed(node: NodeView, start: ReadStart): boolean {
    return this.formerQuorumsOf(node, start.tick).some(
      (one) => one.confirmed > start.messageId && countsFor(one, start),
    );
  }

  /** The configuration of a node, and those that it has just had. With `start`, only those that count for that read. */
  configurationsOf({ id, configuration }: NodeView, start?: ReadStart): readonly Configuration[] {
    const former = this.recent(id).filter((one) => start === undefined || countsFor(one, start));
    return [configuration, ...former.map((one) => one.configuration)];
  }

  private formerQuorumsOf(node: NodeView, tick?: number): readonly FormerQuorum[] {
    const own = this.recent(node.id, tick).map((former) => this.quorumBy(node, former));
    return own.concat(this.settled[node.id] ?? [], this.vouchedFormerly[node.id] ?? []);
  }

  private quorumBy(node: NodeView, former: Former): FormerQuorum {
    const confirmed = Math.min(this.confirmedBy(node, former), this.world.lastMessageId + 1);
    return { ...former, confirmed };
  }

  /** The newest message of a node that a quorum has answered. */
  private confirmedBy(node: NodeView, { configuration }: Former | NodeView = node): MessageId {
    const { id } = node;
    const { evidence, nodes, raft } = this.world;
    if (configuration.voters.length === 0) return 0;
    const isQuorum = quorumOf(raft.about);
    const ids = nodes.map((peer) => (peer.id === id ? Infinity : evidence.confirmed(id, peer.id)));
    return Math.max(
      0,
      ...ids.filter((least) => isQuorum(configuration, (peer) => ids[peer] >= least)),
    );
  }

  /** A node's configurations that ended at most an election timeout before a tick, or later. */
  private recent(id: NodeId, tick = this.world.now): readonly Former[] {
    const since = tick - this.world.nodes[id].options.electionTimeoutTicksMin;
    return this.former[id]?.filter(({ until }) => until >= since) ?? [];
  }

  copy(world: World, rules: RuleBook): Reads {
    const copy = new Reads(world, rules);
    copy.former = this.former.slice();
    copy.settled = this.settled.slice();
    copy.vouched = this.vouched.slice();
    copy.vouchedFormerly = this.vouchedFormerly.slice();
    copy.starts = new Map(this.starts);
    copy.answeredIndex = this.answeredIndex;
    return copy;
  }
}

function countsFor({ until, nextIndex }: Former, { tick, committedIndex }: ReadStart): boolean {
  return until >= tick || nextIndex > committedIndex;
}
