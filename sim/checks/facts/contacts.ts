// Checks "no disruption". With pre-vote and check-quorum, a leader in contact with a quorum keeps
// its term: a candidate must first get pre-votes, and nodes refuse those while they are in contact
// with the leader. Such a leader does not step down either.

import { NOBODY, type NodeId, type Term, type VoteRequest } from '../../../core/index.ts';
import { designOf } from '../../common/design.ts';
import { type Endpoint, endpointName } from '../../common/endpoint.ts';
import { NEVER } from '../../common/latency.ts';
import { hasMajority, mayVote } from '../../common/majority.ts';
import { insideOf, type NodeView } from '../../common/node-view.ts';
import type { Packet } from '../../common/packet.ts';
import type { Listener, PeerResponse, WorldView } from '../../listener.ts';
import type { Before } from '../../server/before.ts';
import type { Server } from '../../server/server.ts';

/** When a node began to request pre-votes, and for which term. */
interface Asked {
  readonly at: number;
  readonly term: Term;
}

/** What is known of the contact between a node and the leader. */
interface Contact {
  /** The first tick of the present contact; `NEVER` without contact. */
  since: number;
  /** The node's own clock when it last heard from the leader; -1 for never. */
  heardAt: number;
  /** The leader's own clock when the node last answered it; -1 for never. */
  answeredAt: number;
  /** The leader's unanswered requests to the node, and its own clock then. Only where they time out. */
  requests: readonly { readonly id: number; readonly at: number }[];
  asked: Asked | null;
  /** An earlier request whose pre-votes may still count, such as one from before a restart. */
  askedEarlier: Asked | null;
  /** Whether its timer may run out earlier than its options allow. */
  hasShortTimer: boolean;
}

/** A copy of a contact, or the contact of a new node. */
function contactLike(other?: Contact): Contact {
  return {
    since: other?.since ?? NEVER,
    heardAt: other?.heardAt ?? -1,
    answeredAt: other?.answeredAt ?? -1,
    requests: other?.requests ?? [],
    asked: other?.asked ?? null,
    askedEarlier: other?.askedEarlier ?? null,
    hasShortTimer: other?.hasShortTimer ?? false,
  };
}

/** Remembers which nodes are in contact with the leader. Plain data; copied with the world. */
export class DisruptionWatch implements Listener {
  private readonly world: WorldView;
  /** By node. */
  private contacts: Contact[];
  private leader: NodeId = NOBODY;
  private term: Term = 0;
  /** Whether the leader got a response of a later term. */
  private isOutdated = false;
  /** The highest term that any node campaigned for. */
  private campaignedTerm: Term = 0;
  /** The index of the leader's newest configuration, and its own clock when that was noticed. */
  private configurationIndex = 0;
  private configuredAt = 0;
  /** Whether the node that is reading a vote request must ignore it. */
  private mustIgnore = false;
  /** Whether nodes go on while they write. Otherwise, they may act and show it only afterwards. */
  private readonly isConcurrent: boolean;
  /** Whether a leader ignores responses to requests that have timed out. */
  private readonly hasRpcs: boolean;

  constructor(world: WorldView) {
    this.world = world;
    this.isConcurrent = world.raft.about.can.has('concurrent-writes');
    this.hasRpcs = designOf(world.raft.about).rpcTimeout > 0;
    this.contacts = world.nodes.map(() => contactLike());
  }

  nodeAdded(): void {
    this.contacts.push(contactLike());
  }

  voteRequested(server: Server, node: NodeView, request: VoteRequest): void {
    const { from } = request;
    // Voters accept a forced campaign even while they are in contact with their leader.
    const isForced = this.world.nodes[from].wasForced(request);
    const isFollowing = node.role.kind === 'follower' || server.id === this.leader;
    this.mustIgnore =
      !isForced && isFollowing && from !== this.leader && this.ignoresCandidates(server, node);
  }

