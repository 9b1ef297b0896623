// Checks the safety properties after every event, looking only at what the event changed.

import type {
  AppendRequest,
  AppendResponse,
  ConfigurationAt,
  Entry,
  LogIndex,
  NodeId,
  Snapshot,
  Term,
  VoteResponse,
} from '../../../core/index.ts';
import { designOf } from '../../common/design.ts';
import type { Endpoint } from '../../common/endpoint.ts';
import type { NodeView } from '../../common/node-view.ts';
import { mayVote } from '../../common/majority.ts';
import type { Packet } from '../../common/packet.ts';
import type { PropertyId } from '../../common/properties.ts';
import type { Listener, Request } from '../../listener.ts';
import type { Before } from '../../server/before.ts';
import type { PendingWrite } from '../../server/disk.ts';
import type { Server } from '../../server/server.ts';
import type { ApplyResult } from '../../server/state-machine.ts';
import { checkAnnounced, checkCommit, checkCompleteness, checkInstalled } from '../../safety/commit-rules.ts';
import { type CheckedWorld, History, NO_VOTE } from './ledger.ts';
import { checkEntries, checkLogChange, checkProgress, forgetUnsent } from '../../safety/log-rules.ts';
import {
  adoptApplied,
  checkCampaign,
  checkRemovedLeader,
  noteRequest,
  startConfigurations,
} from '../../safety/member-rules.ts';
import {
  checkAcknowledged,
  checkDurable,
  checkDurableVote,
  checkOwnVote,
  checkTerm,
} from '../../safety/promise-rules.ts';
import { blockedCommit, checkElectors } from '../../safety/quorum-rules.ts';
import {
  checkApplied,
  checkApplying,
  checkLogStart,
  checkRestoring,
  checkSnapshot,
} from '../../safety/state-rules.ts';
import {
  checkElection,
  checkLeader,
  checkRestart,
  checkStored,
  checkTermAndVote,
  checkVote,
} from '../../safety/vote-rules.ts';

/** The history of a run, with the rules for each event. */
export class SafetyChecker extends History implements Listener {
  /** Properties that are not checked, because a test or a fault excluded them. */
  private readonly off: Set<PropertyId>;
  /** Whether a removed leader may step down later, or show only later that it has. */
  private readonly mayLinger: boolean;

  constructor(world: CheckedWorld, off: Iterable<PropertyId>) {
    super(world);
    this.off = new Set(off);
    const { about } = world.raft;
    this.mayLinger =
      designOf(about).removedLeader === 'steps-down-later' || !about.can.has('concurrent-writes');
  }

  /** Whether a property is checked. */
  checks(property: PropertyId): boolean {
    return !this.off.has(property);
  }

  /** Stops checking a property. */
  suspend(property: PropertyId): void {
    this.off.add(property);
  }

  nodeAdded(id: NodeId): void {
    this.forgetVotes(id);
  }

  /** A node that comes back as a new member is not bound by earlier votes. */
  faulted(endpoint: Endpoint, code: string): void {
    if (code === 'renew') this.forgetVotes(endpoint);
  }

  /** An index from that of a configuration on whose commit a leader's blocking write hides, or 0. */
  blockedCommit(leader: NodeView, from: ConfigurationAt): LogIndex {
    return blockedCommit(this.world, leader, from, leader.log.lastIndex);
  }

  /** The disk is empty, but the node must still not vote twice. */
  rejoinedUnsafely({ id }: Server): void {
    this.durable[id] = NO_VOTE;
  }

  started(server: Server, node: NodeView): void {
    if (!this.isChecked(server)) return;
    const { snapshot, log } = node;
    this.promisedIndex[server.id] = 0;
    server.chain = this.chainsUpTo(log.baseIndex);
    startConfigurations(this, server, node);
    if (snapshot === null) checkLogStart(this, server, node, 0);
    else checkSnapshot(this, server, node, snapshot);
    checkEntries(this, server, node, log.baseIndex + 1);
    checkRestart(this, server, node);
  }

  crashing(server: Server): void {
    if (this.isChecked(server)) forgetUnsent(this, server);
  }

  requested(_server: Server, node: NodeView, request: Request): void {
    if (request.kind === 'client-request' && request.ask.kind === 'change')
      noteRequest(this, node, request.ask.change);
  }

  restoring(server: Server, snapshot: Snapshot): void {
    if (this.isChecked(server) && snapshot === this.world.out.install)
      checkRestoring(this, server, snapshot);
  }

  installed(
    server: Server,
    node: NodeView,
    snapshot: Snapshot,
    before: Pick<Before, 'lastIndex'>,
  ): void {
    if (!this.isChecked(server)) return;
    const covered = (node.snapshot ?? snapshot).index;
    checkInstalled(this, server, node, covered + 1, before.lastIndex);
    server.chain = this.chainsUpTo(covered);
    startConfigurations(this, server, node);
    checkSnapshot(this, server, node, snapshot);
  }

  snapshotTaken(server: Server, node: NodeView, snapshot: Snapshot): void {
    if (this.isChecked(server)) checkSnapshot(this, server, node, snapshot);
  }

  applying(server: Server, node: NodeView, entry: Entry): void {
    if (this.isChecked(server)) checkApplying(this, server, node, entry);
  }

  applied(server: Server, entry: Entry, _result: ApplyResult, hadEffect: boolean): void {
    if (this.isChecked(server)) checkApplied(this, server, entry, hadEffect);
  }

  synced(server: Server, _node: NodeView): void {
    if (this.isChecked(server)) checkStored(this, server);
  }

