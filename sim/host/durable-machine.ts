// State machines that survive a crash. A library's state machine is never ahead of its durable log, so the
// disk only records the last applied entry, and a restart replays the log up to it. The
// state machine of the built-in Raft has a separate store.

import type { DurableState, Node } from '../../core/index.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { StateMachine } from '../node/state-machine.ts';
import type { LastAppliedEntry, StoredMachine } from '../node/disk.ts';
import type { HostWorld } from './host-world.ts';

/** At a crash, records on the disk the last applied entry that the durable log has too. */
export function recordLastApplied({ disk, machine, identity }: SimulatedHost, core: Node): void {
  for (
    let index = Math.min(machine.lastApplied, disk.lastIndex);
    index > disk.base.index;
    index--
  ) {
    const checksum = core.log.checksumAt(index);
    if (checksum === undefined) return;
    if (disk.writtenAt(index)?.checksum !== checksum) continue;
    const members = core.configurations.findLast((known) => known.index <= index);
    if (members !== undefined)
      disk.storeLastApplied({ index, checksum, members, generation: identity.generation });
    return;
  }
}

/**
 * The recorded last applied entry, if it is after the snapshot and still in the log that the node starts
 * with.
 */
export function lastAppliedIn(
  { disk, identity }: SimulatedHost,
  durable: DurableState,
): LastAppliedEntry | undefined {
  const { applied } = disk;
  if (
    applied?.generation !== identity.generation ||
    applied.index <= (durable.snapshot?.index ?? 0)
  )
    return undefined;
  const entry = durable.entries.find(({ index }) => index === applied.index);
  return entry?.checksum === applied.checksum ? applied : undefined;
}

/** Whether a durable state machine has a store of its own, which may be ahead of the log or behind it. */
export function hasSeparateMachineStore({ setup, raft }: HostWorld): boolean {
  if (setup.usesHost === true && setup.service?.isDurable === true) return true;
  return setup.hasDurableMachines === true && raft.library === undefined;
}

/**
 * Saves the state machine of a crashing node in its separate store, even if the log loses the applied
 * entries. If the durable snapshot covers them all, the store loses its writes since the node started
 * instead. So a restart may find the state machine ahead of the log, or behind the snapshot.
 */
export function storeMachine({ disk, machine, identity }: SimulatedHost, core: Node): void {
  const { lastApplied } = machine;
  // A state machine that is ahead of the commit index has applied nothing since the node started.
  if (lastApplied <= (disk.snapshot?.index ?? 0) || lastApplied > core.commitIndex) return;
  const term = core.log.termAt(lastApplied);
  if (term !== undefined) disk.storeMachine({ machine, term, generation: identity.generation });
}

/**
 * The state machine that a starting node finds in its separate store. A disaster recovery empties the store,
 * because the new log may lack its entries.
 */
export function storedMachineOf(
  { setup }: HostWorld,
  { disk, identity }: SimulatedHost,
): StoredMachine {
  if (disk.storedMachine?.generation === identity.generation) return disk.storedMachine;
  return {
    machine: new StateMachine(setup.sessionsMax, setup.service),
    term: 0,
    generation: identity.generation,
  };
}
