// Which nodes have answered each leader, and since when it has checked its quorum (thesis 6.2).

import type { Configuration, CoreEvent, MessageId, NodeId, Term } from '../../../../core/index.ts';
import { haveSameMembers, commitQuorumTestOf, isMember } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { Packet } from '../../../common/packet.ts';
import type { Before } from '../../../node/before.ts';
import { blocksOnWrites } from '../../design.ts';
import type { RuleBook } from '../../rule-book.ts';
import { diskIdleAt, isFaultless, isHeldUp, wasHeldUp } from '../../hold-ups.ts';
import { FactTracker } from '../fact-tracker.ts';
import type { CheckedWorld } from '../../checked-world.ts';
import type { HostView } from '../../../state/view.ts';
import type { ReadOnly } from '../../../common/read-only.ts';

/** The hold-ups during which the leader of a blocking library cannot read its peers' responses. */
export const RESPONSE_BLOCKING_HOLD_UPS = ['write', 'withheld-entries'] as const;

/** A period in which one leader checks its quorum with an unchanged election timeout. */
export interface CheckQuorumPeriod {
  readonly term: Term;
  readonly configuration: Configuration;
  readonly timeout: number;
  /** The leader's own clock at its last new configuration, and at the last transfer that may have reset its check. */
  readonly configuredAt: number;
  readonly transferAt: number;
  /** The earliest tick, by the leader's own clock, at which it can have been without a quorum for too long. */
  readonly dueAt: number;
}

/**
 * Tracks when each peer last responded to each leader. All times are by the leader's own clock, because a
 * leader with a slow or stopped clock cannot know the real time. `answeredAt` counts every response of the
 * leader's term, and `confirmedAt` and `takenAt` leave out those that a library may have ignored. So a rule
 * can tell when a leader must step down from when it may.
 */
export class CheckQuorumTracker extends FactTracker {
  private leaderships: (CheckQuorumPeriod | undefined)[] = [];
  /** By leader and node: the leader's own clock when that node last answered it. */
  private answeredAt: number[][] = [];
  /**
   * Like `answeredAt`, but only for responses to requests sent since the leader's election, and since it added
   * that node. Tracked only for libraries.
   */
  private confirmedAt: number[][] = [];
  /** By leader: the newest message id in the run at the time of its election. */
  private lastEarlier: (MessageId | undefined)[] = [];
  /** By leader and node: the newest message id in the run when that leader last added the node. */
  private lastBeforeAddition: (MessageId | undefined)[][] = [];
  /**
   * By sender: the id of its last request that was delivered after the sender had left that term. Tracked
   * only for libraries.
   */
  private lastStale: (MessageId | undefined)[] = [];
  /** By leader: its own clock when it last got an answer to a request of an earlier term. */
  private answeredLateAt: number[] = [];
  /**
   * Like `confirmedAt`, but without responses that arrived while the leader was blocked. Tracked only if
   * writes block.
   */
  private takenAt: number[][] = [];
  /**
   * By leader: its own clock when it last received a response of a later term. The time advances while the
   * leader writes.
   */
  private outdatedAt: number[] = [];
  private readonly blocks = blocksOnWrites(this.world);
  private readonly isLibrary = this.world.raft.library !== undefined;

  /** A node's current check-quorum period. Undefined unless the node leads with check-quorum. */
  of(id: NodeId): CheckQuorumPeriod | undefined {
    return this.leaderships[id];
  }

  /** Restarts a leader's deadline for hearing from a quorum. */
  restart(id: NodeId): void {
    this.leaderships[id] = undefined;
  }

  /** Returns a test of whether a node is the leader, or has answered the leader after a tick of the leader's clock. */
  heardBy(leader: NodeId, after: number): (id: NodeId) => boolean {
    const answeredAt = this.answeredAt.at(leader) ?? [];
    return (id) => id === leader || answeredAt[id] > after;
  }

