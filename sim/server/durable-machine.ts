// A state machine that survives a crash. It is never ahead of the log on its disk, so the disk only
// notes how far it has come, and the state follows from the entries.

import type { ConfigurationAt, DurableState, LogIndex, Node, Term } from '../../core/index.ts';
import type { Server } from './server.ts';

/** The last entry that a durable state machine has applied, and the members as of then. */
export interface AppliedEnd {
  readonly index: LogIndex;
  readonly term: Term;
  readonly checksum: number;
  readonly members: ConfigurationAt;
  readonly generation: number;
}

/** Notes how far the state machine of a crashing node has come. */
export function keepApplied({ disk, machine, generation }: Server, core: Node): void {
  for (
    let index = Math.min(machine.lastApplied, disk.lastIndex);
    index > disk.base.index;
    index--
  ) {
    const checksum = core.log.checksumAt(index);
    if (checksum === undefined) return;
    if (disk.writtenAt(index)?.checksum !== checksum) continue;
    const members = core.configurations.findLast((known) => known.index <= index);
    const term = core.log.termAt(index) ?? 0;
    if (members !== undefined) disk.applied = { index, term, checksum, members, generation };
    return;
  }
}

/** That end, if it is after the snapshot, and the log that a node starts with has it. */
export function appliedIn(
  { disk, generation }: Server,
  durable: DurableState,
): AppliedEnd | undefined {
  const { applied } = disk;
  if (applied?.generation !== generation || applied.index <= (durable.snapshot?.index ?? 0))
    return undefined;
  const entry = durable.entries.find(({ index }) => index === applied.index);
  return entry?.checksum === applied.checksum ? applied : undefined;
}
