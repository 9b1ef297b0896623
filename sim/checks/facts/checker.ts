// Updates the ledger after every event, and raises the resulting events for the rules. It looks only at what
// an event changed, so its cost does not grow with the log.

import type {
  AppendRequest,
  AppendResponse,
  ConfigurationAt,
  Entry,
  LogIndex,
  NodeId,
  Snapshot,
  Term,
} from '../../../core/index.ts';
import type { Endpoint } from '../../common/endpoint.ts';
import type { Fault } from '../../common/fault.ts';
import { isSoleVoter, mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Packet } from '../../common/packet.ts';
import type { PropertyId } from '../../common/findings/properties.ts';
import type { Listener, ClientOrReadRequest } from '../../state/listener.ts';
import type { Before } from '../../node/before.ts';
import type { PendingWrite } from '../../node/disk.ts';
import type { ApplyResult } from '../../node/state-machine.ts';
import { commitHiddenByWrite, isInBlockedCall, mayRemovedLeaderLinger } from '../design.ts';
import { openRuleBook, type RuleBook } from '../rule-book.ts';
import { noteAnnouncedCommit, noteApplied, noteCommit } from './replication/commits.ts';
import {
  recordAppliedConfigurations,
  noteMembershipRequest,
  startConfigurations,
} from './replication/configurations.ts';
import { resolveDeferredBreaches } from './elections/hidden-terms.ts';
import { noteFirstActAsLeader, noteLeaderStatus } from './elections/leaders.ts';
import { Ledger, NO_SENT_VOTE, NO_VOTE } from './ledger.ts';
import type { CheckedWorld } from '../checked-world.ts';
import {
  forgetUnsent,
  isCommittedSnapshot,
  noteEntries,
  noteSnapshotInstalled,
  noteLogChange,
} from './replication/logs.ts';
import { noteRestart, noteSentVote, noteStored } from './elections/votes.ts';
import { isHeldUp } from '../hold-ups.ts';
import type { HostView } from '../../state/view.ts';
import type { ReadOnly } from '../../common/read-only.ts';

/**
 * The listener that keeps a run's `Ledger` up to date. It also keeps each node's `chain` and
 * `configurations` in step with that node's log, so that two logs can be compared by one hash. It checks
 * only nodes of the newest generation, because a cluster that `recover` has replaced may reuse terms and
 * indexes.
 */
export class SafetyChecker extends Ledger implements Listener<CheckedWorld> {
  /** @internal */
  readonly rules: RuleBook;
  private readonly isOfLibrary: boolean;
  /** Properties that are not checked, because a test or a fault excluded them. */
  private readonly off: Set<PropertyId>;
  private readonly mayLinger: boolean;
  /**
   * The acknowledgements that `noteEarlyAcknowledgements` has recorded in this call, which `sentResponse`
   * must skip.
   */
  private sentBeforeWrite: readonly Packet[] = [];

  constructor(world: CheckedWorld, off: Iterable<PropertyId>) {
    super(world);
    this.off = new Set(off);
    this.mayLinger = mayRemovedLeaderLinger(world);
    this.isOfLibrary = 'library' in world.raft && world.raft.library !== undefined;
    this.rules = openRuleBook(world, this);
  }

  checks(property: PropertyId): boolean {
    return !this.off.has(property);
  }

  /** Stops checking a property for the rest of the run. */
  suspend(property: PropertyId): void {
    this.off.add(property);
  }

  nodeAdded(id: NodeId): void {
    this.forgetVotes(id);
  }

  /** @internal */
  faultNoted(endpoint: Endpoint, fault: Fault): void {
    // A node that comes back as a new member is not bound by earlier votes.
    if (fault.kind === 'renew') this.forgetVotes(endpoint);
    if (fault.kind === 'storage-error') this.causes.hasStorageError = true;
  }

