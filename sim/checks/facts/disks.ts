// What the disks of a cluster hold.

import type { Entry } from '../../../core/index.ts';
import type { Server } from '../../server/server.ts';

/** Whether a disk has an entry and its term, or had them when it was wiped after its acknowledgement. */
export function stores(server: Server | undefined, entry: Entry): boolean {
  if (server === undefined) return false;
  const { disk } = server;
  const written = disk.term < entry.term ? undefined : disk.writtenAt(entry.index);
  const stored = written ?? disk.lostEntryAt(entry.index);
  return stored !== undefined && isSameEntry(stored, entry);
}

/** Whether two entries are equal, or were before one of them was damaged on its disk. */
function isSameEntry(one: Entry, other: Entry): boolean {
  if (one === other) return true;
  const hasSameContent = one.command === other.command || one.checksum === other.checksum;
  return one.term === other.term && hasSameContent;
}
