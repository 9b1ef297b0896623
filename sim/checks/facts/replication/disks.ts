// What the disks of a cluster hold.

import type { ConfigurationAt, Entry, LogIndex } from '../../../../core/index.ts';
import { hasMajority } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { HostView } from '../../../state/view.ts';

/**
 * Whether a node has stored an entry and a term at least as high. A wiped disk counts if it had the entry,
 * because its acknowledgement may still arrive.
 */
export function hasStoredEntry(host: HostView | undefined, entry: Entry): boolean {
  if (host === undefined) return false;
  const { disk } = host;
  const written = disk.term < entry.term ? undefined : disk.writtenAt(entry.index);
  const stored = written ?? disk.lostEntryAt(entry.index);
  return stored !== undefined && isSameEntry(stored, entry);
}

/**
 * Whether a disk has an entry, but its stored term is below the entry's. Such a copy does not count toward a
 * quorum.
 */
export function storesWithoutTerm({ disk }: HostView, entry: Entry): boolean {
  const written = disk.term < entry.term ? disk.writtenAt(entry.index) : undefined;
  return written !== undefined && isSameEntry(written, entry);
}

/**
 * An index that the disks prove to be committed, or 0. It is that of the first entry of the leader's term
 * between a configuration and `upTo`, if a majority of that configuration has stored the entry (paper 5.4.2).
 */
export function provenCommit(
  nodes: readonly HostView[],
  { log, currentTerm }: NodeView,
  { index: from, configuration }: ConfigurationAt,
  upTo: LogIndex,
): LogIndex {
  for (let index = from; index <= upTo; index++) {
    const entry = log.entryAt(index);
    if (entry?.term !== currentTerm) continue;
    return hasMajority(configuration, (id) => hasStoredEntry(nodes[id], entry)) ? index : 0;
  }
  return 0;
}

/** Whether two entries are equal, or were before one of them was damaged on its disk. */
function isSameEntry(one: Entry, other: Entry): boolean {
  if (one === other) return true;
  const hasSameContent = one.command === other.command || one.checksum === other.checksum;
  return one.term === other.term && hasSameContent;
}