  /**
   * An index at or after the configuration `from` whose commit is hidden by the leader's blocking write; 0 if
   * none.
   */
  blockedCommit(leader: NodeView, from: ConfigurationAt): LogIndex {
    return commitHiddenByWrite(this.world, leader, from, leader.log.lastIndex);
  }

  /** A wiped node rejoins under its old identity. Its disk is empty, but its earlier votes still bind it. */
  rejoinedUnsafely({ id }: HostView): void {
    this.durable[id] = NO_VOTE;
    this.lastVote[id] = NO_SENT_VOTE;
  }

  started(host: HostView, node: NodeView): void {
    if (!this.isChecked(host)) return;
    const { snapshot, log } = node;
    // An acknowledgement still binds the node after a restart, unless a fault has removed the entries from
    // its disk.
    this.promisedIndex[host.id] = Math.min(this.promisedIndex[host.id], log.lastIndex);
    host.observed.chain = this.chainsUpTo(log.baseIndex);
    startConfigurations(this, host, node);
    if (snapshot === null) this.rules.logBegins(host, node, 0);
    else this.noteSnapshotOf(host, node, snapshot);
    noteEntries(this, host, node, log.baseIndex + 1);
    noteRestart(this, host, node);
  }

  crashing(host: HostView): void {
    if (this.isChecked(host)) forgetUnsent(this, host);
    this.backlog.crashing(host);
    this.deferred = this.deferred.filter(({ id }) => id !== host.id);
  }

  requested(_host: HostView, node: NodeView, request: ClientOrReadRequest): void {
    this.causes.requested(request);
    if (request.kind === 'client-request' && request.ask.kind === 'change')
      noteMembershipRequest(this, node, request.ask.change);
  }

  restoring(host: HostView, snapshot: Snapshot): void {
    if (this.isChecked(host) && snapshot === this.world.out.install)
      this.rules.restoring(host, snapshot);
  }

  installed(
    host: HostView,
    node: NodeView,
    snapshot: Snapshot,
    before: Pick<Before, 'lastIndex'>,
  ): void {
    if (!this.isChecked(host)) return;
    const covered = (node.snapshot ?? snapshot).index;
    if (this.isOfLibrary) this.backlog.replacing(host, this.world.before.commitIndex + 1);
    noteSnapshotInstalled(this, host, node, covered + 1, before.lastIndex);
    host.observed.chain = this.chainsUpTo(covered);
    startConfigurations(this, host, node);
    this.noteSnapshotOf(host, node, snapshot);
  }

  snapshotTaken(host: HostView, node: NodeView, snapshot: Snapshot): void {
    if (this.isChecked(host)) this.noteSnapshotOf(host, node, snapshot);
  }

  private noteSnapshotOf(host: HostView, node: NodeView, snapshot: Snapshot): void {
    const { index } = snapshot;
    const isCommitted = isCommittedSnapshot(this, snapshot);
    if (isCommitted && host.machine.lastApplied === index) this.noteDigest(host, index);
    this.rules.holdsSnapshot(host, snapshot);
    // A newer snapshot may have arrived while the node took this one.
    if (isCommitted) this.rules.logBegins(host, node, Math.max(index, node.snapshot?.index ?? 0));
  }

  applying(host: HostView, node: NodeView, entry: Entry): void {
    if (!this.isChecked(host)) return;
    const { index } = entry;
    if (!this.claim.isTrusted) this.noteApplyAsAct(host, node, entry);
    this.rules.applying(host, node, entry);
    const isUsual =
      index === host.machine.lastApplied + 1 &&
      index <= node.commitIndex &&
      this.committed.chain[index] === this.seen.chainOf(host.observed.chain[index - 1], entry);
    if (!isUsual) this.rules.applyInDoubt(host, node, entry);
  }

