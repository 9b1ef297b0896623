// Infers from messages who has voted for whom, and what each peer has acknowledged. That works the same for
// every implementation, and is more reliable than what a node reports about itself.

import type {
  Ballot,
  Configuration,
  LogIndex,
  MessageId,
  NodeId,
  Term,
} from '../../../core/index.ts';
import type { Endpoint } from '../../common/endpoint.ts';
import type { Fault } from '../../common/fault.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Packet } from '../../common/packet.ts';
import type { Listener, PeerResponse } from '../../state/listener.ts';
import type { WorldView, HostView } from '../../state/view.ts';
import { isHeldUp } from '../hold-ups.ts';

/** The requests of one node for votes or pre-votes in one term. A voter without a ballot was silent. */
export interface Campaign {
  /** The term that the node asked for. */
  readonly term: Term;
  readonly pre: boolean;
  /** By voter: the tick of the last request to it. Asking again for a pre-vote clears its ballots. */
  readonly askedAt: (number | undefined)[];
  /**
   * By voter: the ballot that it has sent. `received` has those that have arrived. Neither includes the
   * candidate's own.
   */
  readonly sent: (Ballot | undefined)[];
  readonly received: (Ballot | undefined)[];
  /** By voter: whether a grant has reached the candidate in any round, even one that it did not ask for. */
  readonly everGranted: boolean[];
}

/** A vote that has reached a candidate, as the head of a linked list of all its earlier votes. */
interface ArrivedVote {
  readonly term: Term;
  readonly voter: NodeId;
  /** The newest configuration in the candidate's log when the vote arrived. */
  readonly configuration: Configuration | undefined;
  /** The highest term of this vote and the earlier ones. */
  readonly highestTerm: Term;
  readonly earlier: ArrivedVote | undefined;
}

/** The pre-votes that have reached a node since it first asked for them for `term`. */
interface PreVotes {
  readonly term: Term;
  readonly voters: readonly NodeId[];
  /** The pre-votes that arrived before the node's requests left, while those requests waited for a write. */
  readonly early?: readonly NodeId[] | undefined;
  /**
   * The pre-votes that arrived during the node's latest writes. `end` is the tick when the writes ended, or
   * Infinity until then.
   */
  readonly duringWrite?: { readonly voters: readonly NodeId[]; readonly end: number } | undefined;
}

/** The responses that have reached the leader of `term`. */
interface Acknowledgements {
  readonly term: Term;
  /**
   * By peer: the highest index that it has acknowledged. `lastAnswers` has `Evidence.answers` at its last
   * response.
   */
  readonly indexes: LogIndex[];
  readonly lastAnswers: number[];
  /** By peer: the id of the newest request that the peer had received when it responded. */
  readonly requests: MessageId[];
}

/**
 * Identifies the request that a response follows. For a library, `id` may be a guess, so `newestRequest`, the
 * last request that had reached the sender, takes precedence.
 */
interface AnsweredRequestIds {
  readonly id: MessageId;
  readonly newestRequest?: MessageId;
}

/**
 * How many earlier sets of acknowledgements are kept for each leader. A write may hide a commit or a read
 * until the leader has crashed, or leads another term.
 */
const FORMER_ACKNOWLEDGEMENTS_KEPT = 3;

type BallotResponse = Extract<Packet, { kind: 'vote-response' | 'pre-vote-response' }>;

/**
 * What the messages of a run prove. Acknowledgements are kept by term and never merged, because a leader may
 * count only those of its own term. `answers` only grows, so it can serve as a clock. Copies of a world share
 * the items of `votes`, `preVotes` and `former`, which are therefore never changed in place.
 */
