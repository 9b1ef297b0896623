// The reasons for which any leader may step down, whether or not it is being removed.

import type { Endpoint } from '../../../common/endpoint.ts';
import type { Fault } from '../../../common/fault.ts';
import { holdUpExemptions, wasHeldUp } from '../../hold-ups.ts';
import type { HostView } from '../../../state/view.ts';

/**
 * A follower's rejection of a request from an earlier term carries the follower's own term. So it looks like
 * contact with the leader, although the library may ignore it:
 *
 * 1. n0 leads term 1, and its AppendEntries to n1 are delayed. n2 is cut off.
 * 2. n0 steps down, and wins term 2 with n1's vote.
 * 3. One request of term 1 arrives, and n1 rejects it with term 2.
 * 4. n0 ignores that response, and steps down because no quorum has answered its requests of term 2.
 *
 * A library may also ignore a response from before a node's addition, because the id may have changed hands:
 *
 * 1. n0 removes n1, and keeps sending to it until n1 knows of that. One of those requests is delayed.
 * 2. n0 adds n1 again, with a new record of its progress. Later requests to n1 are lost.
 * 3. The delayed request arrives, and n1 answers it. n0 ignores that response, and steps down.
 */
export const EARLIER_REQUEST_EXEMPTION = {
  when: 'a library may have ignored answers to requests that its leader sent before it took office, or before it added that node',
  still: 'the recent answers to its later requests are no quorum',
};

export const LATER_TERM_SEEN_EXEMPTION = {
  when: 'a response has shown the leader a later term, which it need not enter',
  still: 'that was within an election timeout, apart from its writes',
};

export const DISK_EXEMPTIONS = {
  ...holdUpExemptions(['stalled-disk'], 'it has been writing for half an election timeout'),
  ...holdUpExemptions(
    ['storage-error'],
    'it steps down once for each error, within an election timeout',
  ),
};

/** By node: the storage errors for which it has not stepped down yet. */
type StorageErrorCounts = (number | undefined)[];

export function countStorageError(
  errors: StorageErrorCounts,
  endpoint: Endpoint,
  { kind }: Fault,
): void {
  if (kind === 'storage-error') errors[endpoint] = (errors[endpoint] ?? 0) + 1;
}

/** Uses up one of a node's recent storage errors to explain a step-down. Returns false if none is left. */
export function consumeStorageError(errors: StorageErrorCounts, host: HostView): boolean {
  const left = wasHeldUp(host, ['storage-error']) ? (errors[host.id] ?? 0) : 0;
  errors[host.id] = Math.max(0, left - 1);
  return left > 0;
}