  private noteApplyAsAct(host: HostView, node: NodeView, entry: Entry): void {
    const { index, term } = entry;
    // Applying an entry of its own term counts as acting as leader, because a sole voter may never send
    // anything.
    const leads = node.role.kind === 'leader' && term === node.currentTerm;
    const isSure = isSoleVoter(node.configuration, host.id) || !isInBlockedCall(this.world, host);
    if (leads && isSure && this.actedInTerm[host.id] !== term)
      noteFirstActAsLeader(this, host, node, term);
    if (index > this.committedIndex) noteApplied(this, host, node, entry);
  }

  applied(host: HostView, entry: Entry, _result: ApplyResult, hadEffect: boolean): void {
    if (!this.isChecked(host)) return;
    const { index, request } = entry;
    this.noteDigest(host, index);
    if (!hadEffect || request.sequence === 0) return;
    const places = this.effects.getOrInsert(request.client, []);
    this.rules.tookEffect(host, entry, (places[request.sequence] ??= index));
  }

  private noteDigest(host: HostView, index: LogIndex): void {
    this.rules.stateReached(host, index, (this.digests[index] ??= host.machine.digest));
  }

  synced(host: HostView, node: NodeView): void {
    this.causes.stored(host, node);
    if (this.isChecked(host)) noteStored(this, host);
  }

  written(host: HostView, node: NodeView, _write: ReadOnly<PendingWrite>): void {
    this.synced(host, node);
  }

  /**
   * Records a delivered message, because a library may act on it only later, or without showing that in its
   * status.
   * @internal
   */
  delivered(packet: Packet): void {
    this.causes.delivered(packet, this.world.nodes);
    if (!this.isOfLibrary) return;
    if (this.deferred.length > 0) resolveDeferredBreaches(this);
    const { kind, to } = packet;
    if (kind === 'append-request' || kind === 'snapshot-request') {
      this.newestLeaderTerm[to] = Math.max(this.newestLeaderTerm[to], packet.term);
      this.backlog.delivered(this.world, this.world.nodes[to], packet);
    }
    if (kind !== 'timeout-now' && kind !== 'append-request') return;
    const { core } = this.world.nodes[to];
    const isWriting = isHeldUp(this.world, this.world.nodes[to], ['write']);
    const { term } = packet;
    if (kind === 'timeout-now') {
      // A blocking write may hide the term of a later leader.
      const hidden = isWriting ? this.newestLeaderTerm[to] : 0;
      const latest = Math.max(core?.currentTerm ?? 0, hidden);
      if (term < latest) this.orders.note(to, { oldOrderInTerm: latest });
    } else if (isWriting && packet.entries.length > 0) {
      const index = packet.prevLogIndex + packet.entries.length;
      const got = this.gotWhileWriting[to];
      if (index > (got?.get(term) ?? 0)) this.gotWhileWriting[to] = new Map(got).set(term, index);
    }
  }

  sent(packet: Packet): void {
    const { kind } = packet;
    if (kind === 'append-request' || kind === 'append-response') {
      this.sentAppend(this.world.nodes[packet.from], packet);
    } else if (
      kind === 'vote-request' ||
      kind === 'vote-response' ||
      kind === 'snapshot-request' ||
      kind === 'snapshot-response'
    ) {
      const sender = this.world.nodes[packet.from];
      if (!this.isChecked(sender)) return;
      if (kind === 'vote-response' && packet.granted) noteSentVote(this, sender, packet);
      if (kind === 'vote-request' && packet.lastLogIndex < (sender.core?.log.lastIndex ?? 0))
        this.shortClaims.set(sender.id, packet);
      if (packet.term > sender.disk.term) this.rules.sendsUnwrittenTerm(sender, packet);
      if (kind === 'vote-request') this.rules.requestsVote(sender, packet);
      if (kind === 'snapshot-request') this.sentAsLeader(sender, packet.term, 0);
      if (kind === 'snapshot-response') this.rules.acknowledgementInDoubt(sender, packet);
    }
  }

  /** The fast form of `sent` for an AppendEntries or its response, which are the most frequent messages. */
  sentAppend(sender: HostView, message: AppendRequest | AppendResponse): void {
    if (message.kind === 'append-request') this.sentRequest(sender, message);
    else this.sentResponse(sender, message);
  }