export class Evidence implements Listener {
  /**
   * How many responses all leaders have received. It serves as a clock that also orders responses within one
   * tick.
   */
  answers = 0;
  private readonly world: WorldView;
  /** By candidate: its last campaign. */
  private campaigns: (Campaign | undefined)[] = [];
  /** By candidate: all votes that have reached it, even before a crash. */
  private votes: (ArrivedVote | undefined)[] = [];
  /** By candidate: the pre-votes that have reached it. */
  private preVotes: (PreVotes | undefined)[] = [];
  /** By leader: the acknowledgements that have reached it in its latest term. */
  private acknowledgements: (Acknowledgements | undefined)[] = [];
  /**
   * By leader: its acknowledgements from before its last changes of term, its crashes, and wipes of its
   * peers.
   */
  private former: (readonly Acknowledgements[] | undefined)[] = [];

  constructor(world: WorldView) {
    this.world = world;
  }

  /** The last campaign for which a node has sent a request since it started. It may be over. */
  campaignOf(id: NodeId): Campaign | undefined {
    return this.campaigns[id];
  }

  /**
   * Whether a vote has ever reached its candidate.
   * @internal
   */
  hasVoteArrived(candidate: NodeId, term: Term, voter: NodeId): boolean {
    for (let vote = this.votes[candidate]; vote && vote.highestTerm >= term; vote = vote.earlier)
      if (vote.term === term && vote.voter === voter) return true;
    return false;
  }

  /**
   * A candidate's configuration when the first vote of a term reached it.
   * @internal
   */
  electorateOf(candidate: NodeId, term: Term): Configuration | undefined {
    let first: ArrivedVote | undefined;
    for (let vote = this.votes[candidate]; vote && vote.highestTerm >= term; vote = vote.earlier)
      if (vote.term === term) first = vote;
    return first?.configuration;
  }

  /**
   * The nodes whose pre-votes have reached a candidate that now enters a term.
   * @internal
   */
  preVotersOf(candidate: NodeId, term: Term): readonly NodeId[] {
    const known = this.preVotes[candidate];
    // A pre-vote request may carry its sender's current term, and not the term that it wants to enter.
    const isCurrent = known?.term === term || this.campaigns[candidate]?.pre === true;
    return isCurrent ? (known?.voters ?? []) : [];
  }

  /**
   * The nodes whose pre-votes arrived during the write that held back a candidate's requests for a term.
   * @internal
   */
  earlyPreVotersOf(candidate: NodeId, term: Term): readonly NodeId[] {
    const known = this.preVotes[candidate];
    return (known?.term === term ? known.early : undefined) ?? [];
  }

  /** The highest index that `peer` has acknowledged to a node in that node's term; 0 for none. */
  acknowledged({ id, currentTerm }: NodeView, peer: NodeId): LogIndex {
    const known = this.acknowledgements[id];
    return known?.term === currentTerm ? (known.indexes.at(peer) ?? 0) : 0;
  }

  /**
   * The highest index that `peer` acknowledged to `leader` in `term`, even if the leader has since crashed or
   * the peer was wiped.
   */
  acknowledgedIn(leader: NodeId, term: Term, peer: NodeId): LogIndex {
    const known = this.acknowledgements[leader];
    let most = known?.term === term ? (known.indexes.at(peer) ?? 0) : 0;
    const former = this.former[leader];
    if (former === undefined) return most;
    for (const one of former) if (one.term === term) most = Math.max(most, one.indexes[peer] ?? 0);
    return most;
  }

  /** The recent terms in which a node has received responses as a leader. */
  termsOf(leader: NodeId): Term[] {
    return this.allOf(leader).map(({ term }) => term);
  }

  /**
   * The id of the newest request of `leader` after which `peer` has responded in the leader's term; 0 for
   * none.
   */
  confirmed(leader: NodeId, peer: NodeId): MessageId {
    return Math.max(0, ...this.allOf(leader).map(({ requests }) => requests.at(peer) ?? 0));
  }

  private allOf(leader: NodeId): readonly Acknowledgements[] {
    const known = this.acknowledgements[leader];
    return [...(known === undefined ? [] : [known]), ...(this.former[leader] ?? [])];
  }

