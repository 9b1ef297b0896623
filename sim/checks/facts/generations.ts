// What is left of a cluster that a recovery has replaced.

import { hasMajority } from '../../common/majority.ts';
import { isRunning, type RunningServer } from '../../server/server.ts';
import type { World } from '../../world.ts';

export function runningIn({ nodes }: World, generation: number): readonly RunningServer[] {
  return nodes.filter(isRunning).filter((server) => server.generation === generation);
}

/** Whether a quorum of a node's configuration is running in its generation. */
export function hasRunningQuorum({ nodes }: World, { core, generation }: RunningServer): boolean {
  return hasMajority(
    core.configuration,
    (id) => nodes[id].generation === generation && isRunning(nodes[id]),
  );
}
