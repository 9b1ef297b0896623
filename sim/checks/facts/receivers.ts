// What has reached each voter and follower: requests for its vote, and the last request of its leader.

import type { LogIndex, NodeId, Term } from '../../../core/index.ts';
import type { Endpoint } from '../../common/endpoint.ts';
import type { Fault } from '../../common/fault.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Packet } from '../../common/packet.ts';
import type { Before } from '../../server/before.ts';
import type { Server } from '../../server/server.ts';
import type { World } from '../../world.ts';
import type { RuleBook } from '../rule-book.ts';

type Request = Extract<Packet, { kind: 'vote-request' | 'pre-vote-request' }>;
type Response = Extract<Packet, { kind: 'vote-response' | 'pre-vote-response' }>;

/** The best request of a candidate that has reached a voter, and what stood against it then. */
interface Asked {
  readonly request: Request;
  readonly objection: 'old-term' | 'shorter-log' | 'none';
  /** Whether the voter's disk already had a vote for that candidate in that term. */
  readonly wasStored: boolean;
  /** The voter's own clock when it arrived. */
  readonly at: number;
}

export interface Grant {
  readonly candidate: NodeId;
  readonly term: Term;
  readonly isPre: boolean;
  /** The requests that it may answer, oldest first, up to one against which nothing stood. */
  readonly requests: readonly Asked[];
  /** Whether nothing stood against one of them, or the vote is for the winner, and so decides nothing more. */
  readonly isSound: boolean;
}

/** What a follower has waited for, by its own clock. */
export interface Patience {
  readonly leader: NodeId;
  /** When it last accepted a request of that leader; -1 for never. */
  readonly acceptedAt: number;
  /** When it got the last request for a vote that it granted. */
  readonly votedAt: number | undefined;
  /** Whether it may campaign early, because it was told to, or its timer was set or drawn before. */
  readonly mayHurry: boolean;
}

const HURRIES: readonly Fault['kind'][] = [
  'campaign',
  'forget-leader',
  'election-timeout',
  'unreachable',
  // A timer that has run out may be acted on late, and one may be reset late.
  'goroutine-pause',
];

/** A voter answers at once, or after the writes that are under way. Until then, all are kept. */
const REQUESTS_KEPT = 32;

export class Receivers {
  private readonly world: World;
  private readonly rules: RuleBook;
  /** By voter and `campaignKey`, oldest first. A voter whose disk is never idle has thousands. */
  private asked: (Map<string, Asked> | undefined)[] = [];
  /** By node: its own clock when it last accepted a request of its leader; -1 for never. */
  private acceptedAt: number[];
  /** By node: its own clock when it got the last request for a vote that it granted. */
  private votedAt: (number | undefined)[] = [];
  /** By node: whether its next timeout may be early, because it was ordered or drawn before. */
  private mayHurry: boolean[];

  constructor(world: World, rules: RuleBook) {
    this.world = world;
    this.rules = rules;
    this.acceptedAt = world.nodes.map(() => -1);
    this.mayHurry = world.nodes.map(() => false);
  }

  nodeAdded(id: NodeId): void {
    this.acceptedAt[id] = -1;
    this.mayHurry[id] = false;
  }

  started({ id }: Server): void {
    this.votedAt[id] = undefined;
    this.acceptedAt[id] = -1;
  }

  faultNoted(endpoint: Endpoint, { kind }: Fault): void {
    if (HURRIES.includes(kind) && endpoint in this.mayHurry) this.mayHurry[endpoint] = true;
  }

  optionsChanged({ id }: Server): void {
    this.mayHurry[id] = true;
  }

  delivered(packet: Packet): void {
    const { kind, to } = packet;
    if (kind === 'timeout-now') this.mayHurry[to] = true;
    if (kind !== 'vote-request' && kind !== 'pre-vote-request') return;
    const voter = this.world.nodes[to];
    let objection: Asked['objection'] = isBehind(packet, voter) ? 'shorter-log' : 'none';
    if (kind === 'vote-request' && packet.term < (voter.core?.currentTerm ?? 0))
      objection = 'old-term';
    const asked = (this.asked[to] ??= new Map<string, Asked>());
    const key = campaignKey(kind, packet.from, packet.term);
    const same = asked.get(key);
    if (same?.objection === 'none') return;
    asked.delete(key);
    for (const oldest of asked.keys()) {
      if (asked.size < REQUESTS_KEPT || voter.disk.pending.length > 0) break;
      asked.delete(oldest);
    }
    const isStored = voter.disk.term === packet.term && voter.disk.votedFor === packet.from;
    const wasStored = same?.wasStored ?? isStored;
    asked.set(key, { request: packet, objection, wasStored, at: voter.ownTicks });
  }

