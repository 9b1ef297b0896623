// What has reset a node's election timer, and what may make it expire early.

import type { Term } from '../../../../core/index.ts';

export const LONG_AGO = -Infinity;

/** Times are by the node's own clock. */
export interface Patience {
  /** The term of the last request of a leader. */
  term: Term;
  /** When the last request arrived that `hearingOf` gave each of its results. */
  heardAt: number;
  rejectedAt: number;
  unreadAt: number;
  /** When it got the last request for a vote that it granted. */
  votedAt: number;
  /** When the test last told it to forget its leader, or that this is unreachable. */
  suspectedAt: number;
  /** The shortest timeout that its options have allowed, or that the test has set, since it last timed out. */
  timeout: number;
}

export function freshPatience(timeout: number): Patience {
  return {
    term: 0,
    heardAt: LONG_AGO,
    rejectedAt: LONG_AGO,
    unreadAt: LONG_AGO,
    votedAt: LONG_AGO,
    suspectedAt: LONG_AGO,
    timeout,
  };
}