  voteConsidered(server: Server, node: NodeView, { from }: VoteRequest, before: Before): void {
    if (!this.mustIgnore || node.currentTerm <= before.term) return;
    const [name, leader] = [server.name, endpointName(this.leader)];
    const ago = server.ownTicks - this.contacts[server.id].heardAt;
    const least = node.options.electionTimeoutTicksMin;
    const leads = server.id === this.leader;
    this.world.reportViolation({
      property: 'no-disruption',
      node: server.id,
      rule: leads ? 'leader-heeds-candidate' : 'follower-heeds-candidate',
      about: { nodes: [from, this.leader], term: node.currentTerm },
      message: `${name} adopts term ${node.currentTerm} from the candidate ${endpointName(from)}, although it ${leads ? 'leads' : `is in contact with ${leader}, leader of`} term ${this.term}`,
      expected: `with check-quorum, ${name} ignores candidates while it ${leads ? 'leads' : 'is in contact with a leader'}`,
      observed: leads
        ? `${name} adopted the term and no longer leads`
        : `${name} heard from its leader ${ago} of its ticks earlier, less than the shortest election timeout of ${least}`,
    });
  }

  heardLeader(server: Server, { currentTerm }: NodeView, term: Term): void {
    if (term !== this.term || term !== currentTerm || this.isBusy(server)) return;
    // A connection may hold a request back behind one that was lost, so that the library never sees it.
    if (this.hasRpcs && !hasResponse(this.world)) return;
    this.contacts[server.id].heardAt = server.ownTicks;
  }

  answered(server: Server, _node: NodeView, by: NodeId, term: Term, response?: PeerResponse): void {
    // A leader that learns of a later term may step down without entering it.
    if (term > this.term && server.id === this.leader) this.isOutdated = true;
    if (term !== this.term || server.id !== this.leader) return;
    const contact = this.contacts[by];
    const { requests } = contact;
    if (this.hasRpcs) contact.requests = requests.filter(({ id }) => id !== response?.id);
    if (this.isBusy(server)) return;
    if (!this.hasRpcs) contact.answeredAt = server.ownTicks;
    // A later request may have replaced this one, and a response may wait behind an earlier one.
    else if (requests.length === 1 && contact.requests.length === 0)
      contact.answeredAt = requests[0].at;
  }

  sent(packet: Packet): void {
    if (packet.kind === 'pre-vote-request') {
      // Not every status tells a pre-candidate from a follower or a candidate.
      const { from, term } = packet;
      if (this.contacts[from].asked?.term !== term) this.noteAsking(from, term);
    } else if (this.hasRpcs && packet.kind === 'append-request' && packet.from === this.leader) {
      const contact = this.contacts.at(packet.to);
      if (contact === undefined) return;
      const { ownTicks, options } = this.world.nodes[packet.from];
      const wait = designOf(this.world.raft.about).rpcTimeout * options.electionTimeoutTicksMin;
      const open = contact.requests.filter(({ at }) => ownTicks - at <= wait);
      contact.requests = [...open, { id: packet.id, at: ownTicks }];
    }
  }

  /** The contact may end with this tick, and the node may vote in the same tick. */
  timerDue(server: Server): void {
    const contact = this.contacts[server.id];
    if (contact.since !== NEVER && !this.refusesAll(server)) contact.since = NEVER;
  }

  crashing(server: Server): void {
    this.started(server);
  }

  started({ id }: Server): void {
    const contact = this.contacts[id];
    if (contact.asked !== null && contact.asked.term !== contact.askedEarlier?.term)
      contact.askedEarlier = contact.asked;
    contact.asked = null;
    loseContact(contact);
    if (id === this.leader) this.forget();
  }

  /** Some statements of a scenario interfere with leadership. */
  faulted(endpoint: Endpoint, code: string): void {
    if (code === 'step-down') this.forgetLeader();
    else if (code === 'campaign' || code === 'forget-leader') this.forget();
    else if (code.startsWith('leaderTimeout')) this.optionsChanged(this.world.nodes[endpoint]);
  }

  optionsChanged({ id, core, timeoutGiven }: Server): void {
    const timeout = insideOf(core)?.electionTimeout ?? timeoutGiven;
    if (core !== null && timeout >= 0 && timeout < core.options.electionTimeoutTicksMin) {
      this.contacts[id].hasShortTimer = true;
    }
    this.forget();
  }

  /** The new generation may repeat terms of the old one, which is no longer checked. */
  recovered(): void {
    this.forgetLeader();
    this.term = 0;
  }

  /** A campaign that the leader asked for is no disruption. */
  handedOver(): void {
    this.forgetLeader();
  }

