// What the disks of a cluster hold.

import type { ConfigurationAt, Entry, LogIndex } from '../../../../core/index.ts';
import { hasMajority } from '../../../common/majority.ts';
import type { NodeView } from '../../../common/node-view.ts';
import type { Server } from '../../../server/server.ts';

/** Whether a disk has an entry and its term, or had them when it was wiped after its acknowledgement. */
export function stores(server: Server | undefined, entry: Entry): boolean {
  if (server === undefined) return false;
  const { disk } = server;
  const written = disk.term < entry.term ? undefined : disk.writtenAt(entry.index);
  const stored = written ?? disk.lostEntryAt(entry.index);
  return stored !== undefined && isSameEntry(stored, entry);
}

/** Whether a disk has an entry, but an earlier term, so that it does not count. */
export function storesWithoutTerm({ disk }: Server, entry: Entry): boolean {
  const written = disk.term < entry.term ? disk.writtenAt(entry.index) : undefined;
  return written !== undefined && isSameEntry(written, entry);
}

/** The first entry of a leader's term from a configuration to `upTo`, if a majority of that has it on disk (5.4.2). Otherwise 0. */
export function provenCommit(
  nodes: readonly Server[],
  { log, currentTerm }: NodeView,
  { index: from, configuration }: ConfigurationAt,
  upTo: LogIndex,
): LogIndex {
  for (let index = from; index <= upTo; index++) {
    const entry = log.entryAt(index);
    if (entry?.term !== currentTerm) continue;
    return hasMajority(configuration, (id) => stores(nodes[id], entry)) ? index : 0;
  }
  return 0;
}

/** Whether two entries are equal, or were before one of them was damaged on its disk. */
function isSameEntry(one: Entry, other: Entry): boolean {
  if (one === other) return true;
  const hasSameContent = one.command === other.command || one.checksum === other.checksum;
  return one.term === other.term && hasSameContent;
}
