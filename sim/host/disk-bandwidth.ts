// Disks on which a write takes time by its size, and waits for those before it.

import type { Node, Write } from '../../core/index.ts';
import type { Stored } from '../common/library.ts';
import { queueTicks, sizeOfEntries } from '../common/throughput.ts';
import type { SimulatedHost } from '../node/simulated-host.ts';
import { diskBandwidthOf } from '../state/strain.ts';
import type { HostWorld } from './host-world.ts';

/** Queues a write that begins now. Returns the ticks that the bandwidth adds to its latency. */
export function queueWrite(
  world: HostWorld,
  { disk }: SimulatedHost,
  core: Node,
  asked: Write,
  stored: Stored | undefined,
): number {
  const { now } = world;
  const diskBandwidth = diskBandwidthOf(world);
  const { log } = stored?.written ?? core;
  const { fromIndex, snapshot } = stored?.written?.write ?? asked;
  const entries = fromIndex === 0 ? 0 : sizeOfEntries(log.entriesFrom(fromIndex));
  const isInBackground = snapshot === null || snapshot.index <= disk.backgroundSnapshot;
  const size = entries + (isInBackground ? 0 : snapshot.data.length);
  disk.enqueue(size, diskBandwidth, now);
  return queueTicks(disk.queueEnd, diskBandwidth, now);
}
