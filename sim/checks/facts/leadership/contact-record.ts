// The record that `Contacts` keeps for each node.

import type { Term } from '../../../../core/index.ts';
import { NEVER } from '../../../common/latency.ts';

/** Why a follower may vote for a candidate although a request of its leader has recently reached it. */
export type ContactLapse = 'rejected-request' | 'unread-request' | 'hurried';

/** An action of the test after which a leader may step down although a quorum has recently responded. */
export type TestInterference = 'ordered-campaign' | 'new-options';

/** When a node began to request pre-votes, and for which term. */
interface PreVoteStart {
  readonly at: number;
  readonly term: Term;
}

/** What is known of the contact between a node and the leader. */
export type LeaderContact = ReturnType<typeof noContact>;

export function noContact() {
  return {
    /**
     * The tick since which the node has been in unbroken contact with the leader; `NEVER` without
     * contact.
     */
    since: NEVER,
    /** The node's own clock when it last heard from the leader; -1 for never. */
    heardAt: -1,
    /**
     * The node's own clock at the last request that `leaderRequestOutcome` found `rejected` or
     * `unread`, and at the last request before `interruptContact`.
     */
    rejectedAt: -1,
    unreadAt: -1,
    interruptedAt: -1,
    /**
     * If the leader has sent the node a TimeoutNow: the term of its next campaign, or 0 before
     * that. Otherwise -1.
     */
    transferTerm: -1,
    /** The leader's own clock when the node last answered it; -1 for never. */
    answeredAt: -1,
    /**
     * The last answer that does not count, and why: a `TestInterference` has reset `answeredAt`, or
     * the answer has stayed on its TCP connection.
     */
    voidedAnswer: null as {
      readonly at: number;
      readonly by: TestInterference | 'unread-response';
    } | null,
    /**
     * The leader's unanswered requests to the node, with its own clock at each. Tracked only for
     * libraries with `rpcTimeout`.
     */
    requests: [] as readonly { readonly id: number; readonly at: number }[],
    asked: null as PreVoteStart | null,
    /** An earlier request whose pre-votes may still count, such as one from before a restart. */
    askedEarlier: null as PreVoteStart | null,
    /** Whether the node's timer may run out earlier than its options allow. */
    hasShortTimer: false,
  };
}

export function loseContact(contact: LeaderContact): void {
  contact.since = NEVER;
  contact.heardAt = contact.rejectedAt = contact.unreadAt = contact.interruptedAt = -1;
}

export function invalidateLastAnswer(contact: LeaderContact, by: TestInterference): void {
  if (contact.answeredAt >= 0) contact.voidedAnswer = { at: contact.answeredAt, by };
  contact.answeredAt = -1;
}

/** Ends a node's contact because the test or a TimeoutNow has made it give up its leader. */
export function interruptContact(contact: LeaderContact): void {
  const at = Math.max(contact.heardAt, contact.rejectedAt, contact.interruptedAt);
  loseContact(contact);
  contact.interruptedAt = at;
}
