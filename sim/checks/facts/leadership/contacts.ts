// Which nodes are in contact with the leader. With pre-vote and check-quorum, a leader in contact with a
// quorum keeps its term: a candidate must first get pre-votes, and nodes reject those while they are in
// contact with the leader.

import { NOBODY, type NodeId, type Term, type VoteRequest } from '../../../../core/index.ts';
import { designOf } from '../../../common/declared/design.ts';
import { type Endpoint, endpointName } from '../../../common/endpoint.ts';
import type { Fault } from '../../../common/fault.ts';
import { NEVER } from '../../../common/latency.ts';
import { mayVote } from '../../../common/majority.ts';
import { internalStateOf, type NodeView } from '../../../common/node-view.ts';
import type { Packet } from '../../../common/packet.ts';
import type { PeerResponse } from '../../../state/listener.ts';
import type { Before } from '../../../node/before.ts';
import type { RuleBook } from '../../rule-book.ts';
import { blocksOnWrites, rpcTimeoutTicks } from '../../design.ts';
import {
  type LeaderContact,
  interruptContact,
  type ContactLapse,
  loseContact,
  noContact,
  invalidateLastAnswer,
} from './contact-record.ts';
import { leaderRequestOutcome } from './request-was-read.ts';
import { isBlockedByWrite, isHeldUp, wasHeldUp } from '../../hold-ups.ts';
import { FactTracker } from '../fact-tracker.ts';
import type { CheckedWorld } from '../../checked-world.ts';
import type { HostView } from '../../../state/view.ts';
import type { ReadOnly } from '../../../common/read-only.ts';

/** How a node came to a new term. */
export interface TermRaise {
  readonly by: 'no-campaign' | 'no-pre-votes' | 'pre-votes';
  /** The tick in which the node requested pre-votes, or the current tick if it requested none. */
  readonly since: number;
}

/** Describes a node's adoption of a candidate's term despite recent contact with the leader. */
export interface CandidateTermAdoption {
  readonly candidate: NodeId;
  readonly term: Term;
  readonly hearing: ContactLapse | 'heard';
}

/**
 * Tracks which nodes are in contact with the newest leader. Every contact refers to `leader` and `term`, and
 * is reset when a newer leader appears. A node's `since` may be set only while the node must reject every
 * candidate, because the rules conclude from a quorum of such nodes that no pre-vote could succeed.
 */
export class Contacts extends FactTracker {
  /** By node: its contact with the leader. */
  private contacts: LeaderContact[] = this.world.nodes.map(() => noContact());
  /** The newest leader and its term. `NOBODY` once it was made to step down. */
  leader: NodeId = NOBODY;
  term: Term = 0;
  /** Whether the leader got a response of a later term. */
  isOutdated = false;
  /** The highest term that any node campaigned for. */
  private campaignedTerm: Term = 0;
  /** The last term that a node has stored for a campaign without showing itself as a candidate. */
  unfinishedTerm: Term = 0;
  /** The index of the leader's newest configuration, and its own clock when that was noticed. */
  private configurationIndex = 0;
  configuredAt = 0;
  /** Whether the leader has sent a TimeoutNow. */
  hasHandedOver = false;
  /** While a node handles an unforced vote request: the state of its contact with the leader just before. */
  private hearing: ContactLapse | 'heard' | undefined = undefined;
  /** Whether a leader ignores responses to requests that have timed out. */
  readonly hasRpcs = designOf(this.world.raft.about).rpcTimeout > 0;

  nodeAdded(): void {
    this.contacts.push(noContact());
  }

  voteRequested(host: HostView, node: NodeView, request: VoteRequest): void {
    const isFollowing = node.role.kind === 'follower' || host.id === this.leader;
    const hasLeft = (host.disk.pending.at(-1) ?? host.disk).term > this.term;
    this.hearing =
      isFollowing && !hasLeft && !this.isForced(request) ? this.stateOf(host) : undefined;
  }

  /**
   * Whether a RequestVote follows a TimeoutNow or a forced campaign. Voters may grant it despite contact with
   * a leader.
   */
  private isForced(request: VoteRequest): boolean {
    const { from, term, force } = request;
    const { orders } = this.world.checker;
    const { transferTerm } = this.contacts[from];
    if (term === orders.of(from).obeyedWithTerm) return true;
    // Not every adapter reports `force`.
    return orders.wasForced(request) || term === transferTerm || (force && transferTerm >= 0);
  }

