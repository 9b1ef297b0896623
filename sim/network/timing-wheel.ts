// Packets on their way, by the tick in which they arrive; those due in the same tick stay in the
// order in which they were sent. Nothing is allocated for a packet that arrives within the next 62
// ticks.

import type { Endpoint } from '../common/endpoint.ts';
import type { Packet, Travelling } from '../common/packet.ts';

const SLOT_COUNT = 64;
/**
 * A tick's slot is `tick & LAST_SLOT`. `% SIZE` would be a division, because the bundler turns `SLOT_COUNT` into a
 * variable.
 */
const LAST_SLOT = SLOT_COUNT - 1;
/**
 * A packet due in fewer ticks than this goes into a slot. One slot is kept for the leftovers of the previous
 * tick.
 */
const HORIZON_TICKS = SLOT_COUNT - 1;

/** The packets of one tick: `packets[head..count)` are still to come. */
class Slot {
  packets: Packet[] = [];
  /** The trace event that sent each packet. Empty without a trace. */
  private causes: (number | undefined)[] = [];
  head = 0;
  count = 0;

  push(packet: Packet, cause: number): void {
    const offset = this.count++;
    this.packets[offset] = packet;
    if (cause !== -1 || offset < this.causes.length) this.causes[offset] = cause;
  }

  causeAt(offset: number): number {
    return offset < this.causes.length ? (this.causes[offset] ?? -1) : -1;
  }

  /** Swaps the packet at `offset` with the next one to be delivered. */
  bringForward(offset: number): void {
    const { packets, causes, head } = this;
    const packet = packets[offset];
    packets[offset] = packets[head];
    packets[head] = packet;
    if (causes.length > 0) [causes[head], causes[offset]] = [causes[offset], causes[head]];
  }

  /** Moves past the first packet, which `head` pointed at. */
  advance(): void {
    this.head += 1;
    if (this.head < this.count) return;
    this.head = 0;
    this.count = 0;
  }

  /** Takes out the packet at `offset`, which is not the first. */
  remove(offset: number): void {
    this.packets.splice(offset, 1);
    this.causes.splice(offset, 1);
    this.count -= 1;
  }

  /** The offset of the first packet that satisfies `accepts`; -1 if there is none. */
  find(accepts: (packet: Packet) => boolean): number {
    for (let offset = this.head; offset < this.count; offset++) {
      if (accepts(this.packets[offset])) return offset;
    }
    return -1;
  }

  countBetween(from: Endpoint, to: Endpoint): number {
    let count = 0;
    for (let offset = this.head; offset < this.count; offset++) {
      const packet = this.packets[offset];
      if (packet.from === from && packet.to === to) count++;
    }
    return count;
  }

  list(): Travelling[] {
    const list: Travelling[] = [];
    for (let offset = this.head; offset < this.count; offset++) {
      list.push({ packet: this.packets[offset], cause: this.causeAt(offset) });
    }
    return list;
  }

  fill(list: readonly Travelling[]): void {
    this.head = 0;
    this.count = 0;
    for (const { packet, cause } of list) this.push(packet, cause);
  }
}

/** The shared slot of all ticks without packets. It must stay empty. */
const NO_SLOT = new Slot();

/** A packet with the tick it is due in. */
export interface ScheduledPacket {
  readonly due: number;
  readonly travelling: Travelling;
}

/**
 * A timing wheel of the packets in flight. Each packet is either in the slot of its due tick, or in `far`,
 * and `count` is the sum of both. A slot is reused every `SLOT_COUNT` ticks, so a packet must be taken in its due
 * tick or the next. Plain data; copied with the network.
 */
export class Wheel {
  /** The number of packets in flight. */
  count = 0;
  /** Trace event that sent the packet taken last; -1 without a trace. */
  cause = -1;
  /** The packets that are due soon, indexed by due tick modulo `SLOT_COUNT`. */
  private readonly slots = Array<Slot>(SLOT_COUNT).fill(NO_SLOT);
  /** Empty slots for reuse. A few serve all ticks, so they stay in the processor's cache. */
  private readonly spare: Slot[] = [];
  /** The packets that are due too late for a slot, sorted by due tick and then by the order of sending. */
  private far: ScheduledPacket[] = [];

  /** Puts a packet on the way in tick `now`, to arrive in tick `due`, which may be `now`. */
  put(packet: Packet, cause: number, due: number, now: number): void {
    this.count += 1;
    if (due - now >= HORIZON_TICKS) return this.putFar(packet, cause, due);
    const slot = this.slots[due & LAST_SLOT];
    (slot === NO_SLOT ? this.slotFor(due) : slot).push(packet, cause);
  }

  /** The slot of a tick, which is allocated if the tick has none yet. */
  private slotFor(due: number): Slot {
    const own = this.slots[due & LAST_SLOT];
    return own === NO_SLOT ? (this.slots[due & LAST_SLOT] = this.spare.pop() ?? new Slot()) : own;
  }

  private putFar(packet: Packet, cause: number, due: number): void {
    this.far.splice(this.countFarUpTo(due), 0, { due, travelling: { packet, cause } });
  }

  /** Takes the next packet that is due in tick `now`; undefined when there is none (left). */
  takeDue(now: number): Packet | undefined {
    if (this.far.length > 0) this.bringNear(now);
    const slot = this.slots[now & LAST_SLOT];
    return slot.count === 0 ? undefined : this.take(now, slot, slot.head);
  }