  /** Checks nothing until a quorum has been in contact with a leader again. */
  private forget(): void {
    for (const contact of this.contacts) {
      loseContact(contact);
      contact.answeredAt = -1;
    }
  }

  /** Stops checking the present term, because its leader was made to step down. */
  private forgetLeader(): void {
    this.forget();
    this.leader = NOBODY;
  }

  advanced(server: Server, node: NodeView, before: Before): void {
    if (server.generation !== this.world.generation) return;
    const { id, ownTicks } = server;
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
      this.isOutdated = false;
      this.forget();
    }
    if (role.kind !== 'leader' && before.role === 'leader' && before.term === currentTerm) {
      // It may grant a pre-vote before this tick ends.
      loseContact(this.contacts[id]);
      // A leader that was removed steps down, so that another can be elected.
      if (mayVote(node.configuration, id) && !makesWay(this.world, server))
        this.checkStepDown(server, node);
      else this.forgetLeader();
    }
    if (currentTerm <= before.term) return;
    if (role.kind === 'candidate' || this.hasCampaigned(server, node)) {
      // A node that needs only its own vote requests no pre-votes.
      if (before.role === 'follower') this.noteTimeout(id);
      this.checkCampaign(server, node);
      this.campaignedTerm = Math.max(this.campaignedTerm, currentTerm);
    } else if (currentTerm > this.campaignedTerm) {
      const { now } = this.world;
      const what = `enters term ${currentTerm} without any campaign for it,`;
      this.checkNewTerm(server, node, now, {
        rule: 'term-without-campaign',
        what,
        observed: `term ${currentTerm} in tick ${now}`,
      });
    }
  }

  /** Where late pre-votes count, the first request for a term may be the one that was granted. */
  private noteAsking(id: NodeId, term: Term): void {
    const contact = this.contacts[id];
    contact.asked = { at: this.world.now, term };
    if (this.world.raft.about.can.has('late-pre-votes')) return;
    if (contact.askedEarlier?.term !== term) contact.askedEarlier = contact.asked;
  }

  /** Whether a node has entered its term as a candidate, although no status has shown that. */
  private hasCampaigned({ id }: Server, { votedFor, currentTerm }: NodeView): boolean {
    return (
      votedFor === id ||
      (!this.isConcurrent &&
        currentTerm > this.campaignedTerm &&
        this.contacts[id].asked?.term === currentTerm)
    );
  }

  /** Whether it is unknown what a node has done with the messages and ticks that it got. */
  private isBusy({ disk }: Server): boolean {
    return !this.isConcurrent && disk.pending.length > 0;
  }

  /** A node with a short timer may have given up its leader before others would. */
  private noteTimeout(id: NodeId): void {
    const contact = this.contacts[id];
    if (contact.hasShortTimer) loseContact(contact);
    contact.hasShortTimer = false;
  }

  private checkCampaign(server: Server, node: NodeView): void {
    const { now } = this.world;
    const contact = this.contacts[server.id];
    const { asked, askedEarlier } = contact;
    contact.asked = null;
    // A library that waits for its disk may show only now that it has obeyed an order.
    if (server.mayForceLate && server.orderedInTerm === node.currentTerm - 1) return;
    // A node that needs pre-votes but requested none is checked as if it had requested them now.
    // Campaigns that a scenario orders are not reported, because all contacts were forgotten
    // before.
    const own = asked?.at ?? (node.options.preVote ? now : NEVER);
    const isLate = askedEarlier?.term === node.currentTerm;
    const askedAt = isLate ? Math.min(own, askedEarlier.at) : own;
    if (askedAt === NEVER) return;
    const observed =
      asked === null
        ? 'it requested no pre-votes'
        : `pre-votes requested in tick ${askedAt} were granted by tick ${now}`;
    this.checkNewTerm(server, node, askedAt, {
      rule: asked === null ? 'campaign-without-pre-votes' : 'pre-votes-against-leader',
      what: `campaigns for term ${node.currentTerm}`,
      observed,
    });
  }

  /** A term lasts while a quorum is in contact with its leader, without a break since `tick`. */
  private checkNewTerm(
    server: Server,
    { currentTerm, configuration }: NodeView,
    tick: number,
    { rule, what, observed }: Record<'rule' | 'what' | 'observed', string>,
  ): void {
    if (currentTerm !== this.term + 1) return;
    // Followers may vote for their own leader once it has stepped down or restarted.
    if (server.id === this.leader && this.world.before.role !== 'leader') return;
    if (!hasMajority(configuration, (id) => (this.contacts.at(id)?.since ?? NEVER) < tick)) return;
    this.world.reportViolation({
      property: 'no-disruption',
      node: server.id,
      rule,
      facts: this.factsOf(server),
      about: { nodes: [this.leader], term: this.term },
      message: `${server.name} ${what} although a quorum is in contact with ${endpointName(this.leader)}, leader of term ${this.term}`,
      expected: `the term stays ${this.term} while a quorum is in contact with its leader`,
      observed,
    });
  }

  private checkStepDown(server: Server, node: NodeView): void {
    const { id, name, ownTicks } = server;
    if (id !== this.leader || node.currentTerm !== this.term || this.isOutdated) return;
    const span = node.options.electionTimeoutTicksMin;
    // With a new configuration, other nodes count than at the leader's last check.
    if (ownTicks - this.configuredAt < span) return;
    const hasAnswered = (voter: NodeId): boolean => {
      const at = this.contacts.at(voter)?.answeredAt ?? -1;
      return voter === id || (at >= 0 && ownTicks - at < span);
    };
    if (!hasMajority(node.configuration, hasAnswered)) return;
    this.world.reportViolation({
      property: 'no-disruption',
      node: id,
      rule: 'steps-down-with-quorum',
      facts: this.factsOf(server, ...this.world.nodes.filter(({ state }) => state === 'candidate')),
      about: { term: this.term },
      message: `${name} steps down in term ${this.term} although a quorum answered it within ${span} ticks`,
      expected: 'a leader that a quorum answers continues to lead',
      observed: `${name} is a ${node.role.kind}`,
    });
  }

  /** An order to campaign that reached a node after its sender was replaced may explain a disruption. */
  private factsOf(...servers: readonly Server[]): string[] {
    return servers.some(({ oldOrderInTerm }) => oldOrderInTerm === this.term) ? ['old-order'] : [];
  }

  tickEnded(): void {
    if (this.leader === NOBODY) return;
    const { nodes, now } = this.world;
    for (const server of nodes) {
      const contact = this.contacts[server.id];
      contact.since = this.refusesAll(server) ? Math.min(contact.since, now) : NEVER;
    }
  }

  /** Whether a node would refuse its vote and pre-vote to every candidate now. */
  private refusesAll(server: Server): boolean {
    const { core, pausedSince } = server;
    return (
      core !== null &&
      pausedSince < 0 &&
      core.options.preVote &&
      this.ignoresCandidates(server, core)
    );
  }

  /** Whether a node must ignore candidates, because it leads or is in contact with the leader. */
  private ignoresCandidates(server: Server, { currentTerm, options, role }: NodeView): boolean {
    const { id, ownTicks, generation } = server;
    if (generation !== this.world.generation || this.isBusy(server)) return false;
    if (!options.checkQuorum || currentTerm !== this.term || this.leader === NOBODY) return false;
    if (id === this.leader) return role.kind === 'leader';
    const { heardAt } = this.contacts[id];
    return heardAt >= 0 && ownTicks - heardAt < options.electionTimeoutTicksMin;
  }

  copy(world: WorldView): DisruptionWatch {
    const contacts = this.contacts.map(contactLike);
    return Object.assign(new DisruptionWatch(world), this, { world, contacts });
  }
}

function hasResponse({ out }: WorldView): boolean {
  return [...out.messages, ...out.messagesAfterWrite].some(
    ({ kind }) => kind === 'append-response' || kind === 'snapshot-response',
  );
}

function loseContact(contact: Contact): void {
  contact.since = NEVER;
  contact.heardAt = -1;
}

/** Whether a leader steps down because it hands over, or because its disk has failed or has a write to finish. */
function makesWay({ out }: WorldView, { disk, hasStorageError }: Server): boolean {
  if (hasStorageError) return true;
  if ([...out.messages, ...out.messagesAfterWrite].some(({ kind }) => kind === 'timeout-now'))
    return true;
  if (disk.pending.length === 0) return false;
  // Unless it gives another reason.
  return [...out.events].every(
    (event) => event.kind !== 'stepped-down' || ['stalled-disk', 'unknown'].includes(event.reason),
  );
}
