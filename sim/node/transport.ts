// A node's end of its connections: the packets that wait for it, and what it knows of those that it sent.

import type { NodeId } from '../../core/index.ts';
import type { Packet, Travelling } from '../common/packet.ts';
import type { Sealed } from './sealed.ts';

class WritableTransport {
  /** The packets that have arrived while the node is paused. */
  backlog: Travelling[] = [];
  /** The bodies of the node's messages that were lost since its last tick. Replaced, never changed. */
  lostBodies: readonly unknown[] = [];
  /** Those of `lostBodies` whose connection was refused. */
  refusedBodies: readonly unknown[] = [];
  /** By peer: the tick of the last response from it to AppendEntries, InstallSnapshot or RequestVote. */
  answeredAt: (number | undefined)[] = [];
  /** For a whole server on a network that duplicates: the incarnation that took each packet. */
  private takenBy: Map<Packet, number> | null = null;

  queue(travelling: Travelling): void {
    this.backlog.push(travelling);
  }

  /** Empties the backlog, and returns what was in it. */
  takeBacklog(): readonly Travelling[] {
    const { backlog } = this;
    this.backlog = [];
    return backlog;
  }

  filterBacklog(isKept: (travelling: Travelling) => boolean): void {
    this.backlog = this.backlog.filter(isKept);
  }

  noteLoss(body: unknown, isRefused: boolean): void {
    this.lostBodies = [...this.lostBodies, body];
    if (isRefused) this.refusedBodies = [...this.refusedBodies, body];
  }

  forgetLosses(): void {
    this.lostBodies = this.refusedBodies = [];
  }

  noteAnswer(peer: NodeId, now: number): void {
    this.answeredAt[peer] = now;
  }

  noteTaken(packet: Packet, incarnation: number): void {
    (this.takenBy ??= new Map()).set(packet, incarnation);
  }

  /** The incarnation of the node that took this packet; undefined if none did. */
  takerOf(packet: Packet): number | undefined {
    return this.takenBy?.get(packet);
  }

  copy(): Transport {
    const copy = Object.assign(new WritableTransport(), this);
    copy.backlog = this.backlog.slice();
    copy.answeredAt = this.answeredAt.slice();
    copy.takenBy = this.takenBy && new Map(this.takenBy);
    return copy;
  }
}

export type Transport = Sealed<WritableTransport>;
export const Transport: new () => Transport = WritableTransport;
