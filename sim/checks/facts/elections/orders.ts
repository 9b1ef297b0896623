// Which nodes were told to campaign, by the test or by a TimeoutNow.

import type { NodeId, Term, VoteRequest } from '../../../../core/index.ts';
import type { WorldView } from '../../../listener.ts';
import { isBlocked } from '../../hold-ups.ts';

export interface Ordered {
  /** Its term when the test last told it to campaign; -1 if it never did. */
  readonly orderedInTerm: Term;
  /** Its term when it last got a TimeoutNow from the leader of an earlier one; -1 if it never did. */
  readonly oldOrderInTerm: Term;
  /** Terms for which the test made it campaign by force. */
  readonly forcedTerms: readonly Term[];
  /**
   * Whether it was told to campaign by force during a write, and may still do so, in a term that is
   * not known.
   */
  readonly mayForceLate: boolean;
}

/** An order that explains one campaign. It ends with that campaign, a crash, or after an election timeout. */
export interface OpenOrder {
  readonly to: NodeId;
  readonly by: 'campaign' | 'forced-campaign' | 'timeout-now';
  readonly skipsPreVote: boolean;
  /** That of the TimeoutNow, or else that of the node. */
  readonly term: Term;
  /** Whether it arrived while the node was blocked. The next campaign to show may then be an earlier one. */
  readonly isQueued: boolean;
  readonly hasCampaigned: boolean;
  /** The node's own clock when the order arrived, or when the node was last blocked since. */
  readonly at: number;
}

export class Orders {
  private byNode: (Ordered | undefined)[] = [];
  /** Replaced, never changed. */
  private open: readonly OpenOrder[] = [];

  give(
    world: WorldView,
    { to, by, skipsPreVote, term }: Pick<OpenOrder, 'to' | 'by' | 'skipsPreVote' | 'term'>,
  ): void {
    const server = world.nodes[to];
    const isQueued = isBlocked(world, server);
    this.open = [
      ...this.open,
      { to, by, skipsPreVote, term, isQueued, hasCampaigned: false, at: server.ownTicks },
    ];
  }

  /** A TimeoutNow counts only if it is of `term` or a later one. */
  openTo(id: NodeId, term: Term = 0): readonly OpenOrder[] {
    return this.open.filter(
      (one) => one.to === id && (one.by !== 'timeout-now' || one.term >= term),
    );
  }

  /** A node requests pre-votes for a term, or enters it as a candidate. */
  campaigned(id: NodeId, term: Term, isPre: boolean): void {
    if (!this.open.some(({ to }) => to === id)) return;
    // A library that stores its term first shows it only after the call.
    const isForced = this.openTo(id).some(
      ({ by, isQueued }) => by === 'forced-campaign' && !isQueued,
    );
    if (isForced && !isPre) this.noteForced(id, term);
    this.open = this.open.flatMap((one) => {
      if (one.to !== id || (isPre && one.by !== 'campaign')) return [one];
      return one.isQueued ? [{ ...one, hasCampaigned: true }] : [];
    });
  }

  started(id: NodeId): void {
    this.close(({ to }) => to === id);
  }

  tickEnded(world: WorldView): void {
    if (this.open.length === 0) return;
    const { nodes } = world;
    const waits = ({ to }: OpenOrder): boolean => isBlocked(world, nodes[to]);
    if (this.open.some(waits))
      this.open = this.open.map((one) =>
        waits(one) ? { ...one, at: nodes[one.to].ownTicks } : one,
      );
    this.close((one) => {
      const { ownTicks, options } = nodes[one.to];
      return ownTicks - one.at > (one.hasCampaigned ? 0 : options.electionTimeoutTicksMin);
    });
  }

  private close(isOver: (order: OpenOrder) => boolean): void {
    if (!this.open.some(isOver)) return;
    const closed = this.open.filter(isOver);
    this.open = this.open.filter((one) => !closed.includes(one));
    for (const { to } of closed)
      if (this.of(to).mayForceLate && !this.openTo(to).some(({ by }) => by === 'forced-campaign'))
        this.note(to, { mayForceLate: false });
  }

  of(id: NodeId): Ordered {
    return (this.byNode[id] ??= {
      orderedInTerm: -1,
      oldOrderInTerm: -1,
      forcedTerms: [],
      mayForceLate: false,
    });
  }

  note(id: NodeId, news: Partial<Ordered>): void {
    this.byNode[id] = { ...this.of(id), ...news };
  }

  noteForced(id: NodeId, term: Term): void {
    const { forcedTerms } = this.of(id);
    if (!forcedTerms.includes(term)) this.note(id, { forcedTerms: [...forcedTerms, term] });
  }

  /** Whether a RequestVote follows from `campaign … by force`. */
  wasForced({ from, term, force }: Pick<VoteRequest, 'from' | 'term' | 'force'>): boolean {
    const { forcedTerms, mayForceLate } = this.of(from);
    return forcedTerms.includes(term) || (force && mayForceLate);
  }

  copy(): Orders {
    return Object.assign(new Orders(), { byNode: this.byNode.slice(), open: this.open });
  }
}
