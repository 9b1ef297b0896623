// A disk on which all writes fail. An adapter holds one error at a time, so the host injects the next one
// whenever the library has hit the previous one. An injected error cannot be withdrawn, so a library that
// keeps running gets one more after the fault has ended.

import type { FailingAccess } from '../common/library.ts';
import { afterInjection } from '../node/injected-errors.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import type { HostWorld } from './host-world.ts';

/** Injects another write error if the disk fails all writes, and the adapter has no such error pending. */
export function keepWritesFailing(world: HostWorld, host: SimulatedHost): void {
  const { core, disk } = host;
  const { library } = world.raft;
  if (disk.failingSince < 0 || library === undefined || world.halted) return;
  if (core === null || !host.isLive || disk.errors.told.includes('write')) return;
  const text = 'its next write will return an error, because all do';
  world.noteFault(host.id, 'disk-fails again', text, { kind: 'storage-error' });
  const failing = failingWrite(world);
  disk.setErrors(afterInjection(disk.errors, failing, true));
  host.life.noteStorageError();
  world.call(host, core, (out) => library.order(core, { call: 'failStorage', ...failing }, out));
}

/**
 * The injected errors that are pending when a node starts, including a write error if its disk fails all
 * writes.
 */
export function errorsAtStart(world: HostWorld, { disk }: SimulatedHost): readonly FailingAccess[] {
  const { raft } = world;
  const keepsErrors = raft.about.can.has('start-errors');
  const due = keepsErrors ? disk.errors.due : [];
  const isMissing = disk.failingSince >= 0 && due.every(({ access }) => access !== 'write');
  return isMissing && raft.library !== undefined ? [...due, failingWrite(world)] : due;
}

/** Whether a write takes at least a tick to fail. Otherwise a library that retries at once would never let the tick end. */
export function failsSlowly({ raft }: HostWorld, { disk }: SimulatedHost): boolean {
  return disk.failingSince >= 0 && raft.about.can.has('late-write-errors');
}

function failingWrite({ raft }: HostWorld): FailingAccess {
  return { access: 'write', ...(raft.about.can.has('late-write-errors') && { when: 'late' }) };
}
