// Links between nodes that deliver in the order of sending, as TCP does. They still lose and delay
// packets. Only a line that asks for it lets one packet overtake another.

import { isClient } from '../common/endpoint.ts';
import type { Packet } from '../common/packet.ts';

/** Places count the packets of one link, from 1. */
interface Stream {
  /** The place of the last packet that was sent. */
  sent: number;
  /** The highest place that has reached the receiver. */
  received: number;
  /** A line of the test lets packets up to this place be overtaken. */
  loose: number;
  /** The tick in which the last packet is due. */
  due: number;
}

/** `overtaken`: a line of the test let a later packet go first. `stale`: nothing did. */
export type Turn = 'in-order' | 'overtaken' | 'stale';

/** Copied with the network. It ignores the packets of clients, whose transport is not the library's. */
export class LinkOrder {
  /** By the key of the link. */
  private streams = new Map<number, Stream>();
  /** Shared between copies: a packet keeps its place for good. */
  private places = new WeakMap<Packet, { readonly link: number; readonly place: number }>();

  /** Gives a packet the next place on its link. */
  enter(packet: Packet, link: number): void {
    if (isClient(packet.from) || isClient(packet.to)) return;
    const stream = this.streams.get(link) ?? { sent: 0, received: 0, loose: 0, due: 0 };
    this.streams.set(link, stream);
    this.places.set(packet, { link, place: ++stream.sent });
  }

  /** The tick in which a packet arrives that would take until `due` on an empty link. */
  dueOf(packet: Packet, due: number, isLinkEmpty: () => boolean): number {
    const stream = this.streamOf(packet);
    if (stream === undefined) return due;
    // `settle` and `deliver` take packets before they are due.
    if (due >= stream.due || isLinkEmpty()) stream.due = due;
    return stream.due;
  }

  /** Lets this packet, and those before it, be overtaken. */
  loosen(packet: Packet): void {
    const stream = this.streamOf(packet);
    if (stream !== undefined) stream.loose = Math.max(stream.loose, this.placeOf(packet));
  }

  /** Takes back every `loosen`. */
  tighten(): void {
    for (const stream of this.streams.values()) stream.loose = 0;
  }

  /** Notes that a packet has reached its receiver. */
  arrive(packet: Packet): Turn {
    const stream = this.streamOf(packet);
    const place = this.placeOf(packet);
    if (stream === undefined) return 'in-order';
    if (place < stream.received) return place <= stream.loose ? 'overtaken' : 'stale';
    stream.received = place;
    return 'in-order';
  }

  /** Whether a later packet of its link has arrived. */
  isBehind(packet: Packet): boolean {
    return this.placeOf(packet) < (this.streamOf(packet)?.received ?? 0);
  }

  private streamOf(packet: Packet): Stream | undefined {
    return this.streams.get(this.places.get(packet)?.link ?? -1);
  }

  private placeOf(packet: Packet): number {
    return this.places.get(packet)?.place ?? 0;
  }

  copy(): LinkOrder {
    const copy = new LinkOrder();
    copy.streams = new Map([...this.streams].map(([link, stream]) => [link, { ...stream }]));
    copy.places = this.places;
    return copy;
  }
}