  /** @internal */
  sentRequest(sender: HostView, message: AppendRequest): void {
    if (!this.isChecked(sender)) return;
    const { id, core, disk } = sender;
    const { term } = message;
    if (term > disk.term) this.rules.sendsUnwrittenTerm(sender, message);
    // Skip the common case, in which the request reveals no election or commit that the ledger lacks.
    const isShown =
      core?.currentTerm === term &&
      core.leaderId === id &&
      this.actedInTerm[id] === term &&
      message.leaderCommit <= this.believedCommit(core);
    if (!isShown || disk.votedFor !== id) this.sentAsLeader(sender, term, message.leaderCommit);
    if (disk.pending.length > 0) this.sentWhileWriting(message);
  }

  /** @internal */
  sentResponse(sender: HostView, response: AppendResponse): void {
    if (!this.isChecked(sender)) return;
    const { term, matchIndex } = response;
    const {
      id,
      disk,
      observed: { chain },
    } = sender;
    if (term > disk.term) this.rules.sendsUnwrittenTerm(sender, response);
    if (!response.success || (this.isOfLibrary && this.sentBeforeWrite.includes(response))) return;
    this.notePromise(response);
    if (term < this.lastVote[id].term)
      this.rules.answersBelowVote(sender, response, this.lastVote[id]);
    const isUsual =
      matchIndex <= disk.lastIndex &&
      disk.pending.length === 0 &&
      !disk.isWrittenApart &&
      chain[matchIndex] === this.world.nodes[response.to].observed.chain[matchIndex];
    if (!isUsual) this.rules.acknowledgementInDoubt(sender, response);
  }

  private notePromise({ from: id, term, matchIndex }: AppendResponse): void {
    const { promisedTerm, promisedIndex } = this;
    if (term > promisedTerm[id] || (term === promisedTerm[id] && matchIndex > promisedIndex[id])) {
      promisedTerm[id] = term;
      promisedIndex[id] = matchIndex;
    }
  }

  /**
   * Records the acknowledgements that a library made before it truncated its log from `from`, in the same
   * call. An acknowledgement came first if it does not wait for the call's write, and is true of the disk
   * before that write.
   */
  private noteEarlyAcknowledgements({ disk, observed: { chain } }: HostView, from: LogIndex): void {
    const { out, nodes } = this.world;
    const early = [...out.messages].filter(
      (message): message is AppendResponse =>
        message.kind === 'append-response' &&
        message.matchIndex >= from &&
        message.matchIndex <= disk.lastIndex &&
        disk.pending.length === 0 &&
        chain[message.matchIndex] === nodes[message.to].observed.chain[message.matchIndex],
    );
    for (const response of early) this.notePromise(response);
    this.sentBeforeWrite = early;
  }

  /**
   * A node sends a message that only leaders send. That reveals its election and commit index, even if no
   * status has.
   */
  private sentAsLeader(sender: HostView, term: Term, commitIndex: LogIndex): void {
    const { id, core } = sender;
    if (core === null) return;
    if (this.actedInTerm[id] !== term || !this.wasElected(id, term))
      noteFirstActAsLeader(this, sender, core, term);
    if (this.votes[id].get(term) === id && mayVote(core.configuration, id))
      this.rules.reliesOnVote(sender, term, id);
    if (commitIndex > this.believedCommit(core) && commitIndex > this.committedIndex)
      noteAnnouncedCommit(this, sender, core, commitIndex);
  }

  private believedCommit({ commitIndex }: NodeView): LogIndex {
    return this.claim.isTrusted ? commitIndex : this.committedIndex;
  }

  private sentWhileWriting({ term, prevLogIndex, entries }: AppendRequest): void {
    const index = prevLogIndex + entries.length;
    if (entries.length > 0 && index > (this.sentEarly.get(term) ?? 0))
      this.sentEarly.set(term, index);
  }