  /** How many packets are due in tick `now` and not taken yet. */
  countDue(now: number): number {
    if (this.far.length > 0) this.bringNear(now);
    const slot = this.slots[now & LAST_SLOT];
    return slot.count - slot.head;
  }

  /** The packets due in tick `now` that are not taken yet, in order. */
  dueIn(now: number): readonly Packet[] {
    const { packets, head, count } = this.slots[now & LAST_SLOT];
    return packets.slice(head, count);
  }

  /** The packets that are due next, all in one tick. Empty if that is after the tick `last`. */
  dueNext(now: number, last: number): readonly Packet[] {
    for (let due = now; this.count > 0 && due <= last; due++) {
      if (this.slots[due & LAST_SLOT].count > 0) return this.dueIn(due);
    }
    return [];
  }

  /** Swaps the next packet that is due in tick `now` with the packet `places` positions behind it. */
  bringForward(now: number, places: number): void {
    const slot = this.slots[now & LAST_SLOT];
    slot.bringForward(slot.head + places);
  }

  /**
   * Like `bringForward`, but moves the oldest packet on the chosen packet's link, and keeps the order of all
   * others.
   */
  bringLinkForward(now: number, places: number): void {
    const slot = this.slots[now & LAST_SLOT];
    const { from, to } = slot.packets[slot.head + places];
    const first = slot.find((packet) => packet.from === from && packet.to === to);
    // Each exchange with the head moves one more packet back by one place.
    for (let offset = slot.head + 1; offset <= first; offset++) slot.bringForward(offset);
  }

  /**
   * Puts packets in front of all others that are due in tick `due`, which must be less than `HORIZON_TICKS` ticks
   * away.
   */
  putFirst(list: readonly Travelling[], due: number): void {
    if (list.length === 0) return;
    const slot = this.slotFor(due);
    slot.fill([...list, ...slot.list()]);
    this.count += list.length;
  }

  /** How many packets are on their way from one endpoint to another in tick `now`. */
  countBetween(from: Endpoint, to: Endpoint, now: number): number {
    let count = 0;
    for (let due = now + SLOT_COUNT - 1, left = this.count - this.far.length; left > 0; due++) {
      const slot = this.slots[due & LAST_SLOT];
      count += slot.countBetween(from, to);
      left -= slot.count - slot.head;
    }
    for (const { travelling } of this.far) {
      if (travelling.packet.from === from && travelling.packet.to === to) count++;
    }
    return count;
  }

  /** Removes and returns the first packet, in due order, that satisfies `accepts`, even if it is not due yet. */
  takeFirst(now: number, accepts?: (packet: Packet) => boolean): Packet | undefined {
    if (this.count === 0) return undefined;
    for (let due = now; due < now + SLOT_COUNT; due++) {
      const slot = this.slots[due & LAST_SLOT];
      if (slot.count === 0) continue;
      const offset = accepts === undefined ? slot.head : slot.find(accepts);
      if (offset >= 0) return this.take(due, slot, offset);
    }
    return this.takeFar(accepts);
  }

  /** Every packet, in due order. */
  list(now: number): ScheduledPacket[] {
    const list: ScheduledPacket[] = [];
    for (let due = now; due < now + SLOT_COUNT; due++) {
      for (const travelling of this.slots[due & LAST_SLOT].list()) list.push({ due, travelling });
    }
    return [...list, ...this.far];
  }

  copy(): Wheel {
    const copy = new Wheel();
    copy.count = this.count;
    for (const [offset, slot] of this.slots.entries()) {
      if (slot.count > 0) copy.slotFor(offset).fill(slot.list());
    }
    copy.far = this.far.slice();
    return copy;
  }

  private take(due: number, slot: Slot, offset: number): Packet {
    const packet = slot.packets[offset];
    this.cause = slot.causeAt(offset);
    this.count -= 1;
    if (offset === slot.head) slot.advance();
    else slot.remove(offset);
    if (slot.count === 0) {
      this.slots[due & LAST_SLOT] = NO_SLOT;
      this.spare.push(slot);
    }
    return packet;
  }

  private takeFar(accepts?: (packet: Packet) => boolean): Packet | undefined {
    const offset = this.far.findIndex(({ travelling }) => accepts?.(travelling.packet) ?? true);
    if (offset < 0) return undefined;
    const [found] = this.far.splice(offset, 1);
    this.count -= 1;
    this.cause = found.travelling.cause;
    return found.travelling.packet;
  }

  /** How many far packets are due up to a tick, by binary search. */
  private countFarUpTo(tick: number): number {
    let low = 0;
    let high = this.far.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if (this.far[middle].due <= tick) low = middle + 1;
      else high = middle;
    }
    return low;
  }

  private bringNear(now: number): void {
    if (this.far[0].due - now >= HORIZON_TICKS) return;
    const near = this.far.splice(0, this.countFarUpTo(now + HORIZON_TICKS - 1));
    // Packets from `far` were sent before those already in their slot, so they go in front.
    for (const [due, list] of Map.groupBy(near, (one) => one.due)) {
      const slot = this.slotFor(due);
      slot.fill([...list.map(({ travelling }) => travelling), ...slot.list()]);
    }
  }
}
