// Errors that a host passes on to its node: those of the storage, and of a state machine's snapshots.

import type { NodeId } from '../../core/index.ts';
import type { StorageAccess } from '../common/library.ts';
import type { World } from '../world.ts';

/** The core leaves its disk and its state machine to its host, which keeps these. */
const FLAGS = {
  write: 'failsNextSync',
  read: 'failsNextRead',
  save: 'failsNextSave',
  load: 'failsNextLoad',
} as const;

/**
 * Makes a node's next access of this kind return an error. With `isStored`, a write reaches the disk all the same. Returns
 * false if the node does not run.
 */
export function failStorage(
  world: World,
  id: NodeId,
  access: StorageAccess,
  isStored = false,
): boolean {
  const server = world.node(id);
  const { core, disk } = server;
  const { library, about } = world.raft;
  if (core === null || !server.isLive) return false;
  const isOfSnapshot = access === 'save' || access === 'load';
  const text = `its next ${isOfSnapshot ? 'snapshot ' : ''}${access} will return an error`;
  const [code, more] = isStored ? ['stored', ', although it is stored'] : [access, ''];
  world.noteFault(id, `disk-fails ${code}`, text + more, { kind: 'storage-error' });
  world.noteHost(isOfSnapshot ? 'snapshots fail' : 'storage returns errors');
  if (isStored) world.noteHost('a write is stored although it fails');
  if (library === undefined) {
    disk[FLAGS[access]] = true;
    if (access === 'write') disk.storesFailingWrite = isStored;
    return true;
  }
  server.hasStorageError = true;
  const isLate = world.edition.hasHarshHosts === true && about.can.has('late-write-errors');
  const when = isStored ? 'stored' : isLate && access === 'write' && 'late';
  const order = { call: 'failStorage', access, ...(when && { when }) };
  world.guarded(() => world.call(server, core, (out) => library.order(core, order, out)));
  return true;
}