  sent(packet: Packet): void {
    const { kind } = packet;
    if ((kind === 'vote-response' || kind === 'pre-vote-response') && packet.granted)
      this.noteGrant(packet);
  }

  private noteGrant({ kind, from, to: candidate, term }: Response): void {
    const server = this.world.nodes[from];
    const isPre = kind === 'pre-vote-response';
    // The answer to a pre-vote may carry the term of the voter.
    const requests = isPre
      ? this.preVoteRequests(from, candidate)
      : this.voteRequests(from, candidate, term);
    const granted = requests.find(({ objection }) => objection === 'none');
    if (!isPre) this.votedAt[from] = granted?.at;
    const isSound =
      granted !== undefined || (!isPre && this.world.checker.wasElected(candidate, term));
    if (this.isChecked(server))
      this.rules.granted(server, { candidate, term, isPre, requests, isSound });
  }

  private voteRequests(voter: NodeId, candidate: NodeId, term: Term): Asked[] {
    const asked = this.asked[voter]?.get(campaignKey('vote-request', candidate, term));
    return asked === undefined ? [] : [asked];
  }

  private preVoteRequests(voter: NodeId, candidate: NodeId): Asked[] {
    const requests: Asked[] = [];
    for (const asked of this.asked[voter]?.values() ?? []) {
      if (asked.request.kind === 'vote-request' || asked.request.from !== candidate) continue;
      requests.push(asked);
      if (asked.objection === 'none') break;
    }
    return requests;
  }

  heardLeader(server: Server, node: NodeView, term: Term): void {
    const { before } = this.world;
    if (term < before.term && this.isChecked(server)) this.rules.readOldRequest(server, node, term);
    const isNews = this.acceptedAt[server.id] !== server.ownTicks || node.role.kind === 'candidate';
    if (term === before.term && isNews && acknowledges(this.world, 0))
      this.noteAccepted(server, node, term);
  }

  private noteAccepted(server: Server, node: NodeView, term: Term): void {
    const { id } = server;
    // What a node does during a write may be due to earlier messages.
    if (server.disk.pending.length === 0) this.acceptedAt[id] = server.ownTicks;
    if (node.role.kind === 'candidate' && this.isChecked(server))
      this.rules.candidateAccepted(server, node, term, this.mayHurry[id]);
  }

  timedOut(server: Server): void {
    const { id, core } = server;
    const { role, leaderId: leader } = this.world.before;
    const patience = {
      leader,
      acceptedAt: this.acceptedAt[id],
      votedAt: this.votedAt[id],
      mayHurry: this.mayHurry[id],
    };
    this.acceptedAt[id] = -1;
    this.votedAt[id] = undefined;
    if (core === null || role !== 'follower') return;
    this.mayHurry[id] = false;
    if (this.isChecked(server)) this.rules.followerTimedOut(server, core, patience);
  }

  advanced(server: Server, node: NodeView, before: Before): void {
    if (before.role === 'pre-candidate' && node.role.kind === 'candidate' && this.isChecked(server))
      this.rules.preVoteEnded(server, node, this.mayHurry[server.id]);
  }

  private isChecked({ generation }: Server): boolean {
    return generation === this.world.generation;
  }

  copy(world: World, rules: RuleBook): Receivers {
    const copy = new Receivers(world, rules);
    copy.asked = this.asked.map((asked) => asked && new Map(asked));
    copy.acceptedAt = this.acceptedAt.slice();
    copy.votedAt = this.votedAt.slice();
    copy.mayHurry = this.mayHurry.slice();
    return copy;
  }
}

/** Whether the present call acknowledges the log up to `index` or beyond. */
export function acknowledges({ out }: World, index: LogIndex): boolean {
  return (
    hasAcknowledgement(out.messagesAfterWrite, index) || hasAcknowledgement(out.messages, index)
  );
}

function hasAcknowledgement({ items, count }: World['out']['messages'], index: LogIndex): boolean {
  for (let at = 0; at < count; at++) {
    const message = items[at];
    if (message.kind === 'append-response' && message.success && message.matchIndex >= index)
      return true;
  }
  return false;
}

function campaignKey(kind: Request['kind'], candidate: NodeId, term: Term): string {
  return `${kind} ${candidate} ${term}`;
}

/** Whether a voter's log is more up to date than a candidate's, in its memory and on its disk. */
export function isBehind(
  { lastLogIndex: index, lastLogTerm: term }: Request,
  voter: Server,
): boolean {
  const { core, disk } = voter;
  return (
    core !== null &&
    isNewer(core.log.lastIndex, core.log.lastTerm, index, term) &&
    isNewer(disk.readableIndex, disk.readableTerm, index, term)
  );
}

export function isNewer(
  index: LogIndex,
  term: Term,
  otherIndex: LogIndex,
  otherTerm: Term,
): boolean {
  return term > otherTerm || (term === otherTerm && index > otherIndex);
}