  changed(
    host: HostView,
    node: NodeView,
    before: ReadOnly<Before>,
    changedFrom: LogIndex,
    peer: NodeId,
  ): void {
    if (!this.isChecked(host)) {
      if (node.role.kind === 'leader' && before.role !== 'leader') this.noteLastElected(host.id);
      return;
    }
    const { rules } = this;
    const { currentTerm: term, votedFor, commitIndex, leaderId, configurationIndex } = node;
    const { kind } = node.role;
    const isSameTerm = term === before.term;
    if (!isSameTerm || votedFor !== before.votedFor)
      rules.termOrVoteChanged(host, before, { term, votedFor });
    if (this.isOfLibrary && changedFrom > 0 && changedFrom <= before.lastIndex) {
      this.noteEarlyAcknowledgements(host, changedFrom);
      this.backlog.replacing(host, changedFrom);
    }
    if (changedFrom > 0) {
      this.causes.logChanged(host, node, changedFrom, before.lastIndex);
      noteLogChange(this, host, node, before, changedFrom);
    }
    if (kind === 'follower') {
      const commitsUnderOther = leaderId !== votedFor && commitIndex !== before.commitIndex;
      if (leaderId !== before.leaderId || !isSameTerm || commitsUnderOther)
        rules.followerChanged(host, node, before);
    } else if (kind !== before.role || !isSameTerm) this.noteRole(host, node, before);
    if (commitIndex !== before.commitIndex) noteCommit(this, host, node, before);
    if (kind === 'leader') {
      if (commitIndex !== before.commitIndex || this.mayLinger) rules.leaderCommitted(host, node);
      if (before.matchIndex >= 0 && isSameTerm) this.noteProgress(host, node, before, peer);
    }
    if (
      configurationIndex > 0 &&
      configurationIndex > (host.observed.configurations.at(-1)?.index ?? 0)
    )
      recordAppliedConfigurations(this, host, node);
    if (kind === 'leader' && (changedFrom > 0 || before.role !== 'leader'))
      rules.leaderAppended(host, node, before, changedFrom);
  }

  /**
   * The fast form of `changed`, for a call that handled a response of `peer` and changed at most that peer's
   * progress.
   */
  progressed(host: HostView, node: NodeView, before: ReadOnly<Before>, peer: NodeId): void {
    if (before.role !== 'leader' || !this.isChecked(host)) return;
    if (this.mayLinger) this.rules.leaderCommitted(host, node);
    if (before.matchIndex >= 0) this.noteProgress(host, node, before, peer);
  }

  private noteProgress(
    host: HostView,
    { role, currentTerm: term }: NodeView,
    before: ReadOnly<Before>,
    peer: NodeId,
  ): void {
    if (role.kind !== 'leader') return;
    const { matchIndex: earlier } = before;
    const match = role.matchIndex[peer];
    const next = role.nextIndex[peer] ?? 1;
    // Skip a removed peer, which has no matchIndex, and a response that only repeats a committed index.
    if (match === undefined || (match === earlier && match < next && match <= this.committedIndex))
      return;
    this.rules.progressed(host, peer, { term, earlier, match, next });
  }

  private noteRole(host: HostView, node: NodeView, before: ReadOnly<Before>): void {
    const { kind } = node.role;
    if (kind === 'leader') noteLeaderStatus(this, host, node, before);
    else if (kind !== before.role && kind !== 'read-only')
      this.rules.campaigning(host, node, before);
  }

  /** Whether a node belongs to the current cluster, and not to one that `recover` has replaced. */
  private isChecked(host: HostView): boolean {
    return host.identity.generation === this.generation;
  }

  copy(world: CheckedWorld): SafetyChecker {
    const copy = new SafetyChecker(world, this.off);
    copy.takeOver(this);
    copy.rules.takeOver(this.rules);
    return copy;
  }
}
