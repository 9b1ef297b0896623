import { WORLD } from '../common/endpoint.ts';
import type { World } from '../world.ts';

/** From the next tick on, `count` clients send one request after another. */
export function keepClientsBusy(world: World, count: number): void {
  world.busyClients = count;
  world.noteFault(WORLD, `load ${count}`, `clients that are kept busy: ${count}`);
}
