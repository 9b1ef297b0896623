// Checks the rules of Figure 2 for a node that gets a request, at the moment when it breaks one: whom it
// votes for, whom it obeys, and how long it waits for its leader.

import type { LogIndex, NodeId, Term } from '../../../core/index.ts';
import { configurationText } from '../../common/describe-requests.ts';
import { type Endpoint, endpointName, endpointNames, positionName } from '../../common/endpoint.ts';
import { hasMajority, isSoleVoter, mayVote } from '../../common/majority.ts';
import type { NodeView } from '../../common/node-view.ts';
import type { Packet } from '../../common/packet.ts';
import type { PropertyId } from '../../common/properties.ts';
import type { Words } from '../../common/violation.ts';
import type { Listener } from '../../listener.ts';
import type { Server } from '../../server/server.ts';
import type { World } from '../../world.ts';

type Request = Extract<Packet, { kind: 'vote-request' | 'pre-vote-request' }>;
type Response = Extract<Packet, { kind: 'vote-response' | 'pre-vote-response' }>;

/** The best request of a candidate that has reached a voter, and what stood against it then. */
interface Asked {
  readonly request: Request;
  readonly objection: 'old-term' | 'shorter-log' | 'none';
  /** The voter's own clock when it arrived. */
  readonly at: number;
}

/** A voter answers at once, or after the writes that are under way. Until then, all are kept. */
const REQUESTS_KEPT = 32;

export class ReceiverWatch implements Listener {
  private readonly world: World;
  /** By voter, oldest first. Never changed. */
  private asked: (readonly Asked[] | undefined)[] = [];
  /** By node: its own clock when it last accepted a request of its leader; -1 for never. */
  private acceptedAt: number[];
  /** By node: its own clock when it got the last request for a vote that it granted. */
  private votedAt: (number | undefined)[] = [];
  /** By node: whether its next timeout may be early, because it was ordered or drawn before. */
  private mayHurry: boolean[];

