// The copy of a world in which the final check found a violation. Reports show its nodes and events.

import type { Part } from '../state/part.ts';
import type { World } from '../world/world.ts';

class FailedCopy implements Part {
  world: World | null = null;

  set(world: World): void {
    this.world = world;
  }

  copy(): null {
    return null;
  }
}

export function noteFailedCopy(world: World, copy: World): void {
  world.part(FailedCopy).set(copy);
}

export function failedCopyOf(world: World): World | null {
  return world.findPart(FailedCopy)?.world ?? null;
}
