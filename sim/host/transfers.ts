// What a host knows of the snapshots that its node sends, and which entries it keeps for them.

import { compactionLimit, type LogIndex, type Node } from '../../core/index.ts';
import type { Packet } from '../common/packet.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { busyClientsOf } from '../state/strain.ts';
import type { HostWorld } from './host-world.ts';

/** How many of the longest election timeouts the host of a library waits for one transfer. */
const LIBRARY_PATIENCE = 20;

/** Notes a packet if it carries a snapshot. */
export function noteSentSnapshot(world: HostWorld, packet: Packet): void {
  const piece = packet.kind === 'fetch-response' ? packet.snapshot : packet;
  if (piece === null || !('index' in piece)) return;
  const { from, to } = packet;
  const { compaction, clock } = world.nodes[from];
  compaction.noteSent(to, piece.index, clock.ownTicks);
}

/**
 * The highest index that an automatic compaction may remove. The built-in Raft says that itself. A
 * library leaves it to its host, which waits for transfers as etcd's server does, but only under a
 * steady load: otherwise a compaction during a transfer is harmless, and a case worth testing.
 */
export function automaticCompactionLimit(
  world: HostWorld,
  host: SimulatedHost,
  core: Node,
): LogIndex {
  if (world.raft.library === undefined) return compactionLimit(core);
  if (busyClientsOf(world) === 0 || core.role.kind !== 'leader') return Infinity;
  const patience = LIBRARY_PATIENCE * host.options.electionTimeoutTicksMax;
  const needs = host.compaction.sentSnapshots
    .filter(({ since }) => host.clock.ownTicks - since < patience)
    .map(({ to, index }) => Math.max(index, world.evidence.acknowledged(core, to)));
  return Math.min(...needs);
}
