// When each read began, and which quorums have confirmed a leader since.

import type {
  Configuration,
  LogIndex,
  MessageId,
  NodeId,
  RequestId,
} from '../../../../core/index.ts';
import { commitQuorumTestOf } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { Packet } from '../../../common/packet.ts';
import type { Before } from '../../../node/before.ts';
import type { PendingRead } from '../../../node/pending-requests.ts';
import type { RuleBook } from '../../rule-book.ts';
import { FactTracker } from '../fact-tracker.ts';
import type { CheckedWorld } from '../../checked-world.ts';
import type { HostView } from '../../../state/view.ts';
import type { ReadOnly } from '../../../common/read-only.ts';

/** A configuration that was in effect on a node until the tick `until`. */
interface FormerConfiguration {
  readonly configuration: Configuration;
  readonly until: number;
  /** The index of the configuration that replaced this one. */
  readonly nextIndex: LogIndex;
}

/** A former configuration whose quorum has confirmed all reads that began before the message `confirmed`. */
interface FormerQuorum extends FormerConfiguration {
  readonly confirmed: MessageId;
}

const FORMER_QUORUMS_KEPT = 8;

/** The state of the run when a client first sent a read. */
export interface ReadStart {
  readonly sequence: number;
  readonly tick: number;
  readonly messageId: MessageId;
  readonly answers: number;
  readonly committedIndex: LogIndex;
  /** The highest index whose result had been sent to any client by then. */
  readonly answeredIndex: LogIndex;
}

/**
 * Tracks which reads a quorum has confirmed. Message ids rise over the whole run, so they serve as its clock:
 * a read is confirmed once a quorum has answered messages with ids above `ReadStart.messageId`. Copies of a
 * world share the inner arrays, which are therefore never changed in place.
 */
export class ReadConfirmationTracker extends FactTracker {
  /** By node: its former configurations, which may have confirmed a read just before they were replaced. */
  private former: (readonly FormerConfiguration[] | undefined)[] = [];
  /**
   * By leader: the latest confirmation that a former configuration gave while it was in effect. It never
   * expires.
   */
  private settled: (FormerQuorum | undefined)[] = [];
  /** By node that forwards reads: its leader has confirmed all reads that began before this message id. */
  private vouched: (MessageId | undefined)[] = [];
  /** Like `vouched`, for confirmations by the leader's former configurations. */
  private vouchedFormerly: (readonly FormerQuorum[] | undefined)[] = [];

  /**
   * By client: the start of its newest read. A retry keeps that start, because it may get the first attempt's
   * answer.
   */
  private starts = new Map<number, ReadStart>();
  /**
   * The highest index whose result was sent to a client. Tracked only for libraries, for
   * `read-outlives-leader`.
   */
  private answeredIndex: LogIndex = 0;

  requestSent(client: number): void {
    const {
      clients,
      now: tick,
      evidence,
      checker,
      counts: { lastMessageId: messageId },
    } = this.world;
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

  reconfigured({ id }: HostView, node: NodeView, { configuration, role }: ReadOnly<Before>): void {
    const former = { configuration, until: this.world.now, nextIndex: node.configurationIndex };
    // Keep some older configurations too, because a read from before the recent changes may still be open.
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
    // A ReadIndex response need not name its read, so it counts for every read that its sender could confirm
    // now.
    const {
      nodes,
      counts: { lastMessageId },
    } = this.world;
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

  readAllowed(host: HostView, read: ReadOnly<PendingRead>): void {
    const { generation } = this.world;
    const { core } = host;
    const start = this.startOf(read.packet.request);
    if (core === null || start === undefined || host.identity.generation !== generation) return;
    this.rules.readAllowed(host, core, read, start);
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

  /**
   * Like `isConfirmed`, but by the quorum of a former configuration that was still valid when the read began.
   */
  wasConfirmed(node: NodeView, start: ReadStart): boolean {
    return this.formerQuorumsOf(node, start.tick).some(
      (one) => one.confirmed > start.messageId && isValidForRead(one, start),
    );
  }

  /**
   * A node's current configuration, followed by its recent ones. With `start`, only those that are valid for
   * that read.
   */
  configurationsOf({ id, configuration }: NodeView, start?: ReadStart): readonly Configuration[] {
    const former = this.recent(id).filter(
      (one) => start === undefined || isValidForRead(one, start),
    );
    return [configuration, ...former.map((one) => one.configuration)];
  }

  private formerQuorumsOf(node: NodeView, tick?: number): readonly FormerQuorum[] {
    const own = this.recent(node.id, tick).map((former) => this.quorumBy(node, former));
    return own.concat(this.settled[node.id] ?? [], this.vouchedFormerly[node.id] ?? []);
  }

  private quorumBy(node: NodeView, former: FormerConfiguration): FormerQuorum {
    const confirmed = Math.min(this.confirmedBy(node, former), this.world.counts.lastMessageId + 1);
    return { ...former, confirmed };
  }

  /** The highest message id such that a quorum has answered that message of this node, or a later one. */
  private confirmedBy(
    node: NodeView,
    { configuration }: FormerConfiguration | NodeView = node,
  ): MessageId {
    const { id } = node;
    const { evidence, nodes, raft } = this.world;
    if (configuration.voters.length === 0) return 0;
    const isQuorum = commitQuorumTestOf(raft.about);
    const ids = nodes.map((peer) => (peer.id === id ? Infinity : evidence.confirmed(id, peer.id)));
    return Math.max(
      0,
      ...ids.filter((least) => isQuorum(configuration, (peer) => ids[peer] >= least)),
    );
  }

  /** A node's former configurations that were still in effect one election timeout before `tick`, or later. */
  private recent(id: NodeId, tick = this.world.now): readonly FormerConfiguration[] {
    const since = tick - this.world.nodes[id].options.electionTimeoutTicksMin;
    return this.former[id]?.filter(({ until }) => until >= since) ?? [];
  }

  copy(world: CheckedWorld, rules: RuleBook): ReadConfirmationTracker {
    const copy = new ReadConfirmationTracker(world, rules);
    copy.former = this.former.slice();
    copy.settled = this.settled.slice();
    copy.vouched = this.vouched.slice();
    copy.vouchedFormerly = this.vouchedFormerly.slice();
    copy.starts = new Map(this.starts);
    copy.answeredIndex = this.answeredIndex;
    return copy;
  }
}

function isValidForRead(
  { until, nextIndex }: FormerConfiguration,
  { tick, committedIndex }: ReadStart,
): boolean {
  return until >= tick || nextIndex > committedIndex;
}
