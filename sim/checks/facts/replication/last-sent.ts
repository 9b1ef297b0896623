// Tracks what each leader has last sent to each peer, to tell a leader that sends nothing from a peer that
// ignores it.

import type { AppendRequest, LogIndex, NodeId, Term } from '../../../../core/index.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { Packet } from '../../../common/packet.ts';

/** What a leader has sent to one peer. Ticks are -1 for never. */
export interface LastSentToPeer {
  term: Term;
  /** The tick of the last AppendEntries. `entriesAt` is the tick of the last one that had entries. */
  appendAt: number;
  entriesAt: number;
  snapshotAt: number;
  /**
   * The last leaderCommit that was sent, at tick `commitAt`. A 0 is skipped, because some heartbeats and
   * adapters omit it.
   */
  commitIndex: LogIndex;
  commitAt: number;
}

type ReplicationRequest = Extract<Packet, { kind: 'append-request' | 'snapshot-request' }>;

export class LastSentTracker {
  /** Indexed by leader, and then by peer. */
  private offers: ((LastSentToPeer | undefined)[] | undefined)[] = [];

  /** What a leader has sent to a peer in its term. */
  of({ id, currentTerm }: NodeView, peer: NodeId): Readonly<LastSentToPeer> {
    const offer = this.offers[id]?.[peer];
    return offer?.term === currentTerm ? offer : nothingSentIn(currentTerm);
  }

  /** The last tick in which any leader sent a node AppendEntries or a snapshot; -1 for never. */
  lastTo(peer: NodeId): number {
    const offers = this.offers.flatMap((byPeer) => byPeer?.[peer] ?? []);
    return Math.max(-1, ...offers.flatMap(({ appendAt, snapshotAt }) => [appendAt, snapshotAt]));
  }

  sentSnapshot(request: ReplicationRequest, now: number): void {
    this.inTermOf(request).snapshotAt = now;
  }

  sentEntries(request: AppendRequest, now: number): void {
    const known = this.offers[request.from]?.[request.to];
    const offer = known?.term === request.term ? known : this.inTermOf(request);
    offer.appendAt = now;
    if (request.entries.length > 0) offer.entriesAt = now;
    if (request.leaderCommit === 0) return;
    offer.commitIndex = request.leaderCommit;
    offer.commitAt = now;
  }

  private inTermOf({ from, to, term }: ReplicationRequest): LastSentToPeer {
    const byPeer = (this.offers[from] ??= []);
    const known = byPeer[to];
    return known === undefined || known.term < term ? (byPeer[to] = nothingSentIn(term)) : known;
  }

  copy(): LastSentTracker {
    const copy = new LastSentTracker();
    copy.offers = this.offers.map((byPeer) => byPeer?.map((offer) => offer && { ...offer }));
    return copy;
  }
}

function nothingSentIn(term: Term): LastSentToPeer {
  return { term, appendAt: -1, entriesAt: -1, snapshotAt: -1, commitIndex: 0, commitAt: -1 };
}
