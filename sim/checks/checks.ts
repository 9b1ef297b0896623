// The single entry point from a simulated cluster into its checks.

import type { Ended } from '../../core/client/index.ts';
import type {
  AppendRequest,
  AppendResponse,
  CoreEvent,
  Entry,
  LogIndex,
  NodeId,
  Options,
  Snapshot,
  Term,
  TimeoutNow,
  VoteRequest,
} from '../../core/index.ts';
import type { Endpoint } from '../common/endpoint.ts';
import type { Fault } from '../common/fault.ts';
import { isReported } from '../common/declared/model.ts';
import type { NodeView } from '../common/node-view.ts';
import type { Packet, ReadResponsePacket } from '../common/packet.ts';
import type { PeerResponse, ClientOrReadRequest, EventHandlers } from '../state/listener.ts';
import type { Before } from '../node/before.ts';
import type { PendingWrite } from '../node/disk.ts';
import type { PendingRead } from '../node/pending-requests.ts';
import type { ApplyResult } from '../node/state-machine.ts';
import { AppliedCommands } from './facts/replication/applied-commands.ts';
import { SafetyChecker } from './facts/checker.ts';
import { ClientHistory } from './facts/clients/client-history.ts';
import { CommitStalls } from './facts/replication/commit-stalls.ts';
import { ConfirmedWriteTracker } from './facts/clients/confirmations.ts';
import { CalmTracker } from './facts/leadership/calm.ts';
import { FirstTryTracker } from './facts/clients/first-tries.ts';
import { Contacts } from './facts/leadership/contacts.ts';
import { Evidence } from './facts/evidence.ts';
import { CheckQuorumTracker } from './facts/leadership/leaderships.ts';
import { LeasePromises } from './facts/clients/lease-promises.ts';
import { LeaseAssumptions } from './facts/clients/leases.ts';
import { LastSentTracker } from './facts/replication/last-sent.ts';
import { ReadConfirmationTracker } from './facts/clients/reads.ts';
import { VoterAndTimerTracker } from './facts/elections/receivers.ts';
import { UnansweredRequestTracker } from './facts/clients/requests.ts';
import { SnapshotTracker } from './facts/replication/snapshots.ts';
import { StaleReads } from './facts/clients/stale-reads.ts';
import type { RuleBook } from './rule-book.ts';
import { recordStorageError, recordHoldUps, recordPause } from './hold-ups.ts';
import type { CheckedWorld } from './checked-world.ts';
import type { HostView } from '../state/view.ts';
import type { ReadOnly } from '../common/read-only.ts';

/**
 * Forwards each event of a world to the trackers in `facts/`, and then to the rules. Both the general and the
 * fast path of the simulator call these methods, so they check the same things.
 *
 * The order of the calls in each method matters: trackers read each other's state, and the first violation is
 * the one that is reported. Each tracker belongs to exactly one world, so the constructor must copy all of
 * them, or a trial in a copy would change the original run.
 */
export class Checks implements EventHandlers {
  readonly checker: SafetyChecker;
  readonly rules: RuleBook;
  /** Not readonly, because `explore` swaps in the evidence of each state that it visits. */
  evidence: Evidence;
  readonly contacts: Contacts;
  readonly leases: LeaseAssumptions;
  readonly leasePromises: LeasePromises;
  readonly history: ClientHistory;
  readonly leaderships: CheckQuorumTracker;
  readonly snapshots: SnapshotTracker;
  readonly requests: UnansweredRequestTracker;
  readonly commitStalls: CommitStalls;
  readonly staleReads: StaleReads;
  readonly receivers: VoterAndTimerTracker;
  readonly reads: ReadConfirmationTracker;
  readonly offers: LastSentTracker;
  readonly confirmations: ConfirmedWriteTracker;
  readonly calm: CalmTracker;
  readonly firstTries: FirstTryTracker;
  /**
   * The order in which commands were applied, as a substitute for the log. Null if the adapter reports its
   * log.
   */
  readonly commands: AppliedCommands | null;
  private readonly world: CheckedWorld;

