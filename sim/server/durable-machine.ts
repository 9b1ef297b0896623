// A state machine that survives a crash. That of a library is never ahead of the log on its disk, so
// the disk only notes how far it has come, and the state follows from the entries. Since edition 1.1,
// that of the built-in Raft is stored apart.

import type { ConfigurationAt, DurableState, LogIndex, Node, Term } from '../../core/index.ts';
import type { World } from '../world.ts';
import type { Server } from './server.ts';
import { StateMachine } from './state-machine.ts';

/** The last entry that a durable state machine has applied, and the members as of then. */
export interface AppliedEnd {
  readonly index: LogIndex;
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
    if (members !== undefined) disk.applied = { index, checksum, members, generation };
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

/** Whether a durable state machine has a store of its own, which may be ahead of the log or behind it. */
export function isStoredApart({ setup, edition, raft }: World): boolean {
  return (
    setup.hasDurableMachines === true &&
    edition.storesMachinesApart === true &&
    raft.library === undefined
  );
}

/** What such a store holds. The machine is never changed, so copies of a world share it. */
export interface StoredMachine {
  readonly machine: StateMachine;
  readonly term: Term;
  readonly generation: number;
}

/**
 * The store of a crashing node keeps all that was applied, even if the log's write is lost. But if
 * the snapshot on disk covers that, the store loses its writes since the node started.
 */
export function storeMachine({ disk, machine, generation }: Server, core: Node): void {
  const { lastApplied } = machine;
  // Beyond the commit index, the machine is still the one that the node started with.
  if (lastApplied <= (disk.snapshot?.index ?? 0) || lastApplied > core.commitIndex) return;
  const term = core.log.termAt(lastApplied);
  if (term !== undefined) disk.storedMachine = { machine, term, generation };
}

/** What a node finds in that store. A recovery empties it, because the new log may lack its entries. */
export function storedMachineOf({ setup }: World, { disk, generation }: Server): StoredMachine {
  if (disk.storedMachine?.generation === generation) return disk.storedMachine;
  return { machine: new StateMachine(setup.sessionsMax, setup.machine), term: 0, generation };
}