  /**
   * Like `heardBy`, but for a library it ignores responses to requests from before the leader's election, or
   * from before it added that node.
   */
  confirmedBy(leader: NodeId, after: number): (id: NodeId) => boolean {
    if (!this.isLibrary) return this.heardBy(leader, after);
    const confirmedAt = this.confirmedAt.at(leader) ?? [];
    return (id) => id === leader || confirmedAt[id] > after;
  }

  /**
   * Like `confirmedBy`, but if the leader was blocked until now, it ignores responses that the leader may not
   * have read.
   */
  readBy(leader: NodeId, after: number): (id: NodeId) => boolean {
    if (!this.blocks || !wasHeldUp(this.world.nodes[leader], RESPONSE_BLOCKING_HOLD_UPS, Infinity))
      return this.confirmedBy(leader, after);
    const takenAt = this.takenAt.at(leader) ?? [];
    return (id) => id === leader || takenAt[id] > after;
  }

  /** Whether a leader has learnt of a later term within an election timeout. */
  isOutdated({ id, options, clock }: HostView): boolean {
    return (
      clock.ownTicks - (this.outdatedAt.at(id) ?? -Infinity) <= options.electionTimeoutTicksMin
    );
  }

  /** Whether a library's leader got an answer to a request of an earlier term since its disk was last idle. */
  hasLateAnswer(host: HostView): boolean {
    return this.answeredLateAt[host.id] >= diskIdleAt(host);
  }

  delivered(packet: Packet): void {
    if (!this.isLibrary || (packet.kind !== 'append-request' && packet.kind !== 'snapshot-request'))
      return;
    const { id, from, term } = packet;
    if (term < (this.world.nodes[from].core?.currentTerm ?? 0))
      this.lastStale[from] = Math.max(this.lastStale[from] ?? 0, id);
  }

  answered(host: HostView, core: NodeView, by: NodeId, term: Term, request: MessageId): void {
    const { id } = host;
    const { ownTicks } = host.clock;
    if (term > core.currentTerm) this.outdatedAt[id] = ownTicks;
    if (term !== core.currentTerm) return;
    (this.answeredAt[id] ??= [])[by] = ownTicks;
    if (this.isLibrary || this.blocks) this.noteConfirmation(host, by, request);
  }

  private noteConfirmation(host: HostView, by: NodeId, request: MessageId): void {
    const { id } = host;
    const { ownTicks } = host.clock;
    if (this.isLibrary) {
      const lastEarlier = this.lastEarlier[id] ?? 0;
      if (request <= Math.max(lastEarlier, this.lastStale[id] ?? 0))
        this.answeredLateAt[id] = ownTicks;
      if (request <= Math.max(lastEarlier, this.lastBeforeAddition.at(id)?.[by] ?? 0)) return;
      (this.confirmedAt[id] ??= [])[by] = ownTicks;
    }
    if (this.blocks && !isHeldUp(this.world, host, RESPONSE_BLOCKING_HOLD_UPS))
      (this.takenAt[id] ??= [])[by] = ownTicks;
  }

  /**
   * Records the start of a transfer, which restarts the quorum check in a library that uses one timer for
   * both.
   */
  coreEvent({ id, core }: HostView, { kind }: CoreEvent): void {
    if (kind !== 'transfer-started' || this.world.raft.about.can.has('steady-quorum-checks'))
      return;
    // A follower may forward the request, and then only that follower reports it.
    const leader = core?.role.kind === 'follower' ? core.leaderId : id;
    const known = this.leaderships[leader];
    if (known === undefined) return;
    const { nodes, network } = this.world;
    const trip = leader === id ? 0 : network.latencyOf(id, leader).max;
    // The timer may start again only with the next tick.
    this.leaderships[leader] = { ...known, transferAt: nodes[leader].clock.ownTicks + trip + 1 };
  }