  /** Creates the checks of a new world. For a copied world, pass the original's checks as `other`. */
  constructor(world: CheckedWorld, other?: Checks) {
    this.world = world;
    this.checker = other?.checker.copy(world) ?? new SafetyChecker(world, world.setup.off ?? []);
    const rules = (this.rules = this.checker.rules);
    this.evidence = other?.evidence.copy(world) ?? new Evidence(world);
    this.contacts = other?.contacts.copy(world, rules) ?? new Contacts(world, rules);
    this.leases = other?.leases.copy(world) ?? new LeaseAssumptions(world);
    this.leasePromises = other?.leasePromises.copy() ?? new LeasePromises();
    this.history = other?.history.copy(world) ?? new ClientHistory(world);
    this.leaderships =
      other?.leaderships.copy(world, rules) ?? new CheckQuorumTracker(world, rules);
    this.snapshots = other?.snapshots.copy(world, rules) ?? new SnapshotTracker(world, rules);
    this.requests =
      other?.requests.copy(world, rules) ?? new UnansweredRequestTracker(world, rules);
    this.commitStalls = other?.commitStalls.copy(world, rules) ?? new CommitStalls(world, rules);
    this.staleReads = other?.staleReads.copy(world) ?? new StaleReads(world);
    this.receivers = other?.receivers.copy(world, rules) ?? new VoterAndTimerTracker(world, rules);
    this.reads = other?.reads.copy(world, rules) ?? new ReadConfirmationTracker(world, rules);
    this.offers = other?.offers.copy() ?? new LastSentTracker();
    this.confirmations =
      other?.confirmations.copy(world, rules) ?? new ConfirmedWriteTracker(world, rules);
    this.calm = other?.calm.copy(world, rules) ?? new CalmTracker(world, rules);
    this.firstTries = other?.firstTries.copy(world, rules) ?? new FirstTryTracker(world, rules);
    this.commands = isReported(world.raft.about, 'writes')
      ? null
      : (other?.commands?.copy(world, rules) ?? new AppliedCommands(world, rules));
  }

  /** Whether the nodes' logs are known. If not, `commands` stands in for them. */
  get reportsLog(): boolean {
    return this.commands === null;
  }

  nodeAdded(id: NodeId): void {
    this.contacts.nodeAdded();
    this.checker.nodeAdded(id);
    this.receivers.nodeAdded(id);
  }

  started(host: HostView, node: NodeView): void {
    this.contacts.started(host);
    this.checker.started(host, node);
    this.receivers.started(host);
    this.rules.started(host, node);
  }

  rejoinedUnsafely(host: HostView): void {
    this.checker.rejoinedUnsafely(host);
  }

  crashing(host: HostView): void {
    this.evidence.crashing(host);
    this.contacts.crashing(host);
    this.checker.crashing(host);
    this.requests.crashing(host);
    this.leasePromises.crashing(host);
    this.commitStalls.crashing(host);
    this.rules.crashing(host);
  }

  recovered(source: HostView, voters: readonly NodeId[]): void {
    this.contacts.recovered();
    // The statement `recover` may lose committed writes, so earlier confirmations no longer bind the cluster.
    this.confirmations.open = [];
    this.checker.recovered(source, voters);
  }

  /** A fault was injected. Unlike the listeners' event `faulted`, this gets the fault as structured data. */
  faultNoted(endpoint: Endpoint, fault: Fault): void {
    const { nodes, raft } = this.world;
    if (fault.kind === 'storage-error' && raft.library && nodes[endpoint].isLive)
      recordStorageError(nodes[endpoint]);
    if (fault.kind === 'goroutine-pause') recordPause(nodes[endpoint]);
    this.evidence.faultNoted(endpoint, fault);
    this.contacts.faultNoted(endpoint, fault);
    this.leases.faultNoted(endpoint, fault);
    if (fault.kind === 'campaign') this.leasePromises.toldToCampaign(nodes[endpoint]);
    this.checker.faultNoted(endpoint, fault);
    this.receivers.faultNoted(endpoint, fault);
    this.rules.faulted(endpoint, fault);
  }

  /** An injected storage error has reached a library. */
  errorRaised(host: HostView): void {
    recordStorageError(host);
  }

  /** The test has forced a node to campaign, and the node is now in `term`. */
  campaignForced({ id }: HostView, term: Term): void {
    this.checker.orders.noteForced(id, term);
  }

  optionsChanged(host: HostView, before: ReadOnly<Options>): void {
    this.contacts.optionsChanged(host);
    this.leases.optionsChanged(host, before);
    this.commitStalls.optionsChanged(host);
    this.receivers.optionsChanged(host);
    this.rules.optionsChanged(host);
  }

