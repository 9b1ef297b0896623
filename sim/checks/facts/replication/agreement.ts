// How far a node's log agrees with the committed one.

import type { LogIndex } from '../../../../core/index.ts';
import type { Ledger } from '../ledger.ts';
import type { HostView } from '../../../state/view.ts';

/**
 * The last index, at most `upTo`, up to which a node's log equals the committed log. A deposed leader can
 * have other entries at committed indexes.
 */
export function lastIndexMatchingCommittedLog(
  ledger: Ledger,
  host: HostView,
  upTo: LogIndex,
): LogIndex {
  const last = Math.min(ledger.committedIndex, upTo);
  if (host.observed.chain[last] === ledger.committed.chain[last]) return last;
  return firstDifference(ledger, host, last) - 1;
}

/**
 * The first index at which a node's log differs from the committed log. Binary search works, because all
 * later hashes differ too.
 */
export function firstDifference({ committed }: Ledger, host: HostView, upTo: LogIndex): LogIndex {
  let low = 1;
  let high = upTo;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (host.observed.chain[middle] === committed.chain[middle]) low = middle + 1;
    else high = middle;
  }
  return low;
}
