// Which nodes were told to campaign, by the test or by a TimeoutNow.

import type { NodeId, Term, VoteRequest } from '../../../core/index.ts';

export interface Ordered {
  /** Its term when the test last told it to campaign; -1 if it never did. */
  readonly orderedInTerm: Term;
  /** Its term when it last got a TimeoutNow from the leader of an earlier one; -1 if it never did. */
  readonly oldOrderInTerm: Term;
  /** Terms for which the test made it campaign by force. */
  readonly forcedTerms: readonly Term[];
  /** Whether it was told so during a write. A library may then obey later, in a term that is not known. */
  readonly mayForceLate: boolean;
}

export class Orders {
  private byNode: (Ordered | undefined)[] = [];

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
    this.note(id, { forcedTerms: [...this.of(id).forcedTerms, term] });
  }

  /** Whether a RequestVote follows from `campaign … by force`. */
  wasForced({ from, term, force }: Pick<VoteRequest, 'from' | 'term' | 'force'>): boolean {
    const { forcedTerms, mayForceLate } = this.of(from);
    return forcedTerms.includes(term) || (force && mayForceLate);
  }

  copy(): Orders {
    return Object.assign(new Orders(), { byNode: this.byNode.slice() });
  }
}