  /** Whether `peer` has responded to a leader since the counter `answers` had the value `count`. */
  hasAnswered({ id }: NodeView, peer: NodeId, count: number): boolean {
    return (this.acknowledgements[id]?.lastAnswers[peer] ?? 0) > count;
  }

  /**
   * The peer whose answer has reached a leader last.
   * @internal
   */
  lastToAnswer({ id }: NodeView): NodeId | undefined {
    const numbers = this.acknowledgements[id]?.lastAnswers ?? [];
    const last = Math.max(0, ...numbers);
    return last === 0 ? undefined : numbers.indexOf(last);
  }

  sent(packet: Packet): void {
    const { kind } = packet;
    if (kind === 'vote-response' || kind === 'pre-vote-response') this.noteBallot(packet, 'sent');
    if (kind !== 'vote-request' && kind !== 'pre-vote-request') return;
    const { from, to, term } = packet;
    const pre = kind === 'pre-vote-request';
    if (pre && this.preVotes[from]?.term !== term)
      this.preVotes[from] = { term, voters: [], early: this.preVotersDuringWrite(from) };
    let campaign = this.campaigns[from];
    if (campaign?.term !== term || campaign.pre !== pre) {
      campaign = this.campaigns[from] = {
        term,
        pre,
        askedAt: [],
        sent: [],
        received: [],
        everGranted: [],
      };
    }
    campaign.askedAt[to] = this.world.now;
    if (pre) campaign.sent[to] = campaign.received[to] = undefined;
  }

  delivered(packet: Packet): void {
    if (packet.kind === 'vote-response' || packet.kind === 'pre-vote-response') {
      this.noteBallot(packet, 'received');
      if (packet.granted) this.noteVote(packet);
    } else if (packet.kind === 'other') {
      // A library may confirm its leadership with message types that are not part of Raft.
      const { to, from, term } = packet;
      if (this.world.nodes[to].core?.currentTerm !== term) return;
      noteAnsweredRequest(this.recordOf(to, term, from), from, packet);
    }
  }

  private noteVote({ kind, from: voter, to, term }: BallotResponse): void {
    if (kind === 'pre-vote-response') {
      const known = this.preVotes[to];
      if (known === undefined) return;
      const isWriting = isHeldUp(this.world, this.world.nodes[to], ['write']);
      const writers = [...new Set([...(this.preVotersDuringWrite(to) ?? []), voter])];
      this.preVotes[to] = {
        ...known,
        voters: [...new Set([...known.voters, voter])],
        duringWrite: isWriting ? { voters: writers, end: Infinity } : undefined,
      };
      return;
    }
    const earlier = this.votes[to];
    const highestTerm = Math.max(term, earlier?.highestTerm ?? 0);
    const configuration = this.world.nodes[to].observed.configurations.at(-1)?.configuration;
    this.votes[to] = { term, voter, configuration, highestTerm, earlier };
  }

  private preVotersDuringWrite(id: NodeId): readonly NodeId[] | undefined {
    const during = this.preVotes[id]?.duringWrite;
    return during !== undefined && this.world.now <= during.end ? during.voters : undefined;
  }

  private noteBallot(
    { kind, from, to, term, granted }: BallotResponse,
    stage: 'sent' | 'received',
  ): void {
    const campaign = this.campaigns[to];
    if (campaign?.pre !== (kind === 'pre-vote-response')) return;
    // Match only real votes by term, because a pre-vote response may carry the voter's term.
    if (!campaign.pre && (granted ? term !== campaign.term : term < campaign.term)) return;
    if (granted && stage === 'received') campaign.everGranted[from] = true;
    if (campaign.askedAt[from] === undefined) return;
    const ballots = campaign[stage];
    if (ballots[from] !== 'granted') ballots[from] = granted ? 'granted' : 'refused';
  }

