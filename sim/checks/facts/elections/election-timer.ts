// What has reset a node's election timer, and what may make it expire early.

import { NEVER } from '../../../common/latency.ts';

/** Before every tick. Unlike `-Infinity`, V8 stores it unboxed. */
export const LONG_AGO = -NEVER;

/** What is known of a node's election timer. All times are by the node's own clock. */
export type ElectionTimer = ReturnType<typeof newElectionTimer>;

export function newElectionTimer(timeout: number) {
  return {
    /** The term of the last request of a leader. */
    term: 0,
    /**
     * When the node last handled a leader's request. The next two fields are for the other results
     * of `leaderRequestOutcome`.
     */
    heardAt: LONG_AGO,
    rejectedAt: LONG_AGO,
    unreadAt: LONG_AGO,
    /** When the RequestVote arrived that the node last granted. */
    votedAt: LONG_AGO,
    /** When the test last told the node to forget its leader, or that the leader is unreachable. */
    suspectedAt: LONG_AGO,
    /**
     * The shortest timeout that the node's options have allowed, or that the test has set, since it
     * last timed out.
     */
    timeout,
  };
}