  hurried(host: HostView): void {
    this.leases.hurried(host);
  }

  sent(packet: Packet): void {
    const { kind } = packet;
    if (kind === 'append-request') return this.sentRequest(this.world.nodes[packet.from], packet);
    if (kind === 'append-response') return this.sentResponse(this.world.nodes[packet.from], packet);
    if (kind === 'client-response') {
      this.requests.sent(packet);
      this.reads.sent(packet);
      this.firstTries.responded(packet.from, packet.request, packet.answer);
      if (this.world.generation > 0) this.rules.served(packet);
    } else if (kind !== 'client-request') {
      this.evidence.sent(packet);
      this.contacts.sent(packet);
      this.checker.sent(packet);
      this.requests.sent(packet);
      this.staleReads.sent(packet);
      this.receivers.sent(packet);
      this.reads.sent(packet);
      if (kind === 'snapshot-request') this.offers.sentSnapshot(packet, this.world.now);
    }
    this.rules.sent(packet);
  }

  /** The fast form of `sent` for an AppendEntries. With its response, that is the most frequent message. */
  sentRequest(sender: HostView, request: AppendRequest): void {
    if (this.contacts.hasRpcs) this.contacts.sent(request);
    this.offers.sentEntries(request, this.world.now);
    this.checker.sentRequest(sender, request);
    if (this.rules.hearsEveryMessage) this.rules.sent(request);
  }

  sentResponse(sender: HostView, response: AppendResponse): void {
    this.checker.sentResponse(sender, response);
    if (this.rules.hearsEveryMessage) this.rules.sent(response);
  }

  handedOver(order: TimeoutNow): void {
    this.staleReads.handedOver(order);
    this.calm.disturb();
    this.rules.handedOver(order);
  }

  delivered(packet: Packet): void {
    this.evidence.delivered(packet);
    this.checker.delivered(packet);
    this.contacts.delivered(packet);
    this.receivers.delivered(packet);
    this.leaderships.delivered(packet);
    this.leasePromises.delivered(packet, this.world.nodes);
    this.rules.delivered(packet);
  }

  timerDue(host: HostView): void {
    this.contacts.timerDue(host);
    this.leases.timerDue(host);
  }

  timedOut(host: HostView): void {
    this.receivers.timedOut(host);
  }

  voteRequested(host: HostView, node: NodeView, request: VoteRequest): void {
    this.contacts.voteRequested(host, node, request);
    this.leases.voteRequested(host, node, request);
  }

  voteConsidered(
    host: HostView,
    node: NodeView,
    request: VoteRequest,
    before: ReadOnly<Before>,
  ): void {
    this.contacts.voteConsidered(host, node, request, before);
  }

  heardLeader(host: HostView, node: NodeView, term: Term): void {
    this.contacts.heardLeader(host, node, term);
    this.receivers.heardLeader(host, node, term);
    if (host.options.leaseReads) this.leasePromises.heardLeader(host, node, term);
  }

  answered(host: HostView, node: NodeView, by: NodeId, term: Term, response: PeerResponse): void {
    this.checker.causes.answered(node, response, this.world.before);
    this.evidence.answered(host, node, by, term, response);
    this.contacts.answered(host, node, by, term, response);
    this.leaderships.answered(host, node, by, term, response.id);
    this.requests.answered(host, response);
    this.commitStalls.answered(host, node, by, term, response);
  }

  requested(host: HostView, node: NodeView, request: ClientOrReadRequest): void {
    this.commands?.requested(request);
    if (this.world.raft.library !== undefined) this.confirmations.requested(request);
    this.checker.requested(host, node, request);
    this.requests.requested(host, node, request);
    this.staleReads.requested(host, node, request);
    this.calm.requested(request);
    this.firstTries.requested(host, node, request);
    this.rules.requested(host, node, request);
  }

  readReturned(host: HostView, response: ReadResponsePacket): void {
    this.requests.readReturned(host, response);
  }

  leaseUsed(host: HostView): void {
    this.leases.leaseUsed(host);
  }

  installed(host: HostView, node: NodeView, snapshot: Snapshot, before: ReadOnly<Before>): void {
    this.checker.installed(host, node, snapshot, before);
  }