  answered({ id }: HostView, node: NodeView, by: NodeId, term: Term, response: PeerResponse): void {
    // In a library, another goroutine may start the next term in the same call, so the term before the call
    // counts too.
    if (term !== node.currentTerm && !(node.isMirror && term === this.world.before.term)) return;
    const known = this.recordOf(id, term, by);
    known.lastAnswers[by] = ++this.answers;
    if (response.matchIndex > known.indexes[by]) known.indexes[by] = response.matchIndex;
    noteAnsweredRequest(known, by, response);
  }

  private recordOf(id: NodeId, term: Term, peer: NodeId): Acknowledgements {
    const known = this.acknowledgements[id];
    return known?.term === term && peer < known.indexes.length ? known : this.makeRoom(id, term);
  }

  /** Archives a copy of a leader's current acknowledgements in `former`. */
  private retire(id: NodeId): void {
    const known = this.acknowledgements[id];
    if (known === undefined) return;
    this.former[id] = [
      copyOf(known),
      ...(this.former[id] ?? []).slice(0, FORMER_ACKNOWLEDGEMENTS_KEPT - 1),
    ];
  }

  /**
   * Returns a leader's record for `term`, padded with a 0 for each node, because sparse arrays slow down
   * every response.
   */
  private makeRoom(id: NodeId, term: Term): Acknowledgements {
    const earlier = this.acknowledgements[id];
    if (earlier?.term !== term) this.retire(id);
    const known: Acknowledgements =
      earlier?.term === term ? earlier : { term, indexes: [], lastAnswers: [], requests: [] };
    while (known.indexes.length < this.world.nodes.length) {
      known.indexes.push(0);
      known.lastAnswers.push(0);
      known.requests.push(0);
    }
    return (this.acknowledgements[id] = known);
  }

  /** @internal */
  written(host: HostView): void {
    if (!isHeldUp(this.world, host, ['write'])) this.endWrites(host.id, this.world.now);
  }

  private endWrites(id: NodeId, end: number): void {
    const known = this.preVotes[id];
    if (known?.duringWrite?.end !== Infinity) return;
    this.preVotes[id] = { ...known, duringWrite: { ...known.duringWrite, end } };
  }

  crashing({ id }: HostView): void {
    this.endWrites(id, -1);
    this.campaigns[id] = undefined;
    this.retire(id);
    this.acknowledgements[id] = undefined;
  }

  /**
   * A node that comes back as a new member has acknowledged nothing.
   * @internal
   */
  faultNoted(endpoint: Endpoint, { kind }: Fault): void {
    if (kind !== 'renew') return;
    this.acknowledgements.forEach((known, id) => {
      this.retire(id);
      known?.indexes.fill(0, endpoint, endpoint + 1);
    });
  }

  copy(world: WorldView): Evidence {
    const copy = new Evidence(world);
    copy.answers = this.answers;
    copy.campaigns = this.campaigns.map(
      (one) =>
        one && {
          ...one,
          askedAt: one.askedAt.slice(),
          sent: one.sent.slice(),
          received: one.received.slice(),
          everGranted: one.everGranted.slice(),
        },
    );
    copy.acknowledgements = this.acknowledgements.map((one) => one && copyOf(one));
    copy.preVotes = this.preVotes.slice();
    copy.votes = this.votes.slice();
    copy.former = this.former.slice();
    return copy;
  }
}

function noteAnsweredRequest(
  { requests }: Acknowledgements,
  peer: NodeId,
  answer: AnsweredRequestIds,
): void {
  const request = answer.newestRequest ?? answer.id;
  if (request > requests[peer]) requests[peer] = request;
}

function copyOf({ term, indexes, lastAnswers, requests }: Acknowledgements): Acknowledgements {
  return {
    term,
    indexes: indexes.slice(),
    lastAnswers: lastAnswers.slice(),
    requests: requests.slice(),
  };
}
