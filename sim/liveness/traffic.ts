// Records the messages that the nodes of a stalled cluster still exchange, which show where it is stuck.

import type { Endpoint } from '../common/endpoint.ts';
import type { Packet } from '../common/packet.ts';
import type { Listener } from '../state/listener.ts';

/**
 * How many packets are kept for each link and kind. A few suffice, because a stalled cluster repeats itself.
 */
const PACKETS_KEPT = 4;

/**
 * The last few packets of each link and kind. AppendEntries with entries, and rejections, are kept apart from
 * heartbeats.
 */
export class RecentTraffic implements Listener {
  private readonly packets = new Map<string, Packet[]>();
  private readonly counts = new Map<string, number>();

  sent(packet: Packet): void {
    const key = `${packet.from} ${packet.to} ${packet.kind} ${carriesOrRejectsEntries(packet)}`;
    const last = this.packets.get(key);
    if (last === undefined) this.packets.set(key, [packet]);
    else if (last.push(packet) > PACKETS_KEPT) last.shift();
    this.counts.set(key, (this.counts.get(key) ?? 0) + 1);
  }

  /**
   * How many packets of this kind were sent on a link since recording began. `clear` does not reset the
   * count.
   */
  count(from: Endpoint, to: Endpoint, kind: 'vote-request' | 'vote-response'): number {
    return this.counts.get(`${from} ${to} ${kind} false`) ?? 0;
  }

  /** A sender's last packets. Without `to`: to any receiver. */
  from(from: Endpoint, to?: Endpoint): readonly Packet[] {
    const all = [...this.packets.values()].flat();
    return all.filter((packet) => packet.from === from && (to ?? packet.to) === packet.to);
  }

  /** Whether a node has lately rejected a request of a client; without `to`, of any client. */
  hasRejected(from: Endpoint, to?: Endpoint): boolean {
    return this.from(from, to).some((one) => one.kind === 'client-response' && !one.answer.ok);
  }

  clear(): void {
    this.packets.clear();
  }

  copy(): null {
    return null;
  }
}

/**
 * Whether a packet carries entries or rejects them. Heartbeats and their responses must not evict such
 * packets.
 */
function carriesOrRejectsEntries(packet: Packet): boolean {
  return packet.kind === 'append-request' ? packet.entries.length > 0 : isAppendRejection(packet);
}

export function isAppendRejection(packet: Packet): boolean {
  return packet.kind === 'append-response' && !packet.success;
}