  roleChanged(host: HostView, core: NodeView, before: ReadOnly<Before>): void {
    if (this.isLibrary && core.role.kind === 'leader')
      this.lastEarlier[host.id] = this.world.counts.lastMessageId;
    if (before.role !== 'leader') return;
    if (core.currentTerm === before.term && host.identity.generation === this.world.generation)
      this.rules.leadershipEnded(host, core, this);
  }

  reconfigured({ id }: HostView, { configuration }: NodeView, before: ReadOnly<Before>): void {
    if (!this.isLibrary || before.role !== 'leader') return;
    for (const peer of this.world.nodes) {
      if (isMember(configuration, peer.id) && !isMember(before.configuration, peer.id))
        (this.lastBeforeAddition[id] ??= [])[peer.id] = this.world.counts.lastMessageId;
    }
  }

  tickEnded(): void {
    for (let at = 0; at < this.world.nodes.length; at++) {
      const host = this.world.nodes[at];
      const { core, id } = host;
      const leads = core?.role.kind === 'leader';
      if (leads && this.isOutdated(host) && isHeldUp(this.world, host, ['write']))
        this.outdatedAt[id] = host.clock.ownTicks;
      if (leads && core.options.checkQuorum && host.isLive) this.checkQuorumContact(host, core);
      else this.leaderships[id] = undefined;
    }
  }

  private checkQuorumContact(
    host: HostView,
    { configuration, currentTerm: term, options }: NodeView,
  ): void {
    const { id } = host;
    const { ownTicks: now } = host.clock;
    const timeout = options.electionTimeoutTicksMin;
    const known = this.leaderships[id];
    if (known?.term !== term || known.timeout !== timeout) {
      this.leaderships[id] = {
        term,
        configuration,
        timeout,
        configuredAt: now,
        transferAt: now,
        dueAt: now + 2 * timeout,
      };
    } else if (known.configuration !== configuration) {
      const isNew = !haveSameMembers(known.configuration, configuration);
      const configuredAt = isNew ? now : known.configuredAt;
      this.leaderships[id] = { ...known, configuration, configuredAt };
    } else if (now < known.dueAt) return;
    else if (
      commitQuorumTestOf(this.world.raft.about)(configuration, this.heardBy(id, now - timeout))
    ) {
      // A quorum has responded within the last timeout, so the leader may lead for at least one more.
      this.leaderships[id] = withRenewedDeadline(known, now);
    } else this.rules.quorumSilent(host, known, this);
  }

  copy(world: CheckedWorld, rules: RuleBook): CheckQuorumTracker {
    const copy = new CheckQuorumTracker(world, rules);
    copy.leaderships = this.leaderships.slice();
    copy.answeredAt = this.answeredAt.map((answered) => answered.slice());
    copy.confirmedAt = this.confirmedAt.map((confirmed) => confirmed.slice());
    copy.lastEarlier = this.lastEarlier.slice();
    copy.lastBeforeAddition = this.lastBeforeAddition.map((last) => last.slice());
    copy.answeredLateAt = this.answeredLateAt.slice();
    copy.lastStale = this.lastStale.slice();
    copy.takenAt = this.takenAt.map((taken) => taken.slice());
    copy.outdatedAt = this.outdatedAt.slice();
    return copy;
  }
}

/**
 * Moves `dueAt` to one timeout from now. It lists each field, because in V8 repeated spreads create new
 * object shapes, which slows down every reader.
 */
function withRenewedDeadline(known: CheckQuorumPeriod, now: number): CheckQuorumPeriod {
  const { term, configuration, timeout, configuredAt, transferAt } = known;
  const dueAt = now + timeout;
  return { term, configuration, timeout, configuredAt, transferAt, dueAt };
}

/** Whether there has been no fault since a tick. Links may differ in their latency. */
export function isClusterFaultFreeSince(world: CheckedWorld, tick: number): boolean {
  return (
    world.lastFaultAt <= tick &&
    !world.hasRecurringFault &&
    world.network.isReliable &&
    world.nodes.every((host) => isFaultless(world, host, tick))
  );
}
