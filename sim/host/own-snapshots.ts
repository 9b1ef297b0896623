// A library that does not report its writes keeps the state machine in snapshots of its own, as a list
// of commands. The host builds its state machine from that list.

import type { Entry, Node } from '../../core/index.ts';
import { answerApplied, answerReads } from './request-handler.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { StateMachine } from '../node/state-machine.ts';
import type { HostWorld } from './host-world.ts';

/**
 * Replaces a state machine by one that has applied these commands, and answers the clients that wait for
 * them.
 */
export function restoreCommands(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
  entries: readonly Entry[],
): void {
  const { checks, setup, hash, trace } = world;
  const { lastApplied } = host.machine;
  const count = entries.length === 1 ? '1 command' : `${entries.length} commands`;
  trace?.note(host.id, 'note', `loads a snapshot of ${count}`);
  checks.rules.restoringCommands(host, entries.length);
  const machine = new StateMachine(setup.sessionsMax, setup.service);
  host.replaceMachine(machine);
  for (const entry of entries) {
    if (world.halted) return;
    checks.commands?.applying(host, entry, true);
    const result = machine.apply(entry);
    if (entry.index > lastApplied && !world.halted) answerApplied(world, host, entry, result);
  }
  world.raft.acknowledgeApply(core, entries.length);
  hash.addFour(host.id, entries.length, 0, machine.digest);
  host.applier.beginAt(entries.length);
  answerReads(world, host);
}
