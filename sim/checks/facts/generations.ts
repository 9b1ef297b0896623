// Each `recover` begins a new generation of the cluster. These functions tell which nodes of a generation
// still run.

import { hasMajority } from '../../common/majority.ts';
import { isRunning } from '../../node/simulated-host.ts';
import type { CheckedWorld } from '../checked-world.ts';
import type { RunningHostView } from '../../state/view.ts';

export function runningInGeneration(
  { nodes }: CheckedWorld,
  generation: number,
): readonly RunningHostView[] {
  return nodes.filter(isRunning).filter((host) => host.identity.generation === generation);
}

/** Whether a quorum of a node's configuration is running in its generation. */
export function hasRunningQuorum(
  { nodes }: CheckedWorld,
  { core, identity }: RunningHostView,
): boolean {
  return hasMajority(
    core.configuration,
    (id) => nodes[id].identity.generation === identity.generation && isRunning(nodes[id]),
  );
}
