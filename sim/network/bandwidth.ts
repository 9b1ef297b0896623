// Links between nodes on which a message takes time by its size, and waits for those before it.
// Snapshots have a connection of their own, as in etcd. Otherwise a library that sends a snapshot
// in one message could send no heartbeat meanwhile.

import { isClient } from '../common/endpoint.ts';
import type { Packet } from '../common/packet.ts';
import { queueEndAfter, queueTicks, sizeOfEntries } from '../common/throughput.ts';

/** Plain data; copied with the network. */
export class Bandwidth {
  /** Characters per tick, on each connection. */
  readonly rate: number;
  /** The most ticks that the limit has added to a message so far. */
  longestWait = 0;
  /** The size of the largest message with entries so far. */
  largestBatch = 0;
  /** The size of the largest message with a snapshot, or a chunk of one, so far. */
  largestChunk = 0;
  /** Where the queue of each connection ends, by twice the `linkKey`, plus 1 for snapshots. */
  private ends = new Map<number, number>();

  constructor(rate: number) {
    this.rate = rate;
  }

  /** Queues a packet on the link `key`. Returns the ticks that this adds to its latency. */
  carry(packet: Packet, key: number, now: number): number {
    if (isClient(packet.from) || isClient(packet.to)) return 0;
    const chunk = chunkSizeOf(packet);
    const size = chunk ?? ('entries' in packet ? sizeOfEntries(packet.entries) : 0);
    const connection = 2 * key + (chunk === undefined ? 0 : 1);
    const end = queueEndAfter(this.ends.get(connection) ?? 0, size, this.rate, now);
    this.ends.set(connection, end);
    const ticks = queueTicks(end, this.rate, now);
    this.longestWait = Math.max(this.longestWait, ticks);
    if (chunk === undefined) this.largestBatch = Math.max(this.largestBatch, size);
    else this.largestChunk = Math.max(this.largestChunk, size);
    return ticks;
  }

  copy(): Bandwidth {
    const copy = Object.assign(new Bandwidth(this.rate), this);
    copy.ends = new Map(this.ends);
    return copy;
  }
}

/** How much of a snapshot a packet carries. Undefined if it belongs to no transfer. */
function chunkSizeOf(packet: Packet): number | undefined {
  if (packet.kind === 'fetch-response') return packet.snapshot?.piece.length;
  if (packet.kind !== 'snapshot-request') return undefined;
  return 'body' in packet ? payloadSizeOf(packet.body) : packet.piece.length;
}

/** An adapter does not report its chunks, so the largest field of its message stands for one. */
function payloadSizeOf(value: unknown): number {
  if (typeof value === 'string') return value.length;
  if (Array.isArray(value)) return value.reduce<number>((sum, one) => sum + payloadSizeOf(one), 0);
  if (value === null || typeof value !== 'object') return 1;
  return Math.max(0, ...Object.values(value).map(payloadSizeOf));
}