  advanced(host: HostView, node: NodeView, before: ReadOnly<Before>): void {
    // Skip the common case: a follower that stays in its term has only advanced its commit index.
    if (
      before.role === 'follower' &&
      node.role.kind === 'follower' &&
      node.currentTerm === before.term
    )
      return;
    this.contacts.advanced(host, node, before);
    this.leases.advanced(host, node, before);
    this.receivers.advanced(host, node, before);
  }

  changed(
    host: HostView,
    node: NodeView,
    before: ReadOnly<Before>,
    from: LogIndex,
    peer: NodeId,
  ): void {
    this.checker.changed(host, node, before, from, peer);
    if (node.role.kind !== before.role) this.leaderships.roleChanged(host, node, before);
    if (node.configuration !== before.configuration) {
      this.leaderships.reconfigured(host, node, before);
      this.reads.reconfigured(host, node, before);
    }
    if (this.rules.hearsEveryMessage) this.rules.changed(host, node, before, from);
  }

  /**
   * The fast form of `changed`, for a call that handled a response of `peer` and changed at most that peer's
   * progress.
   */
  progressed(host: HostView, node: NodeView, before: ReadOnly<Before>, peer: NodeId): void {
    this.checker.progressed(host, node, before, peer);
    if (this.rules.hearsEveryMessage) this.rules.changed(host, node, before, 0);
  }

  coreEvent(host: HostView, event: CoreEvent): void {
    this.leaderships.coreEvent(host, event);
    this.rules.coreEvent(host, event);
  }

  synced(host: HostView, node: NodeView): void {
    this.checker.synced(host, node);
  }

  written(host: HostView, node: NodeView, write: ReadOnly<PendingWrite>): void {
    this.evidence.written(host);
    this.checker.written(host, node, write);
    this.commitStalls.written(host);
    this.rules.written(host);
  }

  snapshotTaken(host: HostView, node: NodeView, snapshot: Snapshot, state: string): void {
    this.checker.snapshotTaken(host, node, snapshot);
    this.snapshots.snapshotTaken(host, node, snapshot, state);
  }

  /** A library stores a snapshot that the simulated host has taken for it. */
  snapshotStored(host: HostView, node: NodeView, snapshot: Snapshot): void {
    this.checker.snapshotTaken(host, node, snapshot);
    this.snapshots.restoring(host, snapshot);
  }

  restoring(host: HostView, snapshot: Snapshot): void {
    this.checker.restoring(host, snapshot);
    this.snapshots.restoring(host, snapshot);
  }

  applying(host: HostView, node: NodeView, entry: Entry): void {
    if (this.commands !== null) return this.commands.applying(host, entry, false);
    this.checker.applying(host, node, entry);
    if (this.world.raft.about.server !== undefined) this.firstTries.applying(host, node, entry);
  }

  applied(host: HostView, entry: Entry, result: ApplyResult, hadEffect: boolean): void {
    this.checker.applied(host, entry, result, hadEffect);
    if (this.history.attempts.size > 0) this.history.attemptApplied(entry);
    if (this.world.raft.library === undefined) return;
    this.rules.libraryApplied(entry);
    this.confirmations.applied(entry);
  }

  readAllowed(host: HostView, read: ReadOnly<PendingRead>): void {
    this.requests.readAllowed(host, read);
    this.staleReads.readAllowed(host, read);
    this.reads.readAllowed(host, read);
  }

  requestSent(client: number): void {
    this.history.requestSent(client);
    this.reads.requestSent(client);
  }

  requestEnded(ended: Ended): void {
    this.history.requestEnded(ended);
    const { ask } = ended.operation;
    if (ask.kind === 'change' && ended.outcome.status === 'ok')
      this.rules.changeReported(ended, ask.change);
  }

  tickEnded(): void {
    const { world } = this;
    recordHoldUps(world);
    this.contacts.tickEnded();
    this.checker.orders.tickEnded(world);
    this.leaderships.tickEnded();
    this.rules.tickEnded();
    if (!world.halted) this.snapshots.tickEnded();
    if (!world.halted) this.requests.tickEnded();
    if (!world.halted) this.commitStalls.tickEnded();
    if (!world.halted) this.calm.tickEnded();
    if (!world.halted) this.firstTries.tickEnded();
  }
}