  constructor(world: World) {
    this.world = world;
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

  faulted(endpoint: Endpoint, code: string): void {
    const isOrder = /^(campaign|forget-leader|leaderTimeout|unreachable)/.test(code);
    if (isOrder && endpoint in this.mayHurry) this.mayHurry[endpoint] = true;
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
    const earlier = this.asked[to] ?? [];
    const same = earlier.find(({ request }) => isSameCampaign(request, packet));
    if (same?.objection === 'none') return;
    const first = voter.disk.pending.length > 0 ? 0 : 1 - REQUESTS_KEPT;
    const others = earlier.filter((other) => other !== same).slice(first);
    this.asked[to] = [...others, { request: packet, objection, at: voter.ownTicks }];
  }

  sent(packet: Packet): void {
    const { kind } = packet;
    if (kind === 'vote-request') this.checkClaim(packet);
    else if ((kind === 'vote-response' || kind === 'pre-vote-response') && packet.granted)
      this.checkGrant(packet);
  }

  /** A candidate claims no better log than it has. */
  private checkClaim({ from, term, lastLogIndex, lastLogTerm }: Request): void {
    const server = this.world.nodes[from];
    const { core } = server;
    if (core?.currentTerm !== term || core.role.kind !== 'candidate') return;
    const { lastIndex, lastTerm } = core.log;
    if (!isNewer(lastLogIndex, lastLogTerm, lastIndex, lastTerm)) return;
    this.report('leader-completeness', server, {
      rule: 'claims-better-log',
      about: { term, index: lastIndex },
      message: `${server.name} asks for votes in term ${term} with a log that it does not have`,
      expected: `the end of its log, ${positionName(lastIndex, lastTerm)}`,
      observed: positionName(lastLogIndex, lastLogTerm),
    });
  }

  /** A vote answers a request of the voter's term or a later one, from a log as good as its own (5.4.1). */
  private checkGrant({ kind, from, to, term }: Response): void {
    const server = this.world.nodes[from];
    const isPre = kind === 'pre-vote-response';
    // The answer to a pre-vote may carry the term of the voter.
    const possible = (this.asked[from] ?? []).filter(
      ({ request }) =>
        request.from === to &&
        (isPre ? request.kind !== 'vote-request' : request.kind === 'vote-request') &&
        (isPre || request.term === term),
    );
    const granted = possible.find(({ objection }) => objection === 'none');
    if (!isPre) this.votedAt[from] = granted?.at;
    if (granted !== undefined) return;
    // A vote for the winner decides nothing more.
    if (!isPre && this.world.checker.wasElected(to, term)) return;
    const asked = possible.at(-1);
    const gives = `${server.name} gives ${endpointName(to)} its ${isPre ? 'pre-vote' : `vote of term ${term}`}`;
    const about = { nodes: [to], term };
    if (asked?.objection === 'shorter-log') {
      const { request } = asked;
      const { core } = server;
      if (core === null || !possible.every((one) => isBehind(one.request, server))) return;
      this.report(isPre ? 'no-disruption' : 'leader-completeness', server, {
        rule: isPre ? 'pre-vote-for-shorter-log' : 'vote-for-shorter-log',
        about,
        message: `${gives}, although its own log is more up to date`,
        expected: `a log that ends at ${positionName(core.log.lastIndex, core.log.lastTerm)} or later`,
        observed: `the log of ${endpointName(to)} ends at ${positionName(request.lastLogIndex, request.lastLogTerm)}`,
      });
    } else if (!isPre) {
      this.report('term-and-vote-monotone', server, {
        rule: asked === undefined ? 'vote-not-asked-for' : 'vote-in-old-term',
        about,
        message: `${gives}, although ${asked === undefined ? 'no request of that term has reached it' : 'it was in a later term when the request arrived'}`,
        expected: 'it refuses a request of an earlier term',
        observed: 'it grants its vote',
      });
    }
  }

  heardLeader(server: Server, node: NodeView, term: Term): void {
    const { before } = this.world;
    // What a node does during a write may be due to earlier messages.
    if (term > before.term || server.disk.pending.length > 0) return;
    if (term < before.term) this.checkRefusal(server, node, term);
    else if (this.acknowledges(0)) {
      this.acceptedAt[server.id] = server.ownTicks;
      if (node.role.kind === 'candidate') this.checkYielding(server, node, term);
    }
  }

  /** A candidate that accepts the leader of its term becomes a follower (5.2). */
  private checkYielding(server: Server, { currentTerm }: NodeView, term: Term): void {
    if (currentTerm !== term || this.mayHurry[server.id]) return;
    this.report('no-disruption', server, {
      rule: 'candidate-stays',
      about: { term },
      message: `${server.name} accepts a request of the leader of term ${term}, but stays a candidate`,
      expected: 'it becomes a follower',
      observed: 'it still campaigns in that term',
    });
  }

  /** A request of an earlier term changes nothing (5.1). */
  private checkRefusal(server: Server, { log, commitIndex, role }: NodeView, term: Term): void {
    const { before, out } = this.world;
    if (role.kind === 'leader' && before.role === 'leader') return;
    let does: readonly [fact: string, words: string] | undefined;
    if (out.install !== null) does = ['snapshot', 'loads the snapshot'];
    else if (log.lastIndex !== before.lastIndex || log.lastTerm !== before.lastTerm)
      does = ['entries', 'changes its log'];
    else if (commitIndex > before.commitIndex) does = ['commit', 'raises its commitIndex'];
    else if (this.acknowledges(1)) does = ['acknowledgement', 'acknowledges entries'];
    if (does === undefined) return;
    this.report('term-and-vote-monotone', server, {
      rule: 'old-leader-obeyed',
      facts: [does[0]],
      about: { term },
      message: `${server.name} is in term ${before.term}, but obeys a request of term ${term}`,
      expected: 'it refuses or ignores a request of an earlier term',
      observed: `it ${does[1]}`,
    });
  }

  /** Whether this call acknowledges the log up to `index` or beyond. */
  private acknowledges(index: LogIndex): boolean {
    const { messages, messagesAfterWrite } = this.world.out;
    return hasAcknowledgement(messagesAfterWrite, index) || hasAcknowledgement(messages, index);
  }

  /** A follower gives its leader the whole election timeout (5.2). */
  timedOut(server: Server): void {
    const { id, name, ownTicks, core, options } = server;
    const { role, leaderId } = this.world.before;
    const [acceptedAt, mayHurry] = [this.acceptedAt[id], this.mayHurry[id]];
    const votedAt = this.votedAt[id];
    this.acceptedAt[id] = -1;
    this.votedAt[id] = undefined;
    if (core === null || role !== 'follower') return;
    this.mayHurry[id] = false;
    if (!mayHurry && votedAt !== undefined) this.checkPatience(server, core, votedAt);
    const least = options.electionTimeoutTicksMin;
    const waited = ownTicks - acceptedAt;
    // A library's clock may have moved within the tick in which the request arrived.
    if (mayHurry || acceptedAt < 0 || waited + 1 >= least) return;
    if (!mayVote(core.configuration, leaderId) || isSoleVoter(core.configuration, id)) return;
    this.report('no-disruption', server, {
      rule: 'times-out-early',
      facts: core.configurationIndex > core.commitIndex ? ['change-is-open'] : [],
      about: { nodes: [leaderId] },
      message: `${name} gives up its leader ${endpointName(leaderId)} before the shortest election timeout has passed`,
      expected: `it waits for at least ${least} ticks`,
      observed: `it accepted a request of its leader ${waited} of its ticks earlier`,
    });
  }

  /**
   * It gives the candidate for which it has voted as long (Figure 2). A library that takes no
   * timeouts from us may watch only its leader, and have no such timer.
   */
  private checkPatience(server: Server, { configuration }: NodeView, votedAt: number): void {
    const { id, name, ownTicks, options } = server;
    const least = options.electionTimeoutTicksMin;
    if (ownTicks - votedAt + 1 >= least || isSoleVoter(configuration, id)) return;
    if (!this.world.raft.about.can.has('timeouts')) return;
    this.report('no-disruption', server, {
      rule: 'vote-restarts-no-timer',
      about: { term: this.world.before.term },
      message: `${name} campaigns before the shortest election timeout has passed since its vote`,
      expected: `it waits for at least ${least} ticks`,
      observed: `it granted a vote that was asked for ${ownTicks - votedAt} of its ticks earlier`,
    });
  }

  /** A node that has asked for pre-votes raises its term only once those of a quorum have arrived. */
  advanced(server: Server, { role, currentTerm: term, configuration }: NodeView): void {
    const { evidence, before, nodes } = this.world;
    const { id, name } = server;
    if (role.kind !== 'candidate' || before.role !== 'pre-candidate' || this.mayHurry[id]) return;
    const campaign = evidence.campaignOf(id);
    if (campaign?.pre !== true || campaign.term !== term) return;
    const hasGranted = (voter: NodeId): boolean => voter === id || campaign.everGranted[voter];
    if ([configuration, before.configuration].some((one) => hasMajority(one, hasGranted))) return;
    const peers = [...nodes.keys()].filter((peer) => peer !== id && hasGranted(peer));
    this.report('no-disruption', server, {
      rule: 'too-few-pre-votes',
      about: { term },
      message: `${name} raises its term to ${term} without the pre-votes of a quorum`,
      expected: `pre-votes of a quorum of ${configurationText(configuration)}`,
      observed: `it has those of ${endpointNames(peers)}`,
    });
  }

  private report(property: PropertyId, { id, generation }: Server, words: Words): void {
    if (generation === this.world.generation)
      this.world.reportViolation({ property, node: id, ...words });
  }

  copy(world: World): ReceiverWatch {
    const copy = new ReceiverWatch(world);
    copy.asked = this.asked.slice();
    copy.acceptedAt = this.acceptedAt.slice();
    copy.votedAt = this.votedAt.slice();
    copy.mayHurry = this.mayHurry.slice();
    return copy;
  }
}

function hasAcknowledgement({ items, count }: World['out']['messages'], index: LogIndex): boolean {
  for (let at = 0; at < count; at++) {
    const message = items[at];
    if (message.kind === 'append-response' && message.success && message.matchIndex >= index)
      return true;
  }
  return false;
}

function isSameCampaign(one: Request, other: Request): boolean {
  return one.from === other.from && one.term === other.term && one.kind === other.kind;
}

/** Whether a voter's log is more up to date than a candidate's, in its memory and on its disk. */
function isBehind({ lastLogIndex: index, lastLogTerm: term }: Request, voter: Server): boolean {
  const { core, disk } = voter;
  return (
    core !== null &&
    isNewer(core.log.lastIndex, core.log.lastTerm, index, term) &&
    isNewer(disk.readableIndex, disk.readableTerm, index, term)
  );
}

function isNewer(index: LogIndex, term: Term, otherIndex: LogIndex, otherTerm: Term): boolean {
  return term > otherTerm || (term === otherTerm && index > otherIndex);
}
