// Finds stalls that the final check would hide. That check restarts nodes and heals links, which
// can end the very stall that failed a statement. For example, the leader of two nodes removes
// itself and crashes. A library may leave the survivor waiting for its vote, but only until the old
// leader is back. So this check leaves out the crashed and disconnected nodes.

import type { NodeId } from '../../../core/index.ts';
import {
  Convergence,
  type Finding,
  findingOf,
  ImplementationFailure,
  type World,
} from '../../../sim/index.ts';

export interface StalledMajority {
  readonly nodes: readonly NodeId[];
  /** The known violations that the run continued past. */
  readonly tolerated: readonly Finding[];
  readonly finding: Finding;
}

/**
 * Finds connected running nodes that are a majority, and still do not recover on their own. The
 * search runs on copies of the simulated cluster.
 */
export function findStalledMajority(world: World): StalledMajority | undefined {
  if (!world.checker.checks('convergence')) return undefined;
  try {
    return connectedLiveNodeGroups(world)
      .filter(({ length }) => length < world.nodes.length)
      .flatMap((nodes) => findStallOfNodes(world.copy(), nodes) ?? [])
      .at(0);
  } catch (error) {
    // A crash in the copied cluster says nothing about the statement that failed in the real run.
    if (error instanceof ImplementationFailure) return undefined;
    throw error;
  }
}

function findStallOfNodes(copy: World, nodes: readonly NodeId[]): StalledMajority | undefined {
  const check = Convergence.alone(copy, nodes);
  // Most exemptions cover stalls that any Raft has. The exemption `no-known-majority` covers a
  // choice in a library's design, which may be listed as a known bug, so it counts as a stall here.
  const isStuck = check.finish() === 'stalled' || check.code === 'no-known-majority';
  if (!isStuck || copy.halted) return undefined;
  const { tolerated } = copy.knownBugs;
  const finding = findingOf({ property: 'convergence', ...check.cause() }, tolerated);
  return { nodes, tolerated, finding };
}

function connectedLiveNodeGroups({ nodes, network }: World): NodeId[][] {
  const left = new Set(nodes.filter(({ isLive }) => isLive).map(({ id }) => id));
  const groups: NodeId[][] = [];
  for (const first of left) {
    const group = new Set([first]);
    for (const one of group) {
      left.delete(one);
      for (const other of left)
        if (!network.isCut(one, other) && !network.isCut(other, one)) group.add(other);
    }
    groups.push([...group].sort((one, other) => one - other));
  }
  return groups;
}
