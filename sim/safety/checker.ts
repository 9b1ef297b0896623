// Checks the safety properties after every event, looking only at what the event changed.

import type {
  AppendRequest,
  AppendResponse,
  Entry,
  LogIndex,
  Node,
  NodeId,
  Snapshot,
} from '../../core/index.ts';
import type { Endpoint } from '../common/endpoint.ts';
import type { Packet } from '../common/packet.ts';
import type { PropertyId } from '../common/properties.ts';
import type { Listener, WorldView } from '../listener.ts';
import type { Before } from '../server/before.ts';
import type { PendingWrite } from '../server/disk.ts';
import type { Server } from '../server/server.ts';
import type { ApplyResult } from '../server/state-machine.ts';
import { checkCommit, checkCompleteness, checkInstalled } from './commit-rules.ts';
import { History, NO_VOTE } from './history.ts';
import { checkEntries, checkLogChange, checkProgress } from './log-rules.ts';
import {
  adoptApplied,
  checkCampaign,
  checkElectors,
  checkRemovedLeader,
  startConfigurations,
} from './member-rules.ts';
import { checkAcknowledged, checkDurable, checkTerm } from './promise-rules.ts';
import { checkApplied, checkApplying, checkLogStart, checkSnapshot } from './state-rules.ts';
import {
  checkDurableVote,
  checkElection,
  checkLeader,
  checkRestart,
  checkTermAndVote,
  checkVote,
} from './vote-rules.ts';

/** The history of a run, with the rules for each event. */
export class SafetyChecker extends History implements Listener {
  /** Properties that are not checked, because a test or a fault excluded them. */
  private readonly off: Set<PropertyId>;

  constructor(world: WorldView, off: Iterable<PropertyId>) {
    super(world);
    this.off = new Set(off);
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

  /** The disk is empty, but the node must still not vote twice. */
  rejoinedUnsafely({ id }: Server): void {
    this.durable[id] = NO_VOTE;
  }

  started(server: Server, node: Node): void {
    if (!this.isChecked(server)) return;
    const { snapshot, log } = node;
    server.chain = this.chainsUpTo(log.baseIndex);
    startConfigurations(this, server, node);
    if (snapshot === null) checkLogStart(this, server, node, 0);
    else checkSnapshot(this, server, node, snapshot);
    checkEntries(this, server, node, log.baseIndex + 1);
    checkRestart(this, server, node);
  }

  installed(
    server: Server,
    node: Node,
    snapshot: Snapshot,
    before: Pick<Before, 'lastIndex'>,
  ): void {
    if (!this.isChecked(server)) return;
    checkInstalled(this, server, node, snapshot.index + 1, before.lastIndex);
    server.chain = this.chainsUpTo(snapshot.index);
    startConfigurations(this, server, node);
    checkSnapshot(this, server, node, snapshot);
  }

  snapshotTaken(server: Server, node: Node, snapshot: Snapshot): void {
    if (this.isChecked(server)) checkSnapshot(this, server, node, snapshot);
  }

  applying(server: Server, node: Node, entry: Entry): void {
    if (this.isChecked(server)) checkApplying(this, server, node, entry);
  }

  applied(server: Server, entry: Entry, _result: ApplyResult, hadEffect: boolean): void {
    if (this.isChecked(server)) checkApplied(this, server, entry, hadEffect);
  }

  synced(server: Server, { currentTerm, votedFor }: Node): void {
    if (this.isChecked(server)) checkDurableVote(this, server, currentTerm, votedFor);
  }

  written(server: Server, _node: Node, { term, votedFor }: PendingWrite): void {
    if (this.isChecked(server)) checkDurableVote(this, server, term, votedFor);
  }

  sent(packet: Packet): void {
    const { kind } = packet;
    if (kind === 'append-request' || kind === 'append-response') {
      this.sentAppend(this.world.nodes[packet.from], packet);
    } else if (
      kind === 'vote-request' ||
      kind === 'vote-response' ||
      kind === 'snapshot-response'
    ) {
      const { from, to, term } = packet;
      const sender = this.world.nodes[from];
      if (!this.isChecked(sender)) return;
      if (kind === 'vote-response' && packet.granted) checkVote(this, from, term, to);
      checkTerm(this, sender, term);
      if (kind === 'snapshot-response') checkDurable(this, sender, packet.matchIndex);
    }
  }

  /** `sent`, for the two most frequent kinds. */
  sentAppend(sender: Server, message: AppendRequest | AppendResponse): void {
    if (!this.isChecked(sender)) return;
    checkTerm(this, sender, message.term);
    if (message.kind === 'append-response' && message.success)
      checkAcknowledged(this, sender, message);
  }

  /** `changed`, for a call that took the answer of `peer` and changed nothing that `before` has. */
  progressed(server: Server, node: Node, before: Before, peer: NodeId): void {
    if (before.matchIndex >= 0 && this.isChecked(server))
      checkProgress(this, server, node, before, peer);
  }

  changed(server: Server, node: Node, before: Before, changedFrom: LogIndex, peer: NodeId): void {
    if (!this.isChecked(server)) return;
    if (node.currentTerm !== before.term || node.votedFor !== before.votedFor) {
      checkTermAndVote(this, server, node, before);
    }
    if (changedFrom > 0) checkLogChange(this, server, node, before, changedFrom);
    if (node.role.kind !== 'follower') this.checkRole(server, node, before);
    else if (node.leaderId !== before.leaderId || node.currentTerm !== before.term) {
      checkLeader(this, server, node);
    }
    if (node.commitIndex !== before.commitIndex) {
      checkCommit(this, server, node, before);
      if (node.role.kind === 'leader') checkRemovedLeader(this, server, node);
    }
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

  private checkRole(server: Server, node: Node, before: Before): void {
    const { role, currentTerm } = node;
    if (role.kind === 'candidate' && role.ballots[server.id] === 'granted') {
      checkVote(this, server.id, currentTerm, server.id);
    }
    if (role.kind !== before.role) checkCampaign(this, server, node);
    if (role.kind !== 'leader' || (before.role === 'leader' && before.term === currentTerm)) return;
    checkElection(this, server, currentTerm);
    checkElectors(this, server, currentTerm);
    checkCompleteness(this, server, currentTerm);
  }

  /** Whether a node belongs to the newest generation. */
  private isChecked(server: Server): boolean {
    return server.generation === this.generation;
  }

  copy(world: WorldView): SafetyChecker {
    const copy = new SafetyChecker(world, this.off);
    copy.takeOver(this);
    return copy;
  }
}
