// What a host knows of the snapshots that its node sends, and which entries it keeps for them.

import { compactionLimit, type LogIndex, type Node, type NodeId } from '../../core/index.ts';
import type { Packet } from '../common/packet.ts';
import type { World } from '../world.ts';
import type { Server } from './server.ts';
import { busyClientsOf } from '../state/strain.ts';

/** The last snapshot that a node has sent to a peer. */
export interface SentSnapshot {
  readonly to: NodeId;
  readonly index: LogIndex;
  /** The tick of the sender's own clock in which it began with this snapshot. */
  readonly since: number;
}

/** How many of the longest election timeouts the host of a library waits for one transfer. */
const LIBRARY_PATIENCE = 20;

/** Notes a packet if it carries a snapshot. */
export function noteSentSnapshot(world: World, packet: Packet): void {
  const piece = packet.kind === 'fetch-response' ? packet.snapshot : packet;
  if (piece === null || !('index' in piece)) return;
  const { from, to } = packet;
  const { index } = piece;
  const server = world.nodes[from];
  if (server.sentSnapshots.some((one) => one.to === to && one.index === index)) return;
  const others = server.sentSnapshots.filter((one) => one.to !== to);
  server.sentSnapshots = [...others, { to, index, since: server.ownTicks }];
}

/**
 * The highest index that an automatic compaction may remove. The built-in Raft says that itself. A
 * library leaves it to its host, which waits for transfers as etcd's server does, but only under a
 * steady load: otherwise a compaction during a transfer is harmless, and a case worth testing.
 */
export function automaticCompactionLimit(world: World, server: Server, core: Node): LogIndex {
  if (world.raft.library === undefined) return compactionLimit(core);
  if (busyClientsOf(world) === 0 || core.role.kind !== 'leader') return Infinity;
  const patience = LIBRARY_PATIENCE * server.options.electionTimeoutTicksMax;
  const needs = server.sentSnapshots
    .filter(({ since }) => server.ownTicks - since < patience)
    .map(({ to, index }) => Math.max(index, world.evidence.acknowledged(core, to)));
  return Math.min(...needs);
}
