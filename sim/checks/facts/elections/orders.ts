// Tracks which nodes were told to campaign, by the test or by a TimeoutNow. Both are called orders here. An
// ordered campaign is exempt from the rules against early and disruptive elections.

import type { NodeId, Term, VoteRequest } from '../../../../core/index.ts';
import type { WorldView } from '../../../state/view.ts';
import { BLOCKING_HOLD_UPS, isBlocked, wasHeldUp } from '../../hold-ups.ts';
import type { Fault } from '../../../common/fault.ts';
import { blocksOnWrites } from '../../design.ts';

type CampaignOrderHistory = Readonly<typeof NO_CAMPAIGN_ORDERS>;

const NO_CAMPAIGN_ORDERS = {
  /** The node's term when the test last told it to campaign; -1 if it never did. */
  orderedInTerm: -1,
  /** The node's term when it last received a TimeoutNow of an earlier term; -1 if it never did. */
  oldOrderInTerm: -1,
  /** The term of the node's last campaign on a TimeoutNow of its own term; -1 for none. */
  obeyedWithTerm: -1,
  /** Terms for which the test made the node campaign by force. */
  forcedTerms: [] as readonly Term[],
  /**
   * Whether the node was told to campaign by force during a write, and may still do so, in a term that is
   * not known.
   */
  mayForceLate: false,
};

/**
 * A TimeoutNow or a `campaign` statement, which exempts one campaign of its node. It expires with that
 * campaign, with a restart, or after an election timeout in which the node was not blocked.
 */
export interface PendingCampaignOrder {
  readonly to: NodeId;
  readonly by: 'campaign' | 'forced-campaign' | 'timeout-now';
  readonly skipsPreVote: boolean;
  /** The term of the TimeoutNow. For a `campaign` statement, the node's term at that time. */
  readonly term: Term;
  /**
   * Whether the order arrived while the node was blocked. The next campaign that the node shows may then
   * predate the order.
   */
  readonly isQueued: boolean;
  readonly hasCampaigned: boolean;
  /** The node's own clock when the order arrived. */
  readonly at: number;
}

export const TOLD_TO_CAMPAIGN_EXEMPTION = {
  when: 'the test or the leader’s TimeoutNow has just told the node to campaign without a pre-vote',
  still: 'an order explains one campaign of that node, within one election timeout',
};

export class CampaignOrders {
  private byNode: (CampaignOrderHistory | undefined)[] = [];
  /** The orders that may still exempt a campaign. Copies share the array, so it is never changed in place. */
  private open: readonly PendingCampaignOrder[] = [];

  toldToCampaign(world: WorldView, to: NodeId, fault: Extract<Fault, { kind: 'campaign' }>): void {
    const term = world.nodes[to].core?.currentTerm;
    this.note(to, { orderedInTerm: term ?? -1 });
    if (fault.force && isBlocked(world, world.nodes[to])) this.note(to, { mayForceLate: true });
    // A library that has only one way to start an election may skip the pre-vote in it.
    const skipsPreVote =
      fault.force || fault.preVote === false || !world.raft.about.can.has('forced-campaigns');
    const by = fault.force ? 'forced-campaign' : 'campaign';
    this.give(world, { to, by, skipsPreVote, term: term ?? 0 });
  }

  give(
    world: WorldView,
    order: Pick<PendingCampaignOrder, 'to' | 'by' | 'skipsPreVote' | 'term'>,
  ): void {
    const host = world.nodes[order.to];
    const isQueued = isBlocked(world, host);
    this.open = [
      ...this.open,
      { ...order, isQueued, hasCampaigned: false, at: host.clock.ownTicks },
    ];
  }

  /** The unexpired orders for a node to campaign, without TimeoutNows of terms before `term`. */
  openTo(id: NodeId, term: Term = 0): readonly PendingCampaignOrder[] {
    return this.open.filter(
      (one) => one.to === id && (one.by !== 'timeout-now' || one.term >= term),
    );
  }

  /**
   * Notes whether a node that leaves the term `from` campaigns for `term` because of a TimeoutNow.
   * With mapped terms, that campaign can depose a later leader than the sender:
   *
   * 1. n2 leads term 1002, and its TimeoutNow to n1 is delayed.
   * 2. n0 wins term 2000, of which n1 hears nothing.
   * 3. The TimeoutNow arrives, and n1 campaigns by force for term 2001.
   */
  noteTransfer(id: NodeId, from: Term, term: Term): void {
    if (this.openTo(id, from).some(({ by }) => by === 'timeout-now'))
      this.note(id, { obeyedWithTerm: term });
  }

  /** Uses up a node's orders when it requests pre-votes for a term, or enters that term as a candidate. */
  campaigned(id: NodeId, term: Term, isPre: boolean): void {
    if (!this.open.some(({ to }) => to === id)) return;
    // Record the forced term now: a library that stores its term first had not shown it when the test forced
    // the campaign.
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
    this.close(({ to, at, hasCampaigned }) => {
      const host = world.nodes[to];
      const since =
        host.clock.ownTicks - (hasCampaigned ? 0 : host.options.electionTimeoutTicksMin);
      return at < since && !(blocksOnWrites(world) && wasHeldUp(host, BLOCKING_HOLD_UPS, since));
    });
  }

  private close(isOver: (order: PendingCampaignOrder) => boolean): void {
    if (!this.open.some(isOver)) return;
    const closed = this.open.filter(isOver);
    this.open = this.open.filter((one) => !closed.includes(one));
    for (const { to } of closed)
      if (this.of(to).mayForceLate && !this.openTo(to).some(({ by }) => by === 'forced-campaign'))
        this.note(to, { mayForceLate: false });
  }

  of(id: NodeId): CampaignOrderHistory {
    return (this.byNode[id] ??= { ...NO_CAMPAIGN_ORDERS, forcedTerms: [] });
  }

  note(id: NodeId, news: Partial<CampaignOrderHistory>): void {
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

  copy(): CampaignOrders {
    return Object.assign(new CampaignOrders(), { byNode: this.byNode.slice(), open: this.open });
  }
}