  voteConsidered(
    host: HostView,
    node: NodeView,
    request: VoteRequest,
    before: ReadOnly<Before>,
  ): void {
    const { hearing, world } = this;
    const { from } = request;
    // A forced campaign ends the contact even before `advanced` lets the rules judge the node's new term.
    if (node.currentTerm > this.term && this.isForced(request))
      this.contacts[host.id].since = NEVER;
    if (hearing === undefined || host.core === null) return;
    const stored = world.out.write.needed ? world.raft.library?.stored(host.core) : undefined;
    const term = Math.max(node.currentTerm, stored?.currentTerm ?? 0);
    if (term > before.term)
      this.rules.heedsCandidate(host, node, { candidate: from, term, hearing }, this);
  }

  /** A node's contact. Undefined for a node that does not exist. */
  of(id: NodeId): Readonly<LeaderContact> | undefined {
    return this.contacts.at(id);
  }

  heardLeader(host: HostView, node: NodeView, term: Term): void {
    if (term !== this.term || term !== node.currentTerm) return;
    const contact = this.contacts[host.id];
    const isPlain =
      !this.hasRpcs && !isBlockedByWrite(this.world, host) && !this.mayBeUnread(host, node);
    const hearing = isPlain ? 'heard' : leaderRequestOutcome(this.world, host, node);
    if (hearing === 'heard') contact.heardAt = host.clock.ownTicks;
    else if (hearing === 'rejected') contact.rejectedAt = host.clock.ownTicks;
    else contact.unreadAt = host.clock.ownTicks;
  }

  delivered(packet: Packet): void {
    if (packet.kind === 'timeout-now' && packet.term >= this.term)
      interruptContact(this.contacts[packet.to]);
  }

  answered(host: HostView, node: NodeView, by: NodeId, term: Term, response?: PeerResponse): void {
    // A leader that learns of a later term may step down without entering it.
    if (term > this.term && host.id === this.leader) this.isOutdated = true;
    if (term !== this.term || host.id !== this.leader) return;
    if (this.isUnread(node))
      this.contacts[by].voidedAnswer = { at: host.clock.ownTicks, by: 'unread-response' };
    else if (this.hasRpcs) this.noteResponse(host, this.contacts[by], response);
    else if (!isBlockedByWrite(this.world, host))
      this.contacts[by].answeredAt = host.clock.ownTicks;
  }

  /** A paused goroutine may be the one that reads the message. */
  private mayBeUnread({ goroutines }: HostView, node: NodeView): boolean {
    if (node.isMirror !== true) return false;
    const pauses = this.world.raft.library?.hasNotice(node, 'paused') === true;
    return pauses || goroutines.waiting > 0 || this.isUnread(node);
  }

  /** Whether the message that a server has just got stays on its TCP connection, which is held up or dead. */
  private isUnread(node: NodeView): boolean {
    return node.isMirror === true && this.world.raft.library?.hasNotice(node, 'unread') === true;
  }

  private noteResponse(host: HostView, contact: LeaderContact, response?: PeerResponse): void {
    const { requests } = contact;
    contact.requests = requests.filter(({ id }) => id !== response?.id);
    // Count a response only if it answers the only open request. Otherwise the library may have abandoned
    // that request, or the response may wait behind an earlier one.
    if (
      requests.length === 1 &&
      contact.requests.length === 0 &&
      !isBlockedByWrite(this.world, host)
    )
      contact.answeredAt = requests[0].at;
  }

