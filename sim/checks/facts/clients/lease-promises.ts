// Explains why voters elected another node during a leader's lease. The reasons become details of a stale
// read.

import { NOBODY, type NodeId, type Term } from '../../../../core/index.ts';
import { hasMajority } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { Packet } from '../../../common/packet.ts';
import type { HostView } from '../../../state/view.ts';

/** What may have made a voter forget its leader, other than its own timer or a vote request. */
type PromiseReleaseReason =
  'voter-told-to-campaign' | 'later-term-in-a-response' | 'voter-restarted-during-lease';

/** A voter that hears from a leader promises to withhold its vote for the shortest election timeout. */
export class LeasePromises {
  /** By leader and follower: the follower's own clock when it last heard from that leader. */
  private heardAt: (number | undefined)[][] = [];
  /**
   * By voter and term: the first event that may have made the voter forget that term's leader since it last
   * heard from it.
   */
  private releases: (Map<Term, PromiseReleaseReason> | undefined)[] = [];

  heardLeader({ id, clock }: HostView, { currentTerm, leaderId }: NodeView, term: Term): void {
    if (term !== currentTerm || leaderId === NOBODY) return;
    (this.heardAt[leaderId] ??= [])[id] = clock.ownTicks;
    this.releases.at(id)?.delete(term);
  }

  toldToCampaign({ id, core }: HostView): void {
    if (core !== null) this.release(id, core.currentTerm, 'voter-told-to-campaign');
  }

  crashing({ id, core }: HostView): void {
    if (core !== null) this.release(id, core.currentTerm, 'voter-restarted-during-lease');
  }

  delivered(packet: Packet, nodes: readonly HostView[]): void {
    if (!isResponseWithSendersTerm(packet)) return;
    const { id, core } = nodes[packet.to];
    if (core !== null && packet.term > core.currentTerm)
      this.release(id, core.currentTerm, 'later-term-in-a-response');
  }

  private release(id: NodeId, term: Term, release: PromiseReleaseReason): void {
    const byTerm = (this.releases[id] ??= new Map<Term, PromiseReleaseReason>());
    byTerm.getOrInsert(term, release);
  }

  /**
   * The reasons why a leader's lease is no longer backed by a quorum. Empty if a quorum should still withhold
   * its votes, in which case a voter has broken its promise.
   */
  detailsOf({ id, configuration, currentTerm }: NodeView, nodes: readonly HostView[]): string[] {
    const hasPromised = (voter: NodeId): boolean => {
      const { options, clock } = nodes[voter];
      const heardAt = this.heardAt.at(id)?.[voter] ?? -Infinity;
      return voter === id || clock.ownTicks - heardAt < options.electionTimeoutTicksMin;
    };
    if (!hasMajority(configuration, hasPromised)) return ['promises-expired'];
    const releaseOf = (voter: NodeId): PromiseReleaseReason | undefined =>
      voter !== id && hasPromised(voter) ? this.releases.at(voter)?.get(currentTerm) : undefined;
    const isBound = (voter: NodeId): boolean => hasPromised(voter) && !releaseOf(voter);
    if (hasMajority(configuration, isBound)) return [];
    return [...new Set(nodes.flatMap((voter) => releaseOf(voter.id) ?? []))];
  }

  copy(): LeasePromises {
    return Object.assign(new LeasePromises(), {
      heardAt: this.heardAt.map((heard) => heard.slice()),
      releases: this.releases.map((byTerm) => new Map(byTerm)),
    });
  }
}

/** Whether a packet is a response with its sender's term. A granted pre-vote has the term that was asked for. */
function isResponseWithSendersTerm(packet: Packet): packet is Extract<Packet, { term: Term }> {
  const { kind } = packet;
  if (kind === 'pre-vote-response') return !packet.granted;
  return kind === 'append-response' || kind === 'snapshot-response' || kind === 'vote-response';
}
