// How many writes in a row a library makes after each kind of packet. That is learned and not assumed,
// because libraries differ: one stores a new term with its vote, another after every heartbeat.

import type { Node } from '../../core/index.ts';
import type { AheadPacket } from '../index.ts';

/** Statistics on the writes that a library makes after one kind of packet, on a disk without latency. */
export interface WriteStatistics {
  /** How many packets of this kind were observed. */
  seen: number;
  /** The most consecutive writes that have followed one such packet. */
  most: number;
}

export class WriteStatisticsByPacket {
  private readonly byKind = new Map<string, WriteStatistics[]>();

  /** The write statistics for a packet that a node is about to get. */
  of(node: Node, packet: AheadPacket): WriteStatistics {
    const kind = packet.kind === 'client-request' ? packet.ask.kind : packet.kind;
    const habits = this.byKind.getOrInsert(kind, []);
    return (habits[packetClassOf(node, packet)] ??= { seen: 0, most: 0 });
  }
}

/**
 * Classifies a packet by what decides most libraries' writes: a higher term, the node's role, and new or
 * overlapping entries.
 */
function packetClassOf({ role, currentTerm, log }: Node, packet: AheadPacket): number {
  if (packet.kind !== 'client-request' && 'term' in packet && packet.term > currentTerm) return 0;
  if (packet.kind !== 'append-request') return role.kind === 'leader' ? 1 : 2;
  if (packet.entries.length === 0) return role.kind === 'follower' ? 3 : 4;
  return packet.prevLogIndex < log.lastIndex ? 5 : 6;
}