  sent(packet: Packet): void {
    if (packet.kind === 'pre-vote-request') {
      // Not every status tells a pre-candidate from a follower or a candidate.
      const { from, term } = packet;
      if (this.contacts[from].asked?.term !== term) this.noteAsking(from, term);
    } else if (packet.kind === 'timeout-now') {
      this.hasHandedOver ||= packet.term >= this.term;
      const target = this.contacts.at(packet.to);
      if (target !== undefined && packet.term >= this.term)
        target.transferTerm = Math.max(target.transferTerm, 0);
    } else if (packet.kind === 'vote-request') {
      const contact = this.contacts[packet.from];
      if (contact.transferTerm === 0 && packet.term > this.term) contact.transferTerm = packet.term;
    } else if (this.hasRpcs && packet.kind === 'pre-vote-response') {
      // A node that has only rejected requests may have timed out in this tick.
      this.timerDue(this.world.nodes[packet.from]);
    } else if (this.hasRpcs && packet.kind === 'append-request' && packet.from === this.leader) {
      const contact = this.contacts.at(packet.to);
      if (contact === undefined) return;
      const { options, clock } = this.world.nodes[packet.from];
      const wait = rpcTimeoutTicks(this.world, options);
      const open = contact.requests.filter(({ at }) => clock.ownTicks - at <= wait);
      contact.requests = [...open, { id: packet.id, at: clock.ownTicks }];
    }
  }

  /**
   * Ends an expired contact without waiting for the end of the tick, because the node may vote within this
   * tick.
   */
  timerDue(host: HostView): void {
    const contact = this.contacts[host.id];
    if (contact.since !== NEVER && !this.refusesAll(host)) contact.since = NEVER;
  }

  crashing(host: HostView): void {
    const { id, core, disk } = host;
    const { term } = disk.pending.at(-1) ?? disk;
    const isUnshown = core !== null && term > core.currentTerm;
    if (isUnshown && (this.contacts[id].asked?.term === term || this.maySkipPreVote(id)))
      this.unfinishedTerm = term;
    this.started(host);
  }

  started({ id }: HostView): void {
    const contact = this.contacts[id];
    if (contact.asked !== null && contact.asked.term !== contact.askedEarlier?.term)
      contact.askedEarlier = contact.asked;
    contact.asked = null;
    loseContact(contact);
    if (id === this.leader) this.forget();
  }

  /** Ends the contacts that a statement of the test, such as `campaign` or a step-down, makes void. */
  faultNoted(endpoint: Endpoint, fault: Fault): void {
    const { kind } = fault;
    if (kind === 'step-down') this.forgetLeader();
    else if (kind === 'election-timeout') this.optionsChanged(this.world.nodes[endpoint]);
    else if (
      kind === 'campaign' ||
      kind === 'forget-leader' ||
      (kind === 'unreachable' && fault.peer === this.leader)
    )
      interruptContact(this.contacts[endpoint]);
    // A leader may step down for that campaign before it shows the new term.
    if (kind === 'campaign')
      for (const one of this.contacts) invalidateLastAnswer(one, 'ordered-campaign');
  }

  optionsChanged({ id, core, clock }: HostView): void {
    const timeout = internalStateOf(core)?.electionTimeout ?? clock.timeoutGiven;
    if (core !== null && timeout >= 0 && timeout < core.options.electionTimeoutTicksMin) {
      this.contacts[id].hasShortTimer = true;
    }
    interruptContact(this.contacts[id]);
    if (id === this.leader)
      for (const one of this.contacts) invalidateLastAnswer(one, 'new-options');
  }

  /** Forgets the leader after `recover`, because the new cluster may reuse the terms of the old one. */
  recovered(): void {
    this.forgetLeader();
    this.term = 0;
  }

  /**
   * Stops checking the present term. Only users' programs call this, through
   * `listeners.disruption`.
   */
  handedOver(): void {
    this.forgetLeader();
  }

  /** Resets all contacts, so that no disruption is reported until a quorum has heard a leader again. */
  private forget(): void {
    for (const contact of this.contacts) {
      loseContact(contact);
      contact.answeredAt = -1;
      contact.voidedAnswer = null;
    }
  }

  /** Stops checking the present term, because its leader was made to step down. */
  private forgetLeader(): void {
    this.forget();
    this.leader = NOBODY;
  }

