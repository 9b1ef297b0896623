// Injects errors into a node's storage reads and writes, its snapshots, and a server's system calls.

import type { NodeId } from '../../core/index.ts';
import { Unsupported } from '../common/declared/implementation.ts';
import type { FailingCall } from '../common/declared/whole-server.ts';
import type { FailingAccess, StorageAccess } from '../common/library.ts';
import { keepWritesFailing } from '../host/failing-disk.ts';
import { afterInjection, ERROR_FLAGS } from '../node/injected-errors.ts';
import type { World } from '../world/world.ts';
import type { HostView } from '../state/view.ts';

/**
 * Makes a node's next access of this kind return an error. With `isStored`, a write reaches the disk all the
 * same. Returns false if the node is paused.
 * Errors: throws `Unsupported`.
 */
export function failStorage(
  world: World,
  id: NodeId,
  access: StorageAccess,
  isStored = false,
): boolean {
  const host = world.node(id);
  const { core, disk } = host;
  const { library, about } = world.raft;
  if (core !== null && !host.isLive) return false;
  if (core === null && !about.can.has('start-errors')) throw Unsupported.of('start-errors');
  const isOfSnapshot = access === 'save' || access === 'load';
  const text = `its next ${isOfSnapshot ? 'snapshot ' : ''}${access} will return an error`;
  const code = isStored ? 'stored' : access;
  const more = isStored ? ', although it is stored' : '';
  world.noteFault(id, `disk-fails ${code}`, text + more, { kind: 'storage-error' });
  world.notes.addHostTrait(isOfSnapshot ? 'snapshots fail' : 'storage returns errors');
  if (isStored) world.notes.addHostTrait('a write is stored although it fails');
  if (library === undefined) {
    disk.failNext(access);
    if (access === 'write') disk.setStoresFailingWrite(isStored);
    return true;
  }
  const isLate = about.can.has('late-write-errors');
  const when = isStored ? 'stored' : isLate && access === 'write' && 'late';
  const failing: FailingAccess = { access, ...(when && { when }) };
  disk.setErrors(afterInjection(disk.errors, failing, core !== null));
  if (core === null) return true;
  host.life.noteStorageError();
  const order = { call: 'failStorage', ...failing };
  world.guarded(() => world.call(host, core, (out) => library.order(core, order, out)));
  return true;
}

/** Makes a server's next such call return an error. Returns false unless the node runs. */
export function failCall(world: World, id: NodeId, call: FailingCall): boolean {
  const host = world.node(id);
  const { core } = host;
  const { library } = world.raft;
  if (core === null || !host.isLive || library === undefined) return false;
  const text = `its next ${call} will return an error`;
  world.noteFault(id, `call-fails ${call}`, text, { kind: 'storage-error' });
  host.life.noteStorageError();
  const order = { call: 'failStorage', access: call };
  world.guarded(() => world.call(host, core, (out) => library.order(core, order, out)));
  return true;
}

/** Makes every write of a node return an error, also after a restart. Errors: throws `Unsupported`. */
export function failAllWrites(world: World, id: NodeId): void {
  if (!world.raft.about.can.has('start-errors')) throw Unsupported.of('start-errors');
  const host = world.node(id);
  host.disk.failAllWrites(world.now);
  world.noteFault(id, 'disk-fails all', 'its disk fails all writes', { kind: 'storage-error' });
  world.notes.addHostTrait('storage returns errors');
  world.guarded(() => keepWritesFailing(world, host));
}

/** Ends `failAllWrites`, and no other fault of the disk. */
export function acceptWrites(world: World, id: NodeId): void {
  const { disk } = world.node(id);
  if (disk.failingSince < 0) return;
  disk.acceptWrites();
  world.noteFault(id, 'disk-ok writes', 'its disk accepts writes again');
}

/** Whether an injected error for this kind of storage access is still pending. */
export function isErrorDue({ disk, core }: HostView, access: StorageAccess): boolean {
  const { due, told } = disk.errors;
  const isTold = core !== null && told.includes(access);
  return isTold || disk[ERROR_FLAGS[access]] || due.some((one) => one.access === access);
}
