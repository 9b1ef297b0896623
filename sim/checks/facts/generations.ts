// Each `recover` begins a new generation of the cluster. These functions tell which nodes of a generation
// still run.

import { hasMajority } from '../../common/majority.ts';
import { isRunning, type RunningServer } from '../../server/server.ts';
import type { World } from '../../world.ts';

export function runningInGeneration(
  { nodes }: World,
  generation: number,
): readonly RunningServer[] {
  return nodes.filter(isRunning).filter((server) => server.identity.generation === generation);
}

/** Whether a quorum of a node's configuration is running in its generation. */
export function hasRunningQuorum({ nodes }: World, { core, identity }: RunningServer): boolean {
  return hasMajority(
    core.configuration,
    (id) => nodes[id].identity.generation === identity.generation && isRunning(nodes[id]),
  );
}