  advanced(host: HostView, node: NodeView, before: ReadOnly<Before>): void {
    if (host.identity.generation !== this.world.generation) return;
    const { id } = host;
    const { ownTicks } = host.clock;
    const { role, currentTerm, configurationIndex } = node;
    if (id === this.leader && configurationIndex !== this.configurationIndex) {
      this.configurationIndex = configurationIndex;
      this.configuredAt = ownTicks;
    }
    if (role.kind === 'pre-candidate' && before.role !== 'pre-candidate') {
      this.noteAsking(id, currentTerm + 1);
      this.noteTimeout(id);
    }
    if (role.kind === 'leader' && currentTerm > this.term) {
      this.leader = id;
      this.term = currentTerm;
      this.configurationIndex = -1;
      if (this.hasRpcs) for (const contact of this.contacts) contact.requests = [];
      for (const contact of this.contacts) contact.transferTerm = -1;
      this.isOutdated = this.hasHandedOver = false;
      this.forget();
    }
    if (role.kind !== 'leader' && before.role === 'leader' && before.term === currentTerm) {
      // The former leader may grant a pre-vote before this tick ends.
      loseContact(this.contacts[id]);
      this.rules.steppedDown(host, node, this);
      if (this.hasHandedOver && id === this.leader) this.forgetLeader();
      if (voluntaryStepDownReason(this.world, host, node) !== undefined) this.forgetLeader();
    }
    if (currentTerm <= before.term) {
      if (role.kind === 'candidate')
        this.campaignedTerm = Math.max(this.campaignedTerm, currentTerm);
      return;
    }
    if (role.kind === 'candidate' || this.hasCampaigned(host, node)) {
      // A node that needs only its own vote requests no pre-votes.
      if (before.role === 'follower') this.noteTimeout(id);
      this.noteCampaign(host, node);
      this.campaignedTerm = Math.max(this.campaignedTerm, currentTerm);
    } else if (currentTerm > this.campaignedTerm) {
      this.rules.termRaised(host, node, { by: 'no-campaign', since: this.world.now }, this);
      if (this.maySkipPreVote(id)) this.unfinishedTerm = currentTerm;
    }
    // The rules have judged how the node left the leader's term. Now it may grant a pre-vote within this tick:
    //
    // 1. A follower without check-quorum adopts term 2 from a removed node.
    // 2. Its next response deposes the leader n1, which the quorum in contact had included.
    // 3. Both grant a pre-vote to a third node, which wins it.
    if (currentTerm > this.term) this.contacts[id].since = NEVER;
  }

  private maySkipPreVote(id: NodeId): boolean {
    return this.world.checker.orders.openTo(id, this.term).some(({ skipsPreVote }) => skipsPreVote);
  }

  /**
   * Records the start of a pre-vote round. If a library may count the grants of an earlier round, the first
   * round of the term is kept too.
   */
  private noteAsking(id: NodeId, term: Term): void {
    const contact = this.contacts[id];
    contact.asked = { at: this.world.now, term };
    if (this.world.raft.about.can.has('late-pre-votes')) return;
    if (contact.askedEarlier?.term !== term) contact.askedEarlier = contact.asked;
  }

  /** Whether a node has entered its term as a candidate, although no status has shown that. */
  private hasCampaigned({ id }: HostView, { votedFor, currentTerm }: NodeView): boolean {
    return (
      votedFor === id ||
      (blocksOnWrites(this.world) &&
        currentTerm > this.campaignedTerm &&
        this.contacts[id].asked?.term === currentTerm)
    );
  }

  /**
   * Updates a node's contact as it begins to campaign. A shortened timer or an order to campaign may end the
   * contact early.
   */
  private noteTimeout(id: NodeId): void {
    const contact = this.contacts[id];
    const isOrdered = this.world.checker.orders.openTo(id, this.term).length > 0;
    if (contact.hasShortTimer || isOrdered) interruptContact(contact);
    else if (contact.rejectedAt >= 0) this.timerDue(this.world.nodes[id]);
    contact.hasShortTimer = false;
  }

  private noteCampaign(host: HostView, node: NodeView): void {
    const { now } = this.world;
    const contact = this.contacts[host.id];
    const { asked, askedEarlier } = contact;
    contact.asked = null;
    // A node that needs pre-votes but requested none is checked as if it had requested them now.
    const own = asked?.at ?? (node.options.preVote ? now : NEVER);
    if (own === NEVER) return;
    const isLate = askedEarlier?.term === node.currentTerm;
    const askedAt = isLate ? Math.min(own, askedEarlier.at) : own;
    const by = asked === null ? 'no-pre-votes' : 'pre-votes';
    this.rules.termRaised(host, node, { by, since: askedAt }, this);
  }

