// How many writes in a row a library makes after each kind of packet. That is learned and not assumed,
// because libraries differ: one stores a new term with its vote, another after every heartbeat.

import type { Node } from '../../core/index.ts';
import type { AheadPacket } from '../index.ts';

/** What has followed one kind of packet, on disks that take no time. */
export interface WriteHabit {
  /** How many such packets were watched. */
  seen: number;
  /** The most writes in a row. */
  most: number;
}

export class WriteHabits {
  private readonly byKind = new Map<string, WriteHabit[]>();

  /** The habit for a packet that a node is about to get. */
  of(node: Node, packet: AheadPacket): WriteHabit {
    const kind = packet.kind === 'client-request' ? packet.ask.kind : packet.kind;
    let habits = this.byKind.get(kind);
    if (habits === undefined) this.byKind.set(kind, (habits = []));
    return (habits[situationOf(node, packet)] ??= { seen: 0, most: 0 });
  }
}

/** A small number for what makes a difference to the writes of most libraries. */
function situationOf({ role, currentTerm, log }: Node, packet: AheadPacket): number {
  if (packet.kind !== 'client-request' && 'term' in packet && packet.term > currentTerm) return 0;
  if (packet.kind !== 'append-request') return role.kind === 'leader' ? 1 : 2;
  if (packet.entries.length === 0) return role.kind === 'follower' ? 3 : 4;
  return packet.prevLogIndex < log.lastIndex ? 5 : 6;
}
