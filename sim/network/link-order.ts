// Links between nodes that deliver in the order of sending, as TCP does. They still lose and delay packets. A
// packet overtakes another only if the test asks for that.

import { isClient } from '../common/endpoint.ts';
import type { Packet } from '../common/packet.ts';

/**
 * The state of one FIFO link. Its packets have sequence numbers from 1, in the order of sending. `received`
 * never decreases, so a packet that arrives with a lower number was overtaken.
 */
interface FifoLinkState {
  /** The sequence number of the last packet that was sent. */
  sent: number;
  /** The highest sequence number that has reached the receiver. */
  received: number;
  /** The test allows the packets up to this sequence number to be overtaken. */
  overtakableUpTo: number;
  /** The tick in which the last packet is due. */
  due: number;
}

/**
 * Whether a packet arrives in order. If not, it is `overtaken` if the test allowed that, and otherwise
 * `stale`.
 */
export type ArrivalOrder = 'in-order' | 'overtaken' | 'stale';

/**
 * Keeps the links between nodes FIFO. It ignores clients, whose transport is not the library's. Copied with
 * the network.
 */
export class LinkOrder {
  /** The state of each link, by `linkKey`. */
  private streams = new Map<number, FifoLinkState>();
  /** The link and the sequence number of each packet. They never change, so copies share this map. */
  private sequences = new WeakMap<Packet, { readonly link: number; readonly sequence: number }>();

  /** Gives a packet the next sequence number on its link. */
  enter(packet: Packet, link: number): void {
    if (isClient(packet.from) || isClient(packet.to)) return;
    const stream = this.streams.getOrInsert(link, {
      sent: 0,
      received: 0,
      overtakableUpTo: 0,
      due: 0,
    });
    this.sequences.set(packet, { link, sequence: ++stream.sent });
  }

  /**
   * The tick in which a packet arrives: `due`, or later if it has to stay behind an earlier packet on its
   * link.
   */
  dueOf(packet: Packet, due: number, isLinkEmpty: () => boolean): number {
    const stream = this.streamOf(packet);
    if (stream === undefined) return due;
    // The link may be empty before `stream.due`, because the statements `settle` and `deliver` take packets
    // early.
    if (due >= stream.due || isLinkEmpty()) stream.due = due;
    return stream.due;
  }

  /** Lets this packet, and those before it, be overtaken. */
  loosen(packet: Packet): void {
    const stream = this.streamOf(packet);
    if (stream !== undefined)
      stream.overtakableUpTo = Math.max(stream.overtakableUpTo, this.sequenceOf(packet));
  }

  /** Undoes every `loosen`, so that all overtaken packets count as stale. */
  tighten(): void {
    for (const stream of this.streams.values()) stream.overtakableUpTo = 0;
  }

  /** Notes that a packet has reached its receiver. */
  arrive(packet: Packet): ArrivalOrder {
    const stream = this.streamOf(packet);
    const sequence = this.sequenceOf(packet);
    if (stream === undefined) return 'in-order';
    if (sequence < stream.received)
      return sequence <= stream.overtakableUpTo ? 'overtaken' : 'stale';
    stream.received = sequence;
    return 'in-order';
  }

  /** Whether a packet that was sent later on the same link has already arrived. */
  isBehind(packet: Packet): boolean {
    return this.sequenceOf(packet) < (this.streamOf(packet)?.received ?? 0);
  }

  private streamOf(packet: Packet): FifoLinkState | undefined {
    return this.streams.get(this.sequences.get(packet)?.link ?? -1);
  }

  private sequenceOf(packet: Packet): number {
    return this.sequences.get(packet)?.sequence ?? 0;
  }

  copy(): LinkOrder {
    const copy = new LinkOrder();
    copy.streams = new Map([...this.streams].map(([link, stream]) => [link, { ...stream }]));
    copy.sequences = this.sequences;
    return copy;
  }
}
