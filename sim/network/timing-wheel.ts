// Packets on their way, by the tick in which they arrive; those due in the same tick stay in the
// order in which they were sent. Nothing is allocated for a packet that arrives within the next 62
// ticks.

import type { Endpoint } from '../common/endpoint.ts';
import type { Packet, Travelling } from '../common/packet.ts';

const SIZE = 64;
/** A tick's slot is `tick & LAST_SLOT`. `% SIZE` would be a division, because bundles have no constants. */
const LAST_SLOT = SIZE - 1;
/** Ticks ahead that have a slot of their own: one less, since what is left of the last tick is still in its slot. */
const NEAR = SIZE - 1;

/** The packets of one tick: `packets[head..count)` are still to come. */
class Slot {
  packets: Packet[] = [];
  /** Empty without a trace. */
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

  /** Lets the packet at `offset` be the next. */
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

  /** Where the first packet is that `accepts` agrees to; -1 when there is none. */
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

/** Stands for all ticks without packets, and stays empty. */
const NO_SLOT = new Slot();

/** A packet with the tick it is due in. */
export interface Due {
  readonly due: number;
  readonly travelling: Travelling;
}

/** Plain data; copied with the network. */
export class Wheel {
  /** Packets on their way. */
  count = 0;
  /** Trace event that sent the packet taken last; -1 without a trace. */
  cause = -1;
  /** By due tick modulo the size. */
  private readonly slots = Array<Slot>(SIZE).fill(NO_SLOT);
  /** Slots that were emptied. A few serve all ticks, so they stay in the processor's cache. */
  private readonly spare: Slot[] = [];
  /** What is due later than that: by due tick, and then in the order in which it was sent. */
  private far: Due[] = [];

  /** Puts a packet on the way in tick `now`, to arrive in tick `due`, which may be `now`. */
  put(packet: Packet, cause: number, due: number, now: number): void {
    this.count += 1;
    if (due - now >= NEAR) return this.putFar(packet, cause, due);
    const slot = this.slots[due & LAST_SLOT];
    (slot === NO_SLOT ? this.slotFor(due) : slot).push(packet, cause);
  }

  /** The slot of a tick, to put packets into. */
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

  /** Lets another of the packets due in tick `now` be the next: the one so many places later. */
  bringForward(now: number, places: number): void {
    const slot = this.slots[now & LAST_SLOT];
    slot.bringForward(slot.head + places);
  }

  /** Like `bringForward`, but for the first packet on the link of that one. The others keep their order. */
  bringLinkForward(now: number, places: number): void {
    const slot = this.slots[now & LAST_SLOT];
    const { from, to } = slot.packets[slot.head + places];
    const first = slot.find((packet) => packet.from === from && packet.to === to);
    // Each exchange with the head moves one more packet back by one place.
    for (let offset = slot.head + 1; offset <= first; offset++) slot.bringForward(offset);
  }

  /** Puts packets on the way that arrive before anything else of tick `due`, which is near. */
  putFirst(list: readonly Travelling[], due: number): void {
    if (list.length === 0) return;
    const slot = this.slotFor(due);
    slot.fill([...list, ...slot.list()]);
    this.count += list.length;
  }

  /** How many packets are on their way from one endpoint to another in tick `now`. */
  countBetween(from: Endpoint, to: Endpoint, now: number): number {
    let count = 0;
    for (let due = now + SIZE - 1, left = this.count - this.far.length; left > 0; due++) {
      const slot = this.slots[due & LAST_SLOT];
      count += slot.countBetween(from, to);
      left -= slot.count - slot.head;
    }
    for (const { travelling } of this.far) {
      if (travelling.packet.from === from && travelling.packet.to === to) count++;
    }
    return count;
  }

  /** Takes the first packet, in due order, that `accepts` agrees to; undefined when none does. */
  takeFirst(now: number, accepts?: (packet: Packet) => boolean): Packet | undefined {
    if (this.count === 0) return undefined;
    for (let due = now; due < now + SIZE; due++) {
      const slot = this.slots[due & LAST_SLOT];
      if (slot.count === 0) continue;
      const offset = accepts === undefined ? slot.head : slot.find(accepts);
      if (offset >= 0) return this.take(due, slot, offset);
    }
    return this.takeFar(accepts);
  }

  /** Every packet, in due order. */
  list(now: number): Due[] {
    const list: Due[] = [];
    for (let due = now; due < now + SIZE; due++) {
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
    if (this.far[0].due - now >= NEAR) return;
    const near = this.far.splice(0, this.countFarUpTo(now + NEAR - 1));
    // What was far left earlier than anything else that is due then.
    const byTick = new Map<number, Travelling[]>();
    for (const { due, travelling } of near) {
      const list = byTick.get(due) ?? [];
      list.push(travelling);
      byTick.set(due, list);
    }
    for (const [due, list] of byTick) {
      const slot = this.slotFor(due);
      slot.fill([...list, ...slot.list()]);
    }
  }
}
