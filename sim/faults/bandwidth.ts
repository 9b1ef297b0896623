// The limits under which sizes take time.

import { WORLD } from '../common/endpoint.ts';
import type { World } from '../world/world.ts';
import { DiskBandwidth } from '../state/strain.ts';

/** Limits the characters per tick on each link between nodes. 0 removes the limit. */
export function setLinkBandwidth(world: World, rate: number): void {
  world.network.setBandwidth(rate);
  world.noteFault(WORLD, `link bandwidth ${rate}`, `a link carries ${rateText(rate)}`);
}

/** Limits the characters per tick that each disk writes. 0 removes the limit. */
export function setDiskBandwidth(world: World, rate: number): void {
  world.part(DiskBandwidth).set(rate);
  for (const { disk } of world.nodes) disk.endQueue();
  world.noteFault(WORLD, `disk bandwidth ${rate}`, `a disk writes ${rateText(rate)}`);
}

function rateText(rate: number): string {
  return rate === 0 ? 'any amount at once' : `${rate} characters per tick`;
}