  /**
   * The fact `old-order` if one of these nodes received a deposed leader's TimeoutNow, which may explain a
   * disruption.
   */
  factsOf(...hosts: readonly HostView[]): string[] {
    const { orders } = this.world.checker;
    return hosts.some(({ id }) => orders.of(id).oldOrderInTerm === this.term) ? ['old-order'] : [];
  }

  /**
   * A phrase for reports, such as "is in contact with n0, leader of term 1". The leader may have stepped down
   * unnoticed.
   */
  text(): string {
    const { leader, term } = this;
    const core = this.world.nodes.at(leader)?.core;
    return core?.role.kind === 'leader' && core.currentTerm === term
      ? `is in contact with ${endpointName(leader)}, leader of term ${term}`
      : `has recently heard from ${endpointName(leader)}, the former leader of term ${term}`;
  }

  tickEnded(): void {
    if (this.leader === NOBODY) return;
    const { nodes, now } = this.world;
    for (let at = 0; at < nodes.length; at++) {
      const host = nodes[at];
      const contact = this.contacts[host.id];
      contact.since = this.refusesAll(host) ? Math.min(contact.since, now) : NEVER;
    }
  }

  /** Whether a node must reject every candidate's vote and pre-vote requests now. */
  private refusesAll(host: HostView): boolean {
    const { core } = host;
    const { pausedSince } = host.life;
    return (
      core !== null &&
      pausedSince < 0 &&
      core.options.preVote &&
      this.stateOf(host) === 'heard' &&
      !isBlockedByWrite(this.world, host)
    );
  }

  /**
   * The state of a node's contact with the leader: `heard` if the node must ignore candidates, a `ContactLapse` if
   * it is exempt from that, and undefined without recent contact.
   */
  stateOf({ id, core, clock, identity }: HostView): ContactLapse | 'heard' | undefined {
    if (core === null || identity.generation !== this.world.generation) return undefined;
    const { currentTerm, options, role } = core;
    if (!options.checkQuorum || currentTerm !== this.term || this.leader === NOBODY)
      return undefined;
    if (id === this.leader) return role.kind === 'leader' ? 'heard' : undefined;
    const contact = this.contacts[id];
    const after = Math.max(-1, clock.ownTicks - options.electionTimeoutTicksMin);
    if (contact.heardAt > after) return 'heard';
    if (contact.rejectedAt > after)
      return role.kind === 'follower' && core.leaderId === this.leader
        ? 'heard'
        : 'rejected-request';
    if (contact.interruptedAt > after) return 'hurried';
    return contact.unreadAt > after ? 'unread-request' : undefined;
  }

  /** Whether a node's new term is the first after the leader's. Terms need not be consecutive. */
  isNextTerm({ id, currentTerm }: NodeView): boolean {
    const { term, world } = this;
    if (currentTerm === term + 1) return true;
    if (world.before.term !== term || this.campaignedTerm > term) return false;
    return world.nodes.every(
      (one) => one.id === id || (one.core?.currentTerm ?? one.disk.term) <= term,
    );
  }

  copy(world: CheckedWorld, rules: RuleBook): Contacts {
    const contacts = this.contacts.map((contact) => ({ ...contact }));
    return Object.assign(new Contacts(world, rules), this, { world, rules, contacts });
  }
}

/**
 * The legal reason, other than a lost quorum, for which a leader steps down in this call. Undefined if it has
 * none.
 */
export function voluntaryStepDownReason(
  world: CheckedWorld,
  host: HostView,
  { configuration }: NodeView,
): 'removed' | 'transfer' | 'storage-error' | 'stalled-disk' | 'shutdown' | undefined {
  const { out } = world;
  if (isHeldUp(world, host, ['shutdown'])) return 'shutdown';
  if (!mayVote(configuration, host.id)) return 'removed';
  if ([...out.messages, ...out.messagesAfterWrite].some(({ kind }) => kind === 'timeout-now'))
    return 'transfer';
  if (wasHeldUp(host, ['storage-error'])) return 'storage-error';
  const givesOtherReason = [...out.events].some(
    (event) => event.kind === 'stepped-down' && !['stalled-disk', 'unknown'].includes(event.reason),
  );
  return isHeldUp(world, host, ['write']) && !givesOtherReason ? 'stalled-disk' : undefined;
}