  written(server: Server, node: NodeView, _write: PendingWrite): void {
    // The write may have kept a removed leader from stepping down.
    if (this.mayLinger) this.lingering.delete(server.id);
    this.synced(server, node);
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
      if (kind === 'vote-response' && packet.granted) this.sentVote(sender, packet);
      if (kind === 'vote-request' && packet.lastLogIndex < (sender.core?.log.lastIndex ?? 0))
        this.shortClaims.set(sender.id, packet);
      checkTerm(this, sender, packet);
      if (kind === 'snapshot-request') this.sentAsLeader(sender, packet.term, 0);
      if (kind === 'snapshot-response') checkDurable(this, sender, packet);
    }
  }

  /** `sent`, for the two most frequent kinds. */
  sentAppend(sender: Server, message: AppendRequest | AppendResponse): void {
    if (!this.isChecked(sender)) return;
    const { id, core, disk } = sender;
    const { term } = message;
    if (term > disk.term) checkTerm(this, sender, message);
    if (message.kind === 'append-response') {
      if (message.success) checkAcknowledged(this, sender, message);
      return;
    }
    // Nearly all requests show nothing that the status and the disk of their leader do not.
    const isShown =
      core?.currentTerm === term &&
      core.leaderId === id &&
      message.leaderCommit <= core.commitIndex;
    if (!isShown || disk.votedFor !== id) this.sentAsLeader(sender, term, message.leaderCommit);
    if (disk.pending.length > 0) this.sentWhileWriting(message);
  }

  private sentVote(sender: Server, { from, to, term }: VoteResponse): void {
    const { core } = sender;
    // As long as a voter stands for election, it counts on its own vote.
    if (
      core?.currentTerm === term &&
      core.role.kind === 'candidate' &&
      mayVote(core.configuration, from)
    )
      checkVote(this, from, term, from);
    checkVote(this, from, term, to);
    checkDurableVote(this, sender, term, to);
  }

  /** What only leaders send shows an election and a commit, even if no status has shown them. */
  private sentAsLeader(sender: Server, term: Term, commitIndex: LogIndex): void {
    const { id, core, disk } = sender;
    if (core === null) return;
    if (core.currentTerm !== term || core.role.kind !== 'leader')
      this.checkVictory(sender, core, term);
    if (disk.votedFor !== id) checkOwnVote(this, sender, term);
    if (commitIndex > core.commitIndex && commitIndex > this.committedIndex)
      checkAnnounced(this, sender, core, commitIndex);
  }

  private sentWhileWriting({ term, prevLogIndex, entries }: AppendRequest): void {
    const index = prevLogIndex + entries.length;
    if (entries.length > 0 && index > (this.sentEarly.get(term) ?? 0))
      this.sentEarly.set(term, index);
  }

  /** `changed`, for a call that took the answer of `peer` and changed nothing that `before` has. */
  progressed(server: Server, node: NodeView, before: Before, peer: NodeId): void {
    if (before.matchIndex >= 0 && this.isChecked(server))
      checkProgress(this, server, node, before, peer);
  }

  changed(
    server: Server,
    node: NodeView,
    before: Before,
    changedFrom: LogIndex,
    peer: NodeId,
  ): void {
    if (!this.isChecked(server)) return;
    if (node.currentTerm !== before.term || node.votedFor !== before.votedFor) {
      checkTermAndVote(this, server, before, { term: node.currentTerm, votedFor: node.votedFor });
    }
    if (changedFrom > 0) checkLogChange(this, server, node, before, changedFrom);
    if (node.role.kind !== 'follower') this.checkRole(server, node, before);
    else if (
      node.leaderId !== before.leaderId ||
      node.currentTerm !== before.term ||
      (node.leaderId !== node.votedFor && node.commitIndex !== before.commitIndex)
    ) {
      checkLeader(this, server, node, before);
    }
    if (node.commitIndex !== before.commitIndex) {
      checkCommit(this, server, node, before);
      if (node.role.kind === 'leader') checkRemovedLeader(this, server, node);
    } else if (this.mayLinger && node.role.kind === 'leader')
      checkRemovedLeader(this, server, node);
    if (before.matchIndex >= 0 && node.currentTerm === before.term) {
      checkProgress(this, server, node, before, peer);
    }
    if (
      node.configurationIndex > 0 &&
      node.configurationIndex > (server.configurations.at(-1)?.index ?? 0)
    ) {
      adoptApplied(this, server, node);
    }
  }

  private checkRole(server: Server, node: NodeView, before: Before): void {
    const { role, currentTerm } = node;
    if (role.kind !== before.role) checkCampaign(this, server, node, before);
    if (role.kind !== 'leader' || (before.role === 'leader' && before.term === currentTerm)) return;
    this.lingering.delete(server.id);
    this.checkVictory(server, node, currentTerm);
    checkCompleteness(this, server, currentTerm);
  }

  /** A leader that resumes its term after a restart was elected before, perhaps by other members. */
  private checkVictory(server: Server, node: NodeView, term: Term): void {
    if (this.wasElected(server.id, term)) return;
    checkElection(this, server, term);
    checkElectors(this, server, node, term);
  }

  /** Whether a node belongs to the newest generation. */
  private isChecked(server: Server): boolean {
    return server.generation === this.generation;
  }

  copy(world: CheckedWorld): SafetyChecker {
    const copy = new SafetyChecker(world, this.off);
    copy.takeOver(this);
    return copy;
  }
}
